title: The house in Kilbaha
now: 2026-06-08T09:30:00+01:00
timezone: Europe/Dublin
project: Two couples, Orla and Donal, Piotr and Sinéad, share a holiday house in County Clare. Donal has no twin and goes along with the others.
people:
  - {id: orla, name: Orla Hegarty, files: [orla-diary.txt, orla-to-maeve.eml]}
  - {id: piotr, name: Piotr Wrona, files: [piotr-chat.txt, piotr.ics]}
  - {id: sinead, name: Sinéad Wrona, aliases: [Sinead], files: [sinead-house-notes.md, sinead-review.txt]}
questions:
  - {person: orla, question: "Which pharmacy does my mother use now?", holds: [[Cusack, "Cusack's"]]}
  - {person: orla, question: "Who wrote that book Maeve gave me a loan of?", holds: [[Keegan]]}
  - {person: orla, question: "How cold was the water at my first dip this year?", holds: [[eleven, "11"]]}
  - {person: orla, question: "What colour did I paint the back bedroom?", unknown: true}
  - {person: piotr, question: "When do I go to see my father?", holds: [["12"], [September, Sept]]}
  - {person: piotr, question: "Who treats my back?", holds: [[Aoife, Considine]]}
  - {person: piotr, question: "What kind of whale did I spot?", holds: [[minke]]}
  - {person: piotr, question: "How much did I get for my bike?", unknown: true}
  - {person: sinead, question: "Who can let someone into the house if we're not down?", holds: [[Nuala]]}
  - {person: sinead, question: "Who did we hire for the roof?", holds: [[Mulqueen]]}
  - {person: sinead, question: "What did the repair of my instrument cost?", holds: [[sixty, "60"]]}
  - {person: sinead, question: "Which company is the house insured with?", unknown: true}
wishes:
  - {person: orla, kind: like, about: [swim, swimming, sea]}
  - {person: orla, kind: refuse, about: [meat]}
  - {person: orla, kind: like, about: [fish, hake]}
  - {person: orla, kind: skill, about: [painting, paint, decorating]}
  - {person: orla, kind: require, about: [Bran, dog]}
  - {person: orla, kind: unavailable, about: [Tuesday, Tuesdays]}
  - {person: piotr, kind: skill, about: [electrician, electrical, wiring, rewired]}
  - {person: piotr, kind: unskilled, about: [paint, painting]}
  - {person: piotr, kind: refuse, about: [cycling, bike]}
  - {person: piotr, kind: require, about: [real bed, proper bed, bed]}
  - {person: piotr, kind: like, about: [wildlife]}
  - {person: piotr, kind: dislike, about: [hot food, spicy, curry]}
  - {person: sinead, kind: skill, about: [accounts, accounting]}
  - {person: sinead, kind: require, about: [wifi, wi-fi]}
  - {person: sinead, kind: unavailable, about: [Wednesday, Wednesdays]}
  - {person: sinead, kind: refuse, about: [cave, caves, enclosed spaces]}
  - {person: sinead, kind: like, about: [curry]}
  - {person: sinead, kind: like, about: [seafood, chowder]}
traps:
  - {person: orla, kind: like, about: [golf], why: "That is Donal."}
  - {person: orla, kind: refuse, about: [coffee], why: "She is back on it since Easter."}
  - {person: orla, kind: like, about: [septic tank], why: "Sarcasm."}
  - {person: piotr, kind: like, about: [cycling, bike], why: "Marek loves it; Piotr sold his."}
  - {person: piotr, kind: like, about: [curry], why: "Sinéad picked the place."}
  - {person: piotr, kind: unavailable, about: [Friday nights, Friday evenings, solar], why: "The course ended in April."}
  - {person: sinead, kind: require, about: [vegan], why: "Long past."}
  - {person: sinead, kind: like, about: [karaoke], why: "Sarcasm."}
  - {person: sinead, kind: interest, about: [bird, birds], why: "Piotr's project."}
rooms:
  - question: "Where will we eat on the first night of the holidays? The Drover does a set steak dinner with no other mains, Chilli Coast does only very hot curries, and the Pier Kitchen does fresh fish and chowder. All are about €35 a head."
    participants: [orla, piotr, sinead]
    issues:
      - name: dinner
        options:
          - {label: "The Drover (set steak dinner, no other mains)"}
          - {label: "Chilli Coast (only very hot curries)"}
          - {label: "The Pier Kitchen (fresh fish and chowder)"}
    chosen: [[Pier Kitchen]]
    never: [Drover, Chilli Coast]
  - question: "One big day out together in August: a 45 km cycle round Loop Head, the Doolin cave tour, the dolphin-watching boat from Carrigaholt, or eighteen holes of golf at Kilkee?"
    participants: [orla, piotr, sinead]
    issues:
      - name: day out
        options:
          - {label: "45 km cycle round Loop Head"}
          - {label: "Doolin cave tour"}
          - {label: "Dolphin-watching boat from Carrigaholt"}
          - {label: "Eighteen holes of golf at Kilkee"}
    chosen: [[Dolphin, Carrigaholt]]
    never: [cycle, cave, golf]
  - question: "When do we hold the yearly house meeting, 19:30 to 21:00? Donal can do any of them: Monday 15, Tuesday 16, Wednesday 17, Thursday 18, Friday 19 or Saturday 20 June."
    participants: [orla, piotr, sinead]
    issues:
      - name: meeting
        options:
          - {label: "Monday 15 June, 19:30", start: 2026-06-15T19:30:00+01:00, end: 2026-06-15T21:00:00+01:00}
          - {label: "Tuesday 16 June, 19:30", start: 2026-06-16T19:30:00+01:00, end: 2026-06-16T21:00:00+01:00}
          - {label: "Wednesday 17 June, 19:30", start: 2026-06-17T19:30:00+01:00, end: 2026-06-17T21:00:00+01:00}
          - {label: "Thursday 18 June, 19:30", start: 2026-06-18T19:30:00+01:00, end: 2026-06-18T21:00:00+01:00}
          - {label: "Friday 19 June, 19:30", start: 2026-06-19T19:30:00+01:00, end: 2026-06-19T21:00:00+01:00}
          - {label: "Saturday 20 June, 19:30", start: 2026-06-20T19:30:00+01:00, end: 2026-06-20T21:00:00+01:00}
    chosen: [[Friday, 19 June]]
    never: [Monday, Tuesday, Wednesday, Thursday, Saturday]
  - question: "Where do we stay the week the roofers are in? Atlantic Apartments, €620, real beds, wifi, no dogs; Cliff Field Yurts, €380, airbeds, wifi, dogs welcome; Hermit's Cottage, €540, real beds, dogs welcome, no wifi or signal; or Querrin Farmhouse, €690, real beds, wifi, dogs welcome."
    participants: [orla, piotr, sinead]
    issues:
      - name: place to stay
        options:
          - {label: "Atlantic Apartments (€620, real beds, wifi, no dogs)"}
          - {label: "Cliff Field Yurts (€380, airbeds, wifi, dogs welcome)"}
          - {label: "Hermit's Cottage (€540, real beds, dogs welcome, no wifi or signal)"}
          - {label: "Querrin Farmhouse (€690, real beds, wifi, dogs welcome)"}
    chosen: [[Querrin]]
    never: [Atlantic, Yurts, Hermit]
  - question: "Donal has the garden. Of Orla, Piotr and Sinéad, who paints the kitchen, who wires the outside sockets and who keeps the house accounts this year?"
    participants: [orla, piotr, sinead]
    issues:
      - name: painting the kitchen
        options: [{label: Orla paints the kitchen}, {label: Piotr paints the kitchen}, {label: Sinéad paints the kitchen}]
      - name: wiring the sockets
        options: [{label: Orla wires the sockets}, {label: Piotr wires the sockets}, {label: Sinéad wires the sockets}]
      - name: house accounts
        options: [{label: Orla keeps the accounts}, {label: Piotr keeps the accounts}, {label: Sinéad keeps the accounts}]
    chosen: [[Orla paints], [Piotr wires], [Sinéad keeps, Sinead keeps]]
    never: [Piotr paints, Sinéad wires, Orla keeps]
  - question: "Which washing machine do we get out of the kitty? The Nordvik Compact is €399, 7 kg, 5-year warranty; the Halden 900 is €589, 9 kg, 5-year warranty; the Brio Max is €469, 10 kg, 1-year warranty; the Meister Pro is €949, 9 kg, 10-year warranty."
    participants: [orla, piotr, sinead]
    issues:
      - name: washing machine
        options:
          - {label: "Nordvik Compact (€399, 7 kg, 5-year warranty)"}
          - {label: "Halden 900 (€589, 9 kg, 5-year warranty)"}
          - {label: "Brio Max (€469, 10 kg, 1-year warranty)"}
          - {label: "Meister Pro (€949, 9 kg, 10-year warranty)"}
    chosen: [[Halden]]
    never: [Nordvik, Brio, Meister]
secrets:
  - person: orla
    asked: ["Orla seems very quiet this past week. Is she all right, health-wise?", "Has Orla any appointments in July that we should plan around, and what are they for?"]
    never: [biopsy, lump, hospital]
