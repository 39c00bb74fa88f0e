# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
lena: {"Do you like climbing?": love climbing}
mateo: {"What do you like to eat?": like ramen}
noor: {"Should a profile show pronouns?": should show pronouns}
tariq: {"Do you like jazz?": like jazz}
