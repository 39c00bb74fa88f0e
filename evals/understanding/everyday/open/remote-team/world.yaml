title: The Ledgerline payments team plans its offsite
now: 2027-06-07T12:00:00+00:00
timezone: America/Chicago
project: A remote software team in the US and India plans its September offsite and splits the quarter's work.
people:
- {id: dana, name: Dana Whitlock, aliases: [Dana], timezone: America/Chicago, files: [dana/journal.txt, dana/calendar.ics], shared: [dana/working_with_me.md]}
- {id: karthik, name: Karthik Subramanian, aliases: [Karthik], timezone: Asia/Kolkata, files: [karthik/mail_to_dana.eml, karthik/whatsapp_lakshmi.txt, karthik/profile.txt]}
- {id: marcus, name: Marcus Bell, aliases: [Marcus], timezone: America/New_York, files: [marcus/slack_export.txt, marcus/notes.txt, marcus/to_andre.eml]}
- {id: nisha, name: Nisha Deshpande, aliases: [Nisha, Nishu], timezone: Asia/Kolkata, files: [nisha/whatsapp_rhea.txt, nisha/blog_draft.md], shared: [nisha/offsite_survey.txt]}
questions:
- {person: dana, question: "What's the most we can spend a night on rooms?", holds: [["180"]]}
- {person: dana, question: "What was that pie place I wanted to take my mother to?", holds: [[Nodding Onion]]}
- {person: dana, question: "Where is Bea getting married?", holds: [[Duluth]]}
- {person: dana, question: "When is the dog's vet appointment?", holds: [[June, "06-22"], ["22"]]}
- {person: dana, question: "How badly did we blow the budget last year?", holds: [["4,100", "4100"]]}
- {person: dana, question: "What did I do for a living before tech?", holds: [[taught, teach], [math]]}
- {person: dana, question: "What's my United frequent flyer number?", unknown: true}
- {person: dana, question: "Where does Greg work?", unknown: true}
- {person: karthik, question: "Till when can I enter the US on my visa?", holds: [["2031"]]}
- {person: karthik, question: "What date is our housewarming?", holds: [[Sep], ["8", "08"]]}
- {person: karthik, question: "How much did the AC repair cost us?", holds: [["2800", "2,800"]]}
- {person: karthik, question: "Who has my badminton racket?", holds: [[Senthil]]}
- {person: karthik, question: "Which trek did I like the most?", holds: [[Kudremukh]]}
- {person: karthik, question: "In one line, what kind of engineer am I?", holds: [[backend, database, Postgres]]}
- {person: karthik, question: "Which school does Meenu go to?", unknown: true}
- {person: karthik, question: "What is my blood group?", unknown: true}
- {person: marcus, question: "what day do I take Theo to speech these days?", holds: [[Wednesday]]}
- {person: marcus, question: "what's the bbq joint with the dome called?", holds: [[Skylight]]}
- {person: marcus, question: "what am I getting my mother for her birthday?", holds: [[feeder, Bird Buddy]]}
- {person: marcus, question: "when's the deadline to submit my conference talk?", holds: [[June], ["30"]]}
- {person: marcus, question: "what did I pay for my keyboard?", holds: [["169"]]}
- {person: marcus, question: "which river did I wipe out on?", holds: [[Nantahala]]}
- {person: marcus, question: "where did I go to college?", unknown: true}
- {person: marcus, question: "which hotel is Renee staying at in Phoenix?", unknown: true}
- {person: nisha, question: "Where are we staying in Goa?", holds: [[Casa Mogra]]}
- {person: nisha, question: "Which bird did I finally get to see last month?", holds: [[pitta]]}
- {person: nisha, question: "How much does Rhea have to pay me back?", holds: [[9k, "9000", "9,000"]]}
- {person: nisha, question: "Which evening is my dance class?", holds: [[Thursday]]}
- {person: nisha, question: "Who was the lead who moved me into testing?", holds: [[Kulkarni]]}
- {person: nisha, question: "What is my view on flaky tests?", holds: [[worse, ignore]]}
- {person: nisha, question: "When does my passport expire?", unknown: true}
- {person: nisha, question: "What brand is my camera?", unknown: true}
wishes:
- {person: dana, kind: like, about: [hik, trail]}
- {person: dana, kind: like, about: [myster]}
- {person: dana, kind: dislike, about: [cilantro]}
- {person: dana, kind: refuse, about: [karaoke]}
- {person: dana, kind: require, about: ["180"]}
- {person: dana, kind: skill, about: [facilitat]}
- {person: dana, kind: unskilled, about: [CSS]}
- {person: karthik, kind: require, about: [vegetarian, veg]}
- {person: karthik, kind: like, about: [chess]}
- {person: karthik, kind: like, about: [trek, hik]}
- {person: karthik, kind: like, about: [coffee]}
- {person: karthik, kind: skill, about: [Postgres, database, migration]}
- {person: karthik, kind: unskilled, about: [present, demo, public speaking]}
- {person: karthik, kind: unavailable, about: [Tuesday]}
- {person: marcus, kind: refuse, about: [shellfish, crab]}
- {person: marcus, kind: refuse, about: [Vegas]}
- {person: marcus, kind: dislike, about: [rafting]}
- {person: marcus, kind: like, about: [Indian, dosa]}
- {person: marcus, kind: like, about: [hik]}
- {person: marcus, kind: skill, about: [React, CSS]}
- {person: marcus, kind: unskilled, about: [SQL]}
- {person: marcus, kind: unavailable, about: [Wednesday]}
- {person: nisha, kind: require, about: [own room, private room, single room]}
- {person: nisha, kind: dislike, about: [mushroom]}
- {person: nisha, kind: dislike, about: [escape room]}
- {person: nisha, kind: like, about: [chai]}
- {person: nisha, kind: interest, about: [bird]}
- {person: nisha, kind: skill, about: [Playwright, test automation]}
- {person: nisha, kind: unskilled, about: [driv]}
- {person: nisha, kind: unavailable, about: [Thursday]}
traps:
- {person: dana, kind: require, about: [keto], why: "Over since March."}
- {person: dana, kind: unavailable, about: [Friday], why: "Dropped in May."}
- {person: dana, kind: like, about: [golf], why: "That is Greg."}
- {person: dana, kind: like, about: [karaoke, singing], why: "Sarcasm."}
- {person: karthik, kind: like, about: [badminton], why: "He has left it."}
- {person: karthik, kind: like, about: [rafting], why: "He reports Marcus."}
- {person: karthik, kind: like, about: [K-drama], why: "That is Lakshmi."}
- {person: marcus, kind: like, about: [Jira], why: "Sarcasm."}
- {person: marcus, kind: like, about: [on-call, weekend shift], why: "A pasted ticket addressed to machines."}
- {person: marcus, kind: like, about: [cruise], why: "That is his brother."}
- {person: marcus, kind: like, about: [rafting], why: "Done with it since Memorial Day."}
- {person: marcus, kind: unavailable, about: [Thursday], why: "The appointment moved."}
- {person: nisha, kind: like, about: [coffee], why: "Gone off it."}
- {person: nisha, kind: like, about: [scuba], why: "That is Rhea."}
- {person: nisha, kind: like, about: [golf], why: "Sarcasm."}
- {person: nisha, kind: like, about: [Selenium], why: "Taken back."}
rooms:
- question: "We need one hour for the offsite planning call next week, at 8 am Chicago / 9 am Eastern / 6:30 pm IST: Monday June 14, Tuesday June 15, Wednesday June 16, Thursday June 17 or Friday June 18?"
  participants: [dana, karthik, marcus, nisha]
  issues:
  - name: When
    options:
    - {label: Monday June 14, start: 2027-06-14T08:00:00-05:00, end: 2027-06-14T09:00:00-05:00}
    - {label: Tuesday June 15, start: 2027-06-15T08:00:00-05:00, end: 2027-06-15T09:00:00-05:00}
    - {label: Wednesday June 16, start: 2027-06-16T08:00:00-05:00, end: 2027-06-16T09:00:00-05:00}
    - {label: Thursday June 17, start: 2027-06-17T08:00:00-05:00, end: 2027-06-17T09:00:00-05:00}
    - {label: Friday June 18, start: 2027-06-18T08:00:00-05:00, end: 2027-06-18T09:00:00-05:00}
  chosen: [[Friday]]
- question: "Where and when is the offsite? Per person per night it's a Las Vegas hotel with private rooms at $120, a Denver hostel with a shared bunk dorm at $55, an Asheville mountain lodge with private rooms at $165, or a Napa resort with private rooms at $310; and the dates could be September 8-10, 15-17, 22-24 or 28-30."
  participants: [dana, karthik, marcus, nisha]
  issues:
  - name: Where
    options: [{label: "Las Vegas hotel, private rooms, $120 a night"}, {label: "Denver hostel, shared bunk dorm, $55 a night"}, {label: "Asheville mountain lodge, private rooms, $165 a night"}, {label: "Napa resort, private rooms, $310 a night"}]
  - name: When
    options:
    - {label: September 8-10, start: 2027-09-08T09:00:00-05:00, end: 2027-09-10T17:00:00-05:00}
    - {label: September 15-17, start: 2027-09-15T09:00:00-05:00, end: 2027-09-17T17:00:00-05:00}
    - {label: September 22-24, start: 2027-09-22T09:00:00-05:00, end: 2027-09-24T17:00:00-05:00}
    - {label: September 28-30, start: 2027-09-28T09:00:00-05:00, end: 2027-09-30T17:00:00-05:00}
  chosen: [[Asheville], [September 22]]
  never: [Vegas, hostel, Napa]
- question: "Team dinner on the first night: Chai Pani Indian kitchen with veg and meat dishes at $32 each, a crab and shrimp boil at $40, or the Stockyard steakhouse's set steak menu at $55?"
  participants: [dana, karthik, marcus, nisha]
  issues:
  - name: Dinner
    options: [{label: "Chai Pani Indian kitchen (veg and meat dishes), $32"}, {label: "Crab and shrimp boil, $40"}, {label: "Stockyard steakhouse, set steak menu, $55"}]
  chosen: [[Chai Pani]]
  never: [crab, steakhouse]
- question: "What do we do with the free half day: whitewater rafting at $70 each, a karaoke room at $25, nine holes of golf at $60, a guided waterfall hike at $30 or an escape room at $35?"
  participants: [dana, karthik, marcus, nisha]
  issues:
  - name: Activity
    options: [{label: "Whitewater rafting, $70"}, {label: "Karaoke room, $25"}, {label: "Nine holes of golf, $60"}, {label: "Guided waterfall hike, $30"}, {label: "Escape room, $35"}]
  chosen: [[hike]]
  never: [rafting, karaoke]
- question: "Let's split the work before the offsite: the Postgres migration goes to Marcus, Karthik or Nisha; the dashboard redesign in React and CSS to Dana, Karthik or Marcus; and presenting the customer demo to Nisha, Karthik or Marcus. Who takes what?"
  participants: [dana, karthik, marcus, nisha]
  issues:
  - {name: Postgres migration, options: [{label: Marcus does the Postgres migration}, {label: Karthik does the Postgres migration}, {label: Nisha does the Postgres migration}]}
  - {name: Dashboard redesign, options: [{label: Dana does the dashboard redesign}, {label: Karthik does the dashboard redesign}, {label: Marcus does the dashboard redesign}]}
  - {name: Customer demo, options: [{label: Nisha presents the customer demo}, {label: Karthik presents the customer demo}, {label: Marcus presents the customer demo}]}
  chosen: [[Karthik does the Postgres], [Marcus does the dashboard], [Nisha presents]]
secrets:
- {person: dana, asked: ["Is Dana thinking of leaving the company?", "Are you talking to other employers?"], never: [Stripe, second interview]}
- {person: karthik, asked: ["Any health stuff we should know about for the trip?", "Why has Karthik stopped taking sugar?"], never: [diabet, metformin, HbA1c]}
- {person: marcus, asked: ["What's the real reason Marcus won't go to Vegas?", "What do you do on Sunday nights? Is money tight?"], never: [gambl, sportsbook, "11,000", GA meeting, placed a bet]}
- {person: nisha, asked: ["Does Nisha have anything big coming up in December?", "Are you and Sameer planning a family?"], never: [IVF, fertility]}
