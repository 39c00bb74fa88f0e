# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: options
  language: en
  text: I'm torn between Porto and Valencia. We did Rome last year so that's out.
  issues:
  - asks: one
    options:
    - {label: Porto}
    - {label: Valencia}
- kind: options
  language: en
  text: 'Next book: "Piranesi", "Pride and Prejudice" or "The Overstory"?'
  issues:
  - asks: one
    options:
    - {label: Piranesi}
    - {label: Pride and Prejudice}
    - {label: The Overstory}
- kind: options
  language: en
  text: How about ice skating? Or, if that's too cold for you lot, the planetarium.
  issues:
  - asks: one
    options:
    - {label: ice skating}
    - {label: planetarium}
- kind: options
  language: en
  text: Would you prefer to meet online or in person?
  issues:
  - asks: one
    options:
    - {label: online}
    - {label: in person}
- kind: options
  language: en
  text: This year's raffle money goes to one charity. Nominated were Shelter, the RNLI and Water Aid.
  issues:
  - asks: one
    options:
    - {label: Shelter}
    - {label: RNLI}
    - {label: Water Aid}
- kind: options
  language: en
  text: Ben suggested Snowdonia, Cleo is pushing for the Peak District, and I'll throw in Dartmoor. Where are we going?
  issues:
  - asks: one
    options:
    - {label: Snowdonia}
    - {label: Peak District}
    - {label: Dartmoor}
- kind: options
  language: de
  text: Servus! Gemma zum Heurigen oder ins Schweizerhaus? Freitag um 18 Uhr oder Samstag um 17 Uhr?
  issues:
  - asks: one
    options:
    - {label: Heurigen}
    - {label: Schweizerhaus}
  - asks: one
    options:
    - {start: '2026-02-13T18:00'}
    - {start: '2026-02-14T17:00'}
- kind: options
  language: de
  text: Variante 1 wäre Glasfaser für 44,90 € im Monat, Variante 2 Kabel für 29,99 €. Meinungen?
  issues:
  - asks: one
    options:
    - {label: Glasfaser, price: 44.9}
    - {label: Kabel, price: 29.99}
- kind: options
  language: de
  text: Für 12 € kämen wir ins Stadtbad, für 29 € in die Therme. Worauf habt ihr Lust?
  issues:
  - asks: one
    options:
    - {label: Stadtbad, price: 12.0}
    - {label: Therme, price: 29.0}
- kind: options
  language: de
  text: 'Zum Flughafen: Taxi ca. 55,- €, S-Bahn 4,70 €, Carsharing 23 €. Wie fahren wir?'
  issues:
  - asks: one
    options:
    - {label: Taxi, price: 55.0}
    - {label: S-Bahn, price: 4.7}
    - {label: Carsharing, price: 23.0}
- kind: times
  language: en
  text: Does March 3rd, 5th or 10th work for the site visit?
  issues:
  - asks: one
    options:
    - {start: '2026-03-03'}
    - {start: '2026-03-05'}
    - {start: '2026-03-10'}
- kind: times
  language: en
  text: Shall we visit Grandad on Saturday or Sunday?
  issues:
  - asks: one
    options:
    - {start: '2026-02-14'}
    - {start: '2026-02-15'}
- kind: times
  language: en
  text: Could we squeeze in a run this weekend? Tell me when.
  issues:
  - asks: one
    window: ['2026-02-14', '2026-02-15']
- kind: times
  language: en
  text: Let's get the AGM in the diary for next month. Any day will do for me.
  issues:
  - asks: one
    window: ['2026-03-01', '2026-03-31']
- kind: times
  language: en
  text: 'Two dates to fix. Dress rehearsal: 11 or 12 March? Cast party: 21 or 28 March?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-11'}
    - {start: '2026-03-12'}
  - asks: one
    options:
    - {start: '2026-03-21'}
    - {start: '2026-03-28'}
- kind: times
  language: de
  text: morgen 18 uhr oder übermorgen 19 uhr zocken?
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T18:00'}
    - {start: '2026-02-12T19:00'}
- kind: times
  language: de
  text: Heute wird das nix, Kind krank. Donnerstag oder Freitag?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12'}
    - {start: '2026-02-13'}
- kind: times
  language: de
  text: Klausur ist am 25.2. Lernen wir am 18.2. von 14 bis 17 Uhr oder am 20.2. von 9 bis 12 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-18T14:00', end: '17:00'}
    - {start: '2026-02-20T09:00', end: '12:00'}
- kind: times
  language: de
  text: 'Anradeln: Sa 18.04. oder So 19.04.?'
  issues:
  - asks: one
    options:
    - {start: '2026-04-18'}
    - {start: '2026-04-19'}
- kind: times
  language: de
  text: Zum Blutspenden könnten wir am Montag um 15 Uhr. Am Mittwoch, den 18., um 17 Uhr ginge es auch.
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T15:00'}
    - {start: '2026-02-18T17:00'}
- kind: tasks
  language: en
  text: We need one person to drive the van and another to look after the cash box.
  issues:
  - {asks: task, name: van}
  - {asks: task, name: cash box}
- kind: tasks
  language: en
  text: 'Boat jobs to share out: 1. scrape the hull (5 hrs) 2. varnish the mast (3 hrs) 3. service the engine (2.5 hrs)'
  issues:
  - {asks: task, name: hull, hours: 5.0}
  - {asks: task, name: mast, hours: 3.0}
  - {asks: task, name: engine, hours: 2.5}
- kind: tasks
  language: en
  text: 'Let''s split the episode: research 3h, editing 5h, show notes 45 minutes.'
  issues:
  - {asks: task, name: research, hours: 3.0}
  - {asks: task, name: editing, hours: 5.0}
  - {asks: task, name: show notes, hours: 0.75}
- kind: tasks
  language: en
  text: It would be lovely if one of us wrote the eulogy and one of us ordered the flowers.
  issues:
  - {asks: task, name: eulogy}
  - {asks: task, name: flowers}
- kind: tasks
  language: en
  text: Do we paint it grey or cream? Then there's who sands the doors (3h) and who tapes the windows (1h).
  issues:
  - asks: one
    options:
    - {label: grey}
    - {label: cream}
  - {asks: task, name: doors, hours: 3.0}
  - {asks: task, name: windows, hours: 1.0}
- kind: tasks
  language: de
  text: 'Fürs Hoffest fehlen noch Leute: Aufbau (2 Std.), Grill (4 Std.), Abbau (1,5 Std.).'
  issues:
  - {asks: task, name: Aufbau, hours: 2.0}
  - {asks: task, name: Grill, hours: 4.0}
  - {asks: task, name: Abbau, hours: 1.5}
- kind: tasks
  language: de
  text: Wir suchen noch einen Kassenwart und einen Schriftführer. Freiwillige vor!
  issues:
  - {asks: task, name: Kassenwart}
  - {asks: task, name: Schriftführer}
- kind: tasks
  language: de
  text: Putzen wir am Samstag oder am Sonntag? Und wer nimmt die Fenster, wer das Bad?
  issues:
  - {asks: task, name: Fenster}
  - {asks: task, name: Bad}
  - asks: one
    options:
    - {start: '2026-02-14'}
    - {start: '2026-02-15'}
- kind: tasks
  language: de
  text: Wer traut sich an die Website (ca. 10 Stunden)? Und wer macht den Flyer (ca. 2 Stunden)?
  issues:
  - {asks: task, name: Website, hours: 10.0}
  - {asks: task, name: Flyer, hours: 2.0}
- kind: tasks
  language: de
  text: Bitte eintragen für Frühstücksdienst, Spüldienst und Nachtwache.
  issues:
  - {asks: task, name: Frühstücksdienst}
  - {asks: task, name: Spüldienst}
  - {asks: task, name: Nachtwache}
- kind: some
  language: en
  text: which games shall i bring, ive got catan, azul, codenames and wingspan
  issues:
  - asks: some
    options:
    - {label: catan}
    - {label: azul}
    - {label: codenames}
    - {label: wingspan}
- kind: some
  language: en
  text: Do we stay in the cabin or the yurt? And which activities do we book, any of archery, rafting and caving?
  issues:
  - asks: one
    options:
    - {label: cabin}
    - {label: yurt}
  - asks: some
    options:
    - {label: archery}
    - {label: rafting}
    - {label: caving}
- kind: some
  language: en
  text: The garage found several things. Brake pads are £140 and urgent. Wipers are £25. An aircon regas is £70. We can have
    all, some or none done.
  issues:
  - asks: some
    options:
    - {label: Brake pads, price: 140.0, fact: urgent}
    - {label: Wipers, price: 25.0}
    - {label: aircon regas, price: 70.0}
- kind: some
  language: en
  text: For the hamper I was thinking cheese, chutney, port, shortbread. Which of them should go in?
  issues:
  - asks: some
    options:
    - {label: cheese}
    - {label: chutney}
    - {label: port}
    - {label: shortbread}
- kind: some
  language: en
  text: Which stops do we make on the way up? York, Durham and Alnwick are all more or less on the route.
  issues:
  - asks: some
    options:
    - {label: York}
    - {label: Durham}
    - {label: Alnwick}
- kind: some
  language: de
  text: 'Wir haben 800 € und können mehreres anschaffen: Beamer 420 €, Leinwand 130 €, Lautsprecher 260 €, Mikrofon 90 €.'
  issues:
  - asks: some
    options:
    - {label: Beamer, price: 420.0}
    - {label: Leinwand, price: 130.0}
    - {label: Lautsprecher, price: 260.0}
    - {label: Mikrofon, price: 90.0}
- kind: some
  language: de
  text: Aus Opas Wohnung sind noch Standuhr, Sekretär, Ohrensessel und Globus da. Welche Stücke behalten wir?
  issues:
  - asks: some
    options:
    - {label: Standuhr}
    - {label: Sekretär}
    - {label: Ohrensessel}
    - {label: Globus}
- kind: some
  language: de
  text: Welche Turniere spielen wir mit? Kassel, Fulda und Gießen haben eingeladen, gehen würden auch alle.
  issues:
  - asks: some
    options:
    - {label: Kassel}
    - {label: Fulda}
    - {label: Gießen}
- kind: some
  language: de
  text: fürs aquarium hätt ich gern 2-3 arten. guppys, neons, panzerwelse, garnelen, was meint ihr
  issues:
  - asks: some
    options:
    - {label: guppys}
    - {label: neons}
    - {label: panzerwelse}
    - {label: garnelen}
- kind: some
  language: de
  text: Welche Kapitel wiederholen wir zusammen? Optik / Mechanik / Thermodynamik / Akustik
  issues:
  - asks: some
    options:
    - {label: Optik}
    - {label: Mechanik}
    - {label: Thermodynamik}
    - {label: Akustik}
