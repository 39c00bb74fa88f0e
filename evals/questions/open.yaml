# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
- kind: options
  language: en
  text: Which workshop in March, which evening, and what may it cost? Pottery (indoors, €40), Climbing (outdoors,
    from €55) or Sushi making (indoors, €65); Tuesday 3 or Thursday 12 March.
  issues:
  - asks: one
    options:
    - {label: Pottery, price: 40.0, fact: indoors}
    - {label: Climbing, price: 55.0, fact: outdoors}
    - {label: Sushi making, price: 65.0}
  - asks: one
    options:
    - {start: '2026-03-03'}
    - {start: '2026-03-12'}
- kind: options
  language: en
  text: Where do we stay in Porto? Casa Azul is right by the river, 90 euros a night. Hostel Norte has shared rooms
    only, 25 euros a night. The Ribeira Loft is on the fifth floor without a lift and costs 70 euros a night.
  issues:
  - asks: one
    options:
    - {label: Casa Azul, price: 90.0, fact: river}
    - {label: Hostel Norte, price: 25.0, fact: shared}
    - {label: Ribeira Loft, price: 70.0, fact: lift}
- kind: options
  language: en
  text: ok folks, lunch on friday - fish and chips, ramen or the falafel van?
  issues:
  - asks: one
    options:
    - {label: fish and chips}
    - {label: ramen}
    - {label: falafel van}
- kind: options
  language: en
  text: How do we get to Vienna, by night train (11 hours, €89), by plane (€140) or in Tom's van? And do we sleep
    in a hotel or at a campsite?
  issues:
  - asks: one
    options:
    - {label: night train, price: 89.0}
    - {label: plane, price: 140.0}
    - {label: van}
  - asks: one
    options:
    - {label: hotel}
    - {label: campsite}
- kind: options
  language: en
  text: Should we paint the hallway green, yellow or white?
  issues:
  - asks: one
    options:
    - {label: green}
    - {label: yellow}
    - {label: white}
- kind: options
  language: de
  text: 'Wohin geht der Betriebsausflug: Weinprobe an der Mosel (59 €), Kletterwald (draußen, 32 €) oder Stadtführung
    in Trier (12 €)?'
  issues:
  - asks: one
    options:
    - {label: Weinprobe, price: 59.0}
    - {label: Kletterwald, price: 32.0, fact: draußen}
    - {label: Stadtführung, price: 12.0}
- kind: options
  language: de
  text: Sollen wir mit dem Zug oder mit dem Auto fahren?
  issues:
  - asks: one
    options:
    - {label: Zug}
    - {label: Auto}
- kind: options
  language: de
  text: Welche Unterkunft nehmen wir? Die Almhütte liegt auf 1800 Metern und kostet 35 Euro pro Nacht. Das Hotel
    Post hat eine Sauna, 95 Euro pro Nacht. Der Campingplatz kostet 14 Euro pro Nacht.
  issues:
  - asks: one
    options:
    - {label: Almhütte, price: 35.0}
    - {label: Hotel Post, price: 95.0, fact: Sauna}
    - {label: Campingplatz, price: 14.0}
- kind: times
  language: en
  text: 'When is the budget review, 90 minutes: Monday 16 February at 10:00, Tuesday 17 February at 14:30 or Friday
    20 February at 9:00?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T10:00', end: '11:30'}
    - {start: '2026-02-17T14:30', end: '16:00'}
    - {start: '2026-02-20T09:00', end: '10:30'}
- kind: times
  language: en
  text: Find us a day in the second week of April for the site visit.
  issues:
  - asks: one
    window: ['2026-04-08', '2026-04-14']
- kind: times
  language: en
  text: 'Retro: 2026-02-24 15:00-16:00 or 2026-02-26 11:00-12:00? Online or in the office?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-24T15:00', end: '16:00'}
    - {start: '2026-02-26T11:00', end: '12:00'}
  - asks: one
    options:
    - {label: Online}
    - {label: office}
- kind: times
  language: en
  text: When should we hold the AGM? It has to be between 2 and 20 May.
  issues:
  - asks: one
    window: ['2026-05-02', '2026-05-20']
- kind: times
  language: en
  text: The photographer can come on March 5th at 9am, 1pm or 4pm. Which slot suits everyone?
  issues:
  - asks: one
    options:
    - {start: '2026-03-05T09:00'}
    - {start: '2026-03-05T13:00'}
    - {start: '2026-03-05T16:00'}
- kind: times
  language: de
  text: 'Wann machen wir den Elternabend: Dienstag, 3. März, Donnerstag, 5. März oder Montag, 9. März, jeweils 19
    bis 21 Uhr?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-03T19:00', end: '21:00'}
    - {start: '2026-03-05T19:00', end: '21:00'}
    - {start: '2026-03-09T19:00', end: '21:00'}
- kind: times
  language: de
  text: Skiwochenende vom 6. bis 8. März (210 €) oder vom 20. bis 22. März (170 €)?
  issues:
  - asks: one
    options:
    - {start: '2026-03-06', price: 210.0}
    - {start: '2026-03-20', price: 170.0}
- kind: times
  language: de
  text: 'Termin für den Arbeitseinsatz: 11., 18. oder 25. April, von 9 bis 13 Uhr.'
  issues:
  - asks: one
    options:
    - {start: '2026-04-11T09:00', end: '13:00'}
    - {start: '2026-04-18T09:00', end: '13:00'}
    - {start: '2026-04-25T09:00', end: '13:00'}
- kind: open
  language: en
  text: What should be on the menu for the street party?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: 'Which two games do we bring: Catan, Codenames, Azul or Ticket to Ride?'
  issues:
  - asks: some
    options:
    - {label: Catan}
    - {label: Codenames}
    - {label: Azul}
    - {label: Ticket to Ride}
- kind: open
  language: en
  text: Which toppings do we order? They have mushrooms, olives, ham and pineapple.
  issues:
  - asks: some
    options:
    - {label: mushrooms}
    - {label: olives}
    - {label: ham}
    - {label: pineapple}
- kind: open
  language: en
  text: Any ideas for songs for the wedding playlist?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Was soll es beim Sommerfest zu essen geben?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: 'Welche Pflanzen kommen ins Beet: Tomaten, Bohnen, Kürbis, Mangold?'
  issues:
  - asks: some
    options:
    - {label: Tomaten}
    - {label: Bohnen}
    - {label: Kürbis}
    - {label: Mangold}
- kind: open
  language: de
  text: Welche Angaben sollen im Mitgliederprofil stehen?
  issues:
  - {asks: some}
- kind: tasks
  language: en
  text: 'Who does what for the fair: posters (3 h), the cash box (5 h) and tidying up (2 h)?'
  issues:
  - {asks: task, name: posters, hours: 3.0}
  - {asks: task, name: cash box, hours: 5.0}
  - {asks: task, name: tidying, hours: 2.0}
- kind: tasks
  language: en
  text: We have to split the work for the launch. The tasks are the landing page, the press release and the demo
    video.
  issues:
  - {asks: task, name: landing page}
  - {asks: task, name: press release}
  - {asks: task, name: demo video}
- kind: tasks
  language: en
  text: How do we divide the chores? Laundry, 2 hours; cooking, 6 hours; bins, 30 minutes.
  issues:
  - {asks: task, name: Laundry, hours: 2.0}
  - {asks: task, name: cooking, hours: 6.0}
  - {asks: task, name: bins, hours: 0.5}
- kind: tasks
  language: en
  text: Who should chair the meeting, Ana or Ben?
  issues:
  - asks: one
    options:
    - {label: Ana}
    - {label: Ben}
- kind: tasks
  language: de
  text: 'Wer macht was: Einkauf, Deko, Musik?'
  issues:
  - {asks: task, name: Einkauf}
  - {asks: task, name: Deko}
  - {asks: task, name: Musik}
- kind: tasks
  language: de
  text: Wer übernimmt die Kasse, das Protokoll und die Webseite?
  issues:
  - {asks: task, name: Kasse}
  - {asks: task, name: Protokoll}
  - {asks: task, name: Webseite}
- kind: tasks
  language: de
  text: Wer hält die Rede, Ben oder Cleo?
  issues:
  - asks: one
    options:
    - {label: Ben}
    - {label: Cleo}
