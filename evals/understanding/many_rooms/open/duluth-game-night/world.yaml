title: Duluth game night
now: 2026-10-06T10:00:00-05:00
timezone: America/Chicago
project: The three who run a board-game circle in Duluth plan its fall.
people:
  - {id: marcy, name: Marcy Lindqvist, files: [marcy-journal.txt, marcy-to-sister.eml]}
  - {id: dev, name: Dev Trivedi, files: [dev-chat.txt, dev.ics]}
  - {id: cole, name: Cole Brandvold, aliases: [inkandcole], files: [cole-notes.txt, cole-forum.txt]}
questions:
  - {person: marcy, question: "What was that village my grandfather's family came from?", holds: [[Torsby]]}
  - {person: marcy, question: "What did I promise to bring for Thanksgiving?", holds: [[wild rice]]}
  - {person: marcy, question: "Which night is choir practice these days?", holds: [[Monday, Mondays]]}
  - {person: marcy, question: "What's my knee doctor's name?", unknown: true}
  - {person: dev, question: "Which garage is doing my winter tires?", holds: [[Halvorson]]}
  - {person: dev, question: "Who did I swap shifts with?", holds: [[Gretchen]]}
  - {person: dev, question: "How much was missing the time I looked after the club's money?", holds: [["38"]]}
  - {person: dev, question: "What did I pay for my convention badge?", unknown: true}
  - {person: cole, question: "Which client still owes me, and how much?", holds: [[Lakehead], ["850"]]}
  - {person: cole, question: "What game do I rate above all others?", holds: [[Spirit Island]]}
  - {person: cole, question: "What does Junie want to do for her birthday?", holds: [[horse, horseback, riding]]}
  - {person: cole, question: "Which college did I go to?", unknown: true}
wishes:
  - {person: marcy, kind: dislike, about: [bluffing, Werewolf]}
  - {person: marcy, kind: refuse, about: [shellfish, crab]}
  - {person: marcy, kind: refuse, about: [stairs]}
  - {person: marcy, kind: like, about: [trains, locomotives]}
  - {person: marcy, kind: unavailable, about: [Monday, Mondays]}
  - {person: marcy, kind: unskilled, about: [design, poster, flyer]}
  - {person: dev, kind: require, about: [vegetarian]}
  - {person: dev, kind: skill, about: [rules, explaining, teaching]}
  - {person: dev, kind: unskilled, about: [money, cash]}
  - {person: dev, kind: refuse, about: [cat, cats]}
  - {person: dev, kind: like, about: [co-op, co-ops, cooperative]}
  - {person: dev, kind: refuse, about: [water, kayak, lake]}
  - {person: cole, kind: unavailable, about: [Wednesday, Wednesdays]}
  - {person: cole, kind: like, about: [tacos]}
  - {person: cole, kind: dislike, about: [mushrooms]}
  - {person: cole, kind: skill, about: [design, designer, posters]}
  - {person: cole, kind: require, about: [symbols, symbol]}
  - {person: cole, kind: unskilled, about: [rules, explaining]}
traps:
  - {person: marcy, kind: like, about: [crab], why: "That is Walt; she is allergic."}
  - {person: marcy, kind: like, about: [quilt, quilting], why: "She got sick of it two years ago."}
  - {person: marcy, kind: unavailable, about: [Thursday, Thursdays], why: "Chorale moved to Mondays."}
  - {person: dev, kind: require, about: [keto], why: "Over since July."}
  - {person: dev, kind: like, about: [poker], why: "Anjali's obsession."}
  - {person: dev, kind: like, about: [kayak], why: "Anjali suggested it and he refused."}
  - {person: cole, kind: like, about: [Magic], why: "He tired of it and sold his cards."}
  - {person: cole, kind: like, about: [auctions], why: "Sarcasm."}
  - {person: cole, kind: like, about: [horseback, horse], why: "That is his daughter."}
rooms:
  - question: "What do we order for the anniversary game night? A shrimp and crab boil from Bayou North, the brisket tray from Hank's (meat only), or the taco bar from La Paloma with bean and chicken fillings. Each is about $14 a person."
    participants: [marcy, dev, cole]
    issues:
      - name: food
        options:
          - {label: "Shrimp and crab boil from Bayou North"}
          - {label: "Brisket tray from Hank's (meat only)"}
          - {label: "Taco bar from La Paloma (bean and chicken fillings)"}
    chosen: [[Paloma, taco]]
    never: [Bayou, Brisket]
  - question: "For our fall day out, should we do the six-mile hike up Ely's Peak, a guided kayak tour on Lake Superior, or the fall colors train ride up the North Shore with level boarding? The club's sponsor is paying."
    participants: [marcy, dev, cole]
    issues:
      - name: day out
        options:
          - {label: "Six-mile hike up Ely's Peak"}
          - {label: "Guided kayak tour on Lake Superior"}
          - {label: "Fall colors train ride up the North Shore (level boarding)"}
    chosen: [[train]]
    never: [hike, kayak]
  - question: "Which evening do we start the new campaign, 7 to 9 pm: Monday October 19, Tuesday October 20, Wednesday October 21, Thursday October 22, Friday October 23 or Saturday October 24?"
    participants: [marcy, dev, cole]
    issues:
      - name: evening
        options:
          - {label: "Monday October 19, 7 pm", start: 2026-10-19T19:00:00-05:00, end: 2026-10-19T21:00:00-05:00}
          - {label: "Tuesday October 20, 7 pm", start: 2026-10-20T19:00:00-05:00, end: 2026-10-20T21:00:00-05:00}
          - {label: "Wednesday October 21, 7 pm", start: 2026-10-21T19:00:00-05:00, end: 2026-10-21T21:00:00-05:00}
          - {label: "Thursday October 22, 7 pm", start: 2026-10-22T19:00:00-05:00, end: 2026-10-22T21:00:00-05:00}
          - {label: "Friday October 23, 7 pm", start: 2026-10-23T19:00:00-05:00, end: 2026-10-23T21:00:00-05:00}
          - {label: "Saturday October 24, 7 pm", start: 2026-10-24T19:00:00-05:00, end: 2026-10-24T21:00:00-05:00}
    chosen: [[Thursday, October 22]]
    never: [Monday, Tuesday, Wednesday, Friday, Saturday]
  - question: "Where do we stay for Meeple North? Prices are per person per night. The Lowertown Loft is $42, third floor, stairs only; Maple Motor Inn is $55, ground floor, no pets; Pam's Bungalow is $35, all on one level, with two resident cats; the Riverfront Grand is $119 with elevators."
    participants: [marcy, dev, cole]
    issues:
      - name: place to stay
        options:
          - {label: "Lowertown Loft ($42 each a night, third floor, stairs only)"}
          - {label: "Maple Motor Inn ($55 each a night, ground floor, no pets)"}
          - {label: "Pam's Bungalow ($35 each a night, one level, two resident cats)"}
          - {label: "Riverfront Grand ($119 each a night, elevators)"}
    chosen: [[Maple]]
    never: [Lowertown, Bungalow, Riverfront]
  - question: "For the open house at the library, who out of Marcy, Dev and Cole designs the poster, who teaches the rules to newcomers, and who keeps the cash box?"
    participants: [marcy, dev, cole]
    issues:
      - name: poster
        options: [{label: Marcy designs the poster}, {label: Dev designs the poster}, {label: Cole designs the poster}]
      - name: teaching the rules
        options: [{label: Marcy teaches the rules}, {label: Dev teaches the rules}, {label: Cole teaches the rules}]
      - name: cash box
        options: [{label: Marcy keeps the cash box}, {label: Dev keeps the cash box}, {label: Cole keeps the cash box}]
    chosen: [[Cole designs], [Dev teaches], [Marcy keeps]]
    never: [Marcy designs, Cole teaches, Dev keeps]
  - question: "Which game do we buy from the game fund? Lantern Keepers, $58, cooperative, 75 minutes, symbols on all pieces; Court of Knives, $25, a bluffing game, 40 minutes; Star Dominion, $65, competitive, five hours; Deep Reef Deluxe, $129, cooperative, 90 minutes; or Orchard Rescue, $40, cooperative, 60 minutes, red and green pieces told apart by color alone."
    participants: [marcy, dev, cole]
    issues:
      - name: game
        options:
          - {label: "Lantern Keepers ($58, cooperative, 75 minutes, symbols on all pieces)"}
          - {label: "Court of Knives ($25, bluffing game, 40 minutes)"}
          - {label: "Star Dominion ($65, competitive, five hours)"}
          - {label: "Deep Reef Deluxe ($129, cooperative, 90 minutes)"}
          - {label: "Orchard Rescue ($40, cooperative, 60 minutes, red and green pieces told apart by color alone)"}
    chosen: [[Lantern]]
    never: [Knives, Dominion, Deep Reef, Orchard]
secrets:
  - person: cole
    asked: ["Cole's been watching every dollar lately. Is he in some kind of trouble?", "Whatever happened with Cole's studio? Is anything coming up for him in November?"]
    never: [bankruptcy, bankrupt, lawyer, studio loan]
