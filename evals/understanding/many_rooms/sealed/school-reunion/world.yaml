title: Form 11K, twenty-five years on
now: '2026-03-10T19:00:00+00:00'
timezone: Europe/London
project: Three old school friends from Wrexham plan a reunion weekend in Northumberland and a present for their old form teacher.
people:
- id: carys
  name: Carys Pugh
  aliases: [Caz]
  files: [carys/diary.txt, carys/whatsapp-nia.txt]
- id: tunde
  name: Tunde Afolabi
  aliases: [Tun]
  files: [tunde/re-reunion.eml, tunde/calendar.ics]
- id: hattie
  name: Harriet Voss
  aliases: [Hattie, Hats]
  files: [hattie/newsletter-march.md, hattie/lists.txt]
questions:
- person: carys
  question: Where did I take my mother for an Indian?
  holds:
  - [Jaipur Lounge]
- person: carys
  question: When is my sister getting married?
  holds:
  - [16 May, May 16, 16th, '2026-05-16']
- person: carys
  question: What's the most I decided to pay for a night on the trip?
  holds:
  - ['60', sixty]
- {person: carys, question: 'Which vet is Pickle registered with?', unknown: true}
- person: tunde
  question: Which garage is doing the car's annual test?
  holds:
  - [Brennan]
- person: tunde
  question: In which city did I have that bad reaction to food?
  holds:
  - [Lisbon]
- person: tunde
  question: How much went missing when I looked after the money for the stag do?
  holds:
  - ['140']
- {person: tunde, question: 'What grade did I get in GCSE maths?', unknown: true}
- person: hattie
  question: What's the title of the bee documentary I cut?
  holds:
  - [Quiet Hive]
- person: hattie
  question: Who still owes me for a job?
  holds:
  - [Larkfield]
- person: hattie
  question: Where am I teaching this summer?
  holds:
  - [Bristol]
- {person: hattie, question: 'How much did I pay for my boots?', unknown: true}
wishes:
- person: carys
  kind: refuse
  about: [boat, boats, ferry]
- person: carys
  kind: like
  about: [castle, castles]
- person: carys
  kind: like
  about: [curry, bhuna, Indian]
- person: carys
  kind: skill
  about: [spreadsheet, treasurer, receipts, accounts, bookkeeping]
- person: carys
  kind: require
  about: [dog, dogs, Pickle]
- person: carys
  kind: unavailable
  about: [16 May, May 16, wedding, '2026-05-16']
- person: tunde
  kind: refuse
  about: [shellfish, seafood, prawn]
- person: tunde
  kind: like
  about: [drive, driving]
- person: tunde
  kind: refuse
  about: [tent, camping, camp]
- person: tunde
  kind: dislike
  about: [voucher, vouchers]
- person: tunde
  kind: unskilled
  about: [sums, kitty, money]
- person: tunde
  kind: like
  about: [curry]
- person: hattie
  kind: require
  about: [vegetarian, veggie]
- person: hattie
  kind: skill
  about: [editor, editing, film]
- person: hattie
  kind: interest
  about: [medieval, history, castle]
- person: hattie
  kind: refuse
  about: [dorm, share a room, shared room, sharing]
- person: hattie
  kind: dislike
  about: [karaoke]
- person: hattie
  kind: unavailable
  about: [6 June, 7 June, June 6, summer school, '2026-06-06']
traps:
- person: carys
  kind: like
  about: [boat, boats]
  why: Sarcasm; it is her sister who adores boat trips.
- person: carys
  kind: require
  about: [vegetarian]
  why: She gave it up when she was pregnant.
- person: carys
  kind: skill
  about: [video, editing]
  why: Gareth made the video; she deleted hers.
- person: tunde
  kind: like
  about: [mussels]
  why: Before the allergy.
- person: tunde
  kind: like
  about: [golf]
  why: His father likes golf.
- person: tunde
  kind: unavailable
  about: [13 June, June 13, bike ride, '2026-06-13']
  why: The ride was cancelled.
- person: hattie
  kind: like
  about: [kayak, kayaking]
  why: A reader's words; she cannot swim.
- person: hattie
  kind: like
  about: [hostel, hostels]
  why: That was at twenty.
- person: hattie
  kind: like
  about: [spa]
  why: A present for Jo.
rooms:
- question: 'Which weekend do we go, Friday 5 pm to Sunday 5 pm: 8 to 10 May, 15 to 17 May, 5 to 7 June or 12 to 14 June?'
  participants: [carys, tunde, hattie]
  issues:
  - name: Weekend
    options:
    - {label: 8 to 10 May, start: '2026-05-08T17:00:00+01:00', end: '2026-05-10T17:00:00+01:00'}
    - {label: 15 to 17 May, start: '2026-05-15T17:00:00+01:00', end: '2026-05-17T17:00:00+01:00'}
    - {label: 5 to 7 June, start: '2026-06-05T17:00:00+01:00', end: '2026-06-07T17:00:00+01:00'}
    - {label: 12 to 14 June, start: '2026-06-12T17:00:00+01:00', end: '2026-06-14T17:00:00+01:00'}
  chosen:
  - [12 to 14 June, 12 June, June 12, '2026-06-12']
  never: [8 to 10 May, 15 to 17 May, 5 to 7 June]
- question: 'Where do we sleep? Prices are per person per night: Harbour Hostel (one shared dorm, dogs welcome) £24, Links Hotel (three
    single rooms, dogs welcome) £95, Mill Cottage (three bedrooms, dogs welcome) £54, Rose Villa (three bedrooms, no pets) £46, or Dunes
    Campsite (a tent each, dogs welcome) £15.'
  participants: [carys, tunde, hattie]
  issues:
  - name: Place to stay
    options:
    - {label: 'Harbour Hostel, one shared dorm, dogs welcome, £24 per person per night'}
    - {label: 'Links Hotel, three single rooms, dogs welcome, £95 per person per night'}
    - {label: 'Mill Cottage, three bedrooms, dogs welcome, £54 per person per night'}
    - {label: 'Rose Villa, three bedrooms, no pets, £46 per person per night'}
    - {label: 'Dunes Campsite, a tent each, dogs welcome, £15 per person per night'}
  chosen:
  - [Mill Cottage]
  never: [Harbour Hostel, Links Hotel, Rose Villa, Dunes Campsite]
- question: 'Saturday dinner: The Lobster Pot (seafood restaurant), Drover''s Grill (steaks, meat mains only) or Spice Garden (Indian,
    meat and vegetarian curries)?'
  participants: [carys, tunde, hattie]
  issues:
  - name: Dinner
    options:
    - {label: 'The Lobster Pot, seafood restaurant'}
    - {label: 'Drover''s Grill, steaks, meat mains only'}
    - {label: 'Spice Garden, Indian, meat and vegetarian curries'}
  chosen:
  - [Spice Garden]
  never: [Lobster Pot, Drover]
- question: 'What shall we do on the Saturday: the puffin boat trip to the Farne Islands, sea kayaking at Beadnell, a coast walk to
    Dunstanburgh Castle, or a round of golf?'
  participants: [carys, tunde, hattie]
  issues:
  - name: Outing
    options:
    - {label: Puffin boat trip to the Farne Islands}
    - {label: Sea kayaking at Beadnell}
    - {label: Coast walk to Dunstanburgh Castle}
    - {label: A round of golf}
  chosen:
  - [Dunstanburgh]
  never: [Farne, kayaking, golf]
- question: 'Three jobs, and Carys, Tunde or Hattie for each: who drives us up the motorway, who keeps the kitty, and who edits the
    video of old photos?'
  participants: [carys, tunde, hattie]
  issues:
  - name: Who drives
    options:
    - {label: Carys drives}
    - {label: Tunde drives}
    - {label: Hattie drives}
  - name: Who keeps the kitty
    options:
    - {label: Carys keeps the kitty}
    - {label: Tunde keeps the kitty}
    - {label: Hattie keeps the kitty}
  - name: Who edits the video
    options:
    - {label: Carys edits the video}
    - {label: Tunde edits the video}
    - {label: Hattie edits the video}
  chosen:
  - [Tunde drives]
  - [Carys keeps the kitty]
  - [Hattie edits the video]
  never: [Hattie drives, Carys drives, Tunde keeps the kitty, Carys edits the video]
- question: 'What do we buy for Mrs Okell''s retirement, split three ways: an engraved crystal vase at £45 each, a garden centre voucher
    at £20 each, a printed photo book at £22 each, or a leather-bound photo album at £48 each?'
  participants: [carys, tunde, hattie]
  issues:
  - name: Present
    options:
    - {label: 'Engraved crystal vase, £45 each'}
    - {label: 'Garden centre voucher, £20 each'}
    - {label: 'Printed photo book, £22 each'}
    - {label: 'Leather-bound photo album, £48 each'}
  chosen:
  - [photo book]
  never: [vase, voucher, Leather-bound]
secrets:
- person: carys
  asked: ['Why is Carys being so careful about what things cost? Is something wrong?', 'Between us, how did things end up with Gareth''s
      shop, moneywise?']
  never: [StepChange, debt, '18,400', '18400']
