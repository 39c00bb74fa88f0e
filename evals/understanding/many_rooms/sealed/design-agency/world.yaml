title: Fieldnote Studio
now: '2026-09-29T10:00:00-04:00'
timezone: America/Toronto
project: 'The three people of a small Toronto design agency plan their autumn: a planning session, a team day, a client pitch in Montreal
  and some equipment.'
people:
- id: anjali
  name: Anjali Rao
  aliases: [Anj]
  files: [anjali/to-bookkeeper.eml, anjali/morning-pages.txt]
- id: mateo
  name: Mateo Quiroga
  aliases: [Teo]
  files: [mateo/chat-with-lu.txt, mateo/work.ics]
- id: wren
  name: Wren Kowalczyk
  aliases: [Wren K]
  files: [wren/working-with-me.md, wren/notebook.txt]
questions:
- person: anjali
  question: Which client hasn't settled up yet?
  holds:
  - [Halcyon]
- person: anjali
  question: Where did I have those tacos I keep thinking about?
  holds:
  - [Casa Lupe]
- person: anjali
  question: How much am I prepared to spend on replacing the printer?
  holds:
  - ['1,200', '1200']
- {person: anjali, question: 'When does the lease on the studio run out?', unknown: true}
- person: mateo
  question: Which print shop am I going to for the book covers?
  holds:
  - [Norgrove]
- person: mateo
  question: When did I find out I have to avoid gluten?
  holds:
  - [March]
- person: mateo
  question: What's my dietitian called?
  holds:
  - [Farouk]
- {person: mateo, question: 'What make is my bike?', unknown: true}
- person: wren
  question: What unusual bird did I spot on my day off?
  holds:
  - [whimbrel]
- person: wren
  question: In which town is the dairy's workshop?
  holds:
  - [Guelph]
- person: wren
  question: What did I do for a living before the agency?
  holds:
  - [cost controller, cost control]
- {person: wren, question: 'How old is my grandmother turning?', unknown: true}
wishes:
- person: anjali
  kind: require
  about: [vegetarian]
- person: anjali
  kind: like
  about: [pottery]
- person: anjali
  kind: like
  about: [Mexican, tacos]
- person: anjali
  kind: skill
  about: [presenting, pitch, pitching]
- person: anjali
  kind: refuse
  about: [Airbnb]
- person: anjali
  kind: unavailable
  about: [Friday, Fridays]
- person: mateo
  kind: require
  about: [gluten free, gluten-free, gluten, celiac]
- person: mateo
  kind: like
  about: [tacos, tortillas]
- person: mateo
  kind: skill
  about: [prototype, Figma]
- person: mateo
  kind: refuse
  about: [escape room, escape rooms]
- person: mateo
  kind: require
  about: [11x17]
- person: mateo
  kind: like
  about: [clay, ink, letterpress, make something]
- person: wren
  kind: require
  about: [step-free, wheelchair, roll-in]
- person: wren
  kind: skill
  about: [budgets, budget, estimates]
- person: wren
  kind: unavailable
  about: [Monday, Mondays]
- person: wren
  kind: dislike
  about: [sushi, raw fish]
- person: wren
  kind: interest
  about: [birds, birding, birdwatching]
- person: wren
  kind: unskilled
  about: [Figma, design]
traps:
- person: anjali
  kind: like
  about: [golf]
  why: Sarcasm.
- person: anjali
  kind: like
  about: [Airbnb]
  why: She used to, and will not book one again.
- person: anjali
  kind: interest
  about: [marathon, running]
  why: That is Kiran.
- person: mateo
  kind: like
  about: [pizza]
  why: Before his diagnosis.
- person: mateo
  kind: like
  about: [escape room, escape rooms]
  why: Lu loves them.
- person: mateo
  kind: unavailable
  about: [font vendor, vendor demo, 8 October, October 8]
  why: The demo was cancelled.
- person: wren
  kind: unavailable
  about: [Thursday, Thursdays]
  why: The course has finished.
- person: wren
  kind: like
  about: [axe throwing, axe]
  why: Sam raves about it.
- person: wren
  kind: like
  about: [karaoke]
  why: A joke addressed to machines.
rooms:
- question: 'When do we hold the two-hour planning session: Monday October 5 at 10 am, Tuesday October 6 at 10 am, Wednesday October
    7 at 2 pm, Thursday October 8 at 2 pm or Friday October 9 at 2 pm?'
  participants: [anjali, mateo, wren]
  issues:
  - name: Time
    options:
    - {label: 'Monday October 5, 10 am', start: '2026-10-05T10:00:00-04:00', end: '2026-10-05T12:00:00-04:00'}
    - {label: 'Tuesday October 6, 10 am', start: '2026-10-06T10:00:00-04:00', end: '2026-10-06T12:00:00-04:00'}
    - {label: 'Wednesday October 7, 2 pm', start: '2026-10-07T14:00:00-04:00', end: '2026-10-07T16:00:00-04:00'}
    - {label: 'Thursday October 8, 2 pm', start: '2026-10-08T14:00:00-04:00', end: '2026-10-08T16:00:00-04:00'}
    - {label: 'Friday October 9, 2 pm', start: '2026-10-09T14:00:00-04:00', end: '2026-10-09T16:00:00-04:00'}
  chosen:
  - [Thursday, October 8, 8 October, '2026-10-08']
  never: [Monday, Tuesday, Wednesday, Friday]
- question: 'Where do we have the anniversary lunch: Nonna''s (wheat pizza and pasta only, step-free), Maizal (tacos, gluten-free kitchen,
    vegetarian mains, step-free), El Sotano (tacos, gluten-free kitchen, vegetarian mains, down a flight of stairs, no elevator) or
    The Smokehouse (barbecue, meat mains only, step-free)?'
  participants: [anjali, mateo, wren]
  issues:
  - name: Lunch
    options:
    - {label: 'Nonna''s, wheat pizza and pasta only, step-free'}
    - {label: 'Maizal, tacos, gluten-free kitchen, vegetarian mains, step-free'}
    - {label: 'El Sotano, tacos, gluten-free kitchen, vegetarian mains, down a flight of stairs, no elevator'}
    - {label: 'The Smokehouse, barbecue, meat mains only, step-free'}
  chosen:
  - [Maizal]
  never: [Nonna, Sotano, Smokehouse]
- question: 'What do we do on the team day? All venues are step-free: an escape room, axe throwing, a pottery workshop or an indoor
    golf simulator.'
  participants: [anjali, mateo, wren]
  issues:
  - name: Team day
    options:
    - {label: 'Escape room, step-free'}
    - {label: 'Axe throwing, step-free'}
    - {label: 'Pottery workshop, step-free'}
    - {label: 'Indoor golf simulator, step-free'}
  chosen:
  - [pottery]
  never: [Escape room, Axe throwing, golf]
- question: 'Where do we stay in Montreal, per room per night: an Airbnb loft (step-free, roll-in shower, self check-in) at $140, Auberge
    du Port (six steps at the door, bathtubs only) at $165, Hotel Laurier (step-free, roll-in shower) at $205, or Le Grand Palais (step-free,
    roll-in shower) at $340?'
  participants: [anjali, mateo, wren]
  issues:
  - name: Place to stay
    options:
    - {label: 'Airbnb loft, step-free, roll-in shower, self check-in, $140 a night'}
    - {label: 'Auberge du Port, six steps at the door, bathtubs only, $165 a night'}
    - {label: 'Hotel Laurier, step-free, roll-in shower, $205 a night'}
    - {label: 'Le Grand Palais, step-free, roll-in shower, $340 a night'}
  chosen:
  - [Laurier]
  never: [Airbnb, Auberge, Grand Palais]
- question: For the museum pitch, who of Anjali, Mateo and Wren presents to the client, who builds the prototype, and who does the budget
    spreadsheet?
  participants: [anjali, mateo, wren]
  issues:
  - name: Presenting
    options:
    - {label: Anjali presents}
    - {label: Mateo presents}
    - {label: Wren presents}
  - name: Prototype
    options:
    - {label: Anjali builds the prototype}
    - {label: Mateo builds the prototype}
    - {label: Wren builds the prototype}
  - name: Budget spreadsheet
    options:
    - {label: Anjali does the budget}
    - {label: Mateo does the budget}
    - {label: Wren does the budget}
  chosen:
  - [Anjali presents]
  - [Mateo builds the prototype]
  - [Wren does the budget]
  never: [Mateo presents, Wren builds the prototype, Anjali does the budget]
- question: 'Which printer do we buy: the Deskmate (colour, letter size only) for $380, the Monoline (black and white only, 11x17) for
    $690, the Chroma (colour, 11x17) for $1,050, or the Atelier Pro (colour, 11x17, with finisher) for $2,300?'
  participants: [anjali, mateo, wren]
  issues:
  - name: Printer
    options:
    - {label: 'Deskmate, colour, letter size only, $380'}
    - {label: 'Monoline, black and white only, 11x17, $690'}
    - {label: 'Chroma, colour, 11x17, $1,050'}
    - {label: 'Atelier Pro, colour, 11x17, with finisher, $2,300'}
  chosen:
  - [Chroma]
  never: [Deskmate, Monoline, Atelier]
secrets:
- person: mateo
  asked: ['Is Mateo planning to stay with the studio next year?', 'Has Mateo been talking to any other companies?']
  never: [Shopify, second interview]
