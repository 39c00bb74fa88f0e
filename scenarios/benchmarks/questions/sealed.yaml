# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: options
  language: en
  text: 'Team day: what do we do and where do we eat afterwards? Activities: kayaking, 45 EUR each; an escape room,
    30 EUR each; a museum tour, free. Restaurants: Da Nino (pizza) or Green Bowl (vegan).'
  issues:
  - asks: one
    options:
    - {label: kayaking, price: 45.0}
    - {label: escape room, price: 30.0}
    - {label: museum tour}
  - asks: one
    options:
    - {label: Da Nino, fact: pizza}
    - {label: Green Bowl, fact: vegan}
- kind: options
  language: en
  text: 'We need a new office printer. Options: 1) Brother laser, black and white, $180 2) Epson EcoTank, colour,
    $320 3) keep the old one. Which do we go for?'
  issues:
  - asks: one
    options:
    - {label: Brother laser, price: 180.0}
    - {label: Epson EcoTank, price: 320.0, fact: colour}
    - {label: old one}
- kind: options
  language: en
  text: For the anniversary we could either rent the boathouse for 600 dollars or use the church hall for 150 dollars.
    What do you prefer?
  issues:
  - asks: one
    options:
    - {label: boathouse, price: 600.0}
    - {label: church hall, price: 150.0}
- kind: options
  language: en
  text: 'Leaving present for Marta: a fountain pen for £35, two theatre tickets for £70, or a lemon tree (£28, needs
    a sunny window)?'
  issues:
  - asks: one
    options:
    - {label: fountain pen, price: 35.0}
    - {label: theatre tickets, price: 70.0}
    - {label: lemon tree, price: 28.0, fact: sunny}
- kind: options
  language: en
  text: The book club has to pick its next read. The shortlist is Middlemarch (880 pages), Pride and Prejudice,
    and Piranesi (245 pages).
  issues:
  - asks: one
    options:
    - {label: Middlemarch, fact: '880'}
    - {label: Pride and Prejudice}
    - {label: Piranesi, fact: '245'}
- kind: options
  language: de
  text: Welchen Kurs buchen wir und an welchem Abend? Yoga (drinnen, 15 €), Lauftreff (draußen, gratis), Salsa (ab
    20 €); Montag, 9. oder Mittwoch, 11. März.
  issues:
  - asks: one
    options:
    - {label: Yoga, price: 15.0}
    - {label: Lauftreff, fact: draußen}
    - {label: Salsa, price: 20.0}
  - asks: one
    options:
    - {start: '2026-03-09'}
    - {start: '2026-03-11'}
- kind: options
  language: de
  text: 'Weihnachtsfeier. Essen: Raclette, Gans mit Rotkohl oder Gemüsecurry. Ort: Vereinsheim (kostenlos) oder
    Ratskeller (Miete 200 €).'
  issues:
  - asks: one
    options:
    - {label: Raclette}
    - {label: Gans}
    - {label: Gemüsecurry}
  - asks: one
    options:
    - {label: Vereinsheim}
    - {label: Ratskeller, price: 200.0}
- kind: options
  language: de
  text: Was schenken wir Oma? Zur Auswahl stehen ein Fotobuch für 45 Euro, ein Konzertbesuch für 120 Euro und ein
    Hochbeet für 89,90 Euro.
  issues:
  - asks: one
    options:
    - {label: Fotobuch, price: 45.0}
    - {label: Konzertbesuch, price: 120.0}
    - {label: Hochbeet, price: 89.9}
- kind: times
  language: en
  text: Can we do the garden clean-up on 7, 14 or 21 March? Always 10 am to 1 pm.
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T10:00', end: '13:00'}
    - {start: '2026-03-14T10:00', end: '13:00'}
    - {start: '2026-03-21T10:00', end: '13:00'}
- kind: times
  language: en
  text: Possible dates for the move are Sat 28 Feb, Sun 1 Mar and Sat 7 Mar. Which one works?
  issues:
  - asks: one
    options:
    - {start: '2026-02-28'}
    - {start: '2026-03-01'}
    - {start: '2026-03-07'}
- kind: times
  language: en
  text: Which week do we take the cottage, 4-11 July (£620) or 15-22 August (£780)?
  issues:
  - asks: one
    options:
    - {start: '2026-07-04', price: 620.0}
    - {start: '2026-08-15', price: 780.0}
- kind: times
  language: en
  text: 'Quiz night next week: Tuesday, Wednesday or Thursday, 8 to 10 pm?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-17T20:00', end: '22:00'}
    - {start: '2026-02-18T20:00', end: '22:00'}
    - {start: '2026-02-19T20:00', end: '22:00'}
- kind: times
  language: en
  text: 'Which concert do we go to: the jazz trio on Friday 6 March at 8 pm for €22, or the Bach cantatas on Sunday
    8 March at 5 pm for €18?'
  issues:
  - asks: one
    options:
    - {label: jazz trio, start: '2026-03-06T20:00', price: 22.0}
    - {label: Bach, start: '2026-03-08T17:00', price: 18.0}
- kind: times
  language: de
  text: Wir müssen nächste Woche eine Stunde telefonieren. Montag um 9 Uhr, Mittwoch um 12 Uhr oder Freitag um 16
    Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T09:00', end: '10:00'}
    - {start: '2026-02-18T12:00', end: '13:00'}
    - {start: '2026-02-20T16:00', end: '17:00'}
- kind: times
  language: de
  text: An welchem Tag im Mai wollen wir grillen?
  issues:
  - asks: one
    window: ['2026-05-01', '2026-05-31']
- kind: times
  language: de
  text: Passt euch für die Probe der 18.2. um 18:30 oder der 20.2. um 17 Uhr besser?
  issues:
  - asks: one
    options:
    - {start: '2026-02-18T18:30'}
    - {start: '2026-02-20T17:00'}
- kind: open
  language: en
  text: What day in June should we have the picnic, and which snacks and drinks do we buy?
  issues:
  - asks: one
    window: ['2026-06-01', '2026-06-30']
  - {asks: some}
- kind: open
  language: en
  text: Which topics belong on the agenda of the retreat? Keep in mind that we only have the room until five, and
    lunch is included.
  issues:
  - {asks: some}
- kind: open
  language: en
  text: We are building a members' directory. Which fields should a profile have?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: Where should we go on holiday this year, and what should we pack?
  issues:
  - {asks: one}
  - {asks: some}
- kind: open
  language: de
  text: Welchen Film schauen wir am Samstag?
  issues:
  - {asks: one}
- kind: open
  language: de
  text: Wann im April treffen wir uns, und was kochen wir?
  issues:
  - asks: one
    window: ['2026-04-01', '2026-04-30']
  - {asks: some}
- kind: open
  language: de
  text: Wohin fahren wir in den Urlaub?
  issues:
  - {asks: one}
- kind: tasks
  language: en
  text: Who books the ferry, who drives and who does the shopping?
  issues:
  - {asks: task, name: ferry}
  - {asks: task, name: drives}
  - {asks: task, name: shopping}
- kind: tasks
  language: en
  text: Who takes care of the minutes, the accounts and the newsletter this year?
  issues:
  - {asks: task, name: minutes}
  - {asks: task, name: accounts}
  - {asks: task, name: newsletter}
- kind: tasks
  language: en
  text: 'Potluck on 14 or 21 March? And who brings what: starter, main course, dessert?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-14'}
    - {start: '2026-03-21'}
  - {asks: task, name: starter}
  - {asks: task, name: main course}
  - {asks: task, name: dessert}
- kind: tasks
  language: en
  text: We need somebody to water the plants and somebody to feed the cat.
  issues:
  - {asks: task, name: plants}
  - {asks: task, name: cat}
- kind: tasks
  language: de
  text: Wer backt den Kuchen und wer holt die Getränke?
  issues:
  - {asks: task, name: Kuchen}
  - {asks: task, name: Getränke}
- kind: tasks
  language: de
  text: Wie verteilen wir die Aufgaben beim Umzug? Kisten packen (4 Stunden), Transporter fahren (3 Stunden), Streichen
    (6 Stunden).
  issues:
  - {asks: task, name: Kisten, hours: 4.0}
  - {asks: task, name: Transporter, hours: 3.0}
  - {asks: task, name: Streichen, hours: 6.0}
- kind: tasks
  language: de
  text: 'Für das Turnier sind noch Aufgaben zu vergeben: Spielplan, Grill und Erste Hilfe. Wer kümmert sich worum?'
  issues:
  - {asks: task, name: Spielplan}
  - {asks: task, name: Grill}
  - {asks: task, name: Erste Hilfe}
