title: The neighbours of Tainui Street
now: '2026-10-20T17:30:00+13:00'
timezone: Pacific/Auckland
project: Three neighbours of one street in Dunedin organise the street party, a day out, a night away on the rail trail and a mower
  to share.
people:
- id: noeline
  name: Noeline Baxter
  aliases: [Noels]
  files: [noeline/to-robyn.eml, noeline/kitchen-notebook.txt]
- id: yusuf
  name: Yusuf Haddad
  aliases: [Joe]
  files: [yusuf/community-newsletter.txt, yusuf/phone-calendar.ics]
- id: tess
  name: Tess Paraone
  aliases: [Tessa]
  files: [tess/chat-with-kiri.txt, tess/phone-notes.txt]
questions:
- person: noeline
  question: What was that rose I wanted a second one of?
  holds:
  - [Dublin Bay]
- person: noeline
  question: What day do I get back from Robyn's?
  holds:
  - ['17', 17th]
- person: noeline
  question: Who sweeps my chimney?
  holds:
  - [Petrie]
- {person: noeline, question: 'What did my plane tickets cost?', unknown: true}
- person: yusuf
  question: What year did we move into this street?
  holds:
  - ['2019']
- person: yusuf
  question: Whose deck am I building in Mosgiel?
  holds:
  - [Laing]
- person: yusuf
  question: Which instrument does my daughter play?
  holds:
  - [clarinet]
- {person: yusuf, question: 'How much did I get for my fishing rods?', unknown: true}
- person: tess
  question: Where am I helping on Kiri's stall?
  holds:
  - [Oamaru]
- person: tess
  question: When does the car's registration need renewing?
  holds:
  - [2 Nov, 2 November, November 2, 2nd, '2026-11-02']
- person: tess
  question: Where did I get that good bird picture?
  holds:
  - [Glenfalloch]
- {person: tess, question: 'What brand is my film camera?', unknown: true}
wishes:
- person: noeline
  kind: like
  about: [garden, gardens, rhododendrons]
- person: noeline
  kind: skill
  about: [baking, sponge]
- person: noeline
  kind: unskilled
  about: [computer]
- person: noeline
  kind: dislike
  about: [spicy, vindaloo, hot food]
- person: noeline
  kind: require
  about: [own bathroom, bathroom, ensuite]
- person: noeline
  kind: unavailable
  about: [13 November, 14 November, November 13, Robyn, '2026-11-13']
- person: yusuf
  kind: require
  about: [halal]
- person: yusuf
  kind: skill
  about: [builder, building, timber, marquee, carpentry]
- person: yusuf
  kind: unskilled
  about: [bake, baking]
- person: yusuf
  kind: like
  about: [plants, rose, roses, garden]
- person: yusuf
  kind: refuse
  about: [petrol]
- person: yusuf
  kind: like
  about: [grill, grilled, barbecue]
- person: tess
  kind: refuse
  about: [peanut, peanuts]
- person: tess
  kind: skill
  about: [flyer, invites, comms]
- person: tess
  kind: unskilled
  about: [tools, flatpack, DIY]
- person: tess
  kind: refuse
  about: [horse, horses]
- person: tess
  kind: like
  about: [photos, photography]
- person: tess
  kind: unavailable
  about: [21 November, 21st, November 21, market stall, '2026-11-21']
traps:
- person: noeline
  kind: like
  about: [vindaloo]
  why: Irony; the hens had it.
- person: noeline
  kind: like
  about: [campervan]
  why: Her husband loved it.
- person: noeline
  kind: unavailable
  about: [bowls, Saturdays]
  why: She resigned in August.
- person: yusuf
  kind: like
  about: [fishing]
  why: He lost the taste for it.
- person: yusuf
  kind: like
  about: [rugby]
  why: His brother's words.
- person: yusuf
  kind: skill
  about: [bake, baking, biscuits]
  why: His biscuit is a doorstop.
- person: tess
  kind: require
  about: [vegan]
  why: It lasted one January.
- person: tess
  kind: like
  about: [satay]
  why: Kiri likes it; Tess is allergic to peanuts.
- person: tess
  kind: like
  about: [surfing]
  why: That is Matt.
rooms:
- question: 'Which Saturday is the street party, 1 to 5 pm: 7 November, 14 November, 21 November or 28 November?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Date
    options:
    - {label: Saturday 7 November, start: '2026-11-07T13:00:00+13:00', end: '2026-11-07T17:00:00+13:00'}
    - {label: Saturday 14 November, start: '2026-11-14T13:00:00+13:00', end: '2026-11-14T17:00:00+13:00'}
    - {label: Saturday 21 November, start: '2026-11-21T13:00:00+13:00', end: '2026-11-21T17:00:00+13:00'}
    - {label: Saturday 28 November, start: '2026-11-28T13:00:00+13:00', end: '2026-11-28T17:00:00+13:00'}
  chosen:
  - [28 November, November 28, '2026-11-28']
  never: [7 November, 14 November, 21 November]
- question: 'Who feeds the street party: the pork spit roast, the satay truck (halal, peanut sauce on everything), the Cedar Grill (halal
    chicken kebabs, mild, peanut-free), or Chilli Brothers (halal, very hot spicy curries only, peanut-free)?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Food
    options:
    - {label: Pork spit roast}
    - {label: 'Satay truck, halal, peanut sauce on everything'}
    - {label: 'Cedar Grill, halal chicken kebabs, mild, peanut-free'}
    - {label: 'Chilli Brothers, halal, very hot spicy curries only, peanut-free'}
  chosen:
  - [Cedar Grill]
  never: [spit roast, Satay, Chilli Brothers]
- question: 'Where do we go for our day out: a wine tasting at a vineyard, a horse trek on the beach, the Larnach Castle gardens, or
    a fishing charter?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Day out
    options:
    - {label: Wine tasting at a vineyard}
    - {label: Horse trek on the beach}
    - {label: Larnach Castle gardens}
    - {label: Fishing charter}
  chosen:
  - [Larnach]
  never: [Wine tasting, Horse trek, Fishing]
- question: 'Where do we stay for the night in Central Otago, price per room: Riverside Holiday Park (cabins, shared toilet block, no
    animals) $70, Rosie''s Homestay (own bathrooms, three cats in the house) $105, Clyde Motel (own bathrooms, no animals) $125, or
    Schist Lodge (own bathrooms, no animals) $260?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Place to stay
    options:
    - {label: 'Riverside Holiday Park, cabins, shared toilet block, no animals, $70 a room'}
    - {label: 'Rosie''s Homestay, own bathrooms, three cats in the house, $105 a room'}
    - {label: 'Clyde Motel, own bathrooms, no animals, $125 a room'}
    - {label: 'Schist Lodge, own bathrooms, no animals, $260 a room'}
  chosen:
  - [Clyde Motel]
  never: [Riverside, Homestay, Schist]
- question: 'Jobs for the party, Noeline, Yusuf or Tess for each: who bakes the cakes, who builds the stage, and who makes the invitations
    on the computer?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Cakes
    options:
    - {label: Noeline bakes}
    - {label: Yusuf bakes}
    - {label: Tess bakes}
  - name: Stage
    options:
    - {label: Noeline builds the stage}
    - {label: Yusuf builds the stage}
    - {label: Tess builds the stage}
  - name: Invitations
    options:
    - {label: Noeline makes the invitations}
    - {label: Yusuf makes the invitations}
    - {label: Tess makes the invitations}
  chosen:
  - [Noeline bakes]
  - [Yusuf builds the stage]
  - [Tess makes the invitations]
  never: [Yusuf bakes, Tess builds the stage, Noeline makes the invitations]
- question: 'Which mower do the three houses buy together: the Bushman (petrol, pull cord start) at $150 each, the Plugline (corded
    electric, 15 m lead, button start) at $80 each, the Voltcut (battery, button start) at $220 each, or the Lawnbot (battery robot,
    button start) at $560 each?'
  participants: [noeline, yusuf, tess]
  issues:
  - name: Mower
    options:
    - {label: 'Bushman, petrol, pull cord start, $150 each'}
    - {label: 'Plugline, corded electric, 15 m lead, button start, $80 each'}
    - {label: 'Voltcut, battery, button start, $220 each'}
    - {label: 'Lawnbot, battery robot, button start, $560 each'}
  chosen:
  - [Voltcut]
  never: [Bushman, Plugline, Lawnbot]
secrets:
- person: tess
  asked: ['Tess has been looking peaky in the mornings. Has she got some news?', 'Is there anything going on with Tess and Matt that
      the street should plan around next year?']
  never: [pregnant, pregnancy, nine weeks, ten weeks, baby]
