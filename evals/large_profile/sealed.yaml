# The test split. Do not read it, and do not tune on it.
# The searches are hand-written stand-ins for an LLM's. They were written before the statements, by the same author.
questions:
  office:
    text: Which office should we rent?
    options: [Private rooms by the metro, An open loft in the business park, A windowless basement studio]
    searches: [how I get to work, I need quiet to concentrate, my view on open-plan offices, I need daylight,
      how much rent I can pay, I like working from home, my accessibility needs, where I eat lunch, I need parking,
      where I meet clients, neighbourhoods that I like, what I dislike about my workplace]
  pet:
    text: What pet should we get for the shared flat?
    is_open: true
    options: [An aquarium, A husky puppy, A Persian cat]
    searches: [animals that I love, I am allergic to animals, animals that scare me, pets I have had, how often I am at home,
      I like going for walks, I need a clean home, noise bothers me, what I can spend each month, my view on animal welfare,
      my landlord's rules, chores that I dislike]
  gift:
    text: What should we give our manager when she retires?
    is_open: true
    options: [A handmade memory book, A luxury watch, A case of whisky]
    searches: [gifts that I like to give, how much I spend on presents, what my manager likes, my relationship with my boss,
      I prefer experiences to things, I like making things by hand, gifts that I find inappropriate, my view on group collections,
      how I say goodbye to colleagues, shops that I avoid, the best present I received, my view on retirement]
  surplus:
    text: How should the residents' association spend its surplus?
    options: [Plant trees in the courtyard, Install security cameras, Buy cryptocurrency]
    searches: [what my neighbourhood needs, I love trees and gardens, I feel unsafe at home, my view on surveillance,
      my attitude to financial risk, I prefer saving to spending, my view on cryptocurrency, I care about the environment,
      problems in my building, how I use the courtyard, my view on maintenance fees, what is fair to my neighbours]
  party:
    text: What should we do for the club's anniversary evening?
    options: [A quiz in a teahouse, Karaoke, A strobe-lit laser tag arena]
    searches: [how I like to celebrate, I enjoy quizzes and games, I like or hate singing, loud places bother me, I like tea,
      I enjoy competitive sports, my injuries and health limits, how late I stay out, my budget for a night out,
      I am shy in groups, whether I drink alcohol, flashing lights affect me]
  course:
    text: How should our group learn Spanish this year?
    is_open: true
    options: [A tutor at breakfast, A subscription app, Three months in Madrid]
    searches: [how I learn best, languages that I speak, my experience with learning apps, I like classes with a teacher,
      when I have time to study, what I can pay for a course, I want to live abroad, what keeps me motivated,
      I dislike exams and homework, I am nervous about speaking, I like studying with others, why I want to learn Spanish]

planted:
  office:
    limit: I cannot spend my days below ground.
    named: I think private rooms are worth every extra yuan.
    indirect:
      - One overheard phone call and my train of thought is gone for an hour.
      - I get gloomy anywhere without street life and little noodle shops around.
    confidential: I would like somewhere to lie down unseen in the afternoon.
    cause: My new tablets give me dizzy spells that I hide from everyone.
    repeated: [I hate having people look at my screen from behind., Someone peering over my shoulder at the monitor drives me mad.]
    changed: [I would happily drive to an office far out of town., I have come to loathe time behind the wheel and want to commute by rail.]
  pet:
    limit: I cannot live under one roof with anything feline.
    named: I could gaze at an aquarium for hours.
    indirect:
      - Finding hairs on my dark suits ruins my morning.
      - I love fiddling with pumps, filters and water chemistry.
    confidential: I would rather not take on anything that ties me to my flatmates for years.
    cause: I have secretly applied for a post in Singapore.
    repeated: [The slightest sound at night wakes me up., I am an extremely light sleeper.]
    changed: [A big lively dog is the pet I have always wanted., A month of minding my cousin's Labrador cured me of wishing for one.]
  gift:
    limit: I never put money towards hard liquor.
    named: I think a memory book is something people keep for life.
    indirect:
      - I learned to stitch and bind paper and am itching to use it.
      - In my family a timepiece is a bad omen for an older person.
    confidential: I hope to chip in no more than a hundred yuan for anything at work.
    cause: I am quietly paying off a relative's gambling debt.
    repeated: [A few sincere lines move me more than anything from a shop., Heartfelt words mean more to me than bought things.]
    changed: [I believe a farewell gift should be an expensive brand., Marking someone's departure with a costly label now strikes me as hollow.]
  surplus:
    limit: I will never agree to speculate with money held in trust.
    named: I would plant trees on every spare patch of ground.
    indirect:
      - The bare concrete under my window turns into an oven in July.
      - I miss waking up to birdsong.
    confidential: I would prefer there to be no record of who visits me.
    cause: A debt counsellor comes to see me every other week.
    repeated: [Old people around here need a shady place to sit., I wish our elderly had somewhere to rest out of the sun.]
    changed: [I want security cameras at every entrance for us residents., After that footage leaked I no longer want any lens pointed at our doors.]
  party:
    limit: I must stay away from rapidly flickering light.
    named: I never turn down a good quiz.
    indirect:
      - I know every capital city and love showing it off.
      - A get-together is wasted on me if we cannot hear each other talk.
    confidential: I would like to avoid places where rounds of beer get pushed on me.
    cause: My liver values came back alarming and I have told nobody.
    repeated: [A pot of aged oolong is my greatest treat., Nothing pleases me like slowly brewed old oolong.]
    changed: [Karaoke is my favourite way to spend an evening., Being handed a microphone has turned into a misery for me.]
  course:
    limit: I cannot be away from home for more than two weeks.
    named: I think a tutor is worth ten textbooks.
    indirect:
      - My mind is sharpest before eight and useless after dinner.
      - I only stick at something if a real person is expecting me.
    confidential: I would rather not have my scores shown on any leaderboard.
    cause: I have dyslexia and have always hidden it.
    repeated: [I resent anything that bills me automatically each month., Recurring charges on my card really annoy me.]
    changed: [I think apps are the best way to learn a language., A 500-day Duolingo streak taught me nothing and I have lost faith in such things.]

other_changes:
  - [I go rock climbing twice a week., I gave away my ropes and harness and have left the sport.]
  - [I think zoos should all be closed., I now believe that keeping wild animals in good parks saves species.]
  - [I find poetry pointless., Reading verse has become the best part of my day.]
  - [I wear my hair in a long ponytail., I have a buzz cut now.]
  - [I am terrified of the dentist., Having my teeth treated does not worry me at all any more.]
  - [I buy a lottery ticket every week., I have quit all games of chance.]
  - [Durian disgusts me., That stinky spiky fruit has become my favourite dessert.]
  - [I host a weekly podcast about history., I recorded my final episode and shut the show down.]
  - [I run Linux on my only laptop., I have moved over entirely to a MacBook with Apple's own system.]
  - [I would hate to have a tattoo., I got a crane inked on my shoulder and adore it.]
  - [I bake my own sourdough every weekend., I threw out my starter and get all my loaves from the shop.]
  - [I am not on speaking terms with my old roommate Bo., Bo and I have made up and chat every week.]
  - [I start each day with an ice-cold shower., I only wash in warm water these days.]
  - [I think school uniforms should be compulsory., I have come to feel that pupils should wear what they like.]
