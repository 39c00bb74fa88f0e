# For `parley selftest`: a question, and the person's words that answer it. No twin reads this file.
emil:
  What do you like to do outdoors?: love hiking
  Where do you like to swim?: swimming in lakes
  Which places do you dislike?: don't like crowded beaches
farah:
  Is there anything you cannot do?: can't do hiking
  What do you like to visit?: love museums
  Which sport do you like?: like swimming
goran:
  Which sport do you like?: like beach volleyball
  What do you think of museums?: don't like museums
  Do you still like city trips?: don't like city trips
