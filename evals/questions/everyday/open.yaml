# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: times
  language: en
  text: Egg hunt with the cousins on Easter Sunday or Easter Monday? In our garden or in the park?
  issues:
  - asks: one
    options:
    - {start: '2026-04-05'}
    - {start: '2026-04-06'}
  - asks: one
    options:
    - {label: garden}
    - {label: park}
- kind: times
  language: en
  text: I can get the rehearsal room on the 19th or the 26th of February, 6–9pm. Preferences?
  issues:
  - asks: one
    options:
    - {start: '2026-02-19T18:00', end: '21:00'}
    - {start: '2026-02-26T18:00', end: '21:00'}
- kind: times
  language: en
  text: The notary has appointments on Tuesday, 24 February at half past nine in the morning and on Wednesday, 25
    February at four in the afternoon. Which shall I confirm?
  issues:
  - asks: one
    options:
    - {start: '2026-02-24T09:30'}
    - {start: '2026-02-25T16:00'}
- kind: times
  language: en
  text: The cottage is still available 12-14 June (€380) and 3-5 July (€460). Which weekend shall I book?
  issues:
  - asks: one
    options:
    - {start: '2026-06-12', price: 380.0}
    - {start: '2026-07-03', price: 460.0}
- kind: times
  language: en
  text: We still haven't picked a day for the allotment clear-up. Sometime next month, please!
  issues:
  - asks: one
    window: ['2026-03-01', '2026-03-31']
- kind: times
  language: en
  text: Sprint planning needs to move. Mon 16 Feb 10-12 or Tue 17 Feb 14-16?
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T10:00', end: '12:00'}
    - {start: '2026-02-17T14:00', end: '16:00'}
- kind: times
  language: en
  text: five a side this week - wed 7pm, thurs 8pm or sat 10am?
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T19:00'}
    - {start: '2026-02-12T20:00'}
    - {start: '2026-02-14T10:00'}
- kind: times
  language: en
  text: 'Grandma''s 85th: shall we celebrate on Saturday, May 9 or Sunday, May 17? And at her place or in a restaurant?'
  issues:
  - asks: one
    options:
    - {start: '2026-05-09'}
    - {start: '2026-05-17'}
  - asks: one
    options:
    - {label: her place}
    - {label: restaurant}
- kind: times
  language: en
  text: Book club! Feb 24, Feb 26 or Mar 3? 8pm as usual
  issues:
  - asks: one
    options:
    - {start: '2026-02-24T20:00'}
    - {start: '2026-02-26T20:00'}
    - {start: '2026-03-03T20:00'}
- kind: times
  language: en
  text: Which shift do we sign up for at the food bank on Saturday 21 March, 8:00–12:00 or 12:30–16:30?
  issues:
  - asks: one
    options:
    - {start: '2026-03-21T08:00', end: '12:00'}
    - {start: '2026-03-21T12:30', end: '16:30'}
- kind: times
  language: en
  text: Dear committee members, I would like to fix the date of our spring meeting. The hall is free on Wednesday
    11th March, Wednesday 18th March and Monday 23rd March, from 7.30pm in each case. Kind regards, Margaret
  issues:
  - asks: one
    options:
    - {start: '2026-03-11T19:30'}
    - {start: '2026-03-18T19:30'}
    - {start: '2026-03-23T19:30'}
- kind: times
  language: en
  text: 'Christmas party (yes, already, places fill up): Dec 4, Dec 11 or Dec 18?'
  issues:
  - asks: one
    options:
    - {start: '2026-12-04'}
    - {start: '2026-12-11'}
    - {start: '2026-12-18'}
- kind: times
  language: en
  text: The first aid course runs from 9am to 5pm. The instructor has offered us Friday, April 17th and Friday,
    April 24th. Which do we book?
  issues:
  - asks: one
    options:
    - {start: '2026-04-17T09:00', end: '17:00'}
    - {start: '2026-04-24T09:00', end: '17:00'}
- kind: times
  language: en
  text: drinks tonight or tomorrow night?
  issues:
  - asks: one
    options:
    - {start: '2026-02-10'}
    - {start: '2026-02-11'}
- kind: times
  language: en
  text: We need a date for the fire drill, any day from 9 to 20 March will do.
  issues:
  - asks: one
    window: ['2026-03-09', '2026-03-20']
- kind: times
  language: en
  text: Can we do the handover call tomorrow at 11, at noon or at 3pm?
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T11:00'}
    - {start: '2026-02-11T12:00'}
    - {start: '2026-02-11T15:00'}
- kind: times
  language: en
  text: 'Kickoff with the agency (one hour): March 2 at 9am, March 4 at 2pm, or March 5 at 11:30am. Zoom or their
    studio?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-02T09:00', end: '10:00'}
    - {start: '2026-03-04T14:00', end: '15:00'}
    - {start: '2026-03-05T11:30', end: '12:30'}
  - asks: one
    options:
    - {label: Zoom}
    - {label: studio}
- kind: times
  language: en
  text: Pick a day for the stocktake, no earlier than 23 February and no later than 6 March.
  issues:
  - asks: one
    window: ['2026-02-23', '2026-03-06']
- kind: times
  language: en
  text: Fancy a bike tour on the first or the last Sunday in May?
  issues:
  - asks: one
    options:
    - {start: '2026-05-03'}
    - {start: '2026-05-31'}
- kind: times
  language: en
  text: 'Item 4: date of next meeting. Proposed were 14 April at 18:00 and 21 April at 18:30. Members to vote by
    email.'
  issues:
  - asks: one
    options:
    - {start: '2026-04-14T18:00'}
    - {start: '2026-04-21T18:30'}
- kind: times
  language: de
  text: Wann soll die Schlüsselübergabe sein? Frühestens am 24. Februar, spätestens am 2. März.
  issues:
  - asks: one
    window: ['2026-02-24', '2026-03-02']
- kind: times
  language: de
  text: Kaffee bei Oma an Karfreitag oder Ostersonntag, jeweils um 15 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-04-03T15:00'}
    - {start: '2026-04-05T15:00'}
- kind: times
  language: de
  text: wer hat bock auf bouldern, freitag 19h oder samstag 15h?
  issues:
  - asks: one
    options:
    - {start: '2026-02-13T19:00'}
    - {start: '2026-02-14T15:00'}
- kind: times
  language: de
  text: Ihr Lieben, lasst uns doch im Mai mal wieder wandern gehen. Welcher Tag passt?
  issues:
  - asks: one
    window: ['2026-05-01', '2026-05-31']
- kind: times
  language: de
  text: Bitte einen Tag für die Datenschutzschulung finden, Zeitraum 20.04. bis 30.04.
  issues:
  - asks: one
    window: ['2026-04-20', '2026-04-30']
- kind: times
  language: de
  text: Für die Zusatzprobe bekomme ich die Aula am Di., 10.3. oder Do., 12.3., jeweils 18:30–21:00. Wann könnt
    ihr?
  issues:
  - asks: one
    options:
    - {start: '2026-03-10T18:30', end: '21:00'}
    - {start: '2026-03-12T18:30', end: '21:00'}
- kind: times
  language: de
  text: 'Liebe Eltern der Igelgruppe, unser Sommerfest soll an einem Freitag sein: 12. Juni, 19. Juni oder 3. Juli,
    von 15 bis 18 Uhr. Welcher Tag passt am besten?'
  issues:
  - asks: one
    options:
    - {start: '2026-06-12T15:00', end: '18:00'}
    - {start: '2026-06-19T15:00', end: '18:00'}
    - {start: '2026-07-03T15:00', end: '18:00'}
- kind: times
  language: de
  text: Das Training am Rosenmontag fällt aus. Nachholen am Mittwoch, 18. Februar um 18 Uhr oder am Freitag, 20.
    Februar um 17 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-18T18:00'}
    - {start: '2026-02-20T17:00'}
- kind: times
  language: de
  text: Frau Yilmaz von der Bank bietet uns Montag, 23.2., 11 Uhr an, alternativ Dienstag, 24.2., 16.30 Uhr. Welchen
    Termin sage ich zu?
  issues:
  - asks: one
    options:
    - {start: '2026-02-23T11:00'}
    - {start: '2026-02-24T16:30'}
- kind: times
  language: de
  text: Go-live am 1. Juni, 15. Juni oder 1. Juli – worauf legen wir uns fest?
  issues:
  - asks: one
    options:
    - {start: '2026-06-01'}
    - {start: '2026-06-15'}
    - {start: '2026-07-01'}
- kind: times
  language: de
  text: Liebe Mitglieder, für die Jahreshauptversammlung stehen Freitag, der 13. März, und Freitag, der 27. März,
    zur Wahl. Beginn ist jeweils um 19.30 Uhr. Mit sportlichem Gruß, der Vorstand
  issues:
  - asks: one
    options:
    - {start: '2026-03-13T19:30'}
    - {start: '2026-03-27T19:30'}
- kind: times
  language: de
  text: Die Küche wird entweder am 4. März zwischen 8 und 12 Uhr oder am 6. März zwischen 13 und 17 Uhr geliefert,
    wir dürfen wählen. Was nehmen wir?
  issues:
  - asks: one
    options:
    - {start: '2026-03-04T08:00', end: '12:00'}
    - {start: '2026-03-06T13:00', end: '17:00'}
- kind: times
  language: de
  text: Telefonieren wir morgen um 10, um 12 oder erst um 16 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T10:00'}
    - {start: '2026-02-11T12:00'}
    - {start: '2026-02-11T16:00'}
- kind: times
  language: de
  text: Theaterkarten gibt es noch für Do 19.03. (24 €), Sa 21.03. (38 €) und So 22.03. (31 €). Wann gehen wir?
  issues:
  - asks: one
    options:
    - {start: '2026-03-19', price: 24.0}
    - {start: '2026-03-21', price: 38.0}
    - {start: '2026-03-22', price: 31.0}
- kind: times
  language: de
  text: 'Klassentreffen!!! Zur Auswahl: 17.10., 24.10., 7.11. Bitte alle abstimmen 🙏'
  issues:
  - asks: one
    options:
    - {start: '2026-10-17'}
    - {start: '2026-10-24'}
    - {start: '2026-11-07'}
- kind: times
  language: de
  text: Feiern wir Papas Siebzigsten am 16. oder am 23. Mai? Und lieber im Garten oder im Gasthof Linde?
  issues:
  - asks: one
    options:
    - {start: '2026-05-16'}
    - {start: '2026-05-23'}
  - asks: one
    options:
    - {label: Garten}
    - {label: Gasthof Linde}
- kind: times
  language: de
  text: Für die Führung im Bergwerk gibt es am Samstag, 7. März noch Plätze um 10:30, 13:00 und 15:30 Uhr. Welche
    Uhrzeit soll ich buchen?
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T10:30'}
    - {start: '2026-03-07T13:00'}
    - {start: '2026-03-07T15:30'}
- kind: times
  language: de
  text: WG-Putz übermorgen oder am Sonntag?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12'}
    - {start: '2026-02-15'}
- kind: times
  language: de
  text: Nächste Woche Dienstag oder Donnerstag Lerngruppe? In der Bib oder bei Cleo?
  issues:
  - asks: one
    options:
    - {start: '2026-02-17'}
    - {start: '2026-02-19'}
  - asks: one
    options:
    - {label: Bib}
    - {label: Cleo}
- kind: times
  language: de
  text: Moin! Grünkohlessen Sonnabend, 21. Feb. oder Sonnabend, 28. Feb.? Los geht's um 18 Uhr.
  issues:
  - asks: one
    options:
    - {start: '2026-02-21T18:00'}
    - {start: '2026-02-28T18:00'}
- kind: options
  language: en
  text: thai or pizza
  issues:
  - asks: one
    options:
    - {label: thai}
    - {label: pizza}
- kind: options
  language: en
  text: 'For the new kit we need to settle two things: navy or maroon, and long sleeves or short sleeves?'
  issues:
  - asks: one
    options:
    - {label: navy}
    - {label: maroon}
  - asks: one
    options:
    - {label: long sleeves}
    - {label: short sleeves}
- kind: options
  language: en
  text: 'The committee is asked to choose a surface for the playground: bark chips (€1,200, renewed yearly), rubber
    tiles (€5,400, accessible) or sand (€900).'
  issues:
  - asks: one
    options:
    - {label: bark chips, price: 1200.0, fact: yearly}
    - {label: rubber tiles, price: 5400.0, fact: accessible}
    - {label: sand, price: 900.0}
- kind: options
  language: en
  text: Hi team, I have three quotes for the new website. Pixelwerk wants €4,800 and includes hosting. Studio Nord
    is at €3,950 but can't start until summer. Jo Marsh would do it for €2,500 using a template. Who gets the job?
  issues:
  - asks: one
    options:
    - {label: Pixelwerk, price: 4800.0, fact: hosting}
    - {label: Studio Nord, price: 3950.0, fact: summer}
    - {label: Jo Marsh, price: 2500.0, fact: template}
- kind: options
  language: en
  text: I'm torn between the escape room at 28€ each and karaoke at 15€ each for Sam's birthday. Help me decide
  issues:
  - asks: one
    options:
    - {label: escape room, price: 28.0}
    - {label: karaoke, price: 15.0}
- kind: options
  language: en
  text: The washing machine is dead. Do we get the Bosch for €499 (very quiet), the Beko for €329 or a refurbished
    Miele for €420?
  issues:
  - asks: one
    options:
    - {label: Bosch, price: 499.0, fact: quiet}
    - {label: Beko, price: 329.0}
    - {label: Miele, price: 420.0}
- kind: options
  language: en
  text: 'Rental car for Sicily: Fiat Panda €190 (manual), VW Golf €275 (automatic), Dacia Jogger €310 (seven seats).
    What do we book?'
  issues:
  - asks: one
    options:
    - {label: Fiat Panda, price: 190.0, fact: manual}
    - {label: VW Golf, price: 275.0, fact: automatic}
    - {label: Dacia Jogger, price: 310.0, fact: seats}
- kind: options
  language: en
  text: What cake for Leo? The bakery does chocolate fudge for €34, lemon drizzle for €26 and a carrot cake for
    €29 (contains nuts).
  issues:
  - asks: one
    options:
    - {label: chocolate fudge, price: 34.0}
    - {label: lemon drizzle, price: 26.0}
    - {label: carrot cake, price: 29.0, fact: nuts}
- kind: options
  language: en
  text: Our cleaner is retiring, so we need someone new. Sparkle charges €26 an hour and brings supplies, while
    Homely charges €21 an hour and only does mornings. Which do we hire?
  issues:
  - asks: one
    options:
    - {label: Sparkle, price: 26.0, fact: supplies}
    - {label: Homely, price: 21.0, fact: mornings}
- kind: options
  language: en
  text: 'Kitchen worktop: oak is €640 and needs oiling, granite is €1,450, laminate is €210. Thoughts?'
  issues:
  - asks: one
    options:
    - {label: oak, price: 640.0, fact: oiling}
    - {label: granite, price: 1450.0}
    - {label: laminate, price: 210.0}
- kind: options
  language: en
  text: 'Getting to the airport: a taxi is about 60 euros, the train is 14 euros but we''d have to change twice,
    and the shuttle is 27 euros. What shall we take?'
  issues:
  - asks: one
    options:
    - {label: taxi, price: 60.0}
    - {label: train, price: 14.0, fact: change}
    - {label: shuttle, price: 27.0}
- kind: options
  language: en
  text: 'Minutes, item 2: The board discussed the heating. A heat pump would cost €24,000 and is subsidised; a gas
    boiler would cost €9,500. A decision between the two is needed.'
  issues:
  - asks: one
    options:
    - {label: heat pump, price: 24000.0, fact: subsidised}
    - {label: gas boiler, price: 9500.0}
- kind: options
  language: en
  text: Which veg box do we want, Green Acre (organic, €21 per week) or Farm Direct (local, €17 per week)?
  issues:
  - asks: one
    options:
    - {label: Green Acre, price: 21.0, fact: organic}
    - {label: Farm Direct, price: 17.0, fact: local}
- kind: options
  language: en
  text: Where should this year's raffle money go? Suggestions so far are the animal shelter, the hospice and the
    youth orchestra; we can only support one.
  issues:
  - asks: one
    options:
    - {label: animal shelter}
    - {label: hospice}
    - {label: youth orchestra}
- kind: options
  language: en
  text: 'Leaving present for Mrs Okafor: a book token (€30), an olive tree (€45, needs collecting) or a framed class
    photo (€22)?'
  issues:
  - asks: one
    options:
    - {label: book token, price: 30.0}
    - {label: olive tree, price: 45.0, fact: collecting}
    - {label: framed class photo, price: 22.0}
- kind: options
  language: en
  text: Do we repair the old minibus or lease a new one?
  issues:
  - asks: one
    options:
    - {label: repair}
    - {label: lease}
- kind: options
  language: en
  text: Hi both, for the trade fair we can have a corner stand (EUR 3200, near the entrance) or a row stand (EUR
    2100). Which should I reserve? Also, do we print brochures or postcards?
  issues:
  - asks: one
    options:
    - {label: corner stand, price: 3200.0, fact: entrance}
    - {label: row stand, price: 2100.0}
  - asks: one
    options:
    - {label: brochures}
    - {label: postcards}
- kind: options
  language: en
  text: which route on sunday, the lake loop (flat, 12 km) or the ridge trail (steep, 17 km)?
  issues:
  - asks: one
    options:
    - {label: lake loop, fact: flat}
    - {label: ridge trail, fact: steep}
- kind: options
  language: de
  text: Unser Kühlschrank gibt auf. Nehmen wir den Liebherr für 649 € (sehr sparsam), den Samsung für 529 € oder
    den Bomann für 279 €?
  issues:
  - asks: one
    options:
    - {label: Liebherr, price: 649.0, fact: sparsam}
    - {label: Samsung, price: 529.0}
    - {label: Bomann, price: 279.0}
- kind: options
  language: de
  text: Kinder, was wollt ihr am Sonntag machen, Zoo, Schwimmbad oder Technikmuseum?
  issues:
  - asks: one
    options:
    - {label: Zoo}
    - {label: Schwimmbad}
    - {label: Technikmuseum}
- kind: options
  language: de
  text: nach hamburg mit flixbus (14,99€) oder ICE (39,90€, viel schneller)?
  issues:
  - asks: one
    options:
    - {label: flixbus, price: 14.99}
    - {label: ICE, price: 39.9, fact: schneller}
- kind: options
  language: de
  text: Wollen wir den Drucker kaufen oder leasen?
  issues:
  - asks: one
    options:
    - {label: kaufen}
    - {label: leasen}
- kind: options
  language: de
  text: döner oder sushi?
  issues:
  - asks: one
    options:
    - {label: döner}
    - {label: sushi}
- kind: options
  language: de
  text: 'Geschenk für Mama: Wellnessgutschein (120 €), Konzertkarten (150 €, Stehplätze) oder ein Fotobuch (45 €)?'
  issues:
  - asks: one
    options:
    - {label: Wellnessgutschein, price: 120.0}
    - {label: Konzertkarten, price: 150.0, fact: Stehplätze}
    - {label: Fotobuch, price: 45.0}
- kind: options
  language: de
  text: 'Wie soll unser Quizteam heißen: Die Ahnungslosen, Halbwissen oder Quiztopher Kolumbus?'
  issues:
  - asks: one
    options:
    - {label: Die Ahnungslosen}
    - {label: Halbwissen}
    - {label: Quiztopher Kolumbus}
- kind: options
  language: de
  text: 'TOP 3: Der Vorstand muss entscheiden, ob Platz 2 einen Kunstrasen (48.000 Euro, ganzjährig bespielbar)
    oder einen Naturrasen (19.000 Euro) erhält.'
  issues:
  - asks: one
    options:
    - {label: Kunstrasen, price: 48000.0, fact: ganzjährig}
    - {label: Naturrasen, price: 19000.0}
- kind: options
  language: de
  text: Singen wir zum Abschluss das Halleluja oder lieber das Abendlied?
  issues:
  - asks: one
    options:
    - {label: Halleluja}
    - {label: Abendlied}
- kind: options
  language: de
  text: Wir haben jetzt drei Wohnungen gesehen. Die in Pankow hat einen Balkon und kostet 1.350 € warm. Die in Wedding
    liegt im Erdgeschoss, 1.100 €. Die in Köpenick hat einen Garten und kostet 1.480 €. Auf welche bewerben wir
    uns?
  issues:
  - asks: one
    options:
    - {label: Pankow, price: 1350.0, fact: Balkon}
    - {label: Wedding, price: 1100.0, fact: Erdgeschoss}
    - {label: Köpenick, price: 1480.0, fact: Garten}
- kind: options
  language: de
  text: Für die Kaffeeküche gibt es Budget! Zur Auswahl stehen ein Vollautomat (750 €), ein Siebträger (1100 €,
    braucht Übung) und eine Filtermaschine (90 €).
  issues:
  - asks: one
    options:
    - {label: Vollautomat, price: 750.0}
    - {label: Siebträger, price: 1100.0, fact: Übung}
    - {label: Filtermaschine, price: 90.0}
- kind: options
  language: de
  text: An die Grundstücksgrenze soll ein Sichtschutz. Hecke (ca. 600 €, muss geschnitten werden), Holzzaun (ca.
    1400 €) oder Gabionen (ca. 2900 €)?
  issues:
  - asks: one
    options:
    - {label: Hecke, price: 600.0, fact: geschnitten}
    - {label: Holzzaun, price: 1400.0}
    - {label: Gabionen, price: 2900.0}
- kind: options
  language: de
  text: 'Boden im Flur: Parkett kostet 65 € pro qm, Vinyl 28 € und ist pflegeleicht, Fliesen kosten 42 €. Was legen
    wir?'
  issues:
  - asks: one
    options:
    - {label: Parkett, price: 65.0}
    - {label: Vinyl, price: 28.0, fact: pflegeleicht}
    - {label: Fliesen, price: 42.0}
- kind: options
  language: de
  text: Der Erlös vom Kuchenbasar soll an genau eine Einrichtung gehen. Vorgeschlagen wurden die Tafel, das Frauenhaus
    und die Jugendfeuerwehr.
  issues:
  - asks: one
    options:
    - {label: Tafel}
    - {label: Frauenhaus}
    - {label: Jugendfeuerwehr}
- kind: options
  language: de
  text: Behalten wir Netflix (13,99 €) oder wechseln wir zu Disney+ (10,99 €)?
  issues:
  - asks: one
    options:
    - {label: Netflix, price: 13.99}
    - {label: Disney+, price: 10.99}
- kind: options
  language: de
  text: Welche Tour gehen wir? Der Jochberg ist leicht, der Herzogstand hat eine Seilbahn und die Benediktenwand
    ist ziemlich lang.
  issues:
  - asks: one
    options:
    - {label: Jochberg, fact: leicht}
    - {label: Herzogstand, fact: Seilbahn}
    - {label: Benediktenwand, fact: lang}
- kind: options
  language: de
  text: Motto für Fasching 🎉 Zirkus / Wilder Westen / 80er
  issues:
  - asks: one
    options:
    - {label: Zirkus}
    - {label: Wilder Westen}
    - {label: 80er}
- kind: open
  language: en
  text: We have time for two museums in Amsterdam. Rijksmuseum (€25), Van Gogh Museum (€24), NEMO (€21) or the Stedelijk
    (€22)?
  issues:
  - asks: some
    options:
    - {label: Rijksmuseum, price: 25.0}
    - {label: Van Gogh Museum, price: 24.0}
    - {label: NEMO, price: 21.0}
    - {label: Stedelijk, price: 22.0}
- kind: open
  language: en
  text: Which languages should the app support at launch? Candidates are French, Spanish, Polish and Turkish, and
    we can do several.
  issues:
  - asks: some
    options:
    - {label: French}
    - {label: Spanish}
    - {label: Polish}
    - {label: Turkish}
- kind: open
  language: en
  text: doing a big shop later, what do we need for the flat?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: What questions should we ask the new head teacher when we meet her?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: 'Which extras do we add to the boat hire, any or all of them: skipper (€150), snorkel gear (€20), picnic
    (€45)?'
  issues:
  - asks: some
    options:
    - {label: skipper, price: 150.0}
    - {label: snorkel gear, price: 20.0}
    - {label: picnic, price: 45.0}
- kind: open
  language: en
  text: Dear members, we would welcome your suggestions for talks and outings in next season's programme.
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Was gehört alles in die Willkommensmappe für neue Kolleginnen und Kollegen?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Wen wollen wir alles zum Vereinsjubiläum einladen?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Welche Gewerke vergeben wir an Firmen – Elektrik, Fliesen, Malerarbeiten, Trockenbau? Alles ankreuzen, was
    zutrifft.
  issues:
  - asks: some
    options:
    - {label: Elektrik}
    - {label: Fliesen}
    - {label: Malerarbeiten}
    - {label: Trockenbau}
- kind: open
  language: de
  text: Welche Themen sollen wir auf der Betriebsversammlung ansprechen?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: 'Welche Salate machen wir zum Grillen? Mehrfachauswahl möglich: Kartoffelsalat, Nudelsalat, Couscous, Krautsalat'
  issues:
  - asks: some
    options:
    - {label: Kartoffelsalat}
    - {label: Nudelsalat}
    - {label: Couscous}
    - {label: Krautsalat}
- kind: open
  language: de
  text: Auf welchen Kanälen bewerben wir das Konzert? Ich dachte an Instagram, Plakate, Gemeindebrief und Lokalradio,
    gern auch mehrere.
  issues:
  - asks: some
    options:
    - {label: Instagram}
    - {label: Plakate}
    - {label: Gemeindebrief}
    - {label: Lokalradio}
- kind: open
  language: de
  text: 'Welche zwei Geräte schaffen wir für den Kraftraum an: Rudergerät (900 €), Hantelbank (250 €), Sprossenwand
    (320 €) oder Laufband (1400 €)?'
  issues:
  - asks: some
    options:
    - {label: Rudergerät, price: 900.0}
    - {label: Hantelbank, price: 250.0}
    - {label: Sprossenwand, price: 320.0}
    - {label: Laufband, price: 1400.0}
- kind: tasks
  language: en
  text: 'We need volunteers for the nativity play: one for costumes, one for lighting and one for ticket sales.'
  issues:
  - {asks: task, name: costumes}
  - {asks: task, name: lighting}
  - {asks: task, name: ticket sales}
- kind: tasks
  language: en
  text: Garden rota, who does what? Mowing takes 45 minutes, weeding 2 hours, watering half an hour.
  issues:
  - {asks: task, name: Mowing, hours: 0.75}
  - {asks: task, name: weeding, hours: 2.0}
  - {asks: task, name: watering, hours: 0.5}
- kind: tasks
  language: en
  text: Can one of you take care of feeding the cat while I'm away?
  issues:
  - {asks: task, name: feeding the cat}
- kind: tasks
  language: en
  text: 'Who''s going to be treasurer this year: Ana, Ben or Cleo?'
  issues:
  - asks: one
    options:
    - {label: Ana}
    - {label: Ben}
    - {label: Cleo}
- kind: tasks
  language: en
  text: 'Jobs for match day:

    - marking the pitch, 1.5 h

    - refereeing, 2 h

    - tea stall, 4 h

    Who can do which?'
  issues:
  - {asks: task, name: marking the pitch, hours: 1.5}
  - {asks: task, name: refereeing, hours: 2.0}
  - {asks: task, name: tea stall, hours: 4.0}
- kind: tasks
  language: en
  text: Let's divide up the group project. I reckon the literature review is 8 hours, data analysis 12 hours and
    the slides 3 hours.
  issues:
  - {asks: task, name: literature review, hours: 8.0}
  - {asks: task, name: data analysis, hours: 12.0}
  - {asks: task, name: slides, hours: 3.0}
- kind: tasks
  language: de
  text: Lasst uns das Referat aufteilen. Die Recherche dauert etwa vier Stunden, das Handout zwei und die Präsentation
    drei.
  issues:
  - {asks: task, name: Recherche, hours: 4.0}
  - {asks: task, name: Handout, hours: 2.0}
  - {asks: task, name: Präsentation, hours: 3.0}
- kind: tasks
  language: de
  text: Kann jemand von euch den Winterdienst übernehmen?
  issues:
  - {asks: task, name: Winterdienst}
- kind: tasks
  language: de
  text: 'Offene Aufgaben aus der Sitzung: Förderantrag, Pressemitteilung, Raumbuchung. Zuständigkeiten sind noch
    festzulegen.'
  issues:
  - {asks: task, name: Förderantrag}
  - {asks: task, name: Pressemitteilung}
  - {asks: task, name: Raumbuchung}
- kind: tasks
  language: de
  text: Wer von uns fährt zum Kundentermin nach Leipzig – Ben, Cleo oder Ana?
  issues:
  - asks: one
    options:
    - {label: Ben}
    - {label: Cleo}
    - {label: Ana}
- kind: tasks
  language: de
  text: Solange Oma in der Reha ist, müssen wir uns Blumengießen, Post und Wäsche aufteilen. Wer übernimmt was?
  issues:
  - {asks: task, name: Blumengießen}
  - {asks: task, name: Post}
  - {asks: task, name: Wäsche}
- kind: tasks
  language: de
  text: 'Jahresabschluss, bitte eintragen: Inventur 8h, Belege sortieren 5h, Reisekosten 2h'
  issues:
  - {asks: task, name: Inventur, hours: 8.0}
  - {asks: task, name: Belege sortieren, hours: 5.0}
  - {asks: task, name: Reisekosten, hours: 2.0}
