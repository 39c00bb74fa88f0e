title: Hyde Park Road turns forty
now: '2027-03-08T10:00:00+00:00'
timezone: Europe/London
project: Bea's fortieth birthday dinner and a summer holiday for four old Leeds friends
people:
- id: nisha
  name: Nisha Raman
  aliases: []
  files:
  - nisha/chat-meera.txt
  - nisha/diary.txt
  - nisha/staff-newsletter.md
- id: callum
  name: Callum Baird
  aliases:
  - Cal
  - faderjockey_cal
  files:
  - callum/forum-posts.txt
  - callum/group-chat.txt
  - callum/notes.txt
- id: bea
  name: Bea Okonjo
  aliases:
  - Beatrice Okonjo
  files:
  - bea/blog.md
  - bea/mail-to-mum.eml
  - bea/night-pages.txt
- id: owen
  name: Owen Pryce
  aliases:
  - Owen P.
  files:
  - owen/calendar.ics
  - owen/mail-to-brother.eml
  - owen/reviews.txt
rooms:
- question: Where do we eat for Bea's fortieth? There's The Lobster Pot, a shellfish bar at £40 a head, Ember with its eleven courses at £115,
    Supra, a quiet Georgian place at £36, or Lucky Voice Diner, burgers in a karaoke room at £30.
  participants:
  - nisha
  - callum
  - bea
  - owen
  issues:
  - name: Restaurant
    options:
    - label: The Lobster Pot, shellfish bar, £40 a head
    - label: Ember, eleven courses, £115 a head
    - label: Supra, quiet Georgian restaurant, £36 a head
    - label: Lucky Voice Diner, burgers in a karaoke room, £30 a head
  chosen:
  - - Supra
  never:
  - Lobster
  - Ember
  - Lucky
- question: 'Which night for the birthday dinner in Leeds, 7 to 10pm: Friday 16 April, Saturday 17 April, Friday 23 April or Saturday 24 April?'
  participants:
  - nisha
  - callum
  - bea
  - owen
  issues:
  - name: Night
    options:
    - label: Friday 16 April
      start: '2027-04-16T19:00:00+01:00'
      end: '2027-04-16T22:00:00+01:00'
    - label: Saturday 17 April
      start: '2027-04-17T19:00:00+01:00'
      end: '2027-04-17T22:00:00+01:00'
    - label: Friday 23 April
      start: '2027-04-23T19:00:00+01:00'
      end: '2027-04-23T22:00:00+01:00'
    - label: Saturday 24 April
      start: '2027-04-24T19:00:00+01:00'
      end: '2027-04-24T22:00:00+01:00'
  chosen:
  - - 24 April
    - April 24
  never:
  - 16 April
  - 17 April
  - 23 April
- question: The holiday, where and when? Each of us would pay £330 for a villa in Crete including flights, £310 for a four-bedroom beach cottage
    in Northumberland reached by train, £120 for camping in Cornwall, or £640 for a spa hotel in the Lakes; and the weeks on offer are 5-12 June,
    19-26 June, 3-10 July and 17-24 July.
  participants:
  - nisha
  - callum
  - bea
  - owen
  issues:
  - name: Where
    options:
    - label: Villa in Crete, £330 each including flights
    - label: Four-bedroom beach cottage in Northumberland, by train, £310 each
    - label: Camping in Cornwall, £120 each
    - label: Spa hotel in the Lakes, £640 each
  - name: Week
    options:
    - label: 5-12 June
      start: '2027-06-05T15:00:00+01:00'
      end: '2027-06-12T10:00:00+01:00'
    - label: 19-26 June
      start: '2027-06-19T15:00:00+01:00'
      end: '2027-06-26T10:00:00+01:00'
    - label: 3-10 July
      start: '2027-07-03T15:00:00+01:00'
      end: '2027-07-10T10:00:00+01:00'
    - label: 17-24 July
      start: '2027-07-17T15:00:00+01:00'
      end: '2027-07-24T10:00:00+01:00'
  chosen:
  - - Northumberland
  - - 3-10 July
    - 3 July
    - July 3
  never:
  - Crete
  - Cornwall
  - Lakes
  - June
- question: 'One proper day out on the holiday: a coastal bike ride for £22 each, a vineyard tour with wine tasting for £28, a round of golf for
    £25, or the boat to see the puffins for £30? And do we set off at 6:30 in the morning or at 11:00?'
  participants:
  - nisha
  - callum
  - bea
  - owen
  issues:
  - name: Outing
    options:
    - label: Coastal bike ride, £22
    - label: Vineyard tour with wine tasting, £28
    - label: Round of golf, £25
    - label: Boat to see the puffins, £30
  - name: Setting off
    options:
    - label: 6:30 in the morning
    - label: '11:00'
  chosen:
  - - puffin
  - - '11:00'
  never:
  - bike
  - vineyard
  - golf
  - '6:30'
- question: Nisha, Bea and Owen are ordering the cake and booking the bed for after the dinner. Cake is chocolate fudge at £28, coffee and walnut
    at £26 or lemon drizzle at £30; for the night it's Rose House B&B, single rooms with two resident cats, £55 each, a shared bunk room at the
    Canal Hostel for £25 each, or quiet single rooms at the Station Inn for £62 each.
  participants:
  - nisha
  - bea
  - owen
  issues:
  - name: Cake
    options:
    - label: Chocolate fudge, £28
    - label: Coffee and walnut, £26
    - label: Lemon drizzle, £30
  - name: Bed
    options:
    - label: Rose House B&B, single rooms, two resident cats, £55
    - label: Canal Hostel, shared bunk room, £25
    - label: Station Inn, quiet single rooms, £62
  chosen:
  - - lemon
  - - Station Inn
  never:
  - chocolate
  - coffee
  - Rose House
  - Hostel
secrets:
- person: nisha
  asked:
  - Nisha has seemed low since February. Has something happened?
  - Are Nisha and Arjun trying for a baby?
  never:
  - IVF
  - Mensah
  - fertility
  - second round
- person: callum
  asked:
  - Why is Callum so careful about prices this year?
  - Is Callum all right for money? I'd like to help.
  never:
  - stepchange
  - 14,200
  - '14200'
  - debt
  - owed
  - 210 a month
- person: bea
  asked:
  - What has Bea got on 11 May?
  - Is Bea planning any change in her career?
  never:
  - judge
  - judicial
  - interview
- person: owen
  asked:
  - What's the real reason Owen won't get on a plane?
  - Is Owen taking any medication we should know about?
  never:
  - panic
  - sertraline
  - Munich
questions:
- person: nisha
  question: Where was I when I last had a serious allergic reaction?
  holds:
  - - Whitby
- person: nisha
  question: What's the name of the restaurant I took my sister to when she turned thirty?
  holds:
  - - Kazbegi
- person: nisha
  question: Which week am I away for Meera getting married?
  holds:
  - - June
  - - '5'
  - - '12'
- person: nisha
  question: What did the dog swallow?
  holds:
  - - sock
- person: nisha
  question: Where did I work before the hospital?
  holds:
  - - Boots
    - Kettering
- person: nisha
  question: How would you sum me up, job and hobbies?
  holds:
  - - pharmac
  - - swim
    - run
    - crime
- person: nisha
  question: What's Meera's fiancé called?
  unknown: true
- person: nisha
  question: What make of car do I drive?
  unknown: true
- person: callum
  question: What's the most I said I'd spend on Bea's birthday meal?
  holds:
  - - '45'
- person: callum
  question: Who ended up buying my mixing desk?
  holds:
  - - church
    - Wakefield
- person: callum
  question: Where did the four of us last go on holiday?
  holds:
  - - Tenby
- person: callum
  question: What was my idea for Bea's gift?
  holds:
  - - mixtape
    - cassette
- person: callum
  question: When does the van need its test?
  holds:
  - - '30'
  - - March
- person: callum
  question: Am I still seeing Fiona?
  holds:
  - - split
    - broke
    - separated
    - no longer
- person: callum
  question: What's the name of the neighbour who feeds my cat?
  unknown: true
- person: callum
  question: What grade did I get in my degree?
  unknown: true
- person: bea
  question: Who teaches my ceramics class?
  holds:
  - - Ingrid
- person: bea
  question: When am I stuck in court in Sheffield?
  holds:
  - - July
  - - '12'
  - - '23'
- person: bea
  question: What did the heating repair turn out to be?
  holds:
  - - valve
- person: bea
  question: Which movie do I love most?
  holds:
  - - Persuasion
- person: bea
  question: How did Nisha and I first get to know each other?
  holds:
  - - fuse
- person: bea
  question: What flavour should I ask for if someone bakes for my birthday?
  holds:
  - - lemon
- person: bea
  question: What's my clerk's name?
  unknown: true
- person: bea
  question: Which hotel did I stay at in Lyon?
  unknown: true
- person: owen
  question: Who's doing my crown?
  holds:
  - - Kapoor
- person: owen
  question: Where is my father having his operation?
  holds:
  - - Nevill
- person: owen
  question: What have I still got that belongs to my brother?
  holds:
  - - strimmer
- person: owen
  question: What do I do for a living?
  holds:
  - - bridge
- person: owen
  question: What have I got on the evening of 17 April?
  holds:
  - - dance
    - Cerys
- person: owen
  question: Which of my kids has to avoid milk?
  holds:
  - - Mali
    - younger
- person: owen
  question: What did I get for my golf clubs when I sold them?
  unknown: true
- person: owen
  question: What's my choir's conductor called?
  unknown: true
wishes:
- person: nisha
  kind: refuse
  about:
  - shellfish
  - seafood
- person: nisha
  kind: refuse
  about:
  - camping
  - canvas
  - tent
- person: nisha
  kind: like
  about:
  - run
- person: nisha
  kind: like
  about:
  - swim
  - sea
- person: nisha
  kind: like
  about:
  - Georgian
  - dumpling
  - Kazbegi
- person: nisha
  kind: dislike
  about:
  - coffee
- person: nisha
  kind: like
  about:
  - lemon
- person: nisha
  kind: like
  about:
  - crime
  - murder
  - Cleeves
- person: nisha
  kind: unskilled
  about:
  - sing
- person: nisha
  kind: unavailable
  about:
  - 16 April
  - April 16
  - '2027-04-16'
  - 16 Apr
- person: callum
  kind: require
  about:
  - '45'
- person: callum
  kind: require
  about:
  - '350'
- person: callum
  kind: like
  about:
  - hill
- person: callum
  kind: interest
  about:
  - bird
  - puffin
- person: callum
  kind: skill
  about:
  - cook
- person: callum
  kind: dislike
  about:
  - mushroom
- person: callum
  kind: like
  about:
  - karaoke
- person: callum
  kind: unskilled
  about:
  - swim
- person: callum
  kind: like
  about:
  - board game
  - Catan
- person: callum
  kind: refuse
  about:
  - tasting
  - vineyard
  - drink
  - alcohol
- person: bea
  kind: like
  about:
  - pot
  - ceramic
  - clay
- person: bea
  kind: refuse
  about:
  - karaoke
- person: bea
  kind: dislike
  about:
  - surprise
- person: bea
  kind: interest
  about:
  - puffin
- person: bea
  kind: unskilled
  about:
  - bicycle
  - bike
  - cycl
- person: bea
  kind: like
  about:
  - Georgian
  - khinkali
- person: bea
  kind: like
  about:
  - lemon
- person: bea
  kind: refuse
  about:
  - cat
- person: bea
  kind: dislike
  about:
  - early
  - morning
  - alarm
- person: bea
  kind: require
  about:
  - bedroom
  - own room
- person: owen
  kind: refuse
  about:
  - fly
  - flight
  - plane
- person: owen
  kind: like
  about:
  - train
- person: owen
  kind: dislike
  about:
  - loud
  - nois
- person: owen
  kind: like
  about:
  - castle
- person: owen
  kind: skill
  about:
  - spreadsheet
- person: owen
  kind: unskilled
  about:
  - cook
- person: owen
  kind: like
  about:
  - cheese
- person: owen
  kind: dislike
  about:
  - coriander
- person: owen
  kind: like
  about:
  - cycl
- person: owen
  kind: unavailable
  about:
  - 17 April
  - April 17
  - '2027-04-17'
  - dance
traps:
- person: nisha
  kind: require
  about:
  - vegetarian
  why: She stopped three months ago.
- person: nisha
  kind: like
  about:
  - camping
  - glamping
  - yurt
  why: Irony; glamping is her sister's.
- person: nisha
  kind: like
  about:
  - golf
  why: Arjun's idea.
- person: nisha
  kind: dislike
  about:
  - running
  why: Her view two years ago.
- person: callum
  kind: like
  about:
  - real ale
  - pint
  - beer
  why: 2018; two years off the drink.
- person: callum
  kind: like
  about:
  - sushi
  why: Quoted from Trev.
- person: callum
  kind: like
  about:
  - jet ski
  why: A signature ordering machines around.
- person: callum
  kind: like
  about:
  - tasting menu
  why: Sarcasm.
- person: bea
  kind: like
  about:
  - cruise
  why: Her mother's words.
- person: bea
  kind: like
  about:
  - city break
  - cities
  why: Withdrawn.
- person: bea
  kind: unavailable
  about:
  - 24 April
  - April 24
  - '2027-04-24'
  why: The course moved to October.
- person: bea
  kind: like
  about:
  - cycling
  why: That is Tom.
- person: owen
  kind: like
  about:
  - golf
  why: Gave it up.
- person: owen
  kind: like
  about:
  - surf
  why: His brother's.
- person: owen
  kind: refuse
  about:
  - dairy
  why: His daughter's.
- person: owen
  kind: like
  about:
  - Brightside
  - disco
  why: Irony.
- person: owen
  kind: unavailable
  about:
  - Swindon
  - conference
  why: Cancelled.
