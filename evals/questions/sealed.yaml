# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: options
  language: de
  text: Fahren wir an Ostern in den Harz, an die Ostsee oder nach Prag?
  issues:
  - asks: one
    options:
    - {label: Harz}
    - {label: Ostsee}
    - {label: Prag}
- kind: options
  language: de
  text: Ich schwanke beim Geschenk für Opa noch zwischen einem Fotobuch (40 €) und einem Vogelhaus (65 €, handgemacht).
    Helft mir mal.
  issues:
  - asks: one
    options:
    - {label: Fotobuch, price: 40.0}
    - {label: Vogelhaus, price: 65.0, fact: handgemacht}
- kind: options
  language: de
  text: Moin! Der Caterer bietet Suppe für 8,50 €, Fingerfood für 14 € oder ein warmes Buffet für 27 € pro Kopf an. Was
    nehmen wir?
  issues:
  - asks: one
    options:
    - {label: Suppe, price: 8.5}
    - {label: Fingerfood, price: 14.0}
    - {label: Buffet, price: 27.0}
- kind: options
  language: de
  text: 'Mietwagen: Kombi 210 €, Kleinbus 340 € (Automatik), E-Auto 265 €. Welcher soll''s sein?'
  issues:
  - asks: one
    options:
    - {label: Kombi, price: 210.0}
    - {label: Kleinbus, price: 340.0, fact: Automatik}
    - {label: E-Auto, price: 265.0}
- kind: options
  language: de
  text: Wo feiern wir? Der Ratskeller ist barrierefrei und verlangt 200 Euro Miete. Das Bootshaus kostet 150 Euro, hat aber
    keine Heizung. Sonst bliebe noch das Vereinsheim.
  issues:
  - asks: one
    options:
    - {label: Ratskeller, price: 200.0, fact: barrierefrei}
    - {label: Bootshaus, price: 150.0, fact: Heizung}
    - {label: Vereinsheim}
- kind: options
  language: en
  text: 'Hi team, please advise which plan we should purchase: Starter at EUR 12 per month, Business at EUR 30 per month
    or Enterprise at EUR 75 per month. Regards, Sunil'
  issues:
  - asks: one
    options:
    - {label: Starter, price: 12.0}
    - {label: Business, price: 30.0}
    - {label: Enterprise, price: 75.0}
- kind: options
  language: en
  text: Right, I rang round about the coach. Dawsons want €480 and have a toilet on board. City Travel can do it for €395.
    Who do we go with?
  issues:
  - asks: one
    options:
    - {label: Dawsons, price: 480.0, fact: toilet}
    - {label: City Travel, price: 395.0}
- kind: options
  language: en
  text: Escape room (€28 each) or mini golf (€11 each), and shall we say Friday 27 Feb at 6pm or Saturday 28 Feb at 3pm?
  issues:
  - asks: one
    options:
    - {label: Escape room, price: 28.0}
    - {label: mini golf, price: 11.0}
  - asks: one
    options:
    - {start: '2026-02-27T18:00'}
    - {start: '2026-02-28T15:00'}
- kind: options
  language: en
  text: 'Which printer should we order? Option A: Brother laser, €189, black and white only. Option B: Epson EcoTank, €259,
    does colour.'
  issues:
  - asks: one
    options:
    - {label: Brother, price: 189.0, fact: black and white}
    - {label: Epson, price: 259.0, fact: colour}
- kind: options
  language: en
  text: 'Venue shortlist

    * The Glasshouse – €600 – wheelchair accessible

    * Pier 9 – €450 – outdoors only

    * St Anne''s Hall – €120 – no alcohol allowed

    Let me know your pick by Friday.'
  issues:
  - asks: one
    options:
    - {label: Glasshouse, price: 600.0, fact: wheelchair}
    - {label: Pier 9, price: 450.0, fact: outdoors}
    - {label: St Anne's Hall, price: 120.0, fact: alcohol}
- kind: options
  language: en
  text: Any ideas what to get Priya as a leaving present?
  issues:
  - {asks: one}
- kind: some
  language: de
  text: 'Welche Workshops bieten wir an? Zwei von diesen vier: Siebdruck, Löten, Improtheater, Erste Hilfe.'
  issues:
  - asks: some
    options:
    - {label: Siebdruck}
    - {label: Löten}
    - {label: Improtheater}
    - {label: Erste Hilfe}
- kind: some
  language: en
  text: 'The grant is €2,000 and won''t stretch to everything: new goals €900, floodlight repair €1,200, first aid course
    €350, bibs €80. What do we fund?'
  issues:
  - asks: some
    options:
    - {label: goals, price: 900.0}
    - {label: floodlight repair, price: 1200.0}
    - {label: first aid course, price: 350.0}
    - {label: bibs, price: 80.0}
- kind: some
  language: en
  text: We can fit in two of Kyoto, Osaka, Nara and Hiroshima. Which two?
  issues:
  - asks: some
    options:
    - {label: Kyoto}
    - {label: Osaka}
    - {label: Nara}
    - {label: Hiroshima}
- kind: some
  language: en
  text: Do we want any extras with the camper? They have a bike rack (€30), an awning (€45) and bedding (€20), any combination
    is fine.
  issues:
  - asks: some
    options:
    - {label: bike rack, price: 30.0}
    - {label: awning, price: 45.0}
    - {label: bedding, price: 20.0}
- kind: tasks
  language: de
  text: wer fährt oma zum bahnhof?
  issues:
  - {asks: task, name: oma}
- kind: tasks
  language: de
  text: Wer schreibt den Newsletter (2 Stunden) und wer aktualisiert die Homepage (3 Stunden)?
  issues:
  - {asks: task, name: Newsletter, hours: 2.0}
  - {asks: task, name: Homepage, hours: 3.0}
- kind: tasks
  language: de
  text: 'So Leute, Putzplan: Bad, Küche, Treppenhaus. Wer macht was?'
  issues:
  - {asks: task, name: Bad}
  - {asks: task, name: Küche}
  - {asks: task, name: Treppenhaus}
- kind: tasks
  language: en
  text: 'Jobs for the school fair: face painting (3 hours), tombola (2 hours), clearing up (1 hour). Who takes which?'
  issues:
  - {asks: task, name: face painting, hours: 3.0}
  - {asks: task, name: tombola, hours: 2.0}
  - {asks: task, name: clearing up, hours: 1.0}
- kind: tasks
  language: en
  text: 'Need owners for these:

    - fix login bug ~4h

    - update API docs ~2h

    - load test ~6h'
  issues:
  - {asks: task, name: login bug, hours: 4.0}
  - {asks: task, name: API docs, hours: 2.0}
  - {asks: task, name: load test, hours: 6.0}
- kind: tasks
  language: en
  text: we need one person to run the bar, one to check tickets and one to do the lights
  issues:
  - {asks: task, name: bar}
  - {asks: task, name: tickets}
  - {asks: task, name: lights}
- kind: tasks
  language: en
  text: I've done the slides already. That leaves the handout and the demo. Volunteers?
  issues:
  - {asks: task, name: handout}
  - {asks: task, name: demo}
- kind: times
  language: de
  text: Bitte einen Termin für die Inventur finden, frühestens am 2. März, spätestens am 11. März.
  issues:
  - asks: one
    window: ['2026-03-02', '2026-03-11']
- kind: times
  language: de
  text: joggen heute abend um 7 oder morgen früh um 7?
  issues:
  - asks: one
    options:
    - {start: '2026-02-10T19:00'}
    - {start: '2026-02-11T07:00'}
- kind: times
  language: de
  text: Passt euch Donnerstag 18 Uhr oder Freitag 17 Uhr für die Übergabe?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12T18:00'}
    - {start: '2026-02-13T17:00'}
- kind: times
  language: en
  text: Wednesday's viewing is off, the agent is ill. She can do Monday 16th at 5pm or Tuesday 17th at 8.30am. Which one?
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T17:00'}
    - {start: '2026-02-17T08:30'}
- kind: times
  language: en
  text: 'Cabin weekend: 8-10 May (€260) or 5-7 June (€310)?'
  issues:
  - asks: one
    options:
    - {start: '2026-05-08', price: 260.0}
    - {start: '2026-06-05', price: 310.0}
- kind: times
  language: en
  text: Would you rather visit Gran on the 21st or the 28th of February? xx
  issues:
  - asks: one
    options:
    - {start: '2026-02-21'}
    - {start: '2026-02-28'}
- kind: times
  language: en
  text: 'Maintenance window, pick one:

    2026-02-24 20:00-22:00

    2026-02-26 05:00-07:00'
  issues:
  - asks: one
    options:
    - {start: '2026-02-24T20:00', end: '22:00'}
    - {start: '2026-02-26T05:00', end: '07:00'}
- kind: times
  language: en
  text: I need 90 minutes with the three of you sometime between March 9 and March 13.
  issues:
  - asks: one
    window: ['2026-03-09', '2026-03-13']
