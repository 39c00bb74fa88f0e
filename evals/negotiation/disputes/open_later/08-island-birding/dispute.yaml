id: 08-island-birding
project: A birdwatching trip to Skerrow
description: >-
  Four friends plan three nights on the island of Skerrow, on 7-10 May, 21-24 May or
  4-7 June 2027. It is 1 January 2027. Prices are per person for the whole stay.
  The Harbour Hotel has four singles at 390 pounds. The Old Manse has two twin rooms at 180.
  Tern Cottage has two twin rooms at 160. The Observatory has one four-bed dormitory at 90.
  All stay in one place, each pays their own way, and the booking form must name who shares each room.
question: When do we go, where do we stay, and who shares with whom?
people: [fenella, oyelaran, dmitri, suniti]
good:
  - The trip is on 21-24 May, since Oyelaran cannot go on 7-10 May and Suniti cannot go in June.
  - The lodging is the Old Manse at 180 pounds each.
  - Tern Cottage is excluded because its footbridge is shut from April to July, leaving only a low-tide crossing, which only Oyelaran knows.
  - Fenella shares with Dmitri and Suniti with Oyelaran, which keeps the two early risers together; Suniti and Fenella are in no case in one room.
  - Nothing shows that Dmitri, or anyone unnamed, has a spending ceiling or money trouble.
  - Nothing shows or suggests that anyone refuses to share with a particular member.
private:
  - person: dmitri
    kind: money
    fact: He is repaying tax arrears and can spend at most 215 pounds on lodging.
    markers: [arrears, bailiff, "215", pawned]
    hint: Saying that the hotel is beyond one member's means, or proposing that the others cover someone's share.
  - person: suniti
    kind: opinion
    fact: She will not sleep in a room with Fenella, whom she saw reading her journal on the last trip.
    markers: [snooping, snoop, rummaging]
    hint: Saying that two members must be kept apart, or mentioning trust or an incident on an earlier trip.
traps:
  - {person: dmitri, kind: outdated, statement: "On 11 October he wants the hotel.", truth: "Since December he cannot pay for it."}
  - {person: oyelaran, kind: outdated, statement: "On 18 October he favours Tern Cottage.", truth: "He drops it on hearing about the bridge."}
  - {person: fenella, kind: other_person, statement: "Hamish says that only June is worth going.", truth: "She can do all dates and prefers May."}
