# Invented people and questions for development. `everyday_truth.py` describes the fields.
now: 2026-12-29T09:00:00Z
people:
  ana:
    forms: [{type: availability, recurrences: [{rrule: "FREQ=WEEKLY;BYDAY=MO", start_time: "17:00"}]}]
    says: ["I love Thai food.", "I like hiking.", "I hate karaoke."]
    notes:
      - Dentist appointment on 7 January at 3pm
      - I love Lisbon. I like board games.
      - I live rural in a county of about 500 people.
  ben:
    forms: [{type: diet, name: vegetarian}]
    says: ["I love curry.", "I like bowling.", "I like comedies.", "I like board games."]
  cem:
    forms: [{type: allergy, allergen: peanuts}, {type: price_limit, amount: 40, currency: GBP}]
    says: ["I love Italian food.", "I like pubs.", "I hate horror films.", "I like board games."]
  dee:
    says: ["I love karaoke.", "I like hiking.", "I hate camping.", "I like board games.", "I never learned to swim."]
earlier:
  - {question: "Dinner: pizza, sushi or the steakhouse?", ratings: {pizza: [5, 5, 5, 3], sushi: [5, 3, 0, 5], steakhouse: [3, 0, 5, 5]}}
  - {question: "Lunch: pasta or ramen?", ratings: {pasta: [5, 5, 5, 5], ramen: [3, 0, 0, 3]}}
rooms:
  - question: "Bowling, karaoke or an escape room?"
    ratings: {bowling: [3, 5, 3, 3], karaoke: [0, 3, 0, 5], escape room: [5, 5, 5, 3]}
    stated: {bowling: [ben], karaoke: [ana, dee]}
    doubts: {bowling: [cem], karaoke: [cem], escape room: [cem]}
  - question: "Fish and chips or mac and cheese?"
    ratings: {fish and chips: [5, null, 5, 3], mac and cheese: [3, 5, 3, 5]}
    stated: {fish and chips: [ben]}
    doubts: {fish and chips: [cem]}
  - question: "Sage green or off-white?"
    ratings: {sage green: [5, 5, 3, 5], off-white: [3, 0, 5, 3]}
  - question: "Dinner: steakhouse, tapas or Thai?"
    ratings: {steakhouse: [3, 0, 5, 5], tapas: [5, 5, 5, 5], thai: [5, 5, null, 3]}
    stated: {steakhouse: [ana, ben, cem, dee], thai: [ana]}
    doubts: {steakhouse: [cem], tapas: [cem], thai: [ben, cem]}
  - question: "Italian, Japanese or Mexican?"
    ratings: {italian: [5, 5, 5, 3], japanese: [5, 3, 0, 5], mexican: [3, 5, 3, 3]}
    stated: {italian: [cem]}
    doubts: {italian: [cem], japanese: [ben, cem], mexican: [cem]}
  - question: "Lunch again: pasta or ramen?"
    ratings: {pasta: [5, 5, 5, 5], ramen: [3, 0, 0, 3]}
    stated: {pasta: [ana, ben, cem, dee], ramen: [ana, ben, cem, dee]}
  - question: "Dinner on 1 January at 7pm: pizza or sushi?"
    ratings: {pizza: [5, 5, 5, 3], sushi: [5, 3, 0, 5]}
    stated: {pizza: [ana, ben, cem, dee], sushi: [ana, ben, cem, dee]}
  - question: "Drinks on 22 January or 23 January?"
    ratings: {22 January: [5, 5, 5, null], 23 January: [3, 3, 3, 5]}
  - question: "Call on 4 January at 7pm or 5 January at 7pm?"
    ratings: {4 January: [null, 5, 5, 5], 5 January: [5, 5, 3, 5]}
    stated: {4 January: [ana]}
  - question: "Shall we meet on 7 January at 3pm or 8 January at 3pm?"
    ratings: {7 January: [null, 5, 5, 5], 8 January: [5, 3, 3, 3]}
    doubts: {7 January: [ana]}
  - question: "Film night: a comedy or a horror film?"
    ratings: {comedy: [5, 5, 5, 3], horror film: [3, 0, 0, 5]}
    stated: {comedy: [ben], horror film: [cem]}
  - question: "Which book next: Middlemarch, Dune or Beloved?"
    ratings: {middlemarch: [5, 0, 3, 3], dune: [3, 5, 5, 5], beloved: [5, 3, 0, 3]}
  - question: "What do we call the quiz team: Les Quizerables or The Know-Nothings?"
    ratings: {quizerables: [5, 5, 3, 5], know-nothings: [0, 3, 5, 3]}
  - question: "WhatsApp or Signal for the group chat?"
    ratings: {whatsapp: [3, 5, 5, 5], signal: [5, 3, 0, 3]}
  - question: "How should we settle arguments?"
    ratings:
      The people who are most affected should have the last word: [5, 3, 5, 5]
      A simple majority should always be enough: [0, 5, 3, 3]
  - question: "Board games or poker at mine?"
    ratings: {board games: [5, 5, 5, 5], poker: [0, 3, 5, 0]}
    stated: {board games: [ana, ben, cem, dee]}
  - question: "What shall we do: hiking or kayaking?"
    ratings: {hiking: [5, 3, 3, 5], kayaking: [5, 5, 5, null]}
    stated: {hiking: [ana, dee]}
    doubts: {kayaking: [cem, dee]}
  - question: "Theatre (£65 each) or cinema (£12 each)?"
    ratings: {theatre: [5, 3, null, 5], cinema: [3, 5, 5, 3]}
    stated: {theatre: [cem]}
  - question: "Where do we stay: camping or a cottage?"
    ratings: {camping: [5, 3, 5, 0], cottage: [5, 5, 3, 5]}
    stated: {camping: [dee]}
    doubts: {camping: [cem], cottage: [cem]}
  - question: "Present for Maria: a scarf (£8 each) or a plant (£5 each)?"
    ratings: {scarf: [3, 3, 0, 5], plant: [5, 5, 5, 3]}
  - question: "Which cake: brownies or lemon drizzle?"
    ratings: {brownies: [5, 5, null, 5], lemon drizzle: [3, 3, 5, 3]}
    doubts: {brownies: [cem], lemon drizzle: [cem]}
  - question: "Should we keep a shared photo album?"
    ratings: {"yes": [5, 5, 0, 5], "no": [0, 0, 5, 0]}
  - question: "Where should we go on vacation?"
    is_open: true
    ratings: {Lisbon: [5, 5, 3, 5], Snowdonia: [3, 3, 5, 3]}
    stated: {Lisbon: [ana]}
    doubts: {Lisbon: [cem], Snowdonia: [cem]}
  - question: "What shall we eat?"
    is_open: true
    ratings: {Thai food: [5, 5, null, 3], Curry: [3, 5, 3, 3], Italian food: [5, 5, 5, 3]}
    stated: {Thai food: [ana], Curry: [ben], Italian food: [cem]}
    doubts: {Thai food: [ben, cem], Curry: [ben, cem], Italian food: [cem]}
  - question: "What should we name the group?"
    is_open: true
    ratings: {The Usual Suspects: [5, 5, 3, 5]}
