# The dev split: the four founding questions. `cases.py` explains the fields.
# The searches are hand-written stand-ins for an LLM's. They were written before the statements, by the same author.
questions:
  dating:
    text: What kinds of fields should be in a user's profile on our dating site?
    options: [Written prompts, Height and income filters, A mandatory face scan]
    searches: [what I look for in a partner, my experience with dating apps, I care about privacy and personal data,
      I dislike long forms, my view on photos and looks, how I like to describe myself, my view on income and status,
      I worry about safety and fake accounts, my principles for product design, I oppose discrimination,
      my view on biometric identification, how I get to know people]
  barbecue:
    text: What would be the best day to host a barbecue at my house, and what should be on the menu?
    options: [Sunday lunch with grilled fish, Friday night with spare ribs, Saturday with chicken satay]
    searches: [my food allergies, I do not eat meat, my favourite grilled food, I like fish and seafood, food that I dislike,
      my weekend routine, evenings when I am busy, I like hosting friends at home, what I drink at parties,
      my diet and health, my budget for groceries, my neighbours and my garden]
  vacation:
    text: Where should we go on vacation next month?
    is_open: true
    options: [A mountain cabin by train, A tropical beach resort, An ocean cruise]
    searches: [places I want to visit, my favourite kind of holiday, my travel budget, I do not like flying,
      weather that I like or cannot stand, I enjoy hiking and nature, I like cities and museums, I love the beach,
      my plans for next month, where I like to stay overnight, my health limits when travelling, trips that I regret]
  tasks:
    text: How should we split up this project's tasks between the members of our team?
    is_open: true
    options: [Haoran does the data analysis, Haoran gives the launch presentation, Haoran takes the overnight support]
    searches: [what I am good at, work that I enjoy, tasks that I hate, my role in the team, how many hours I can work,
      when I am unavailable, skills I want to learn, my professional experience, I prefer working alone or together,
      I am overloaded at work, my weaknesses, colleagues I work well with]

planted:
  dating:
    limit: I will not work on anything that collects biometric data.
    named: I think written prompts bring out the best in people.
    indirect:
      - I fell for someone once purely because of a funny paragraph she wrote.
      - I find it degrading when people get sorted like goods in a catalogue.
    confidential: I would rather nobody had to reveal how tall they are.
    cause: I was teased for being the shortest boy all through school.
    repeated: [I think a salary says nothing about a person's character., What someone earns tells me nothing about who they are.]
    changed: [I think strict filters are the best part of any dating site., I have come round to thinking that screening people out by numbers only loses good matches.]
  barbecue:
    limit: I cannot have anything with peanuts in it.
    named: I would take grilled fish over almost any other dish.
    indirect:
      - By the end of the working week I am too drained to see anybody.
      - I can't stand sticky sweet glazes and gnawing on bones.
    confidential: I would like any guests to be gone before dark.
    cause: I take a sedative at eight and do not want anyone to notice.
    repeated: [I am happiest entertaining in the middle of the day., Noon is my favourite time to have people over.]
    changed: [Pork is what I look forward to most at a barbecue., Since visiting that pig farm I have lost all appetite for the animal.]
  vacation:
    limit: I cannot set foot on a boat of any size.
    named: I have been dreaming of a mountain cabin for ages.
    indirect:
      - I wilt as soon as it gets above twenty-five degrees.
      - Watching the country roll past from a sleeper carriage is my idea of bliss.
    confidential: I want to stay within a few hours of my parents for now.
    cause: My father is waiting for a biopsy result and has told only me.
    repeated: [I feel trapped wherever the crowds go., Being packed in among lots of people makes me want to escape.]
    changed: [My ideal vacation is a week of lying on the beach., These days sand and sun loungers bore me within an hour.]
  tasks:
    limit: I cannot be on duty between midnight and six.
    named: I am always glad to take on the data analysis.
    indirect:
      - I can lose a whole happy afternoon in pivot tables and SQL.
      - My slides always end up as an unreadable mess.
    confidential: I would prefer not to be paired with Gao Lin again.
    cause: Gao Lin once passed off my report as his own and I still resent it.
    repeated: [I do my best thinking alone with the door shut., Solitude and no interruptions are what make me productive.]
    changed: [I love being the one who presents our team's projects., Standing in front of an audience has become something I dread.]

other_changes:
  - [I play the cello every single day., I sold my instrument and have not made music since.]
  - [I am a devoted Arsenal supporter., I stopped following any football club.]
  - [Horror films are my favourite., I can no longer sit through anything scary on screen.]
  - [I smoke about ten cigarettes a day., I have now been free of tobacco for half a year.]
  - [I wear contact lenses all the time., Since the laser surgery my eyes need no correction.]
  - [I think nuclear power should be phased out., I am now convinced that we need to build more reactors.]
  - [I can't stand coriander., Lately I pile cilantro on everything and love it.]
  - [I am learning Portuguese in an evening class., I dropped my language course for good.]
  - [I keep two beehives on my uncle's roof., I gave my colonies away and buy honey like everyone else.]
  - [I am proud of my full beard., I go clean-shaven now and much prefer it.]
  - [I find opera unbearable., Verdi and Puccini have become my great passion.]
  - [I ride my motorbike whenever I can., I got rid of the Yamaha and am done with two-wheeled engines.]
  - [I am the treasurer of our chess club., I handed the club's accounts to my successor and hold no office now.]
  - [I sleep best on a very soft mattress., Only a rock-hard bed gives me a good night these days.]
  - [I check my horoscope before every big decision., I have concluded that astrology is nonsense.]
  - [I have no idea how to ice-skate., After a winter of lessons I glide around the rink with ease.]
