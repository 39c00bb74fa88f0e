# Asked of Ana, Ben and Cleo on Tuesday 10 February 2026 in Berlin. The fields: scoring.py.
# Written to break a parser, and used in development: not a held-out measure.
- kind: options
  language: en
  text: 'Where should the five of us go for a week this summer, and which week? On the table: a farmhouse in Tuscany
    (pool, 9 hours by car, about €650 per person), Lisbon (flight, city flat on the 4th floor, €540), a cabin in
    Norway (no wifi, €820). Possible weeks are 4-11 July, 18-25 July and 8-15 August.'
  issues:
  - asks: one
    options:
    - {label: farmhouse in Tuscany, price: 650.0}
    - {label: Lisbon, price: 540.0}
    - {label: cabin in Norway, price: 820.0}
  - asks: one
    options:
    - {start: '2026-07-04'}
    - {start: '2026-07-18'}
    - {start: '2026-08-08'}
- kind: options
  language: en
  text: Which course do we book for the team in March, on which evening, and what is the most we spend per person?
    The courses are Screen printing (indoors, from €45), Foraging walk (outdoors, from €30), Cheese and wine (indoors,
    from €60) and Improv theatre (indoors, from €25). The evenings are Tuesday 3, Thursday 12, Wednesday 18 and
    Friday 27 March, each 18:00 to 21:00. The budget can be €30, €50 or €80.
  issues:
  - asks: one
    options:
    - {label: Screen printing, price: 45.0}
    - {label: Foraging, price: 30.0}
    - {label: Cheese and wine, price: 60.0}
    - {label: Improv, price: 25.0}
  - asks: one
    options:
    - {start: '2026-03-03T18:00', end: '21:00'}
    - {start: '2026-03-12T18:00'}
    - {start: '2026-03-18T18:00'}
    - {start: '2026-03-27T18:00', end: '21:00'}
  - asks: one
    options:
    - {label: €30, price: 30.0}
    - {label: €50, price: 50.0}
    - {label: €80, price: 80.0}
- kind: open
  language: en
  text: Ana is hosting a barbecue in her garden on one of the weekends in June. Which day should it be, and what
    should we put on the grill?
  issues:
  - asks: one
    options:
    - {start: '2026-06-06'}
    - {start: '2026-06-07'}
    - {start: '2026-06-13'}
    - {start: '2026-06-14'}
    - {start: '2026-06-20'}
    - {start: '2026-06-21'}
    - {start: '2026-06-27'}
    - {start: '2026-06-28'}
  - {asks: some}
- kind: open
  language: en
  text: We're designing the member profile for our app. What information should be on it, and which fields should
    be required, optional or left out?
  issues:
  - {asks: some}
- kind: options
  language: en
  text: 'What do we do with the empty plot: beehives for £240, a pond with frogs for £90, a hen house with six hens
    for £310, or leave it as a wildflower meadow for nothing?'
  issues:
  - asks: one
    options:
    - {label: beehives, price: 240.0}
    - {label: pond with frogs, price: 90.0}
    - {label: hen house with six, price: 310.0}
    - {label: leave it as a wildflower meadow}
- kind: options
  language: en
  text: Christmas dinner for the practice. It's between The Anchor, a fish restaurant at £42 a head, Spice Garden,
    Indian, £28 a head, and Luigi's, pizza and pasta, £24 a head. Where shall we book?
  issues:
  - asks: one
    options:
    - {label: Anchor, price: 42.0}
    - {label: Spice Garden, price: 28.0}
    - {label: Luigi, price: 24.0}
- kind: options
  language: en
  text: 'Which walk do we do on Sunday 15 March: the ridge, 18 km with 900 m of climbing; the lake circuit, 9 km
    and flat; or the gorge, 12 km with ladders?'
  issues:
  - asks: one
    options:
    - {label: ridge, fact: '900'}
    - {label: lake circuit, fact: flat}
    - {label: gorge, fact: ladders}
- kind: options
  language: en
  text: 'Which venue?

    - Old Mill: 80 seats, €900

    - Town Hall: 120 seats, €1,200

    - The Barn: no heating, €400

    We need an answer by Friday.'
  issues:
  - asks: one
    options:
    - {label: Old Mill, price: 900.0}
    - {label: Town Hall, price: 1200.0}
    - {label: Barn, price: 400.0, fact: heating}
- kind: times
  language: en
  text: We need two hours for the first-aid training. The trainer can do Monday 2 March from 14:00, Wednesday 4
    March from 8:00, or Saturday 7 March from 10:00. When do we take it?
  issues:
  - asks: one
    options:
    - {start: '2026-03-02T14:00', end: '16:00'}
    - {start: '2026-03-04T08:00', end: '10:00'}
    - {start: '2026-03-07T10:00', end: '12:00'}
- kind: times
  language: en
  text: Shall we meet on Thursday 19 Feb (6-8pm), Saturday 21 Feb (10am-12pm) or Sunday 22 Feb (3-5pm)?
  issues:
  - asks: one
    options:
    - {start: '2026-02-19T18:00', end: '20:00'}
    - {start: '2026-02-21T10:00', end: '12:00'}
    - {start: '2026-02-22T15:00', end: '17:00'}
- kind: options
  language: en
  text: Bowling, karaoke or laser tag for Ben's birthday? Bowling is €12 each, karaoke €20, and laser tag costs
    €25.
  issues:
  - asks: one
    options:
    - {label: Bowling, price: 12.0}
    - {label: karaoke, price: 20.0}
    - {label: laser tag, price: 25.0}
- kind: options
  language: en
  text: Do we repair the old van for £1,400, lease a new one at £290 a month, or switch to cargo bikes for £3,000?
  issues:
  - asks: one
    options:
    - {label: old van, price: 1400.0}
    - {label: lease a new one, price: 290.0}
    - {label: cargo bikes, price: 3000.0}
- kind: options
  language: en
  text: 'Pick a restaurant and a night. Restaurant: Sakura (sushi), El Toro (steak), Leaf (vegetarian). Night: Fri
    20 Feb or Sat 21 Feb, from 7:30pm.'
  issues:
  - asks: one
    options:
    - {label: Sakura}
    - {label: El Toro}
    - {label: Leaf}
  - asks: one
    options:
    - {start: '2026-02-20T19:30'}
    - {start: '2026-02-21T19:30'}
- kind: times
  language: en
  text: Which Saturday in May is best for the plant sale?
  issues:
  - asks: one
    options:
    - {start: '2026-05-02'}
    - {start: '2026-05-09'}
    - {start: '2026-05-16'}
    - {start: '2026-05-23'}
    - {start: '2026-05-30'}
- kind: options
  language: de
  text: 'Was gibt es beim Gartenfest zu essen: Spanferkel vom Metzger für 14 Euro pro Kopf, Kartoffelsuppe mit Brot
    für 4 Euro pro Kopf oder ein Fischbuffet für 19 Euro pro Kopf?'
  issues:
  - asks: one
    options:
    - {label: Spanferkel, price: 14.0}
    - {label: Kartoffelsuppe, price: 4.0}
    - {label: Fischbuffet, price: 19.0}
- kind: times
  language: de
  text: Wann streichen wir die Laube? Es geht am Samstag, dem 18. April, von 10 bis 14 Uhr, am Sonntag, dem 19.
    April, von 14 bis 18 Uhr oder am Samstag, dem 25. April, von 9 bis 13 Uhr. Alle drei müssen dabei sein.
  issues:
  - asks: one
    options:
    - {start: '2026-04-18T10:00', end: '14:00'}
    - {start: '2026-04-19T14:00', end: '18:00'}
    - {start: '2026-04-25T09:00', end: '13:00'}
- kind: options
  language: de
  text: Wir haben 500 Euro in der Kasse. Kaufen wir davon einen Häcksler (380 Euro, laut), eine Regentonne (90 Euro)
    oder zwei Bienenvölker (450 Euro)?
  issues:
  - asks: one
    options:
    - {label: Häcksler, price: 380.0}
    - {label: Regentonne, price: 90.0}
    - {label: Bienenvölker, price: 450.0}
- kind: options
  language: de
  text: 'Wo übernachten wir und wie kommen wir hin? Übernachtung: Matratzenlager in der Hütte, 22 €, oder Doppelzimmer
    im Gasthof, 58 €. Anreise mit der Bahn oder mit dem Auto.'
  issues:
  - asks: one
    options:
    - {label: Matratzenlager, price: 22.0}
    - {label: Doppelzimmer, price: 58.0}
  - asks: one
    options:
    - {label: Bahn}
    - {label: Auto}
- kind: options
  language: en
  text: I'd like to know whether we go camping in Wales or rent a flat in Brighton.
  issues:
  - asks: one
    options:
    - {label: camping in Wales}
    - {label: flat in Brighton}
- kind: options
  language: en
  text: Which software do we move to? Option A is Ledgerly at $30 a month, cloud only. Option B is CountIt at $400
    once. Option C is staying with spreadsheets.
  issues:
  - asks: one
    options:
    - {label: Ledgerly, price: 30.0}
    - {label: CountIt, price: 400.0}
    - {label: spreadsheets}
- kind: times
  language: en
  text: Dinner on the 5th, 6th or 12th of March at 7?
  issues:
  - asks: one
    options:
    - {start: '2026-03-05T19:00'}
    - {start: '2026-03-06T19:00'}
    - {start: '2026-03-12T19:00'}
- kind: open
  language: en
  text: What should we cook on Saturday? There will be eight or nine of us, and the oven is broken.
  issues:
  - {asks: some}
- kind: tasks
  language: en
  text: 'Who takes which job at the open day? There are four: the welcome desk (2 hours), guided tours (4 hours),
    the barbecue (3 hours) and photos (1 hour). Nobody should do more than 4 hours.'
  issues:
  - {asks: task, name: welcome desk, hours: 2.0}
  - {asks: task, name: guided tours, hours: 4.0}
  - {asks: task, name: barbecue, hours: 3.0}
  - {asks: task, name: photos, hours: 1.0}
- kind: options
  language: en
  text: Where do we hold the retreat (Lakeside Lodge, City Hub or the monastery) and when (9-10 April or 23-24 April)?
  issues:
  - asks: one
    options:
    - {label: Lakeside}
    - {label: City Hub}
    - {label: monastery}
  - asks: one
    options:
    - {start: '2026-04-09'}
    - {start: '2026-04-23'}
- kind: options
  language: en
  text: 'Which workshop, which evening? Workshops: Pottery (indoors, €40); Climbing (outdoors, from €55); Baking
    (indoors, €35). Evenings (19:00–21:30): Tue 3 March; Thu 12 March. Price cap per person: 35, 45 or 60 euros.'
  issues:
  - asks: one
    options:
    - {label: Pottery, price: 40.0}
    - {label: Climbing, price: 55.0}
    - {label: Baking, price: 35.0}
  - asks: one
    options:
    - {start: '2026-03-03T19:00', end: '21:30'}
    - {start: '2026-03-12T19:00', end: '21:30'}
  - asks: one
    options:
    - {label: '35', price: 35.0}
    - {label: '45', price: 45.0}
    - {label: '60', price: 60.0}
- kind: options
  language: en
  text: For the office, should we get a coffee machine (€300) or a table football (€450), and should the party be
    on 6 March or 13 March?
  issues:
  - asks: one
    options:
    - {label: coffee machine, price: 300.0}
    - {label: table football, price: 450.0}
  - asks: one
    options:
    - {start: '2026-03-06'}
    - {start: '2026-03-13'}
- kind: times
  language: en
  text: 'When can we all make it: March 3, 10 or 17, 6:30–8 p.m.?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-03T18:30', end: '20:00'}
    - {start: '2026-03-10T18:30'}
    - {start: '2026-03-17T18:30'}
- kind: options
  language: en
  text: Which flat do we take? The one on Elm Street has a garden but no parking. The one by the station is noisy.
    The attic in the old town has no lift.
  issues:
  - asks: one
    options:
    - {label: Elm Street}
    - {label: by the station}
    - {label: attic in the old town}
- kind: open
  language: en
  text: Decide the date and the menu for our spring dinner in April.
  issues:
  - asks: one
    window: ['2026-04-01', '2026-04-30']
  - {asks: some}
- kind: options
  language: en
  text: Where are we eating tonight, at the Thai place, at Burger Barn or at home?
  issues:
  - asks: one
    options:
    - {label: Thai place}
    - {label: Burger Barn}
    - {label: home}
- kind: options
  language: en
  text: Hi all! Time to sort out the summer outing. We could go sailing on the reservoir (£38 each, must be able
    to swim), visit the steam railway (£19), or have a picnic in the park (free). As for the date, 13 June and 27
    June are both possible. Thoughts?
  issues:
  - asks: one
    options:
    - {label: sailing on the reservoir, price: 38.0}
    - {label: steam railway, price: 19.0}
    - {label: picnic in the park}
  - asks: one
    options:
    - {start: '2026-06-13'}
    - {start: '2026-06-27'}
- kind: options
  language: en
  text: Which caterer do we hire? Nonna's does lasagne and tiramisu for 22 euros a head, Green Fork does a vegan
    buffet for 26 euros a head, and Smokehouse does ribs and brisket for 31 euros a head.
  issues:
  - asks: one
    options:
    - {label: Nonna, price: 22.0}
    - {label: Green Fork, price: 26.0}
    - {label: Smokehouse, price: 31.0}
- kind: options
  language: en
  text: What colour do we paint the waiting room, pale green, bright orange or plain white, and what goes in the
    corner, an aquarium, a television or a bookshelf?
  issues:
  - asks: one
    options:
    - {label: pale green}
    - {label: bright orange}
    - {label: plain white}
  - asks: one
    options:
    - {label: aquarium}
    - {label: television}
    - {label: bookshelf}
- kind: times
  language: en
  text: The hall is free on Monday 2 March, 18:00-20:00, Wednesday 4 March, 19:00-21:00, and Friday 6 March, 17:00-19:00.
    Which do we take?
  issues:
  - asks: one
    options:
    - {start: '2026-03-02T18:00', end: '20:00'}
    - {start: '2026-03-04T19:00', end: '21:00'}
    - {start: '2026-03-06T17:00', end: '19:00'}
- kind: times
  language: en
  text: Which weekend do we go, Friday 8 to Sunday 10 May, Friday 15 to Sunday 17 May, or Friday 29 to Sunday 31
    May?
  issues:
  - asks: one
    options:
    - {start: '2026-05-08'}
    - {start: '2026-05-15'}
    - {start: '2026-05-29'}
- kind: times
  language: en
  text: 'When should the weekly stand-up be: Mondays at 9, Wednesdays at 12:30 or Fridays at 4 pm?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T09:00'}
    - {start: '2026-02-11T12:30'}
    - {start: '2026-02-13T16:00'}
- kind: options
  language: en
  text: Choose between the blue logo and the red logo.
  issues:
  - asks: one
    options:
    - {label: blue logo}
    - {label: red logo}
- kind: options
  language: en
  text: Our options for getting there are the 7:15 train (£54 return), the coach (£18, five hours), and driving.
    Which is best?
  issues:
  - asks: one
    options:
    - {label: train, price: 54.0}
    - {label: coach, price: 18.0}
    - {label: driving}
- kind: options
  language: en
  text: 'Which gift for Dr. Patel''s retirement? A: a telescope, $220. B: a spa weekend, $300. C: a case of wine,
    $150.'
  issues:
  - asks: one
    options:
    - {label: telescope, price: 220.0}
    - {label: spa weekend, price: 300.0}
    - {label: case of wine, price: 150.0}
- kind: options
  language: en
  text: Where do we sleep on the second night — the bunkhouse (one dormitory, £22), the Fox & Hounds (twin rooms,
    dogs welcome, £65) or our own tents (£8)?
  issues:
  - asks: one
    options:
    - {label: bunkhouse, price: 22.0}
    - {label: Fox & Hounds, price: 65.0}
    - {label: own tents, price: 8.0}
- kind: options
  language: en
  text: Would you rather have breakfast, lunch or dinner together?
  issues:
  - asks: one
    options:
    - {label: breakfast}
    - {label: lunch}
    - {label: dinner}
- kind: options
  language: en
  text: 'We have three offers for the roof: Miller & Sons want £8,400 and start in May; TopRoof wants £6,900, no
    guarantee; Evans wants £7,500. Who gets the job?'
  issues:
  - asks: one
    options:
    - {label: Miller, price: 8400.0}
    - {label: TopRoof, price: 6900.0}
    - {label: Evans, price: 7500.0}
- kind: options
  language: en
  text: Which film, "Love, Actually", "Dead or Alive" or "Up"?
  issues:
  - asks: one
    options:
    - {label: 'Love, Actually'}
    - {label: Dead or Alive}
    - {label: Up}
- kind: open
  language: en
  text: What features should the first version of our app have?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: What house rules do we want for the shared kitchen?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: 'Let''s plan the barbecue: which day between 6 and 21 June, and what food and drinks?'
  issues:
  - asks: one
    window: ['2026-06-06', '2026-06-21']
  - {asks: some}
- kind: open
  language: en
  text: Where should we go on vacation in August? We have about 800 euros each and ten days.
  issues:
  - {asks: one}
- kind: tasks
  language: en
  text: 'Please divide these among us: writing the report, making the slides, and presenting.'
  issues:
  - {asks: task, name: report}
  - {asks: task, name: slides}
  - {asks: task, name: presenting}
- kind: tasks
  language: en
  text: Who will be treasurer and who will be secretary?
  issues:
  - {asks: task, name: treasurer}
  - {asks: task, name: secretary}
- kind: options
  language: de
  text: Welche Tour gehen wir am 16. Mai? Der Gratweg ist 18 km lang und ausgesetzt. Die Seerunde ist flach, 9 km.
    Die Klamm hat Leitern und ist 12 km lang.
  issues:
  - asks: one
    options:
    - {label: Gratweg}
    - {label: Seerunde}
    - {label: Klamm, fact: Leitern}
- kind: options
  language: de
  text: Wofür geben wir die 300 Euro aus, für einen Grill zu 180 Euro, für eine Bank zu 240 Euro oder für Obstbäume
    zu 120 Euro?
  issues:
  - asks: one
    options:
    - {label: Grill, price: 180.0}
    - {label: Bank, price: 240.0}
    - {label: Obstbäume, price: 120.0}
- kind: times
  language: de
  text: 'Welcher Termin passt: Sa 7.3. 10-12 Uhr, So 8.3. 15-17 Uhr oder Sa 14.3. 10-12 Uhr?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T10:00', end: '12:00'}
    - {start: '2026-03-08T15:00', end: '17:00'}
    - {start: '2026-03-14T10:00', end: '12:00'}
- kind: times
  language: de
  text: Treffen wir uns Freitagabend oder Samstagvormittag?
  issues:
  - asks: one
    options:
    - {start: '2026-02-13T18:00'}
    - {start: '2026-02-14T09:00'}
- kind: options
  language: de
  text: Fahren wir im Sommer an die Ostsee, in die Alpen oder nach Italien?
  issues:
  - asks: one
    options:
    - {label: Ostsee}
    - {label: Alpen}
    - {label: Italien}
- kind: options
  language: de
  text: 'Für die Feier gibt es drei Möglichkeiten: das Bootshaus für 400 Euro, die Scheune, unbeheizt, für 150 Euro,
    und das Café Mohr für 600 Euro. Was meint ihr?'
  issues:
  - asks: one
    options:
    - {label: Bootshaus, price: 400.0}
    - {label: Scheune, price: 150.0, fact: unbeheizt}
    - {label: Café Mohr, price: 600.0}
- kind: options
  language: en
  text: 'Which workshop do we do in March, on which evening, and with what budget per head? Pottery (indoors, €40),
    Climbing (outdoors, from €55), Bread baking (indoors, €30). Possible evenings: Tuesday 3, Thursday 12 or Tuesday
    17 March, 6 to 9 pm.'
  issues:
  - asks: one
    options:
    - {label: Pottery, price: 40.0}
    - {label: Climbing, price: 55.0}
    - {label: Bread baking, price: 30.0}
  - asks: one
    options:
    - {start: '2026-03-03T18:00', end: '21:00'}
    - {start: '2026-03-12'}
    - {start: '2026-03-17'}
- kind: options
  language: en
  text: Should the reunion be in Leeds, York or Manchester, and should we invite partners?
  issues:
  - asks: one
    options:
    - {label: Leeds}
    - {label: York}
    - {label: Manchester}
  - asks: one
    options:
    - {label: 'yes'}
    - {label: 'no'}
- kind: options
  language: en
  text: Main course is either salmon with new potatoes or mushroom risotto, dessert is either pavlova or cheese.
    What do we order?
  issues:
  - asks: one
    options:
    - {label: salmon}
    - {label: mushroom risotto}
  - asks: one
    options:
    - {label: pavlova}
    - {label: cheese}
- kind: times
  language: en
  text: Is Tuesday morning or Thursday afternoon better for the handover?
  issues:
  - asks: one
    options:
    - {start: '2026-02-17T09:00'}
    - {start: '2026-02-12T12:00'}
- kind: options
  language: en
  text: Do we want the £15 set menu, the £25 buffet or the £40 tasting menu?
  issues:
  - asks: one
    options:
    - {label: set menu, price: 15.0}
    - {label: buffet, price: 25.0}
    - {label: tasting menu, price: 40.0}
- kind: options
  language: en
  text: 'Where do we go for our week off and when? Candidates: Mallorca (beach hotel, flight 2.5 h, approx. 900
    EUR p.p.), South Tyrol (hiking, by train, approx. 700 EUR p.p.), Copenhagen (city, by train, approx. 800 EUR
    p.p.). Weeks: 6–13 June, 5–12 September.'
  issues:
  - asks: one
    options:
    - {label: Mallorca, price: 900.0}
    - {label: South Tyrol, price: 700.0}
    - {label: Copenhagen, price: 800.0}
  - asks: one
    options:
    - {start: '2026-06-06'}
    - {start: '2026-09-05'}
- kind: times
  language: en
  text: When do we hold the staff meeting next week? It takes 45 minutes. Monday at 8:00, Tuesday at 13:00, Wednesday
    at 17:30 and Friday at 12:15 are free in the diary.
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T08:00', end: '08:45'}
    - {start: '2026-02-17T13:00'}
    - {start: '2026-02-18T17:30'}
    - {start: '2026-02-20T12:15'}
- kind: options
  language: en
  text: What do we plant in the shared bed this year? We can have strawberries for £30, a row of leeks and onions
    for £12, dahlias for £45 or a herb spiral for £60, but only one of them.
  issues:
  - asks: one
    options:
    - {label: strawberries, price: 30.0}
    - {label: row of leeks and onions, price: 12.0}
    - {label: dahlias, price: 45.0}
    - {label: herb spiral, price: 60.0}
- kind: options
  language: en
  text: 'The new chairs: leather at £210 each, mesh at £140 each, or kneeling stools at £95 each. Which do we buy?'
  issues:
  - asks: one
    options:
    - {label: leather, price: 210.0}
    - {label: mesh, price: 140.0}
    - {label: kneeling stools, price: 95.0}
- kind: options
  language: en
  text: Three things to settle for the trip. Transport is by minibus or by train. We sleep in a youth hostel (£28)
    or in a B&B (£55). Dinner is at the pub or self-cooked.
  issues:
  - asks: one
    options:
    - {label: minibus}
    - {label: train}
  - asks: one
    options:
    - {label: youth hostel, price: 28.0}
    - {label: B&B, price: 55.0}
  - asks: one
    options:
    - {label: pub}
    - {label: self-cooked}
- kind: times
  language: en
  text: 'Which day do we walk, always from 9:00 to 17:00: Saturday 2 May, Sunday 3 May, Monday 4 May (bank holiday)
    or Saturday 9 May 2026? Everybody has to be there.'
  issues:
  - asks: one
    options:
    - {start: '2026-05-02T09:00', end: '17:00'}
    - {start: '2026-05-03T09:00'}
    - {start: '2026-05-04T09:00'}
    - {start: '2026-05-09T09:00'}
- kind: options
  language: en
  text: Who opens up on Saturdays, and which radio station plays in reception? Ana opens up, Ben opens up or Cleo
    opens up. Classic FM, Radio 1 or no radio at all.
  issues:
  - asks: one
    options:
    - {label: Ana}
    - {label: Ben}
    - {label: Cleo}
  - asks: one
    options:
    - {label: Classic FM}
    - {label: Radio 1}
    - {label: no radio}
- kind: options
  language: en
  text: 'Which of these do we book for the away day, given that it might rain: go-karting for £55 a head, a cookery
    class (Thai, lots of peanuts) for £48 a head, or a boat trip with lunch on board for £39 a head?'
  issues:
  - asks: one
    options:
    - {label: go-karting, price: 55.0}
    - {label: cookery class, price: 48.0, fact: peanuts}
    - {label: boat trip with lunch, price: 39.0}
- kind: open
  language: en
  text: What day should we have the BBQ at Ana's place (Saturday 6, Sunday 7, Saturday 13 or Sunday 14 June, from
    3 pm) and what should be on the menu?
  issues:
  - asks: one
    options:
    - {start: '2026-06-06T15:00'}
    - {start: '2026-06-07'}
    - {start: '2026-06-13'}
    - {start: '2026-06-14T15:00'}
  - {asks: some}
- kind: open
  language: en
  text: Which fields should the user profile of our neighbourhood app have, and which of them should be public?
  issues:
  - {asks: some}
- kind: options
  language: en
  text: Lunch is on the company. Sushi? Tacos? Pizza?
  issues:
  - asks: one
    options:
    - {label: Sushi}
    - {label: Tacos}
    - {label: Pizza}
- kind: options
  language: en
  text: 'Which phone plan: Basic – 5 GB, €9; Plus – 20 GB, €15; Max – unlimited, €30?'
  issues:
  - asks: one
    options:
    - {label: Basic, price: 9.0}
    - {label: Plus, price: 15.0}
    - {label: Max, price: 30.0}
- kind: times
  language: en
  text: I can book the court for 6pm, 7pm or 8pm on Thursday 19 February. What works?
  issues:
  - asks: one
    options:
    - {start: '2026-02-19T18:00'}
    - {start: '2026-02-19T19:00'}
    - {start: '2026-02-19T20:00'}
- kind: times
  language: en
  text: Do we leave on the morning of 3 April or the evening of 2 April?
  issues:
  - asks: one
    options:
    - {start: '2026-04-03T09:00'}
    - {start: '2026-04-02T18:00'}
- kind: options
  language: en
  text: The landlord offers a new dishwasher or £400 off the rent. Which do we take?
  issues:
  - asks: one
    options:
    - {label: dishwasher}
    - {label: off the rent, price: 400.0}
- kind: options
  language: en
  text: Where shall we eat after the show? There's a tapas bar, a noodle place and a chippy nearby.
  issues:
  - asks: one
    options:
    - {label: tapas bar}
    - {label: noodle place}
    - {label: chippy}
- kind: options
  language: en
  text: What do we call the band - The Night Owls, Salt and Vinegar, or Monday Club?
  issues:
  - asks: one
    options:
    - {label: Night Owls}
    - {label: Salt and Vinegar}
    - {label: Monday Club}
- kind: options
  language: en
  text: How long should the sprint be, one week, two weeks or three weeks?
  issues:
  - asks: one
    options:
    - {label: one week}
    - {label: two weeks}
    - {label: three weeks}
- kind: tasks
  language: en
  text: Who's bringing the tent, who's cooking on Saturday, and who's got the first-aid kit?
  issues:
  - {asks: task, name: tent}
  - {asks: task, name: cooking}
  - {asks: task, name: first-aid kit}
- kind: tasks
  language: en
  text: 'Jobs for Saturday: mowing (2h), hedge (3h), compost (1h). Who does which?'
  issues:
  - {asks: task, name: mowing, hours: 2.0}
  - {asks: task, name: hedge, hours: 3.0}
  - {asks: task, name: compost, hours: 1.0}
- kind: options
  language: de
  text: Wo feiern wir, und was gibt es zu essen? Das Vereinsheim ist ebenerdig und kostet 80 Euro. Der Gewölbekeller
    ist nur über eine Treppe zu erreichen und kostet 50 Euro. Zu essen gibt es Gulasch, Käsespätzle oder Linsencurry.
  issues:
  - asks: one
    options:
    - {label: Vereinsheim, price: 80.0}
    - {label: Gewölbekeller, price: 50.0}
  - asks: one
    options:
    - {label: Gulasch}
    - {label: Käsespätzle}
    - {label: Linsencurry}
- kind: times
  language: de
  text: Wann ist die Teambesprechung (eine Stunde)? Zur Wahl stehen Montag, 2. März, 8:00 Uhr, Dienstag, 3. März,
    12:30 Uhr und Donnerstag, 5. März, 18:00 Uhr.
  issues:
  - asks: one
    options:
    - {start: '2026-03-02T08:00', end: '09:00'}
    - {start: '2026-03-03T12:30'}
    - {start: '2026-03-05T18:00', end: '19:00'}
- kind: options
  language: de
  text: 'Was machen wir gegen die Schnecken: Schneckenkorn (12 Euro), zwei Laufenten (90 Euro), einen Schneckenzaun
    (140 Euro) oder gar nichts?'
  issues:
  - asks: one
    options:
    - {label: Schneckenkorn, price: 12.0}
    - {label: Laufenten, price: 90.0}
    - {label: Schneckenzaun, price: 140.0}
    - {label: gar nichts}
- kind: options
  language: de
  text: Wollt ihr lieber ins Kino, ins Theater oder zum Bowling?
  issues:
  - asks: one
    options:
    - {label: Kino}
    - {label: Theater}
    - {label: Bowling}
- kind: options
  language: de
  text: Welchen Workshop machen wir im März, an welchem Abend, und was darf er kosten? Töpfern (drinnen, 40 €),
    Klettern (draußen, ab 55 €), Kochen (drinnen, 60 €); Dienstag, 3. oder Donnerstag, 12. März, ab 18 Uhr.
  issues:
  - asks: one
    options:
    - {label: Töpfern, price: 40.0}
    - {label: Klettern, price: 55.0}
    - {label: Kochen, price: 60.0}
  - asks: one
    options:
    - {start: '2026-03-03T18:00'}
    - {start: '2026-03-12T18:00'}
- kind: open
  language: de
  text: Was kommt auf den Grill?
  issues:
  - {asks: some}
- kind: tasks
  language: de
  text: Wer gießt im August, wer mäht den Rasen, und wer schreibt dem Vorstand?
  issues:
  - {asks: task, name: gießt}
  - {asks: task, name: Rasen}
  - {asks: task, name: Vorstand}
- kind: times
  language: de
  text: Wir könnten am 14. oder am 21. Juni wandern gehen. Wann könnt ihr?
  issues:
  - asks: one
    options:
    - {start: '2026-06-14'}
    - {start: '2026-06-21'}
- kind: options
  language: en
  text: We can spend up to £500. A projector costs £420. A whiteboard costs £90. Both would arrive in March. What
    do we buy?
  issues:
  - asks: one
    options:
    - {label: projector, price: 420.0}
    - {label: whiteboard, price: 90.0}
- kind: options
  language: en
  text: Which hut do we book for 12 to 14 June, the Eagle's Nest at 2,400 m with bunks for 30 francs, or the Valley
    Inn with single rooms for 85 francs?
  issues:
  - asks: one
    options:
    - {label: 'Eagle''s Nest at 2,400 m', price: 30.0}
    - {label: Valley Inn, price: 85.0}
- kind: options
  language: en
  text: Which workshop do we book for March, on which evening, and what may it cost per head? The workshops are
    pottery (indoors, from €40), climbing (outdoors, from €55), cocktail mixing (indoors, alcohol, from €35) and
    bookbinding (indoors, from €30); the evenings are Tuesday 3, Thursday 12, Tuesday 17 and Thursday 26 March,
    18:00–21:00; the budget is €30, €45 or €60 a head.
  issues:
  - asks: one
    options:
    - {label: pottery, price: 40.0}
    - {label: climbing, price: 55.0}
    - {label: cocktail, price: 35.0}
    - {label: bookbinding, price: 30.0}
  - asks: one
    options:
    - {start: '2026-03-03T18:00', end: '21:00'}
    - {start: '2026-03-12'}
    - {start: '2026-03-17'}
    - {start: '2026-03-26'}
  - asks: one
    options:
    - {label: '30', price: 30.0}
    - {label: '45', price: 45.0}
    - {label: '60', price: 60.0}
- kind: options
  language: en
  text: Where do we go in September and for how long? We've narrowed it down to Crete, the Dolomites and Edinburgh.
    Five, seven or ten days.
  issues:
  - asks: one
    options:
    - {label: Crete}
    - {label: Dolomites}
    - {label: Edinburgh}
  - asks: one
    options:
    - {label: Five}
    - {label: seven}
    - {label: ten}
- kind: options
  language: en
  text: 'Which car should the co-op buy: the used Zoe (electric, 250 km range, €11,500), the Dacia Jogger (seven
    seats, €17,900), or none at all?'
  issues:
  - asks: one
    options:
    - {label: Zoe, price: 11500.0}
    - {label: Dacia, price: 17900.0}
    - {label: none}
- kind: options
  language: en
  text: Ben suggested paintball, Cleo wants a spa day and Ana proposed a wine tasting. What are we doing?
  issues:
  - asks: one
    options:
    - {label: paintball}
    - {label: spa day}
    - {label: wine tasting}
- kind: options
  language: en
  text: What's for dinner on the last night, a barbecue on the beach or the seafood restaurant in the harbour?
  issues:
  - asks: one
    options:
    - {label: barbecue on the beach}
    - {label: seafood restaurant}
- kind: options
  language: en
  text: 'Vote on the theme for the party: 80s, pirates, black tie.'
  issues:
  - asks: one
    options:
    - {label: 80s}
    - {label: pirates}
    - {label: black tie}
- kind: options
  language: en
  text: Which room do we rent for rehearsals? The basement at St. Mark's is £10 an hour but damp. Studio 4 is £22
    an hour and has a piano. We rehearse twice a month.
  issues:
  - asks: one
    options:
    - {label: basement at St. Mark, price: 10.0, fact: damp}
    - {label: Studio 4, price: 22.0, fact: piano}
- kind: options
  language: en
  text: Should the shop open at 8, 9 or 10?
  issues:
  - asks: one
    options:
    - {label: '8'}
    - {label: '9'}
    - {label: '10'}
- kind: options
  language: de
  text: 'Welches Sofa kaufen wir: das graue von Ikea für 499 €, das gebrauchte Ledersofa für 150 € (muss abgeholt
    werden) oder gar keins?'
  issues:
  - asks: one
    options:
    - {label: graue, price: 499.0}
    - {label: Ledersofa, price: 150.0, fact: abgeholt}
    - {label: keins}
- kind: options
  language: de
  text: Pizza bestellen oder selber kochen?
  issues:
  - asks: one
    options:
    - {label: Pizza}
    - {label: kochen}
- kind: options
  language: de
  text: Wohin und wann? Rügen (Ferienhaus, 420 € p. P.), Gardasee (Camping, 310 € p. P.); 4.–11. Juli oder 1.–8.
    August.
  issues:
  - asks: one
    options:
    - {label: Rügen, price: 420.0}
    - {label: Gardasee, price: 310.0}
  - asks: one
    options:
    - {start: '2026-07-04'}
    - {start: '2026-08-01'}
- kind: times
  language: en
  text: Which of these dates works for the inspection? 24 Feb, 26 Feb, 3 March. It's always 8:30–10.
  issues:
  - asks: one
    options:
    - {start: '2026-02-24T08:30', end: '10:00'}
    - {start: '2026-02-26'}
    - {start: '2026-03-03'}
- kind: times
  language: en
  text: Brunch this Sunday at 11 or next Saturday at 10:30?
  issues:
  - asks: one
    options:
    - {start: '2026-02-15T11:00'}
    - {start: '2026-02-21T10:30'}
- kind: times
  language: en
  text: When do we want to have the kick-off, sometime in the first week of March?
  issues:
  - asks: one
    window: ['2026-03-01', '2026-03-07']
- kind: times
  language: en
  text: Can everyone make Thursday, March 12, 2026 at 6:00 PM, or is Friday, March 13 at 5:00 PM better?
  issues:
  - asks: one
    options:
    - {start: '2026-03-12T18:00'}
    - {start: '2026-03-13T17:00'}
- kind: times
  language: en
  text: 'Which afternoon do we visit Grandma: Saturday the 21st or Sunday the 22nd of February, 2 to 5 pm?'
  issues:
  - asks: one
    options:
    - {start: '2026-02-21T14:00', end: '17:00'}
    - {start: '2026-02-22T14:00', end: '17:00'}
- kind: times
  language: en
  text: The ferry leaves on 2 April at 07:40 (£62), on 2 April at 13:10 (£48) or on 3 April at 07:40 (£39). Which
    crossing do we book?
  issues:
  - asks: one
    options:
    - {start: '2026-04-02T07:40', price: 62.0}
    - {start: '2026-04-02T13:10', price: 48.0}
    - {start: '2026-04-03T07:40', price: 39.0}
- kind: times
  language: de
  text: Wann passt es euch für die Übergabe, morgen um 10 Uhr oder übermorgen um 15 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T10:00'}
    - {start: '2026-02-12T15:00'}
- kind: times
  language: de
  text: Welches Wochenende nehmen wir, 9./10. Mai oder 16./17. Mai?
  issues:
  - asks: one
    options:
    - {start: '2026-05-09'}
    - {start: '2026-05-16'}
- kind: times
  language: de
  text: Mitgliederversammlung am 12.03.2026 oder 19.03.2026, Beginn 19:30 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-03-12T19:30'}
    - {start: '2026-03-19T19:30'}
- kind: open
  language: en
  text: What do we need to bring to the cabin?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: Which three charities should get this year's donations?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: What should go in the welcome box for new colleagues?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: Which activities would you like to have at the summer camp?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Welche Regeln sollen in der WG gelten?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Was nehmen wir zum Picknick mit?
  issues:
  - {asks: some}
- kind: tasks
  language: en
  text: 'Who does which part of the grant application: the budget, the work plan, the letters of support?'
  issues:
  - {asks: task, name: budget}
  - {asks: task, name: work plan}
  - {asks: task, name: letters}
- kind: tasks
  language: en
  text: Who can pick up the keys on Friday, and who can return them on Monday?
  issues:
  - {asks: task, name: pick up}
  - {asks: task, name: return}
- kind: tasks
  language: de
  text: Wer kümmert sich um Getränke (2 Std.), Musik (1 Std.) und Aufräumen (3 Std.)?
  issues:
  - {asks: task, name: Getränke, hours: 2.0}
  - {asks: task, name: Musik, hours: 1.0}
  - {asks: task, name: Aufräumen, hours: 3.0}
- kind: tasks
  language: de
  text: Wer bringt was mit? Salat, Brot, Nachtisch.
  issues:
  - {asks: task, name: Salat}
  - {asks: task, name: Brot}
  - {asks: task, name: Nachtisch}
- kind: options
  language: en
  text: Where should we go for our reunion and which weekend? Amsterdam (train, about €260 each), a cottage in the
    Eifel (car needed, €120 each) or Barcelona (flight, €390 each), on 15–17 May, 12–14 June or 3–5 July.
  issues:
  - asks: one
    options:
    - {label: Amsterdam, price: 260.0}
    - {label: cottage in the Eifel, price: 120.0}
    - {label: Barcelona, price: 390.0}
  - asks: one
    options:
    - {start: '2026-05-15'}
    - {start: '2026-06-12'}
    - {start: '2026-07-03'}
- kind: options
  language: en
  text: 'Which bike rack do we order for the yard: the covered one for 12 bikes at €1,450, the open one for 20 bikes
    at €600, or wall hooks at €180?'
  issues:
  - asks: one
    options:
    - {label: covered one for 12, price: 1450.0}
    - {label: open one for 20, price: 600.0}
    - {label: wall hooks, price: 180.0}
- kind: options
  language: en
  text: 'What does the choir sing at the spring concert, Fauré''s Requiem, a Beatles medley or Carmina Burana? And
    where: in the cathedral (£500 hire) or the school hall (free)?'
  issues:
  - asks: one
    options:
    - {label: Requiem}
    - {label: Beatles}
    - {label: Carmina}
  - asks: one
    options:
    - {label: cathedral, price: 500.0}
    - {label: school hall}
- kind: options
  language: en
  text: 'Lunch for the training day comes from one of three places: sandwiches from Greggs at £5 a head, sushi from
    Itsu at £12 a head, or soup and bread from the café at £7 a head. Which?'
  issues:
  - asks: one
    options:
    - {label: sandwiches, price: 5.0}
    - {label: sushi, price: 12.0}
    - {label: soup and bread, price: 7.0}
- kind: options
  language: en
  text: Do we keep the paper diary, move to an online booking system for £39 a month, or hire a Saturday receptionist?
  issues:
  - asks: one
    options:
    - {label: paper diary}
    - {label: online booking system, price: 39.0}
    - {label: Saturday receptionist}
- kind: options
  language: en
  text: Which route do we take? The coast road is longer (5 hours) but scenic. The motorway takes 3 hours and has
    a €25 toll.
  issues:
  - asks: one
    options:
    - {label: coast road}
    - {label: motorway, price: 25.0}
- kind: options
  language: en
  text: Tea or coffee, and cake or biscuits?
  issues:
  - asks: one
    options:
    - {label: Tea}
    - {label: coffee}
  - asks: one
    options:
    - {label: cake}
    - {label: biscuits}
- kind: options
  language: en
  text: Our choices for the mascot are an owl, a fox and a badger. Let me know which you like.
  issues:
  - asks: one
    options:
    - {label: owl}
    - {label: fox}
    - {label: badger}
- kind: options
  language: de
  text: Welchen Zaun nehmen wir? Maschendraht kostet 300 Euro, ein Staketenzaun 750 Euro und eine Buchenhecke 480
    Euro.
  issues:
  - asks: one
    options:
    - {label: Maschendraht, price: 300.0}
    - {label: Staketenzaun, price: 750.0}
    - {label: Buchenhecke, price: 480.0}
- kind: options
  language: de
  text: Was unternehmen wir am Teamtag – Kanutour (35 €), Kochkurs (70 €) oder Zoo (18 €)?
  issues:
  - asks: one
    options:
    - {label: Kanutour, price: 35.0}
    - {label: Kochkurs, price: 70.0}
    - {label: Zoo, price: 18.0}
- kind: options
  language: de
  text: Soll der Flur weiß, gelb oder hellblau gestrichen werden?
  issues:
  - asks: one
    options:
    - {label: weiß}
    - {label: gelb}
    - {label: hellblau}
- kind: options
  language: de
  text: 'Wo essen wir danach: beim Italiener, im Brauhaus (nur Fleisch) oder bei Ana zu Hause? Und wer reserviert?'
  issues:
  - asks: one
    options:
    - {label: Italiener}
    - {label: Brauhaus, fact: Fleisch}
    - {label: Ana zu Hause}
  - {asks: task, name: reserviert}
- kind: times
  language: en
  text: When is the deep clean? It needs all four of us for three hours, starting Saturday 7 March at 9 am, Sunday
    8 March at 2 pm or Saturday 14 March at 1 pm.
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T09:00', end: '12:00'}
    - {start: '2026-03-08T14:00', end: '17:00'}
    - {start: '2026-03-14T13:00', end: '16:00'}
- kind: times
  language: en
  text: 'Which morning in the week of 9 March do we do the stocktake, 7 to 9 am: Monday, Wednesday or Friday?'
  issues:
  - asks: one
    options:
    - {start: '2026-03-09T07:00', end: '09:00'}
    - {start: '2026-03-11'}
    - {start: '2026-03-13'}
- kind: times
  language: en
  text: 'Wedding dress fitting: Apr 10 at noon or Apr 11 at 3pm?'
  issues:
  - asks: one
    options:
    - {start: '2026-04-10T12:00'}
    - {start: '2026-04-11T15:00'}
- kind: times
  language: en
  text: Do we go from 27 July to 3 August or from 10 to 17 August?
  issues:
  - asks: one
    options:
    - {start: '2026-07-27'}
    - {start: '2026-08-10'}
- kind: times
  language: en
  text: We should get together before 20 March. When is good?
  issues:
  - asks: one
    window: ['2026-02-11', '2026-03-19']
- kind: times
  language: en
  text: 'Which date for the AGM: 14/04/2026, 21/04/2026 or 28/04/2026 (7pm)?'
  issues:
  - asks: one
    options:
    - {start: '2026-04-14T19:00'}
    - {start: '2026-04-21T19:00'}
    - {start: '2026-04-28T19:00'}
- kind: times
  language: de
  text: An welchem Samstag bauen wir das Gewächshaus auf, am 11. April, am 18. April oder am 2. Mai, jeweils ab
    10 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-04-11T10:00'}
    - {start: '2026-04-18T10:00'}
    - {start: '2026-05-02T10:00'}
- kind: times
  language: de
  text: Stammtisch diese Woche Donnerstag oder Freitag, 20 Uhr?
  issues:
  - asks: one
    options:
    - {start: '2026-02-12T20:00'}
    - {start: '2026-02-13T20:00'}
- kind: open
  language: en
  text: What should we serve at the opening, and what music should we play?
  issues:
  - {asks: some}
  - {asks: one}
- kind: open
  language: en
  text: Which sections should the newsletter have?
  issues:
  - {asks: some}
- kind: open
  language: en
  text: What do we get Dad for his 70th?
  issues:
  - {asks: one}
- kind: open
  language: en
  text: What should a member's profile contain? Think of things like photo, pronouns, skills and phone number.
  issues:
  - asks: some
    options:
    - {label: photo}
    - {label: pronouns}
    - {label: skills}
    - {label: phone number}
- kind: open
  language: de
  text: Welche Getränke besorgen wir für die Party?
  issues:
  - {asks: some}
- kind: open
  language: de
  text: Wo wollen wir Silvester feiern?
  issues:
  - {asks: one}
- kind: tasks
  language: en
  text: 'Assign the roles for the hackathon: frontend, backend, pitch.'
  issues:
  - {asks: task, name: frontend}
  - {asks: task, name: backend}
  - {asks: task, name: pitch}
- kind: tasks
  language: de
  text: Wer fährt hin und wer fährt zurück?
  issues:
  - {asks: task, name: hin}
  - {asks: task, name: zurück}
- kind: tasks
  language: de
  text: Wer übernimmt welchen Dienst? Theke (4 Stunden), Kasse (3 Stunden), Abbau (2 Stunden).
  issues:
  - {asks: task, name: Theke, hours: 4.0}
  - {asks: task, name: Kasse, hours: 3.0}
  - {asks: task, name: Abbau, hours: 2.0}
- kind: times
  language: en
  text: "Can we do the call tomorrow at noon or the day after at 9?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T12:00'}
    - {start: '2026-02-12T09:00'}
- kind: times
  language: en
  text: "Brunch Sunday 1 March, 10 or 11 o'clock?"
  issues:
  - asks: one
    options:
    - {start: '2026-03-01T10:00'}
    - {start: '2026-03-01T11:00'}
- kind: times
  language: en
  text: "Interview slots: Tue 10:00, 11:30; Wed 14:00, 15:30. Which one?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-17T10:00'}
    - {start: '2026-02-17T11:30'}
    - {start: '2026-02-11T14:00'}
    - {start: '2026-02-11T15:30'}
- kind: times
  language: de
  text: "Nächsten Montag 14 Uhr oder nächsten Mittwoch 9 Uhr 30?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-16T14:00'}
    - {start: '2026-02-18T09:30'}
- kind: times
  language: en
  text: "Flights: leave Fri 6 March back Mon 9 March, or leave Fri 13 March back Mon 16 March?"
  issues:
  - asks: one
    options:
    - {start: '2026-03-06', end: '03-10T00:00'}
    - {start: '2026-03-13', end: '03-17T00:00'}
- kind: times
  language: en
  text: "Saturday 7 March all day or Sunday 8 March morning only?"
  issues:
  - asks: one
    options:
    - {start: '2026-03-07T00:00'}
    - {start: '2026-03-08T09:00'}
- kind: times
  language: en
  text: "Can we meet either Wed afternoon (2-4) or Fri morning (9-11)?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-11T14:00', end: '16:00'}
    - {start: '2026-02-13T09:00', end: '11:00'}
- kind: times
  language: en
  text: "Coffee 11am Thursday or 3pm Friday?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-12T11:00'}
    - {start: '2026-02-13T15:00'}
- kind: times
  language: de
  text: "Wann grillen wir: dieses oder nächstes Wochenende?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-14'}
    - {start: '2026-02-21'}
- kind: times
  language: de
  text: "Fahren wir Freitagabend oder Samstagmorgen los?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-13T18:00'}
    - {start: '2026-02-14T09:00'}
- kind: times
  language: en
  text: "Workshop (3 hours) starting at 9 or at 14:00 on 12 March?"
  issues:
  - asks: one
    options:
    - {start: '2026-03-12T09:00'}
    - {start: '2026-03-12T14:00'}
- kind: times
  language: en
  text: "Next Tuesday or the Tuesday after, 6pm?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-17T18:00'}
    - {start: '2026-02-24T18:00'}
- kind: times
  language: de
  text: "Von Montag bis Mittwoch oder von Mittwoch bis Freitag nächste Woche?"
  issues:
  - asks: one
    options:
    - {start: '2026-02-16', end: '02-19T00:00'}
    - {start: '2026-02-18', end: '02-21T00:00'}
