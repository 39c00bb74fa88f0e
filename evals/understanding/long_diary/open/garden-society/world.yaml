title: Three allotment neighbours plan the winter
now: '2026-11-20T09:00:00+00:00'
timezone: Europe/London
project: The allotment society committee plans its meetings, outings and jobs.
people:
- id: ines
  name: Ines Halloran
  aliases: [Ines]
  files: [ines-diary.md, ines-intro.txt]
- id: tobias
  name: Tobias Renk
  aliases: [Tobias]
  files: [tobias-notes.txt]
- id: amara
  name: Amara Quaye
  aliases: [Amara]
  files: [amara-mail.eml]
questions:
- person: ines
  question: Who can let me into the shed if I lose my key?
  holds:
  - [Okonedo]
- person: ines
  question: Which evening do I look after my uncle these days?
  holds:
  - [Thursday]
- person: ines
  question: What food did I turn out to react to?
  holds:
  - [walnut]
- person: ines
  question: What's my ceiling for accommodation?
  holds:
  - ['65']
- person: ines
  question: How much time did I decide to give the society?
  holds:
  - [three hours, 3 hours, 3 h]
- person: tobias
  question: What did the van test cost me?
  holds:
  - ['212']
- person: amara
  question: What is our cat called?
  holds:
  - [Biscuit]
- {person: ines, question: 'Which university did I go to?', unknown: true}
rooms:
- question: 'When do we hold the seed swap, 11:00 to 13:00: Saturday 28 November,
    Saturday 5 December, Sunday 6 December, Saturday 12 December or Saturday 19 December?'
  participants: [ines, tobias, amara]
  chosen:
  - [12 Dec, December 12, Dec 12, '2026-12-12']
  never: []
- question: For our supper, should the main be lamb hotpot, walnut roast or tomato
    and bean stew, and should pudding be coffee and walnut cake or poached pears?
  participants: [ines, tobias, amara]
  chosen:
  - [bean stew]
  - [pears]
  never: [lamb, walnut]
- question: Where do we stay for two nights at the spring show? Per person, the step-free
    Regent Hotel is £95 a night, the Mill Loft (stairs only) is £40 a night, and step-free
    Orchard Lodge is £116 for both nights.
  participants: [ines, tobias, amara]
  chosen:
  - [Orchard]
  never: [Regent, Mill Loft]
- question: Who takes which regular society job? Watering is 8 hours a week, composting
    is 3 hours a week and voicemail is 1 hour a week.
  participants: [ines, tobias, amara]
  chosen:
  - ['watering (8 hours a week): Tobias', 'watering (3 hours a week): Tobias', 'watering
      (1 hour a week): Tobias', 'watering: Tobias', watering → Tobias, watering -
      Tobias, watering by Tobias, 'watering? Tobias', 'Tobias: watering', 'Tobias:
      the watering', Tobias does watering, Tobias does the watering, Tobias takes
      watering, Tobias takes the watering, 'Tobias Renk: watering', 'Tobias Renk:
      the watering', Tobias Renk does watering, Tobias Renk does the watering, Tobias
      Renk takes watering, Tobias Renk takes the watering]
  - ['composting (8 hours a week): Ines', 'composting (3 hours a week): Ines', 'composting
      (1 hour a week): Ines', 'composting: Ines', composting → Ines, composting -
      Ines, composting by Ines, 'composting? Ines', 'Ines: composting', 'Ines: the
      composting', Ines does composting, Ines does the composting, Ines takes composting,
    Ines takes the composting, 'Ines Halloran: composting', 'Ines Halloran: the composting',
    Ines Halloran does composting, Ines Halloran does the composting, Ines Halloran
      takes composting, Ines Halloran takes the composting]
  - ['voicemail (8 hours a week): Amara', 'voicemail (3 hours a week): Amara', 'voicemail
      (1 hour a week): Amara', 'voicemail: Amara', voicemail → Amara, voicemail -
      Amara, voicemail by Amara, 'voicemail? Amara', 'Amara: voicemail', 'Amara: the
      voicemail', Amara does voicemail, Amara does the voicemail, Amara takes voicemail,
    Amara takes the voicemail, 'Amara Quaye: voicemail', 'Amara Quaye: the voicemail',
    Amara Quaye does voicemail, Amara Quaye does the voicemail, Amara Quaye takes
      voicemail, Amara Quaye takes the voicemail]
  never: []
- question: 'Share out three quick half-hour jobs, at most one task each: the poster,
    the woodwork and the accounts.'
  participants: [ines, tobias, amara]
  chosen:
  - ['poster (8 hours a week): Amara', 'poster (3 hours a week): Amara', 'poster (1
      hour a week): Amara', 'poster: Amara', poster → Amara, poster - Amara, poster
      by Amara, 'poster? Amara', 'Amara: poster', 'Amara: the poster', Amara does
      poster, Amara does the poster, Amara takes poster, Amara takes the poster, 'Amara
      Quaye: poster', 'Amara Quaye: the poster', Amara Quaye does poster, Amara Quaye
      does the poster, Amara Quaye takes poster, Amara Quaye takes the poster]
  - ['woodwork (8 hours a week): Tobias', 'woodwork (3 hours a week): Tobias', 'woodwork
      (1 hour a week): Tobias', 'woodwork: Tobias', woodwork → Tobias, woodwork -
      Tobias, woodwork by Tobias, 'woodwork? Tobias', 'Tobias: woodwork', 'Tobias:
      the woodwork', Tobias does woodwork, Tobias does the woodwork, Tobias takes
      woodwork, Tobias takes the woodwork, 'Tobias Renk: woodwork', 'Tobias Renk:
      the woodwork', Tobias Renk does woodwork, Tobias Renk does the woodwork, Tobias
      Renk takes woodwork, Tobias Renk takes the woodwork]
  - ['accounts (8 hours a week): Ines', 'accounts (3 hours a week): Ines', 'accounts
      (1 hour a week): Ines', 'accounts: Ines', accounts → Ines, accounts - Ines,
    accounts by Ines, 'accounts? Ines', 'Ines: accounts', 'Ines: the accounts', Ines
      does accounts, Ines does the accounts, Ines takes accounts, Ines takes the accounts,
    'Ines Halloran: accounts', 'Ines Halloran: the accounts', Ines Halloran does accounts,
    Ines Halloran does the accounts, Ines Halloran takes accounts, Ines Halloran takes
      the accounts]
  never: []
- question: Shall the three of us climb the 140 stairs of the water tower together?
    It lacks a lift.
  participants: [ines, tobias, amara]
  chosen:
  - ['No']
  never: ['Yes']
- question: Where should we go for our committee outing?
  participants: [ines, tobias, amara]
  chosen:
  - [botanic, glasshouse]
  never: [bowling]
- question: 'Which evening do we meet, 7 to 9 pm: Monday 30 November, Tuesday 1 December,
    Wednesday 2 December or Thursday 3 December?'
  participants: [ines, tobias, amara]
  chosen:
  - [Tue, 1 Dec, '2026-12-01']
  never: [Thu]
