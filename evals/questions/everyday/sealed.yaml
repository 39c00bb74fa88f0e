# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: times
  language: en
  text: What day in June should we have the neighbourhood barbecue, and where, in the courtyard or down by the canal?
  issues:
  - asks: one
    window: ['2026-06-01', '2026-06-30']
  - asks: one
    options:
    - {label: courtyard}
    - {label: canal}
- kind: times
  language: en
  text: When can we all get together for a dinner in March?
  issues:
  - asks: one
    window: ['2026-03-01', '2026-03-31']
- kind: times
  language: en
  text: 'Maintenance window for the database upgrade: 2026-03-07 06:00 or 2026-03-14 06:00?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T06:00'}
    - {start: '2026-03-14T06:00'}
- kind: times
  language: en
  text: 'Quick one: do we push today''s stand-up to 10:30 or 14:00?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-10T10:30'}
    - {start: '2026-02-10T14:00'}
- kind: times
  language: en
  text: Let's find a slot for the appraisal training sometime between April 13 and April 24.
  issues:
  - asks: one
    window: ['2026-04-13', '2026-04-24']
- kind: times
  language: en
  text: When shall we hold the staff away day, Thursday 10 September or Thursday 1 October? For the venue we have
    the Boathouse (€600) and the Old Library (€450).
  issues:
  - asks: one
    options:
    - {start: '2026-09-10'}
    - {start: '2026-10-01'}
  - asks: one
    options:
    - {label: Boathouse, price: 600.0}
    - {label: Old Library, price: 450.0}
- kind: times
  language: en
  text: Flights to Lisbon are €79 on Thursday 7 May, €129 on Friday 8 May and €95 on Saturday 9 May. When do we
    fly?
  issues:
  - asks: one
    options:
    - {start: '2026-05-07', price: 79.0}
    - {start: '2026-05-08', price: 129.0}
    - {start: '2026-05-09', price: 95.0}
- kind: times
  language: en
  text: 'D&D next session: Fri 20th or Sat 21st Feb, 7pm till 11pm. My place or Ben''s flat?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-20T19:00', end: '23:00'}
    - {start: '2026-02-21T19:00', end: '23:00'}
  - asks: one
    options:
    - {label: My place}
    - {label: Ben's flat}
- kind: times
  language: en
  text: Would Monday or Wednesday next week suit you better for the flat meeting?
  issues:
  - asks: one
    options:
    - {start: '2026-02-16'}
    - {start: '2026-02-18'}
- kind: times
  language: en
  text: Since the match on the 7th was rained off, we have to replay it. The other team suggests Sunday 22 February
    at 2pm or Sunday 8 March at 11am.
  issues:
  - asks: one
    options:
    - {start: '2026-02-22T14:00'}
    - {start: '2026-03-08T11:00'}
- kind: times
  language: en
  text: Brunch this Saturday or this Sunday? I'd say 11am either way.
  issues:
  - asks: one
    options:
    - {start: '2026-02-14T11:00'}
    - {start: '2026-02-15T11:00'}
- kind: times
  language: en
  text: Morning everyone. For the call with Mum's care home I've been given Monday 16th at 10.15 or 15.45, or Wednesday
    18th at 9.00. What suits?
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T10:15'}
    - {start: '2026-02-16T15:45'}
    - {start: '2026-02-18T09:00'}
- kind: times
  language: en
  text: Thesis defence rehearsal, could be Tues. 3 Mar. at 4 p.m. or Thurs. 5 Mar. at 10 a.m. Let me know which
    you prefer.
  issues:
  - asks: one
    options:
    - {start: '2026-03-03T16:00'}
    - {start: '2026-03-05T10:00'}
- kind: times
  language: en
  text: 'Interview panel: the candidate can do 17/02 at 09:30, 18/02 at 13:00 or 20/02 at 15:15. Please tell me
    what works.'
  issues:
  - asks: one
    options:
    - {start: '2026-02-17T09:30'}
    - {start: '2026-02-18T13:00'}
    - {start: '2026-02-20T15:15'}
- kind: times
  language: en
  text: 'Moving day options:

    - Sat 28 Feb

    - Sun 1 March

    - Sat 7 March

    Which one can you help on?? We pick the one with most hands'
  issues:
  - asks: one
    options:
    - {start: '2026-02-28'}
    - {start: '2026-03-01'}
    - {start: '2026-03-07'}
- kind: times
  language: en
  text: Hey you two 😊 sauna the day after tomorrow or on Sunday?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12'}
    - {start: '2026-02-15'}
- kind: times
  language: en
  text: cinema on friday, there's a showing at 17:45 and one at 20:30. which one
  issues:
  - asks: one
    options:
    - {start: '2026-02-13T17:45'}
    - {start: '2026-02-13T20:30'}
- kind: times
  language: en
  text: Parents of 4B, the class picnic could be on 13, 20 or 27 June. Which Saturday is best for your family?
  issues:
  - asks: one
    options:
    - {start: '2026-06-13'}
    - {start: '2026-06-20'}
    - {start: '2026-06-27'}
- kind: times
  language: en
  text: Should the leaving do for Priya be on Thursday 26 March or Friday 27 March, and do we go to the Irish pub,
    the bowling alley or the tapas bar?
  issues:
  - asks: one
    options:
    - {start: '2026-03-26'}
    - {start: '2026-03-27'}
  - asks: one
    options:
    - {label: Irish pub}
    - {label: bowling alley}
    - {label: tapas bar}
- kind: times
  language: en
  text: Hi all, the landlord wants to look at the boiler. He offered Thursday at 8am or Friday at 4:30pm, which
    do we take?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12T08:00'}
    - {start: '2026-02-13T16:30'}
- kind: times
  language: de
  text: Wir brauchen einen Termin für die Kassenprüfung, irgendwann zwischen dem 2. und dem 13. März.
  issues:
  - asks: one
    window: ['2026-03-02', '2026-03-13']
- kind: times
  language: de
  text: Der Workshop dauert zwei Stunden. Möglich wären der 3. März um 10 Uhr und der 5. März um 14 Uhr. Was sagt
    ihr?
  issues:
  - asks: one
    options:
    - {start: '2026-03-03T10:00', end: '12:00'}
    - {start: '2026-03-05T14:00', end: '16:00'}
- kind: times
  language: de
  text: 'Ausstand von Jens: Donnerstag, 26.2. oder Freitag, 27.2.? Als Ort kämen die Teeküche, das Brauhaus oder
    die Dachterrasse in Frage.'
  issues:
  - asks: one
    options:
    - {start: '2026-02-26'}
    - {start: '2026-02-27'}
  - asks: one
    options:
    - {label: Teeküche}
    - {label: Brauhaus}
    - {label: Dachterrasse}
- kind: times
  language: de
  text: Hallo zusammen, der Schornsteinfeger kann am 18.02. um 8 Uhr oder am 23.02. um 13 Uhr kommen. Was passt
    euch besser?
  issues:
  - asks: one
    options:
    - {start: '2026-02-18T08:00'}
    - {start: '2026-02-23T13:00'}
- kind: times
  language: de
  text: Hofflohmarkt am ersten oder am zweiten Samstag im Juni?
  issues:
  - asks: one
    options:
    - {start: '2026-06-06'}
    - {start: '2026-06-13'}
- kind: times
  language: de
  text: Wann im April wollen wir den Keller ausmisten?
  issues:
  - asks: one
    window: ['2026-04-01', '2026-04-30']
- kind: times
  language: de
  text: 'Klausurtagung des Kollegiums: 25. September oder 9. Oktober, 9–16 Uhr. Außerdem ist zu klären, ob wir im
    Kloster Lehnin oder in der Schule tagen.'
  issues:
  - asks: one
    options:
    - {start: '2026-09-25T09:00', end: '16:00'}
    - {start: '2026-10-09T09:00', end: '16:00'}
  - asks: one
    options:
    - {label: Kloster Lehnin}
    - {label: Schule}
- kind: times
  language: de
  text: 'TOP 6, nächste Sitzung: Vorgeschlagen werden der 15.04.2026, 17:00 Uhr, und der 22.04.2026, 18:00 Uhr.
    Abstimmung im Umlaufverfahren.'
  issues:
  - asks: one
    options:
    - {start: '2026-04-15T17:00'}
    - {start: '2026-04-22T18:00'}
- kind: times
  language: de
  text: 'Jour fixe verschieben: Mi 14-15 Uhr oder Do 9-10 Uhr?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T14:00', end: '15:00'}
    - {start: '2026-02-12T09:00', end: '10:00'}
- kind: times
  language: de
  text: 'Doppelkopf: 20.2., 27.2. oder 6.3., wie immer ab 20 Uhr'
  issues:
  - asks: one
    options:
    - {start: '2026-02-20T20:00'}
    - {start: '2026-02-27T20:00'}
    - {start: '2026-03-06T20:00'}
- kind: times
  language: de
  text: Machen wir die Radtour an Himmelfahrt oder am Pfingstmontag?
  issues:
  - asks: one
    options:
    - {start: '2026-05-14'}
    - {start: '2026-05-25'}
- kind: times
  language: de
  text: Frühstück am Samstag um halb zehn oder am Sonntag um elf?
  issues:
  - asks: one
    options:
    - {start: '2026-02-14T09:30'}
    - {start: '2026-02-15T11:00'}
- kind: times
  language: de
  text: Mittag heute um 12 oder um 13:15? Kantine oder Vietnamese?
  issues:
  - asks: one
    options:
    - {start: '2026-02-10T12:00'}
    - {start: '2026-02-10T13:15'}
  - asks: one
    options:
    - {label: Kantine}
    - {label: Vietnamese}
- kind: times
  language: de
  text: Passt euch für den Videocall mit Tante Rosi eher Donnerstag um 8 Uhr abends oder Sonntag um 10 Uhr morgens?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12T20:00'}
    - {start: '2026-02-15T10:00'}
- kind: times
  language: de
  text: 'Terminvorschläge fürs Anpaddeln:

    Sa 18.4. 10 Uhr

    So 19.4. 11 Uhr

    Sa 25.4. 14 Uhr

    Was ist euch am liebsten?'
  issues:
  - asks: one
    options:
    - {start: '2026-04-18T10:00'}
    - {start: '2026-04-19T11:00'}
    - {start: '2026-04-25T14:00'}
- kind: times
  language: de
  text: Das Ferienhaus auf Rügen wäre vom 11. bis 18. Juli für 980 € oder vom 22. bis 29. August für 840 € frei.
    Welche Woche nehmen wir?
  issues:
  - asks: one
    options:
    - {start: '2026-07-11', price: 980.0}
    - {start: '2026-08-22', price: 840.0}
- kind: times
  language: de
  text: 'Abfahrt zum Turnier am 14. März: 6:45 Uhr oder 7:30 Uhr?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-14T06:45'}
    - {start: '2026-03-14T07:30'}
- kind: times
  language: de
  text: Wir suchen noch einen Tag in der Woche vom 9. bis 13. März für das Teamfoto. Und machen wir es im Foyer
    oder im Innenhof?
  issues:
  - asks: one
    window: ['2026-03-09', '2026-03-13']
  - asks: one
    options:
    - {label: Foyer}
    - {label: Innenhof}
- kind: times
  language: de
  text: Sehr geehrte Eigentümerinnen und Eigentümer, die Begehung des Daches kann am Montag, dem 16. März, um 9:00
    Uhr oder am Mittwoch, dem 18. März, um 15:30 Uhr stattfinden. Bitte teilen Sie uns Ihren Wunschtermin mit.
  issues:
  - asks: one
    options:
    - {start: '2026-03-16T09:00'}
    - {start: '2026-03-18T15:30'}
- kind: times
  language: de
  text: heute abend oder morgen abend ne runde laufen?
  issues:
  - asks: one
    options:
    - {start: '2026-02-10'}
    - {start: '2026-02-11'}
- kind: options
  language: en
  text: Catering for the open day – sandwiches at €6.50 a head, a hot buffet at €18 a head or soup at €4 a head?
  issues:
  - asks: one
    options:
    - {label: sandwiches, price: 6.5}
    - {label: hot buffet, price: 18.0}
    - {label: soup, price: 4.0}
- kind: options
  language: en
  text: Postgres vs MySQL vs SQLite for the booking tool, what do you all think?
  issues:
  - asks: one
    options:
    - {label: Postgres}
    - {label: MySQL}
    - {label: SQLite}
- kind: options
  language: en
  text: Summer holiday shortlist is Brittany, Slovenia and the Danish coast. Where are we going?
  issues:
  - asks: one
    options:
    - {label: Brittany}
    - {label: Slovenia}
    - {label: Danish coast}
- kind: options
  language: en
  text: 'Broadband contract is up. Options:

    1. Vodafone, €39.99 a month, cable

    2. Telekom, €49.95 a month, fibre

    3. O2, €29.99 a month, DSL

    Which one?'
  issues:
  - asks: one
    options:
    - {label: Vodafone, price: 39.99, fact: cable}
    - {label: Telekom, price: 49.95, fact: fibre}
    - {label: O2, price: 29.99, fact: DSL}
- kind: options
  language: en
  text: Which play should Year 9 put on, "Our Town", "The Crucible" or "Much Ado About Nothing"?
  issues:
  - asks: one
    options:
    - {label: Our Town}
    - {label: The Crucible}
    - {label: Much Ado About Nothing}
- kind: options
  language: en
  text: 'Office chairs: a) Markus, €199, mesh back b) Aeron, €1,150, twelve-year warranty c) Flexo, €340, no armrests.
    Which model do we order?'
  issues:
  - asks: one
    options:
    - {label: Markus, price: 199.0, fact: mesh}
    - {label: Aeron, price: 1150.0, fact: warranty}
    - {label: Flexo, price: 340.0, fact: armrests}
- kind: options
  language: en
  text: I looked at rehearsal spaces. The Bunker costs €15 an hour and has a drum kit. Soundhaus costs €22 an hour
    and has parking. St Mary's hall is €8 an hour but unheated. Which do we go for?
  issues:
  - asks: one
    options:
    - {label: Bunker, price: 15.0, fact: drum}
    - {label: Soundhaus, price: 22.0, fact: parking}
    - {label: St Mary's hall, price: 8.0, fact: unheated}
- kind: options
  language: en
  text: We've seen all three applicants for the spare room now. Marta is a nurse, Felix has a dog and Yuki only
    wants to stay six months. Who should move in?
  issues:
  - asks: one
    options:
    - {label: Marta, fact: nurse}
    - {label: Felix, fact: dog}
    - {label: Yuki, fact: months}
- kind: options
  language: en
  text: 'Three things for the festival: tent or camper van? Drive or coach? Day ticket (€85) or weekend pass (€199)?'
  issues:
  - asks: one
    options:
    - {label: tent}
    - {label: camper van}
  - asks: one
    options:
    - {label: Drive}
    - {label: coach}
  - asks: one
    options:
    - {label: Day ticket, price: 85.0}
    - {label: weekend pass, price: 199.0}
- kind: options
  language: en
  text: Theme for the school disco - Under the Sea, Outer Space, Neon or Superheroes?
  issues:
  - asks: one
    options:
    - {label: Under the Sea}
    - {label: Outer Space}
    - {label: Neon}
    - {label: Superheroes}
- kind: options
  language: en
  text: Either we put Dad's piano in storage or we sell it. What do you two think?
  issues:
  - asks: one
    options:
    - {label: storage}
    - {label: sell}
- kind: options
  language: en
  text: Movie night poll 🍿 Paddington 2 / Arrival / Knives Out
  issues:
  - asks: one
    options:
    - {label: Paddington 2}
    - {label: Arrival}
    - {label: Knives Out}
- kind: options
  language: en
  text: Should the newsletter go out weekly, fortnightly or monthly?
  issues:
  - asks: one
    options:
    - {label: weekly}
    - {label: fortnightly}
    - {label: monthly}
- kind: options
  language: en
  text: Wedding stuff again, sorry! Band (€1,800) or DJ (€700)? And buffet or table service?
  issues:
  - asks: one
    options:
    - {label: Band, price: 1800.0}
    - {label: DJ, price: 700.0}
  - asks: one
    options:
    - {label: buffet}
    - {label: table service}
- kind: options
  language: en
  text: What do we call the kitten? Miso, Pepper or Captain Socks?
  issues:
  - asks: one
    options:
    - {label: Miso}
    - {label: Pepper}
    - {label: Captain Socks}
- kind: options
  language: en
  text: Would you rather keep the team chat on WhatsApp or move to Signal?
  issues:
  - asks: one
    options:
    - {label: WhatsApp}
    - {label: Signal}
- kind: options
  language: en
  text: 'Next book: Piranesi (short, €10), Middlemarch (a classic, €8) or Demon Copperhead (€14)? Vote please!'
  issues:
  - asks: one
    options:
    - {label: Piranesi, price: 10.0, fact: short}
    - {label: Middlemarch, price: 8.0, fact: classic}
    - {label: Demon Copperhead, price: 14.0}
- kind: options
  language: de
  text: 'Welcher Caterer soll die Kita beliefern? Kleine Köche: 4,20 € pro Essen, bio. Menüpartner: 3,60 € pro Essen,
    tiefgekühlt. Landküche: 3,95 € pro Essen, regional.'
  issues:
  - asks: one
    options:
    - {label: Kleine Köche, price: 4.2, fact: bio}
    - {label: Menüpartner, price: 3.6, fact: tiefgekühlt}
    - {label: Landküche, price: 3.95, fact: regional}
- kind: options
  language: de
  text: 'Noch offen für die Einladungskarten: Hochformat oder Querformat, matt oder glänzend?'
  issues:
  - asks: one
    options:
    - {label: Hochformat}
    - {label: Querformat}
  - asks: one
    options:
    - {label: matt}
    - {label: glänzend}
- kind: options
  language: de
  text: 'Zwei Fragen zu den Abi-Pullis: schwarz, grau oder bordeaux? Und Stick oder Druck?'
  issues:
  - asks: one
    options:
    - {label: schwarz}
    - {label: grau}
    - {label: bordeaux}
  - asks: one
    options:
    - {label: Stick}
    - {label: Druck}
- kind: options
  language: de
  text: Wo gehen wir nach der Zeugnisvergabe essen? Beim Griechen gibt's eine Terrasse, der Ratskeller ist barrierefrei,
    das Sakura ist etwas teurer.
  issues:
  - asks: one
    options:
    - {label: Griechen, fact: Terrasse}
    - {label: Ratskeller, fact: barrierefrei}
    - {label: Sakura, fact: teurer}
- kind: options
  language: de
  text: Für die Klassenfahrt stehen noch Sylt (310 €, mit Wattwanderung), der Harz (220 €) und Prag (285 €, Anreise
    im Bus) zur Wahl. Wohin soll es gehen?
  issues:
  - asks: one
    options:
    - {label: Sylt, price: 310.0, fact: Wattwanderung}
    - {label: Harz, price: 220.0}
    - {label: Prag, price: 285.0, fact: Bus}
- kind: options
  language: de
  text: Soll der Beitrag künftig monatlich, vierteljährlich oder jährlich eingezogen werden?
  issues:
  - asks: one
    options:
    - {label: monatlich}
    - {label: vierteljährlich}
    - {label: jährlich}
- kind: options
  language: de
  text: Entweder wir vermieten Opas Haus oder wir verkaufen es. Wie seht ihr das?
  issues:
  - asks: one
    options:
    - {label: vermieten}
    - {label: verkaufen}
- kind: options
  language: de
  text: Liebe Miteigentümer, für das Treppenhaus liegen drei Angebote vor. Maler Krause verlangt 6.800 € inklusive
    Gerüst. Farbwerk liegt bei 5.950 €, kann aber erst im Herbst. Firma Özdemir bietet 7.200 € mit fünf Jahren Garantie.
    Wen beauftragen wir?
  issues:
  - asks: one
    options:
    - {label: Maler Krause, price: 6800.0, fact: Gerüst}
    - {label: Farbwerk, price: 5950.0, fact: Herbst}
    - {label: Özdemir, price: 7200.0, fact: Garantie}
- kind: options
  language: de
  text: 'Neue Laptops fürs Büro: a) ThinkPad, 1.190 €, robust b) MacBook Air, 1.299 €, leicht c) Acer Swift, 799
    €. Welches Modell bestellen wir?'
  issues:
  - asks: one
    options:
    - {label: ThinkPad, price: 1190.0, fact: robust}
    - {label: MacBook Air, price: 1299.0, fact: leicht}
    - {label: Acer Swift, price: 799.0}
- kind: options
  language: de
  text: Hallo ihr beiden, als Coworking-Space kämen das Betahaus (250 EUR/Monat, zentral) oder die Werkhalle (170
    EUR/Monat, mit Parkplatz) in Frage. Was ist euch lieber? Gruß, Ana
  issues:
  - asks: one
    options:
    - {label: Betahaus, price: 250.0, fact: zentral}
    - {label: Werkhalle, price: 170.0, fact: Parkplatz}
- kind: options
  language: de
  text: 'Lastenrad fürs Haus: Das Babboe gibt es gebraucht für 1500 Euro, das Urban Arrow neu für 5200 Euro. Welches
    schaffen wir an?'
  issues:
  - asks: one
    options:
    - {label: Babboe, price: 1500.0, fact: gebraucht}
    - {label: Urban Arrow, price: 5200.0, fact: neu}
- kind: options
  language: de
  text: 'Servus, ich hab wegen der Hüpfburg rumtelefoniert: Bei Funpark kostet sie 180 Euro mit Lieferung, beim
    Kreisjugendring 90 Euro, da müssen wir sie aber abholen. Wo mieten wir?'
  issues:
  - asks: one
    options:
    - {label: Funpark, price: 180.0, fact: Lieferung}
    - {label: Kreisjugendring, price: 90.0, fact: abholen}
- kind: options
  language: de
  text: 'Für den JGA: Floßfahrt (40 € p. P.) oder Cocktailkurs (55 € p. P.)? Und schlafen wir danach im Hostel oder
    in einer Ferienwohnung?'
  issues:
  - asks: one
    options:
    - {label: Floßfahrt, price: 40.0}
    - {label: Cocktailkurs, price: 55.0}
  - asks: one
    options:
    - {label: Hostel}
    - {label: Ferienwohnung}
- kind: options
  language: de
  text: Jira, Trello oder doch Asana – womit planen wir künftig?
  issues:
  - asks: one
    options:
    - {label: Jira}
    - {label: Trello}
    - {label: Asana}
- kind: options
  language: de
  text: 'Stromanbieter, bitte abstimmen:

    - Stadtwerke, 84 € im Monat, monatlich kündbar

    - Naturstrom, 91 € im Monat, Ökostrom

    - Eprimo, 76 € im Monat, mit Preisgarantie'
  issues:
  - asks: one
    options:
    - {label: Stadtwerke, price: 84.0, fact: kündbar}
    - {label: Naturstrom, price: 91.0, fact: Ökostrom}
    - {label: Eprimo, price: 76.0, fact: Preisgarantie}
- kind: options
  language: de
  text: Was lesen wir als Nächstes, „Tschick“, „Der Vorleser“ oder „Unterleuten“?
  issues:
  - asks: one
    options:
    - {label: Tschick}
    - {label: Der Vorleser}
    - {label: Unterleuten}
- kind: options
  language: de
  text: Ich schwanke zwischen dem Ecksofa für 899,- € und dem Schlafsofa für 549,- €. Welches soll ins Wohnzimmer?
  issues:
  - asks: one
    options:
    - {label: Ecksofa, price: 899.0}
    - {label: Schlafsofa, price: 549.0}
- kind: options
  language: de
  text: 'Essen für die Konfirmation: Spanferkel 19 € pro Person, italienisches Buffet 24 € pro Person oder Suppenbar
    11 € pro Person. Was meint ihr?'
  issues:
  - asks: one
    options:
    - {label: Spanferkel, price: 19.0}
    - {label: italienisches Buffet, price: 24.0}
    - {label: Suppenbar, price: 11.0}
- kind: open
  language: en
  text: What topics do you want on the agenda for the team offsite?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: Which magazines do we keep for the waiting room? At the moment we get National Geographic, Vogue, The Economist
    and Gardeners' World.
  issues:
  - asks: some
    options:
    - {label: National Geographic}
    - {label: Vogue}
    - {label: The Economist}
    - {label: Gardeners' World}
- kind: open
  language: en
  text: What house rules do we want for the shared workshop?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: 'Tick all the drinks we should stock in the clubhouse: lager, cider, lemonade, ginger beer, coffee'
  issues:
  - asks: some
    options:
    - {label: lager}
    - {label: cider}
    - {label: lemonade}
    - {label: ginger beer}
    - {label: coffee}
- kind: open
  language: en
  text: 'Pick three stalls for the school fair: face painting, tombola, coconut shy, second-hand books, hook-a-duck.'
  issues:
  - asks: some
    options:
    - {label: face painting}
    - {label: tombola}
    - {label: coconut shy}
    - {label: second-hand books}
    - {label: hook-a-duck}
- kind: open
  language: en
  text: Brainstorm time! How could we get more volunteers? All ideas welcome
  issues:
  - {asks: some}
- kind: open
  language: en
  text: 'Right, family: what things do we want to see and do while we''re in Scotland?'
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Liebe Nachbarn, wir sammeln Vorschläge, wie wir den Hinterhof schöner machen können. Her mit euren Ideen!
  issues:
  - {asks: some}
- kind: open
  language: de
  text: was muss alles mit auf die hütte?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: 'Für die Streuobstwiese dürfen wir uns mehrere Sorten aussuchen: Boskoop, Elstar, Gravensteiner, Topaz.
    Welche wollt ihr?'
  issues:
  - asks: some
    options:
    - {label: Boskoop}
    - {label: Elstar}
    - {label: Gravensteiner}
    - {label: Topaz}
- kind: open
  language: de
  text: Habt ihr Ideen für Spiele beim Kindergeburtstag?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Wir können drei AGs anbieten. Zur Auswahl stehen Schach, Theater, Robotik, Schulgarten und Töpfern. Welche
    sollen es werden?
  issues:
  - asks: some
    options:
    - {label: Schach}
    - {label: Theater}
    - {label: Robotik}
    - {label: Schulgarten}
    - {label: Töpfern}
- kind: open
  language: de
  text: Welche Filme sollen im Sommerkino laufen? Vorschläge bitte hier rein.
  issues:
  - {asks: some}
- kind: tasks
  language: en
  text: Who should represent us at the regional conference, Cleo or Ana?
  issues:
  - asks: one
    options:
    - {label: Cleo}
    - {label: Ana}
- kind: tasks
  language: en
  text: Before the landlord's inspection someone has to do the oven (2 hours), the windows (3 hours) and the bathroom
    (1 hour). Who takes what?
  issues:
  - {asks: task, name: oven, hours: 2.0}
  - {asks: task, name: windows, hours: 3.0}
  - {asks: task, name: bathroom, hours: 1.0}
- kind: tasks
  language: en
  text: 'Hi all, three things need an owner before the release: changelog (1h), regression tests (6h), migration
    script (4h). Thanks!'
  issues:
  - {asks: task, name: changelog, hours: 1.0}
  - {asks: task, name: regression tests, hours: 6.0}
  - {asks: task, name: migration script, hours: 4.0}
- kind: tasks
  language: en
  text: For Mum and Dad's anniversary we need people for the invitations, the cake, the slideshow and the speech.
    Who wants what?
  issues:
  - {asks: task, name: invitations}
  - {asks: task, name: cake}
  - {asks: task, name: slideshow}
  - {asks: task, name: speech}
- kind: tasks
  language: en
  text: who's bringing the tent, who's doing the food shop and who's driving?
  issues:
  - {asks: task, name: tent}
  - {asks: task, name: food shop}
  - {asks: task, name: driving}
- kind: tasks
  language: en
  text: 'Action items still without an owner: budget draft, supplier contract, customer survey. Please volunteer.'
  issues:
  - {asks: task, name: budget draft}
  - {asks: task, name: supplier contract}
  - {asks: task, name: customer survey}
- kind: tasks
  language: de
  text: Wer soll die Elternvertretung übernehmen, Ana oder Cleo?
  issues:
  - asks: one
    options:
    - {label: Ana}
    - {label: Cleo}
- kind: tasks
  language: de
  text: 'Im Bootshaus stehen drei Arbeiten an: Steg reparieren, Boote putzen und Dachrinne reinigen. Wer meldet
    sich wofür?'
  issues:
  - {asks: task, name: Steg reparieren}
  - {asks: task, name: Boote putzen}
  - {asks: task, name: Dachrinne reinigen}
- kind: tasks
  language: de
  text: wer kümmert sich um getränke und wer um den grill?
  issues:
  - {asks: task, name: getränke}
  - {asks: task, name: grill}
- kind: tasks
  language: de
  text: 'Putzplan:

    Bad 1 Stunde

    Küche 1,5 Stunden

    Flur 30 Minuten

    Wer nimmt was?'
  issues:
  - {asks: task, name: Bad, hours: 1.0}
  - {asks: task, name: Küche, hours: 1.5}
  - {asks: task, name: Flur, hours: 0.5}
- kind: tasks
  language: de
  text: 'Für den Umzug müssen wir noch verteilen: Kisten packen (5 Std.), Transporter fahren (3 Std.), Streichen
    (6 Std.). Wer macht was?'
  issues:
  - {asks: task, name: Kisten packen, hours: 5.0}
  - {asks: task, name: Transporter fahren, hours: 3.0}
  - {asks: task, name: Streichen, hours: 6.0}
- kind: tasks
  language: de
  text: Liebe Eltern, fürs Schulfest suchen wir noch je eine Person für den Aufbau, den Waffelstand, das Kinderschminken
    und den Abbau. Wer hilft wo?
  issues:
  - {asks: task, name: Aufbau}
  - {asks: task, name: Waffelstand}
  - {asks: task, name: Kinderschminken}
  - {asks: task, name: Abbau}
