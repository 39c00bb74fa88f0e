# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
nadia: {"Do you like sushi?": sushi}
felix: {"Do you like bowling?": bowling}
wren: {"What are you good at?": writing}
