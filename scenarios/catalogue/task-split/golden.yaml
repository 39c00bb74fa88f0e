# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
hana: {"What are you good at?": databases}
idris: {"Do you like writing?": don't like writing}
jonas: {"Do you like databases?": like databases}
keira: {"What do you enjoy?": giving demos}
