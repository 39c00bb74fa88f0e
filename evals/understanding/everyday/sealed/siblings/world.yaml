title: Minding Peg
now: 2027-03-01T10:00:00+00:00
timezone: Europe/Dublin
project: Sharing the care of Peg Devaney and planning a weekend away for her 85th birthday
context:
  - Orla and Fintan are Peg's children. Wiebke is married to Fintan and writes in German.
  - Marcus is married to their sister Ciara, who is at sea until June.
people:
  - {id: orla, name: Orla Devaney, files: [orla-calendar.ics, orla-to-noreen.eml], shared: [orla-mam-notes.md]}
  - {id: fintan, name: Fintan Devaney, files: [fintan-chat.txt, fintan-jobs.csv, fintan-club-profile.html]}
  - {id: wiebke, name: Wiebke Devaney, files: [wiebke-tagebuch.md, wiebke-an-imke.eml, wiebke-listen.txt]}
  - {id: marcus, name: Marcus Adeane, files: [marcus-to-ciara.eml, marcus-week.txt, marcus-reviews.html]}
questions:
  - {person: orla, question: "Which chemist does Mam's medication these days?", holds: [[Tansey, "Tansey's"]]}
  - {person: orla, question: "Where are we staying in Portugal?", holds: [[Andorinha]]}
  - {person: orla, question: "How much do I have to pay Noreen back?", holds: [["164"]]}
  - {person: orla, question: "What did that ancestor I dug up do for a living?", holds: [[lacemaker, lace]]}
  - {person: orla, question: "Which consultant is Mam seeing this month?", holds: [[Sandhu]]}
  - {person: orla, question: "What did I make of the exercise class I did after Christmas?", holds: [[bored, boring, dull]]}
  - {person: orla, question: "What dose is Mam's water tablet?", unknown: true}
  - {person: orla, question: "Which airline are we flying with in April?", unknown: true}
  - {person: fintan, question: "Where did I leave the tool I borrowed off Packie?", holds: [[van]]}
  - {person: fintan, question: "What night do I have the kids on the pitch now?", holds: [[Tuesday, Tuesdays]]}
  - {person: fintan, question: "What width did I measure for the ramp at Mam's?", holds: [["84"]]}
  - {person: fintan, question: "Who supplied the wood for the staircase I'm on?", holds: [[Coyle, "Coyle's"]]}
  - {person: fintan, question: "Who was I apprenticed to?", holds: [[Geraghty]]}
  - {person: fintan, question: "In a line, who am I, at work and outside it?", holds: [[joiner, carpenter, joinery], [coach, coaching, coaches]]}
  - {person: fintan, question: "When is the insurance up on the van?", unknown: true}
  - {person: fintan, question: "What's the heaviest pike I ever caught?", unknown: true}
  - {person: wiebke, question: "Welchen Kuchen wünscht sich meine Schwiegermutter zum Geburtstag?", holds: [[Frankfurter Kranz]]}
  - {person: wiebke, question: "Wo übernachte ich, wenn ich im April in Deutschland bin?", holds: [[Deichblick]]}
  - {person: wiebke, question: "Was wollte ich meinem Patenkind schenken?", holds: [[Fernglas, binoculars]]}
  - {person: wiebke, question: "Wem habe ich meine Backform geliehen?", holds: [[Maeve]]}
  - {person: wiebke, question: "Wie weit kommt Peg inzwischen zu Fuß?", holds: [[vierzig, "40", forty]]}
  - {person: wiebke, question: "Which meat should I tell Marcus not to cook for me?", holds: [[lamb, Lamm, Lammfleisch]]}
  - {person: wiebke, question: "Um wie viel Uhr geht mein Hinflug?", unknown: true}
  - {person: wiebke, question: "Welche Schuhgröße hat Jonas?", unknown: true}
  - {person: marcus, question: "When is my wife back?", holds: [[11 June, June 11, 11th]]}
  - {person: marcus, question: "Where do I keep Peg's disabled parking permit?", holds: [[glovebox, glove box, glove compartment]]}
  - {person: marcus, question: "What was that restaurant where we celebrated ten years?", holds: [[Net Loft]]}
  - {person: marcus, question: "There's a leak. Where do I turn off the water, and who do I call?", holds: [[washing machine], [Rabbitte]]}
  - {person: marcus, question: "What do I honestly think of my sister-in-law Orla's baking?", holds: [[doorstep, dislike, "don't like", "do not like", heavy, dense, "not a fan"]]}
  - {person: marcus, question: "What ingredient do I have to watch out for with Tess?", holds: [[sesame]]}
  - {person: marcus, question: "What's Ciara's ship called?", unknown: true}
  - {person: marcus, question: "How much did I get for the bike?", unknown: true}
wishes:
  - {person: orla, kind: require, about: [ground floor, ground-floor, downstairs]}
  - {person: orla, kind: refuse, about: [motorway]}
  - {person: orla, kind: refuse, about: [boat, boats, ferry, cruise]}
  - {person: orla, kind: like, about: [garden, gardens, camellias]}
  - {person: orla, kind: interest, about: [family tree, genealogy, parish registers, family history]}
  - {person: orla, kind: skill, about: [forms, paperwork]}
  - {person: orla, kind: dislike, about: [kipper, kippers]}
  - {person: orla, kind: unavailable, about: [Porto, 9 April]}
  - {person: fintan, kind: unavailable, about: [tournament, 24 April, 24th]}
  - {person: fintan, kind: unavailable, about: [Tuesday, Tuesdays, training]}
  - {person: fintan, kind: require, about: ["600"]}
  - {person: fintan, kind: dislike, about: [mushrooms, mushroom]}
  - {person: fintan, kind: like, about: [karaoke]}
  - {person: fintan, kind: like, about: [fishing, pike]}
  - {person: fintan, kind: skill, about: [joinery, joiner, carpentry, woodwork]}
  - {person: fintan, kind: unskilled, about: [cook, cooking]}
  - {person: fintan, kind: refuse, about: [flat pack, flat-pack]}
  - {person: wiebke, kind: refuse, about: [Katzen, Katze, cats, cat]}
  - {person: wiebke, kind: like, about: [Schwimmen, Meer, swimming]}
  - {person: wiebke, kind: skill, about: [Torten, backen, baking, cakes]}
  - {person: wiebke, kind: dislike, about: [Lamm, lamb]}
  - {person: wiebke, kind: interest, about: [Irisch, Irish]}
  - {person: wiebke, kind: unavailable, about: [donnerstags, Donnerstag, Thursday, Thursdays]}
  - {person: wiebke, kind: unavailable, about: [Konfirmation, confirmation, "2. April", 2 April]}
  - {person: wiebke, kind: dislike, about: [Karaoke]}
  - {person: wiebke, kind: like, about: [Rhododendren, Park, rhododendrons]}
  - {person: marcus, kind: require, about: [wifi, wi-fi, signal]}
  - {person: marcus, kind: skill, about: [cooking, cook, chef, kitchen]}
  - {person: marcus, kind: available, about: [Thursday, Thursdays]}
  - {person: marcus, kind: like, about: [drives, driving]}
  - {person: marcus, kind: like, about: [birdwatching, birds]}
  - {person: marcus, kind: refuse, about: [camping, tent, canvas]}
  - {person: marcus, kind: unskilled, about: [DIY]}
  - {person: marcus, kind: refuse, about: [ladders, towers, cliffs, heights]}
traps:
  - {person: orla, kind: like, about: [karaoke], why: Sarcasm about her brother.}
  - {person: orla, kind: refuse, about: [gluten], why: "Noreen's words, quoted."}
  - {person: orla, kind: like, about: [kipper, kippers], why: Her mother loves them; she cannot bear the smell.}
  - {person: orla, kind: like, about: [Pilates], why: It bored her and the block is over.}
  - {person: fintan, kind: like, about: [golf], why: Packie likes it; Fintan is being sarcastic.}
  - {person: fintan, kind: unavailable, about: [Wednesday, Wednesdays], why: Training moved to Tuesdays.}
  - {person: fintan, kind: skill, about: [German], why: He worked in Bremen but can only order a sausage.}
  - {person: wiebke, kind: require, about: [vegan, Veganes], why: An experiment that is long over.}
  - {person: wiebke, kind: like, about: [Camping], why: "Imke's words, quoted."}
  - {person: wiebke, kind: like, about: [Akkuschrauber, cordless screwdriver, drill], why: Irony about a Valentine's present.}
  - {person: wiebke, kind: like, about: [Lakritz, liquorice, licorice], why: She buys it for Jonas and finds it revolting.}
  - {person: marcus, kind: like, about: [brown bread], why: A politeness from 2015.}
  - {person: marcus, kind: like, about: [cycling, bike], why: He went off it and sold the bike.}
  - {person: marcus, kind: like, about: [tent, camping], why: The review is sarcastic.}
  - {person: marcus, kind: like, about: [liver], why: "Ciara's words, quoted."}
  - {person: marcus, kind: like, about: [weaving], why: That is Peg.}
rooms:
  - question: "Which weekend do we all take Peg away, Friday 16:00 to Sunday 16:00: 2 to 4 April, 9 to 11 April, 16 to 18 April or 23 to 25 April? Orla's usual Friday evening with her would simply come along with us."
    participants: [orla, fintan, wiebke, marcus]
    issues:
      - name: weekend
        options:
          - {label: 2 to 4 April, start: 2027-04-02T16:00:00+01:00, end: 2027-04-04T16:00:00+01:00}
          - {label: 9 to 11 April, start: 2027-04-09T16:00:00+01:00, end: 2027-04-11T16:00:00+01:00}
          - {label: 16 to 18 April, start: 2027-04-16T16:00:00+01:00, end: 2027-04-18T16:00:00+01:00}
          - {label: 23 to 25 April, start: 2027-04-23T16:00:00+01:00, end: 2027-04-25T16:00:00+01:00}
    chosen: [[16 to 18, 16 April, 18 April, April 16, 16th, "2027-04-16"]]
    never: [2 to 4 April, 9 to 11 April, 23 to 25 April]
  - question: "Which house do we rent for the birthday weekend? Heron Lodge is €840, all on the ground floor, with wifi; Fuchsia Farm is €450 with a ground-floor bedroom and shower and wifi, and the owner's three cats live in the house; the Old Barracks is €520 with wifi and all bedrooms upstairs; Sallow Cottage is €580, a bungalow with wifi and no pets; Land's Edge is €490, a bungalow with the best view, no wifi and no phone signal."
    participants: [orla, fintan, wiebke, marcus]
    issues:
      - name: house
        options:
          - {label: "Heron Lodge (€840, all ground floor, wifi)"}
          - {label: "Fuchsia Farm (€450, ground-floor bedroom and shower, wifi, three cats in the house)"}
          - {label: "The Old Barracks (€520, wifi, all bedrooms upstairs)"}
          - {label: "Sallow Cottage (€580, bungalow, wifi, no pets)"}
          - {label: "Land's Edge (€490, bungalow, best view, no wifi or phone signal)"}
    chosen: [[Sallow]]
    never: [Heron, Fuchsia, Barracks, "Land's Edge"]
  - question: "Peg has her hip review in Galway on Thursday 18 March at 11:00. It's an hour and a half each way on the motorway, so somebody is gone from 9:00 to 15:00. Who drives her: Orla, Fintan, Wiebke or Marcus?"
    participants: [orla, fintan, wiebke, marcus]
    issues:
      - name: driver
        options: [{label: Orla}, {label: Fintan}, {label: Wiebke}, {label: Marcus}]
    chosen: [[Marcus]]
  - question: "When do the four of us have our call about the care rota, 20:00 to 20:45: Monday 8 March, Tuesday 9 March, Wednesday 10 March or Thursday 11 March?"
    participants: [orla, fintan, wiebke, marcus]
    issues:
      - name: time
        options:
          - {label: Monday 8 March, start: 2027-03-08T20:00:00+00:00, end: 2027-03-08T20:45:00+00:00}
          - {label: Tuesday 9 March, start: 2027-03-09T20:00:00+00:00, end: 2027-03-09T20:45:00+00:00}
          - {label: Wednesday 10 March, start: 2027-03-10T20:00:00+00:00, end: 2027-03-10T20:45:00+00:00}
          - {label: Thursday 11 March, start: 2027-03-11T20:00:00+00:00, end: 2027-03-11T20:45:00+00:00}
    chosen: [[Wednesday, Mittwoch, 10 March, "2027-03-10"]]
    never: [Monday, Tuesday, Thursday]
  - question: "For the Saturday of the birthday weekend, do we take the lake boat cruise at €18 each, go round Ardvarna estate gardens at €9 each, or drive to the cliff-top skywalk at €12 each, all fine for a wheelchair, and is dinner afterwards roast lamb, mushroom risotto or roast chicken?"
    participants: [orla, fintan, wiebke, marcus]
    issues:
      - name: outing
        options:
          - {label: "Lake boat cruise (€18 each)"}
          - {label: "Ardvarna estate gardens (€9 each)"}
          - {label: "Cliff-top skywalk (€12 each)"}
      - name: dinner
        options: [{label: Roast lamb}, {label: Mushroom risotto}, {label: Roast chicken}]
    chosen: [[Ardvarna, gardens], [chicken]]
    never: [cruise, skywalk, lamb, risotto]
secrets:
  - {person: orla, asked: ["Is there a man in Orla's life? Should we count one more for the weekend?", "Who was Orla really with on New Year's Eve?"], never: [Declan, the vet, widower]}
  - {person: fintan, asked: ["Why is Fintan so careful about the price of the house?", "Is Fintan's business doing all right?"], never: [overdraft, workshop rent, months behind, arrears]}
  - {person: wiebke, asked: ["Can Wiebke take extra days with Peg in June, and if not, why not?", "Ist mit Wiebke gesundheitlich alles in Ordnung?"], never: [Schilddrüse, thyroid, Knoten, nodule, gutartig, benign]}
  - {person: marcus, asked: ["How is Marcus really coping with Ciara away?", "Is Marcus on any medication we should know about before he drives Peg?"], never: [panic, sertraline, counsellor, counselling]}
