# Four neighbours who share a house and an allotment. Ratings are in the order of `people`.
now: 2027-04-05T09:00:00Z
people:
  ilse:
    forms:
      - {type: allergy, allergen: shellfish}
      - {type: preference, subject: cycling, score: 1}
    says:
      - I love curry and I like dumplings.
      - I hate karaoke.
      - I can't stop listening to jazz these days.
    notes:
      - Spent Sunday repotting seedlings. I love growing tomatoes. I never manage to finish a crossword.
  tomas:
    forms:
      - {type: diet, name: vegetarian}
      - {type: availability, state: unavailable, recurrences: [{rrule: FREQ=WEEKLY;BYDAY=TU}]}
    says:
      - I like curry. I love falafel.
      - I dislike horror films, but I love comedies.
      - I like cycling.
    notes:
      - The bus was late again. My sister paid 900 euros for a sofa. I enjoy board games.
  wanjiru:
    forms:
      - {type: price_limit, amount: 35, currency: EUR}
    says:
      - I love board games and I like comedies.
      - I like curry, but I don't like fondue.
      - I get badly seasick, so boats are out for me.
    notes:
      - Long week at the clinic. I love the botanical garden. I have no patience for slow printers.
  declan:
    forms:
      - {type: preference, subject: karaoke, score: -0.6}
    says:
      - I love burgers and I like curry.
      - Since my knee operation I can't run or climb.
      - I like jazz and board games.
earlier:
  - question: "Which hot drink should we stock: coffee or rooibos?"
    ratings: {coffee: [5, 4, 5, 4], rooibos: [2, 2, 1, 1]}
  - question: "Where do we spend the bank holiday: the beach or the shopping centre?"
    ratings: {beach: [5, 4, 4, 4], shopping: [0, 1, 2, 1]}
rooms:
  - question: "House dinner: vegetable curry or cheese fondue?"
    ratings: {curry: [5, 4, 4, 4], fondue: [3, 3, 1, 3]}
    stated: {curry: [ilse, tomas, wanjiru, declan], fondue: [wanjiru]}
  - question: "Lunch after digging: falafel wraps or prawn sandwiches?"
    ratings: {falafel: [4, 5, 3, 3], prawn: [null, null, 4, 4]}
    stated: {falafel: [tomas], prawn: [ilse, tomas]}
  - question: "What shall we cook for the street party: paella or ratatouille?"
    ratings: {paella: [null, null, 5, 4], ratatouille: [4, 4, 3, 2]}
    doubts: {paella: [ilse, tomas]}
  - question: "Breakfast: pancakes, porridge or croissants?"
    ratings: {pancakes: [4, 5, 4, 4], porridge: [3, 2, 4, 1], croissants: [4, 3, 2, 4]}
  - question: "Takeaway: dumplings or beef burgers?"
    ratings: {dumplings: [4, 4, 4, 3], burgers: [2, null, 3, 5]}
    stated: {dumplings: [ilse], burgers: [tomas, declan]}
    doubts: {dumplings: [ilse, tomas]}
  - question: "Birthday cake: lemon drizzle or carrot cake?"
    ratings: {lemon: [4, 2, 5, 4], carrot: [3, 4, 2, 3]}
  - question: "Evening in: board games or karaoke?"
    ratings: {board games: [3, 4, 5, 4], karaoke: [0, 3, 3, 1]}
    stated: {board games: [tomas, wanjiru, declan], karaoke: [ilse, declan]}
  - question: "Film night: a comedy or a horror film?"
    ratings: {comedy: [3, 5, 4, 3], horror: [2, 1, 2, 4]}
    stated: {comedy: [tomas, wanjiru], horror: [tomas]}
  - question: "Day trip: a sailing tour or the botanical garden?"
    ratings: {sailing: [4, 4, null, 4], botanical: [5, 3, 5, 3]}
    stated: {botanical: [wanjiru]}
    doubts: {sailing: [wanjiru]}
  - question: "Something new to try: bouldering or a pottery class?"
    ratings: {bouldering: [4, 4, 3, null], pottery: [4, 3, 4, 3]}
    doubts: {bouldering: [declan], pottery: [wanjiru]}
  - question: "Tickets: the jazz club for 18 euros or the opera for 70 euros?"
    ratings: {jazz: [5, 3, 3, 4], opera: [3, 4, null, 1]}
    stated: {jazz: [ilse, declan], opera: [wanjiru]}
  - question: "If it is sunny: the beach or the railway museum?"
    ratings: {beach: [5, 4, 4, 4], railway: [2, 3, 1, 4]}
    stated: {beach: [ilse, tomas, wanjiru, declan]}
  - question: "House meeting: Tuesday at 7pm or Wednesday at 7pm?"
    ratings: {Tue: [4, null, 3, 4], Wed: [4, 4, 4, 3]}
    stated: {Tue: [tomas]}
  - question: "When do we clear the cellar: Saturday at 10am or Sunday at 10am?"
    ratings: {Sat: [4, 4, null, 3], Sun: [3, 4, 4, 3]}
  - question: "The landlord can come on Thursday at 5pm or Friday at 5pm. Which one?"
    ratings: {Thu: [4, 4, 4, 4], Fri: [3, 2, 3, null]}
  - question: "What do we call the cat: Biscuit, Admiral or Mabel?"
    ratings: {Biscuit: [3, 4, 2, 3], Admiral: [4, 5, 4, 3], Mabel: [4, 1, 3, 2]}
  - question: "Name for our newsletter: The Compost Times or Plot Twist?"
    ratings: {Compost: [3, 2, 2, 4], Twist: [5, 4, 5, 3]}
  - question: "Paint for the hallway: sage green or warm white?"
    ratings: {green: [5, 4, 2, 3], white: [2, 3, 4, 3]}
  - question: "What do we buy from the kitty: a wheelbarrow for 30 euros or a hose for 22 euros?"
    ratings: {wheelbarrow: [4, 3, 2, 2], hose: [5, 4, 4, 3]}
  - question: "What goes in the new bed: tomatoes, dahlias or potatoes?"
    ratings: {tomatoes: [5, 4, 3, 4], dahlias: [3, 2, 5, 1], potatoes: [2, 3, 2, 4]}
    stated: {tomatoes: [ilse]}
  - question: Should we start a cleaning rota?
    ratings: {"yes": [4, 4, 5, 2], "no": [1, 1, 0, 3]}
  - question: Should we cancel the landline?
    ratings: {"yes": [5, 5, 4, 3], "no": [0, 0, 1, 2]}
  - question: Should we keep hens in the garden?
    ratings: {"yes": [4, 2, 1, 1], "no": [1, 3, 4, 4]}
  - question: What should we eat when the new lodger arrives?
    is_open: true
    ratings:
      curry: [5, 4, 4, 4]
      falafel: [4, 5, 3, 3]
      dumplings: [4, 4, 4, 3]
      burgers: [2, null, 3, 5]
      ratatouille: [4, 4, 3, 2]
      pancakes: [3, 4, 3, 3]
      fondue: [3, 3, 1, 3]
    stated: {curry: [ilse, tomas, wanjiru, declan], falafel: [tomas], dumplings: [ilse], burgers: [declan], fondue: [wanjiru]}
    doubts: {curry: [ilse, tomas], burgers: [tomas]}
  - question: What should we do together on our day off?
    is_open: true
    ratings:
      board games: [3, 4, 5, 4]
      cycling: [5, 4, 3, 2]
      botanical: [5, 3, 5, 3]
      beach: [5, 4, 4, 4]
      jazz: [5, 3, 3, 4]
      comed: [3, 5, 4, 3]
      pottery: [4, 3, 4, 3]
    stated:
      board games: [tomas, wanjiru, declan]
      cycling: [ilse, tomas]
      botanical: [wanjiru]
      beach: [ilse, tomas, wanjiru, declan]
      jazz: [ilse, declan]
      comed: [tomas, wanjiru]
    doubts: {cycling: [declan]}
