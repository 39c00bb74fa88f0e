# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
maya:
  What do you think of bowling?: don't like bowling
omar:
  Where do you love to go?: love Lake Azul
rina:
  Do you like stargazing?: love the Planetarium
theo:
  Which day do you prefer?: prefer Saturdays
