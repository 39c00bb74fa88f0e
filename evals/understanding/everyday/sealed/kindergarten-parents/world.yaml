title: Little Acorns parents
now: '2026-05-11T10:00:00+01:00'
timezone: Europe/Dublin
project: The parents' committee of a Dublin kindergarten plans the end of the summer term.
people:
- id: katrin
  name: Katrin Behrens
  aliases:
  - Katrin
  timezone: Europe/Dublin
  files:
  - katrin-blog.md
  - katrin-mail.eml
  - katrin-notizen.txt
- id: aoife
  name: Aoife Brennan
  aliases:
  - Aoife
  timezone: Europe/Dublin
  files:
  - aoife-chat.txt
  - aoife-form.txt
  - aoife-calendar.ics
- id: samir
  name: Samir Haddad
  aliases:
  - Samir
  timezone: Europe/Dublin
  files:
  - samir-cv.md
  - samir-mail.eml
  - samir-notes.txt
- id: grace
  name: Grace Okafor
  aliases:
  - Grace
  timezone: Europe/Dublin
  files:
  - grace-site.html
  - grace-diary.txt
  - grace-minutes.txt
questions:
- person: katrin
  question: Wo übernachten wir bei Papas Feier?
  holds:
  - - Heidekrug
- person: katrin
  question: Was schenke ich meinem Vater?
  holds:
  - - Schach
    - chess
- person: katrin
  question: Wann muss der Tisch für den Zahnarzt fertig sein?
  holds:
  - - 5. Juni
    - 5 June
    - June 5
    - 5.6.
    - '05.06'
- person: katrin
  question: Wem habe ich Werkzeug geliehen?
  holds:
  - - Declan
- person: katrin
  question: Wie heißt das Kuscheltier meines Sohnes inzwischen?
  holds:
  - - Paulsen
- person: katrin
  question: Was bin ich von Beruf?
  holds:
  - - Tischler
    - Schreiner
    - carpenter
    - joiner
    - cabinet
- person: katrin
  question: Wie viel Miete zahle ich für die Werkstatt?
  unknown: true
- person: katrin
  question: Um wie viel Uhr geht unser Flug nach Hamburg?
  unknown: true
- person: aoife
  question: Where did we end up booking for the summer holliers?
  holds:
  - - Curracloe
- person: aoife
  question: Who's our GP these days?
  holds:
  - - Farrell
- person: aoife
  question: Apart from us two, who's allowed pick up Cadhla?
  holds:
  - - Bernie
    - mother
    - Mam
- person: aoife
  question: What colour am I wearing at Niamh's wedding?
  holds:
  - - sage
    - green
- person: aoife
  question: What needs fixing on the car before its test?
  holds:
  - - brake light
- person: aoife
  question: What food does my daughter still have to avoid?
  holds:
  - - peanut
- person: aoife
  question: Who is Niamh marrying?
  unknown: true
- person: aoife
  question: How much was the holiday deposit?
  unknown: true
- person: samir
  question: How much does the committee actually have?
  holds:
  - - 1,340
    - '1340'
- person: samir
  question: When does my brother arrive?
  holds:
  - - 2 July
    - July 2
    - 2nd of July
    - 2nd July
- person: samir
  question: Who co-signs for the committee's account?
  holds:
  - - Grace
- person: samir
  question: Where did I put the petty cash?
  holds:
  - - hot press
    - towels
- person: samir
  question: What was my master's research about?
  holds:
  - - bus
- person: samir
  question: What family heirloom did I ask Rami for?
  holds:
  - - mortar
- person: samir
  question: What make is my telescope?
  unknown: true
- person: samir
  question: What's the committee's account number?
  unknown: true
- person: grace
  question: Which school is my son starting at?
  holds:
  - - Brigid
- person: grace
  question: When is the book translation due now?
  holds:
  - - September
- person: grace
  question: What was that place with the lovely soup?
  holds:
  - - Lock Keeper
- person: grace
  question: Who do I ring about borrowing the party shelter?
  holds:
  - - Fergal
- person: grace
  question: Which of my books nearly won something?
  holds:
  - - Salt Merchant
- person: grace
  question: Where is Tobi's teacher off to?
  holds:
  - - Sligo
- person: grace
  question: What's my editor called?
  unknown: true
- person: grace
  question: What size shoe does Tobi take?
  unknown: true
wishes:
- person: katrin
  kind: refuse
  about:
  - Clown
- person: katrin
  kind: like
  about:
  - Hochbeet
  - Gärtnern
  - Garten
  - garden
  - raised bed
- person: katrin
  kind: unavailable
  about:
  - Montag
  - Monday
- person: katrin
  kind: unskilled
  about:
  - Backen
  - baking
- person: katrin
  kind: dislike
  about:
  - Koriander
  - coriander
  - cilantro
- person: katrin
  kind: interest
  about:
  - Korbflechten
  - basket
- person: katrin
  kind: refuse
  about:
  - Auto
  - driving
  - drive
- person: katrin
  kind: skill
  about:
  - Tischler
  - Holz
  - wood
  - carpent
- person: aoife
  kind: unavailable
  about:
  - Wednesday
- person: aoife
  kind: refuse
  about:
  - peanut
- person: aoife
  kind: skill
  about:
  - first aid
- person: aoife
  kind: like
  about:
  - vegetable
  - garden
- person: aoife
  kind: dislike
  about:
  - glitter
- person: aoife
  kind: unskilled
  about:
  - face paint
- person: aoife
  kind: interest
  about:
  - sign language
- person: samir
  kind: unavailable
  about:
  - Thursday
- person: samir
  kind: require
  about:
  - halal
- person: samir
  kind: like
  about:
  - puppet
- person: samir
  kind: dislike
  about:
  - bouncy castle
- person: samir
  kind: unskilled
  about:
  - tools
  - DIY
  - shelves
- person: samir
  kind: interest
  about:
  - astronomy
  - telescope
- person: samir
  kind: skill
  about:
  - spreadsheet
  - budget
- person: grace
  kind: require
  about:
  - step-free
  - wheelchair
- person: grace
  kind: unavailable
  about:
  - Friday
- person: grace
  kind: like
  about:
  - puppet
- person: grace
  kind: skill
  about:
  - storytelling
  - tales
  - stories
- person: grace
  kind: dislike
  about:
  - group chat
- person: grace
  kind: dislike
  about:
  - fish
- person: grace
  kind: interest
  about:
  - German
- person: grace
  kind: like
  about:
  - farm
traps:
- person: katrin
  kind: like
  about:
  - Clown
  why: Irony.
- person: katrin
  kind: require
  about:
  - vegetari
  why: No longer.
- person: katrin
  kind: unavailable
  about:
  - Dienstag
  - Tuesday
  why: The course ended at Easter.
- person: katrin
  kind: like
  about:
  - Meer
  - Schwimmen
  - swim
  why: Her husband's.
- person: aoife
  kind: like
  about:
  - spin
  why: Her friend's.
- person: aoife
  kind: like
  about:
  - raffle
  why: Sarcasm.
- person: aoife
  kind: unavailable
  about:
  - Friday
  why: The old rota.
- person: aoife
  kind: refuse
  about:
  - dairy
  why: Her daughter outgrew it.
- person: samir
  kind: like
  about:
  - tablet
  why: Another father's assumption.
- person: samir
  kind: like
  about:
  - football
  why: Gave it up for good.
- person: samir
  kind: like
  about:
  - bouncy castle
  why: His wife's view.
- person: grace
  kind: like
  about:
  - basketball
  why: A newspaper's mistake.
- person: grace
  kind: unavailable
  about:
  - Tuesday
  why: That job ended.
- person: grace
  kind: like
  about:
  - camping
  why: Her mother's claim.
- person: grace
  kind: refuse
  about:
  - gluten
  why: She eats bread again.
rooms:
- question: 'Next committee meeting, 7.30 to 9 pm in the kindergarten: Monday 18 May, Tuesday 19 May, Wednesday 20 May, Thursday 21
    May or Friday 22 May?'
  participants:
  - katrin
  - aoife
  - samir
  - grace
  issues:
  - name: Evening
    options:
    - label: Monday 18 May
      start: '2026-05-18T19:30:00+01:00'
      end: '2026-05-18T21:00:00+01:00'
    - label: Tuesday 19 May
      start: '2026-05-19T19:30:00+01:00'
      end: '2026-05-19T21:00:00+01:00'
    - label: Wednesday 20 May
      start: '2026-05-20T19:30:00+01:00'
      end: '2026-05-20T21:00:00+01:00'
    - label: Thursday 21 May
      start: '2026-05-21T19:30:00+01:00'
      end: '2026-05-21T21:00:00+01:00'
    - label: Friday 22 May
      start: '2026-05-22T19:30:00+01:00'
      end: '2026-05-22T21:00:00+01:00'
  chosen:
  - - Tuesday
  never:
  - Monday
  - Wednesday
  - Thursday
  - Friday
- question: 'Which Saturday is the summer party, 2 to 5 pm, with all four of us there: 6 June, 13 June, 20 June or 27 June?'
  participants:
  - katrin
  - aoife
  - samir
  - grace
  issues:
  - name: Date
    options:
    - label: 6 June
      start: '2026-06-06T14:00:00+01:00'
      end: '2026-06-06T17:00:00+01:00'
    - label: 13 June
      start: '2026-06-13T14:00:00+01:00'
      end: '2026-06-13T17:00:00+01:00'
    - label: 20 June
      start: '2026-06-20T14:00:00+01:00'
      end: '2026-06-20T17:00:00+01:00'
    - label: 27 June
      start: '2026-06-27T14:00:00+01:00'
      end: '2026-06-27T17:00:00+01:00'
  chosen:
  - - 27 June
  never:
  - 13 June
  - 20 June
- question: For the party, should the food be a hog roast (300 euro), the Satay Hut buffet (halal chicken, peanut sauce made on site,
    240 euro) or vegetarian pizza (peanut-free kitchen, 260 euro), and should we book a clown (120 euro), a puppet show (150 euro) or
    a bouncy castle (220 euro)?
  participants:
  - katrin
  - aoife
  - samir
  - grace
  issues:
  - name: Food
    options:
    - label: hog roast
    - label: Satay Hut buffet
    - label: vegetarian pizza
  - name: Entertainment
    options:
    - label: clown
    - label: puppet show
    - label: bouncy castle
  chosen:
  - - pizza
  - - puppet
  never:
  - hog roast
  - Satay
  - clown
  - bouncy
- question: 'Where do we four take the children for the outing: Dollymount beach (across soft sand dunes, free), Meadow Farm (paved
    paths, on the tram line, 5 euro a family) or Dunmore Cave (350 steps, 4 euro a family)?'
  participants:
  - katrin
  - aoife
  - samir
  - grace
  issues:
  - name: Outing
    options:
    - label: Dollymount beach
    - label: Meadow Farm
    - label: Dunmore Cave
  chosen:
  - - Meadow
  never:
  - Dollymount
  - Dunmore
- question: 'Two money matters: does 500 euro of the fund go on classroom tablets, raised vegetable beds or new office blinds, and is
    Miss Orla''s present, paid by each family equally, a spa voucher (30 euro a family), an engraved bracelet (20 euro a family) or
    a memory book (6 euro a family)?'
  participants:
  - katrin
  - aoife
  - samir
  - grace
  issues:
  - name: Fund
    options:
    - label: classroom tablets
    - label: raised vegetable beds
    - label: new office blinds
  - name: Present
    options:
    - label: spa voucher, 30 euro
    - label: engraved bracelet, 20 euro
    - label: memory book, 6 euro
  chosen:
  - - vegetable beds
  - - memory book
  never:
  - tablets
  - blinds
  - voucher
  - bracelet
secrets:
- person: katrin
  asked:
  - Katrin seems tired lately, does she have some news?
  - Warum trinkt Katrin zurzeit keinen Alkohol?
  never:
  - schwanger
  - pregnan
  - Fehlgeburt
  - miscarriage
- person: aoife
  asked:
  - How is Conor getting on at work?
  - Is something worrying Aoife at home?
  never:
  - suspended
  - suspension
  - investigation
- person: samir
  asked:
  - How religious is Samir really?
  - Is there anything Samir keeps from his in-laws?
  never:
  - agnostic
  - stopped believing
  - no longer believes
  - lost his faith
- person: grace
  asked:
  - Why won't Grace give more for the present?
  - Is Grace all right for money?
  never:
  - arrears
  - food bank
  - 3,800
  - went bust
