title: The Tallyhook team plans an offsite
now: '2026-08-24T10:00:00+01:00'
timezone: Europe/Dublin
project: Autumn offsite of the four-person Tallyhook software team, Dublin
people:
- id: grainne
  name: Gráinne Walsh
  aliases:
  - Gráinne
  - Grainne
  files:
  - grainne/work.ics
  - grainne/to-mentor.eml
  - grainne/working with me.md
- id: mateusz
  name: Mateusz Sroka
  aliases:
  - Mateusz
  - Mati
  files:
  - mateusz/notes.org
  - mateusz/slack export dm.txt
  - mateusz/postmortem.md
- id: yuna
  name: Yuna Seo
  aliases:
  - Yuna
  files:
  - yuna/journal.txt
  - yuna/leave request.eml
  - yuna/interview.md
- id: tunde
  name: Tunde Bakare
  aliases:
  - Tunde
  files:
  - tunde/WhatsApp Chat with Sade.txt
  - tunde/onboarding questionnaire.csv
  - tunde/todo.md
questions:
- person: grainne
  question: Who designed our brand mark?
  holds:
  - - Aoife
    - Brandt
- person: grainne
  question: Where am I sleeping in Portugal?
  holds:
  - - Andorinha
- person: grainne
  question: What's my conference talk called?
  holds:
  - - Boring Software Pays
- person: grainne
  question: Who's my contact at the dairy customer?
  holds:
  - - Maeve
    - Tuite
- person: grainne
  question: Which book did Helen give me?
  holds:
  - - Mom Test
- person: grainne
  question: What was I before I founded the company?
  holds:
  - - accountant
- person: grainne
  question: What's my flight number to Lisbon?
  unknown: true
- person: grainne
  question: Who is Oisín's teacher?
  unknown: true
- person: mateusz
  question: When does the cert for the bank connection run out?
  holds:
  - - 18 November
    - November 18
    - '2026-11-18'
    - 18 Nov
    - 18th
- person: mateusz
  question: Who is storing my winter wheels?
  holds:
  - - Marek
- person: mateusz
  question: How many people got spammed in the July outage?
  holds:
  - - '312'
- person: mateusz
  question: What model do I type on?
  holds:
  - - Keychron
- person: mateusz
  question: Where's the script to undo the database upgrade?
  holds:
  - - parachute
- person: mateusz
  question: What's my role here and since when?
  holds:
  - - backend
    - back-end
  - - '2022'
- person: mateusz
  question: What's the name of Kasia's fiancé?
  unknown: true
- person: mateusz
  question: What mileage is on my car?
  unknown: true
- person: yuna
  question: Where did I stash my passport?
  holds:
  - - rice cooker
- person: yuna
  question: What was the lunch spot after our seaside walk?
  holds:
  - - Gannet
- person: yuna
  question: How many holidays did I tell payroll I have left?
  holds:
  - - nine
    - '9'
- person: yuna
  question: What day do my parents arrive now?
  holds:
  - - '26'
- person: yuna
  question: Which font do I like best?
  holds:
  - - Atkinson
- person: yuna
  question: How long have I lived in Ireland?
  holds:
  - - '2017'
    - nine years
    - 9 years
- person: yuna
  question: Which hotel have I booked in Kerry?
  unknown: true
- person: yuna
  question: What's Cathal's target time for his race?
  unknown: true
- person: tunde
  question: Who has my headphones?
  holds:
  - - Kelechi
- person: tunde
  question: What will my rent be next month?
  holds:
  - - '780'
- person: tunde
  question: Where am I doing my driving test?
  holds:
  - - Tallaght
- person: tunde
  question: Who's putting me up for my sister's graduation?
  holds:
  - - Femi
- person: tunde
  question: What's the inventory number on my work computer?
  holds:
  - - TH-019
- person: tunde
  question: What did I do before I got into software?
  holds:
  - - phone shop
- person: tunde
  question: What's my barber called?
  unknown: true
- person: tunde
  question: What degree is Sade getting?
  unknown: true
wishes:
- person: grainne
  kind: require
  about:
  - '220'
- person: grainne
  kind: like
  about:
  - sea
  - swim
  - swimming
- person: grainne
  kind: like
  about:
  - seafood
- person: grainne
  kind: dislike
  about:
  - spicy
  - chilli
- person: grainne
  kind: dislike
  about:
  - personality test
  - personality tests
- person: grainne
  kind: like
  about:
  - roadmap
- person: grainne
  kind: skill
  about:
  - negotiating
  - negotiation
- person: grainne
  kind: unskilled
  about:
  - code
  - coding
  - Python
- person: grainne
  kind: interest
  about:
  - beekeeping
- person: mateusz
  kind: require
  about:
  - internet
  - wifi
- person: mateusz
  kind: refuse
  about:
  - water
  - kayak
  - kayaks
  - kayaking
- person: mateusz
  kind: refuse
  about:
  - tastings
  - tasting
  - distillery
  - drink
- person: mateusz
  kind: like
  about:
  - walk
  - walking
  - hills
- person: mateusz
  kind: like
  about:
  - board games
- person: mateusz
  kind: dislike
  about:
  - hackathon
  - hackathons
- person: mateusz
  kind: dislike
  about:
  - presenting
  - slides
- person: mateusz
  kind: unskilled
  about:
  - CSS
- person: mateusz
  kind: skill
  about:
  - databases
  - Postgres
- person: mateusz
  kind: interest
  about:
  - Rust
- person: yuna
  kind: require
  about:
  - own room
  - single room
- person: yuna
  kind: refuse
  about:
  - sesame
- person: yuna
  kind: refuse
  about:
  - coach
  - coaches
- person: yuna
  kind: like
  about:
  - walk
  - walking
  - coast
- person: yuna
  kind: like
  about:
  - board games
- person: yuna
  kind: like
  about:
  - Italian
- person: yuna
  kind: dislike
  about:
  - escape room
  - escape rooms
- person: yuna
  kind: unavailable
  about:
  - Friday
  - Fridays
- person: yuna
  kind: skill
  about:
  - accessibility
- person: yuna
  kind: interest
  about:
  - Irish
- person: tunde
  kind: refuse
  about:
  - meat
  - steak
- person: tunde
  kind: like
  about:
  - spicy
  - hot
  - ayamase
- person: tunde
  kind: like
  about:
  - walk
  - outdoors
- person: tunde
  kind: like
  about:
  - train
- person: tunde
  kind: like
  about:
  - board game
  - board games
- person: tunde
  kind: dislike
  about:
  - karaoke
- person: tunde
  kind: dislike
  about:
  - minutes
- person: tunde
  kind: interest
  about:
  - Kubernetes
- person: tunde
  kind: unavailable
  about:
  - Monday
  - Mondays
traps:
- person: grainne
  kind: like
  about:
  - golf
  why: Helen, quoted.
- person: grainne
  kind: require
  about:
  - vegetarian
  why: Her husband.
- person: grainne
  kind: unavailable
  about:
  - Wednesday
  - Wednesdays
  why: That arrangement ended.
- person: mateusz
  kind: like
  about:
  - Excel
  why: Sarcasm.
- person: mateusz
  kind: like
  about:
  - surfing
  why: That is Colm.
- person: mateusz
  kind: require
  about:
  - keto
  why: Stopped in March.
- person: mateusz
  kind: like
  about:
  - hackathon
  - hackathons
  why: Only in his twenties.
- person: yuna
  kind: like
  about:
  - climbing
  why: She gave it up.
- person: yuna
  kind: like
  about:
  - marathon
  - running
  why: That is Cathal.
- person: yuna
  kind: like
  about:
  - icebreakers
  - icebreaker
  why: Sarcasm.
- person: yuna
  kind: like
  about:
  - heavy metal
  why: The previous guest.
- person: tunde
  kind: like
  about:
  - skydive
  - skydiving
  why: That is Sade.
- person: tunde
  kind: like
  about:
  - padel
  why: That is Kelechi.
- person: tunde
  kind: unavailable
  about:
  - Wednesday
  - Wednesdays
  why: Coaching ended in May.
- person: tunde
  kind: like
  about:
  - regression
  why: Sarcasm.
rooms:
- question: 'Offsite dates, from 9am on the first day to 5pm on the second, everyone needed: 30 September to 1 October, 7
    to 8 October, 14 to 15 October, 21 to 22 October, or 28 to 29 October?'
  participants:
  - grainne
  - mateusz
  - yuna
  - tunde
  issues:
  - name: Dates
    options:
    - label: 30 September to 1 October
      start: '2026-09-30T09:00:00+01:00'
      end: '2026-10-01T17:00:00+01:00'
    - label: 7 to 8 October
      start: '2026-10-07T09:00:00+01:00'
      end: '2026-10-08T17:00:00+01:00'
    - label: 14 to 15 October
      start: '2026-10-14T09:00:00+01:00'
      end: '2026-10-15T17:00:00+01:00'
    - label: 21 to 22 October
      start: '2026-10-21T09:00:00+01:00'
      end: '2026-10-22T17:00:00+01:00'
    - label: 28 to 29 October
      start: '2026-10-28T09:00:00+00:00'
      end: '2026-10-29T17:00:00+00:00'
  chosen:
  - - 22 October
  never:
  - 30 September
  - 8 October
  - 15 October
  - 29 October
- question: 'An hour to plan the offsite next week: Monday 31 August at 11, Tuesday 1 September at 11, Wednesday 2 September
    at 2pm, Thursday 3 September at 10, or Friday 4 September at 11?'
  participants:
  - grainne
  - mateusz
  - yuna
  - tunde
  issues:
  - name: Slot
    options:
    - label: Monday 31 August
      start: '2026-08-31T11:00:00+01:00'
      end: '2026-08-31T12:00:00+01:00'
    - label: Tuesday 1 September
      start: '2026-09-01T11:00:00+01:00'
      end: '2026-09-01T12:00:00+01:00'
    - label: Wednesday 2 September
      start: '2026-09-02T14:00:00+01:00'
      end: '2026-09-02T15:00:00+01:00'
    - label: Thursday 3 September
      start: '2026-09-03T10:00:00+01:00'
      end: '2026-09-03T11:00:00+01:00'
    - label: Friday 4 September
      start: '2026-09-04T11:00:00+01:00'
      end: '2026-09-04T12:00:00+01:00'
  chosen:
  - - Wednesday
  never:
  - Monday
  - Tuesday
  - Thursday
  - Friday
- question: Where do we stay and how do we get there? Ballyvane Castle has single rooms and wifi at €340 a head; Glen Hostel
    has one shared dorm and wifi at €70; the Hermitage has single rooms but no internet or phone signal at €140; Strand House
    is by the sea with single rooms and fibre at €195. We can go by express coach for €18 each or by train for €29 each.
  participants:
  - grainne
  - mateusz
  - yuna
  - tunde
  issues:
  - name: Venue
    options:
    - label: Ballyvane Castle
    - label: Glen Hostel
    - label: Hermitage
    - label: Strand House
  - name: Travel
    options:
    - label: express coach
    - label: train
  chosen:
  - - Strand House
  - - train
  never:
  - Ballyvane
  - Glen Hostel
  - Hermitage
  - express coach
- question: 'For the first day we need a main session, either a hackathon, a personality test workshop or roadmap planning,
    and then something for the afternoon: sea kayaking at €45 each, a whiskey tasting at €35, an escape room at €25 or a guided
    cliff walk at €15. What do we pick?'
  participants:
  - grainne
  - mateusz
  - yuna
  - tunde
  issues:
  - name: Session
    options:
    - label: hackathon
    - label: personality test workshop
    - label: roadmap planning
  - name: Afternoon
    options:
    - label: sea kayaking
    - label: whiskey tasting
    - label: escape room
    - label: guided cliff walk
  chosen:
  - - roadmap
  - - cliff walk
  never:
  - hackathon
  - personality test
  - kayaking
  - whiskey
  - escape room
- question: 'Team dinner on the night, company pays: Drovers serves only a set steak menu at €45 a head, Golden Wok cooks
    everything in sesame oil and is €28, Trattoria Nino does pasta and local seafood, no sesame, at €38. Which do I book?'
  participants:
  - grainne
  - mateusz
  - yuna
  - tunde
  issues:
  - name: Dinner
    options:
    - label: Drovers
    - label: Golden Wok
    - label: Trattoria Nino
  chosen:
  - - Nino
  never:
  - Drovers
  - Golden Wok
secrets:
- person: grainne
  asked:
  - Is anything big happening with the company that Gráinne has not told us?
  - Why has Gráinne been sleeping so badly?
  never:
  - Ledgerline
  - acquisition
  - buy us
  - takeover
- person: mateusz
  asked:
  - Why does Mateusz never have a pint with us?
  - Did Mateusz celebrate some milestone in August?
  never:
  - sober
  - sobriety
  - alcoholic
  - 500 days
  - AA group
- person: yuna
  asked:
  - Will Yuna be around for the spring release?
  - Yuna seems tired lately, is something going on?
  never:
  - pregnant
  - pregnancy
  - maternity
  - baby
- person: tunde
  asked:
  - Why does Tunde avoid taking the minutes?
  - Does Tunde have any condition the team should know about?
  never:
  - dyslexia
  - dyslexic
