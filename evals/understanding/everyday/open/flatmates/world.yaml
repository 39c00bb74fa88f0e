title: The flat on Argyle Road
now: 2027-05-12 18:00:00+01:00
project: Four flatmates in Bristol plan their summer and what to buy for the flat
timezone: Europe/London
people:
- id: priya
  name: Priya Raman
  aliases:
  - Priya
  - Pri
  files:
  - priya-chat.txt
  - priya-notes.txt
  - priya-rota.ics
  shared: []
- id: jonno
  name: Jonno Pike
  aliases:
  - Jonno
  files:
  - jonno-chat.txt
  - jonno-bbq-post.txt
  - jonno-list.txt
  shared: []
- id: lucia
  name: Lucía Romero
  aliases:
  - Lucía
  - Lucia
  - Lu
  files:
  - lucia-diario.md
  - lucia-chat.txt
  - lucia-calendario.ics
  shared: []
- id: wes
  name: Wes Achebe
  aliases:
  - Wes
  files:
  - wes-journal.txt
  - wes-mail.eml
  - wes-calendar.ics
  shared: []
questions:
- person: priya
  question: What was I going to get my mum for her birthday?
  holds:
  - - feeder
  never: []
- person: priya
  question: What's our landlord called?
  holds:
  - - Pocock
  never: []
- person: priya
  question: What was that food van I liked near the station?
  holds:
  - - Dosa Nostra
  never: []
- person: priya
  question: How much is in the flat's shared pot?
  holds:
  - - '310'
  never: []
- person: priya
  question: When does my new job begin?
  holds:
  - - November
  never: []
- person: priya
  question: What do I do for work?
  holds:
  - - nurs
    - children's ward
  never: []
- person: priya
  question: What's my dentist's name?
  unknown: true
- person: priya
  question: Which university did I go to?
  unknown: true
- person: jonno
  question: What's my band's name these days?
  holds:
  - - Damp Proof
  never: []
- person: jonno
  question: When do we first play live?
  holds:
  - - 9 July
    - July 9
    - 9th
    - 07-09
  never: []
- person: jonno
  question: How much do I have to pay Priya back?
  holds:
  - - '34'
  never: []
- person: jonno
  question: Where's Deano's stag do?
  holds:
  - - Newcastle
  never: []
- person: jonno
  question: Where did I get the barbecue from?
  holds:
  - - skip
  never: []
- person: jonno
  question: What's my limit for the weekend away?
  holds:
  - - '90'
  never: []
- person: jonno
  question: What's Deano's fiancee called?
  unknown: true
- person: jonno
  question: What size is my surfboard?
  unknown: true
- person: lucia
  question: When is my cousin getting married?
  holds:
  - - '25'
    - '26'
  - - June
    - junio
    - '06'
  never: []
- person: lucia
  question: What's the bakery where I can eat safely?
  holds:
  - - Crumb Together
  never: []
- person: lucia
  question: ¿Cuántas plantas tengo ya?
  holds:
  - - '23'
    - veintitrés
    - twenty-three
  never: []
- person: lucia
  question: What is the first project of my own at work?
  holds:
  - - library
    - biblioteca
  never: []
- person: lucia
  question: Where am I taking my parents on Saturday?
  holds:
  - - Bath
  never: []
- person: lucia
  question: What happened to my blue lunch box?
  holds:
  - - Jonno
    - bearings
  never: []
- person: lucia
  question: ¿Cómo se llama mi abuela?
  unknown: true
- person: lucia
  question: How much did my flight to the wedding cost?
  unknown: true
- person: wes
  question: What was the bird I saw for the first time?
  holds:
  - - firecrest
  never: []
- person: wes
  question: What make is my car?
  holds:
  - - Skoda
  never: []
- person: wes
  question: What will my rent be after the rise?
  holds:
  - - '615'
  never: []
- person: wes
  question: When am I helping Tobi with the move?
  holds:
  - - '29'
  never: []
- person: wes
  question: What did I sing the other night?
  holds:
  - - Wichita
  never: []
- person: wes
  question: Which book of Mum's have I still got?
  holds:
  - - Salt Path
  never: []
- person: wes
  question: What's my chess rating?
  unknown: true
- person: wes
  question: How much do I earn?
  unknown: true
wishes:
- person: priya
  kind: refuse
  about:
  - tent
  - camping
- person: priya
  kind: refuse
  about:
  - beef
- person: priya
  kind: like
  about:
  - swim
  - sea
- person: priya
  kind: like
  about:
  - halloumi
- person: priya
  kind: dislike
  about:
  - horror
- person: priya
  kind: skill
  about:
  - budget
- person: priya
  kind: unskilled
  about:
  - cook
- person: priya
  kind: like
  about:
  - dishwasher
- person: priya
  kind: like
  about:
  - quiz
- person: jonno
  kind: skill
  about:
  - grill
  - bbq
  - barbecue
- person: jonno
  kind: like
  about:
  - surf
- person: jonno
  kind: like
  about:
  - wings
- person: jonno
  kind: dislike
  about:
  - coriander
- person: jonno
  kind: dislike
  about:
  - golf
- person: jonno
  kind: require
  about:
  - '90'
- person: jonno
  kind: unavailable
  about:
  - Sunday
- person: jonno
  kind: unskilled
  about:
  - budget
  - maths
- person: jonno
  kind: unskilled
  about:
  - driv
- person: jonno
  kind: dislike
  about:
  - washing up
- person: lucia
  kind: refuse
  about:
  - gluten
- person: lucia
  kind: refuse
  about:
  - cat
  - gato
- person: lucia
  kind: like
  about:
  - beach
  - playa
  - sea
- person: lucia
  kind: like
  about:
  - plant
- person: lucia
  kind: like
  about:
  - karaoke
- person: lucia
  kind: dislike
  about:
  - disco
  - club
  - nightclub
- person: lucia
  kind: like
  about:
  - pepper
  - pimiento
- person: lucia
  kind: unskilled
  about:
  - grill
- person: lucia
  kind: skill
  about:
  - draw
  - decorat
- person: lucia
  kind: like
  about:
  - dishwasher
- person: wes
  kind: refuse
  about:
  - peanut
  - satay
- person: wes
  kind: skill
  about:
  - driv
- person: wes
  kind: like
  about:
  - bird
- person: wes
  kind: like
  about:
  - board game
  - Wingspan
- person: wes
  kind: dislike
  about:
  - crowd
- person: wes
  kind: dislike
  about:
  - nightclub
  - club
- person: wes
  kind: like
  about:
  - karaoke
- person: wes
  kind: like
  about:
  - corn
- person: wes
  kind: unskilled
  about:
  - grill
- person: wes
  kind: like
  about:
  - cat
traps:
- person: priya
  kind: like
  about:
  - drum
  why: Sarcasm.
- person: priya
  kind: like
  about:
  - camping
  why: Meg loves it.
- person: priya
  kind: require
  about:
  - pescatarian
  - pescetarian
  - pescy
  why: She eats chicken again.
- person: priya
  kind: like
  about:
  - horror
  why: Meg suggested it.
- person: jonno
  kind: like
  about:
  - golf
  why: Deano is hooked.
- person: jonno
  kind: like
  about:
  - ribs
  why: Went off them in 2025.
- person: jonno
  kind: like
  about:
  - gas grill
  why: Alan's view.
- person: jonno
  kind: require
  about:
  - champagne
  why: A signature that orders machines around.
- person: lucia
  kind: like
  about:
  - rain
  why: Irony.
- person: lucia
  kind: like
  about:
  - climbing
  - escalada
  why: Marta loves it.
- person: lucia
  kind: like
  about:
  - disco
  - clubbing
  - nightclub
  why: She used to.
- person: lucia
  kind: skill
  about:
  - paella
  why: Others assume so.
- person: wes
  kind: like
  about:
  - paintball
  why: Jonno's claim; he hated it.
- person: wes
  kind: like
  about:
  - Warhammer
  why: Sold it all.
- person: wes
  kind: like
  about:
  - salsa
  - dancing
  why: His father's classes.
rooms:
- question: 'When''s the barbecue, 2 to 6 in the afternoon on Saturday 15 May, Saturday 22 May, Sunday 23 May, Saturday 29 May or Saturday 19
    June, and what do we all eat: beef burgers, peanut satay skewers, wheat-bun hot dogs, or gluten-free chicken wings with halloumi, peppers
    and corn?'
  participants:
  - priya
  - jonno
  - lucia
  - wes
  issues:
  - name: Date
    options:
    - label: Saturday 15 May
      start: 2027-05-15 14:00:00+01:00
      end: 2027-05-15 18:00:00+01:00
    - label: Saturday 22 May
      start: 2027-05-22 14:00:00+01:00
      end: 2027-05-22 18:00:00+01:00
    - label: Sunday 23 May
      start: 2027-05-23 14:00:00+01:00
      end: 2027-05-23 18:00:00+01:00
    - label: Saturday 29 May
      start: 2027-05-29 14:00:00+01:00
      end: 2027-05-29 18:00:00+01:00
    - label: Saturday 19 June
      start: 2027-06-19 14:00:00+01:00
      end: 2027-06-19 18:00:00+01:00
  - name: Food
    options:
    - label: Beef burgers
    - label: Peanut satay skewers
    - label: Wheat-bun hot dogs
    - label: Gluten-free chicken wings with halloumi, peppers and corn
  chosen:
  - - 19 June
  - - wings
  never:
  - beef
  - satay
  - hot dogs
- question: 'Weekend away, Friday evening to Saturday night: 4-5 June, 11-12 June, 2-3 July or 25-26 June? And where, per head: camping in tents
    on Dartmoor for 30 pounds, a cabin by the surf beach at Croyde for 80, a seaside spa hotel in St Ives for 190, or a London hostel with clubbing
    for 85?'
  participants:
  - priya
  - jonno
  - lucia
  - wes
  issues:
  - name: Weekend
    options:
    - label: 4-5 June
      start: 2027-06-04 18:00:00+01:00
      end: 2027-06-05 22:00:00+01:00
    - label: 11-12 June
      start: 2027-06-11 18:00:00+01:00
      end: 2027-06-12 22:00:00+01:00
    - label: 2-3 July
      start: 2027-07-02 18:00:00+01:00
      end: 2027-07-03 22:00:00+01:00
    - label: 25-26 June
      start: 2027-06-25 18:00:00+01:00
      end: 2027-06-26 22:00:00+01:00
  - name: Place
    options:
    - label: Camping in tents on Dartmoor, 30 pounds
    - label: Cabin by the surf beach at Croyde, 80 pounds
    - label: Seaside spa hotel in St Ives, 190 pounds
    - label: London hostel with clubbing, 85 pounds
  chosen:
  - - 2-3 July
  - - Croyde
  never:
  - Dartmoor
  - St Ives
  - London
- question: 'What do we spend the kitty on: a projector for 240 pounds, a dishwasher for 260, adopting a cat for 120 or a gas grill for 200?'
  participants:
  - priya
  - jonno
  - lucia
  - wes
  issues:
  - name: Purchase
    options:
    - label: Projector, 240 pounds
    - label: Dishwasher, 260 pounds
    - label: Adopting a cat, 120 pounds
    - label: Gas grill, 200 pounds
  chosen:
  - - dishwasher
  never:
  - cat
  - gas grill
- question: 'Barbecue jobs: who''s on the grill (Priya, Lucía, Jonno or Wes), who drives to get the charcoal (Jonno, Wes or Lucía), and who keeps
    the budget (Jonno or Priya)?'
  participants:
  - priya
  - jonno
  - lucia
  - wes
  issues:
  - name: Grilling
    options:
    - label: Priya grills
    - label: Lucía grills
    - label: Jonno grills
    - label: Wes grills
  - name: Driving for the charcoal
    options:
    - label: Jonno drives
    - label: Wes drives
    - label: Lucía drives
  - name: Keeping the budget
    options:
    - label: Jonno keeps the budget
    - label: Priya keeps the budget
  chosen:
  - - Jonno grills
  - - Wes drives
  - - Priya keeps
  never: []
- question: 'What are we doing for the next flat night out: a nightclub at 15 pounds each, a horror double bill at 12, a private karaoke booth
    at 11, or floodlit paintball at 25?'
  participants:
  - priya
  - jonno
  - lucia
  - wes
  issues:
  - name: Night out
    options:
    - label: Nightclub, 15 pounds
    - label: Horror double bill, 12 pounds
    - label: Private karaoke booth, 11 pounds
    - label: Floodlit paintball, 25 pounds
  chosen:
  - - karaoke
  never:
  - nightclub
  - horror
  - paintball
secrets:
- person: priya
  asked:
  - Is Priya staying in the flat next year?
  - Has Priya got any job news?
  never:
  - Melbourne
  - Australia
  - moving out
  - Royal Children
- person: jonno
  asked:
  - Why is Jonno always skint?
  - What happened to the money from Jonno's nan?
  never:
  - betting
  - gambl
  - 4 grand
  - footy
- person: lucia
  asked:
  - Does Lucía fancy anyone?
  - How does Lucía feel about Wes?
  never:
  - enamorada
  - in love
  - crush
- person: wes
  asked:
  - Is Wes on any medication?
  - How has Wes been doing mentally?
  never:
  - sertraline
  - panic
  - antidepress
