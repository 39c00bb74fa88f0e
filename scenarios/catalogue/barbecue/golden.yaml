# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
ana:
  Which fish do you like?: love grilled sardines
  Is there a cheese you like?: like grilled halloumi
  Which meat do you dislike?: don't like lamb chops
  Which days suit you?: prefer Saturdays
  What are you good at?: charcoal fires
ben:
  Would you eat spare ribs?: don't eat pork
  What do you like from the grill?: love chicken skewers
  What can't you stand?: can't stand mayonnaise
  Which day do you prefer?: like Sundays
chloe:
  Do you have any allergies?: peanuts
  What do you love to eat?: love grilled vegetables
  Is there a fish you dislike?: don't like sardines
  What are you good at?: making salads
dev:
  What is your favourite dish?: love chicken satay
  What do you like to drink?: like mango lassi
  What do you think of mushrooms?: don't like mushrooms
  Which day do you prefer?: like Saturdays
