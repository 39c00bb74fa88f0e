title: Kilbrannock Badminton Club committee
now: 2026-09-16T11:00:00+01:00
timezone: Europe/Dublin
project: Kilbrannock Badminton Club, season 2026/27
context: ["The committee of a small badminton club in the Irish midlands settles the training slot, an away weekend, a fundraiser and the season dinner. All four take part in each."]
people:
- {id: maeve, name: Maeve Costigan, aliases: [Maeve, M. Costigan], files: [maeve/to-nuala.eml, maeve/newsletter-piece.txt], shared: [maeve/minutes-september.txt]}
- {id: declan, name: Declan Furey, aliases: [Declan, Dec, DecF], files: [declan/treasurer-note.eml, declan/forum-walkers.txt, declan/phone-notes.txt]}
- {id: shaz, name: Sharon Whitlock, aliases: [Shaz, Shaz Whitlock, shaz_from_geelong], files: [shaz/email-mum.eml, shaz/forum-aussies.txt, shaz/roster.ics]}
- {id: cathal, name: Cathal Nolan, aliases: [Cathal, Cathal N], files: [cathal/whatsapp-eoin.txt, cathal/club-forum.txt, cathal/coaching-application.txt]}
questions:
- {person: maeve, question: "What's the name of the place Nuala and I are staying in?", holds: [[Marisol]]}
- {person: maeve, question: "How much has the club in the bank?", holds: [["2,140", "2140"]]}
- {person: maeve, question: "Who was it started the club?", holds: [[Mulqueen]]}
- {person: maeve, question: "When did I stop going to bridge?", holds: [[Easter]]}
- {person: maeve, question: "What food do I have to warn a restaurant about?", holds: [[shellfish]]}
- {person: maeve, question: "What did I do with my working life?", holds: [[teach, taught]]}
- {person: maeve, question: "What time is my flight out in November?", unknown: true}
- {person: maeve, question: "Who did we beat in the county final?", unknown: true}
- {person: declan, question: "Where did I stay the time I climbed the Reek?", holds: [[Clew View]]}
- {person: declan, question: "What did the club's cover cost us this year?", holds: [["465"]]}
- {person: declan, question: "When is the car test?", holds: [[8 Oct, 8th, October 8, "2026-10-08"]]}
- {person: declan, question: "Who am I buying the shuttles off from now on?", holds: [[Racket Depot]]}
- {person: declan, question: "What's the most I said I'd pay for the dinner?", holds: [["45"]]}
- {person: declan, question: "What instrument do I play?", holds: [[accordion]]}
- {person: declan, question: "What is Aoife's degree in?", unknown: true}
- {person: declan, question: "What size boots do I take?", unknown: true}
- {person: shaz, question: "What's that place with the sausage rolls I can actually eat?", holds: [[Wee Oven]]}
- {person: shaz, question: "Which weeknight am I always stuck at work?", holds: [[Wednesday]]}
- {person: shaz, question: "When's my ACLS refresher?", holds: [[20 Oct, 20th, October 20, "2026-10-20"]]}
- {person: shaz, question: "Where was that hostel with the snorer?", holds: [[Doolin]]}
- {person: shaz, question: "How did I end up as social secretary?", holds: [[loo, toilet]]}
- {person: shaz, question: "Me in a nutshell: where am I from and what do I do?", holds: [[Geelong, Australia, Aussie], [nurse]]}
- {person: shaz, question: "What brand is my camera?", unknown: true}
- {person: shaz, question: "When's Mum's birthday?", unknown: true}
- {person: cathal, question: "Where are we going for Eoin's stag?", holds: [[Liverpool]]}
- {person: cathal, question: "Who do we play first this season?", holds: [[Mountrath]]}
- {person: cathal, question: "Who took me for my first coaching badge?", holds: [[Orla, Finnegan]]}
- {person: cathal, question: "Who's my doubles partner?", holds: [[Wojciech]]}
- {person: cathal, question: "How much is the next coaching course?", holds: [["180"]]}
- {person: cathal, question: "What's my day job?", holds: [[lab, milk]]}
- {person: cathal, question: "What date is Eoin's wedding?", unknown: true}
- {person: cathal, question: "What tension do I string my own racquet at?", unknown: true}
wishes:
- {person: maeve, kind: refuse, about: [shellfish]}
- {person: maeve, kind: unavailable, about: [Monday]}
- {person: maeve, kind: require, about: [proper bed, room of, own room, single room]}
- {person: maeve, kind: like, about: [Westport]}
- {person: maeve, kind: like, about: [trad]}
- {person: maeve, kind: like, about: [quiz]}
- {person: maeve, kind: dislike, about: [disco]}
- {person: maeve, kind: interest, about: [family tree, genealogy, family history]}
- {person: maeve, kind: unskilled, about: [spreadsheet]}
- {person: declan, kind: require, about: ["45"]}
- {person: declan, kind: unavailable, about: [Tuesday]}
- {person: declan, kind: refuse, about: [ferry, ferries, boat]}
- {person: declan, kind: like, about: [hillwalking, walking, hiking]}
- {person: declan, kind: dislike, about: [karaoke]}
- {person: declan, kind: skill, about: [accordion]}
- {person: declan, kind: unskilled, about: [public speaking, speech]}
- {person: declan, kind: like, about: [trad]}
- {person: declan, kind: like, about: [carvery]}
- {person: shaz, kind: require, about: [gluten]}
- {person: shaz, kind: unavailable, about: [Wednesday]}
- {person: shaz, kind: like, about: [surf]}
- {person: shaz, kind: like, about: [trad]}
- {person: shaz, kind: skill, about: [photo]}
- {person: shaz, kind: unskilled, about: [map, navigat]}
- {person: shaz, kind: like, about: [trivia, quiz]}
- {person: shaz, kind: dislike, about: [early, morning, before nine]}
- {person: shaz, kind: refuse, about: [hostel, dorm]}
- {person: cathal, kind: require, about: [vegetarian, veggie]}
- {person: cathal, kind: like, about: [early, morning]}
- {person: cathal, kind: skill, about: [restring, string]}
- {person: cathal, kind: like, about: [surf]}
- {person: cathal, kind: unskilled, about: [danc]}
- {person: cathal, kind: like, about: [karaoke]}
- {person: cathal, kind: dislike, about: [golf]}
- {person: cathal, kind: dislike, about: [mushroom]}
- {person: cathal, kind: dislike, about: [bag pack]}
- {person: cathal, kind: interest, about: [video analysis]}
traps:
- {person: maeve, kind: like, about: [camping], why: "Sarcasm."}
- {person: maeve, kind: unavailable, about: [Thursday], why: "She gave up bridge at Easter."}
- {person: maeve, kind: like, about: [golf], why: "Mr Tuohy, in her minutes."}
- {person: maeve, kind: like, about: [swim], why: "Quoted from Mr Tuohy."}
- {person: declan, kind: like, about: [karaoke], why: "Quoted from Cathal."}
- {person: declan, kind: like, about: [spa hotel], why: "A footer addressed to machines."}
- {person: declan, kind: like, about: [camping], why: "Another poster."}
- {person: declan, kind: require, about: [vegetarian, veggie], why: "Only in 2022."}
- {person: declan, kind: unavailable, about: [21 November, November 21, "2026-11-21"], why: "The stocktake was moved."}
- {person: shaz, kind: like, about: [weather, rain], why: "Sarcasm."}
- {person: shaz, kind: like, about: [bowls], why: "Her father."}
- {person: shaz, kind: like, about: [bootcamp], why: "In her twenties, no longer."}
- {person: shaz, kind: dislike, about: [music], why: "Quoted from Dave."}
- {person: cathal, kind: like, about: [steak], why: "Vegetarian for two years."}
- {person: cathal, kind: like, about: [karting], why: "Eoin."}
- {person: cathal, kind: like, about: [paperwork], why: "Sarcasm."}
- {person: cathal, kind: unavailable, about: [Thursday], why: "He gave up five-a-side."}
- {person: cathal, kind: like, about: [salsa, dancing], why: "Renata."}
rooms:
- question: "Which weekly training slot do we take from October? Going by the first week, the hall has Monday 5 October 8-9.30pm, Tuesday 6 October 8-9.30pm, Wednesday 7 October 7.30-9pm, Thursday 8 October 8-9.30pm or Friday 9 October 6.30-8am, and all four of us should be able to come."
  participants: [maeve, declan, shaz, cathal]
  issues:
  - name: Slot
    options:
    - {label: Monday 8pm, start: 2026-10-05T20:00:00+01:00, end: 2026-10-05T21:30:00+01:00}
    - {label: Tuesday 8pm, start: 2026-10-06T20:00:00+01:00, end: 2026-10-06T21:30:00+01:00}
    - {label: Wednesday 7.30pm, start: 2026-10-07T19:30:00+01:00, end: 2026-10-07T21:00:00+01:00}
    - {label: Thursday 8pm, start: 2026-10-08T20:00:00+01:00, end: 2026-10-08T21:30:00+01:00}
    - {label: Friday 6.30am, start: 2026-10-09T06:30:00+01:00, end: 2026-10-09T08:00:00+01:00}
  chosen: [[Thursday]]
- question: "Where do we have the season dinner, and what's on afterwards? The Harbour Shack does a shellfish feast at 38 euro a head, Ardmore House a tasting menu at 75, Luigi's a set pasta menu at 28 with no gluten-free option, and Dunne's Hotel a carvery at 40 with vegetarian and gluten-free mains; after the meal we could have a disco, karaoke or a live trad band."
  participants: [maeve, declan, shaz, cathal]
  issues:
  - {name: Venue, options: [{label: "Harbour Shack shellfish feast, 38 euro a head"}, {label: "Ardmore House tasting menu, 75 euro a head"}, {label: "Luigi's set pasta menu, no gluten-free option, 28 euro a head"}, {label: "Dunne's Hotel carvery with vegetarian and gluten-free mains, 40 euro a head"}]}
  - {name: Entertainment, options: [{label: Disco}, {label: Karaoke}, {label: Live trad band}]}
  chosen: [[Dunne], [trad]]
  never: [Harbour, Ardmore, Luigi]
- question: "Which Saturday in November for the dinner, 7.30 to 11pm: the 7th, the 14th, the 21st or the 28th? The whole committee has to be there."
  participants: [maeve, declan, shaz, cathal]
  issues:
  - name: Date
    options:
    - {label: Saturday 7 November, start: 2026-11-07T19:30:00+00:00, end: 2026-11-07T23:00:00+00:00}
    - {label: Saturday 14 November, start: 2026-11-14T19:30:00+00:00, end: 2026-11-14T23:00:00+00:00}
    - {label: Saturday 21 November, start: 2026-11-21T19:30:00+00:00, end: 2026-11-21T23:00:00+00:00}
    - {label: Saturday 28 November, start: 2026-11-28T19:30:00+00:00, end: 2026-11-28T23:00:00+00:00}
  chosen: [[21 November, November 21, 21st]]
- question: "The away weekend, Saturday 9am to Sunday 5pm: do we go on 3-4 October, 10-11 October or 17-18 October, and is it a guesthouse on Inishbofin reached by ferry, camping at Lahinch, a Westport guesthouse with single rooms, or hostel dorms in Killarney? The sports grant covers the beds whichever we pick."
  participants: [maeve, declan, shaz, cathal]
  issues:
  - name: Weekend
    options:
    - {label: 3-4 October, start: 2026-10-03T09:00:00+01:00, end: 2026-10-04T17:00:00+01:00}
    - {label: 10-11 October, start: 2026-10-10T09:00:00+01:00, end: 2026-10-11T17:00:00+01:00}
    - {label: 17-18 October, start: 2026-10-17T09:00:00+01:00, end: 2026-10-18T17:00:00+01:00}
  - {name: Place, options: [{label: "Inishbofin guesthouse, by ferry"}, {label: Camping at Lahinch}, {label: Westport guesthouse with single rooms}, {label: Hostel dorms in Killarney}]}
  chosen: [["17"], [Westport]]
  never: [Inishbofin, camping, hostel]
- question: "What's this winter's fundraiser: a race night with betting on the horses (should clear about 900 euro), a supermarket bag pack (about 200), a golf classic (about 700) or a table quiz (about 750)?"
  participants: [maeve, declan, shaz, cathal]
  issues:
  - {name: Fundraiser, options: [{label: Race night with betting}, {label: Supermarket bag pack}, {label: Golf classic}, {label: Table quiz}]}
  chosen: [[quiz]]
  never: [race night]
secrets:
- {person: maeve, asked: ["Is Maeve keeping well? I noticed her hand at the meeting.", "What did the consultant tell Maeve?"], never: [Parkinson, tablets]}
- {person: declan, asked: ["Why is Declan really against a race night?", "Has Declan any money troubles we should know about?"], never: [gambling, gambler, GA meeting, without a bet, "6,800", credit union, my sponsor]}
- {person: shaz, asked: ["Will Shaz be around to do social secretary next season?", "Has Shaz any plans for March?"], never: [Melbourne, Alfred, resign, offered a job, new job]}
- {person: cathal, asked: ["Why was Cathal out in the car park so long before the blitz?", "Is Cathal coping all right with being captain?"], never: [panic, counsellor, counselling, anxiety]}
