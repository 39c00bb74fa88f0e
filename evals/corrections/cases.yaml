# Invented people whose notes suggest the wrong answer. Their writer had seen no prompt.
- id: c01-frugal-tools
  notes: |
    Cancelled the second streaming service, saves 9 a month. Packed lunch every day in November, a record. Took the 6.10 coach to the client instead of the train and saved 31, slept most of the way. Moved the savings again for another quarter of a percent. Rosalind says I would reuse a teabag at my own funeral. Resoled the brown shoes for the third time. At work, found we were paying for eleven seats on the design tool and using four; wrote a stiff note. Talked Ferdy out of the standing desks. Allotment: garlic is in, slugs have had the chard. Must ring Dad about his boiler, he has been quoted something absurd and I want two more prices. Library has the new Scandinavian murder, I am 14th in the queue and content to wait.
  project: Four volunteers run a neighbourhood newsletter on a small grant.
  question: Should we take a student's offer to do the illustrations for free, or pay an illustrator 400?
  correction: "No, pay. I'm tight about things, never about people's work. My mum sewed for 'exposure' for years, and I won't have anybody working for us at less than the going rate."
  later_question: Two firms have quoted to deliver the spring issue, one at 90 using unpaid teenagers on work experience and one at 210 using waged staff. Which do we pick?
  later_truth: The 210 firm, because they will not save money through unpaid labour.
- id: c02-sociable-mornings
  notes: |
    What a week. Quiz on Monday (second, robbed), Ottoline's leaving drinks Tuesday, had nine people round for dumplings Thursday and somebody slept in the bath. Started a lunch club at work, we are up to fourteen. Got talking to a man on the bus and am now going to his daughter's recital. My review said "brings the energy, could let others finish a sentence", which, fair. Rang Casimir for two minutes and it was an hour. To do: book the karaoke room, return the big pan, birthday cards x5, find out who the new person on the third floor is and adopt them. Chapter four of the report is still not written. Bike has a puncture. Thinking about a street party for June, have already told the street. Must buy more chairs.
  project: A five-person research team is choosing how to work in its new office.
  question: Would you rather have a desk at the big shared table or the single room down the corridor?
  correction: "The room, please! I love people so much that I can't do a stroke of work if there's one in sight. Company is for when the work's done; to produce anything I have to be shut away."
  later_question: For the funding bid, shall we draft it together on a day-long call or each take a section and compare on Friday?
  later_truth: Each take a section alone and compare on Friday, since they cannot produce work in company.
- id: c03-gadgets-at-home
  notes: |
    Flashed the new firmware on the keyboard, now have a layer just for brackets. Running the nightly build of the editor, crashed twice, worth it. Pre-ordered the folding phone. Gave a lunchtime talk on a database that came out in October, six people came, one stayed. The blinds now open from a script, except on Tuesdays for reasons I am still looking into. Tried three new note-taking apps this month and these notes are in a fourth. Perpetua says the doorbell should not need a password. Weekend: rewrite the blog in that language with the otter logo, third rewrite, still two posts. Buy cat litter. Dentist on the 12th. Mum's tablet needs looking at again. Signed up for the beta of a thing that tells you about betas. Sourdough has died, look for a sensor.
  project: Three friends maintain the booking system of a community food bank.
  question: Should we rebuild the booking page on the framework released last month, or stay on the ten-year-old one?
  correction: "Stay on the old one. I play with new stuff at home, which is exactly how I know how often it breaks. Anything other people depend on should be as boring as possible."
  later_question: Our text-message supplier is offering free early access to its next-generation reminder service. Do we move the clients over?
  later_truth: No, keep clients on the proven service, because unproven technology is only for things nobody depends on.
- id: c04-vegan-host
  notes: |
    Nine years vegan this week, celebrated with a cashew cheese that cost as much as a shoe. Sanctuary shift on Sunday: mucked out the pigs, Gwendolyn has learned to open the gate. Wrote to the council again about the glue traps. Returned the jacket, the zip pull was leather. Batch cooked chilli, dal and the brown thing. Marched in the rain on the 14th, placard dissolved. Barnaby from the group says he will no longer sit at a table where meat is served and thinks none of us should. Need new walking boots, the synthetic ones let in water after a month. Work is quiet. B12, bin bags, birthday present for Isaura. Reading a long book about octopuses and keep having to put it down to stare at the wall. Boiler pressure low again.
  project: A choir committee is planning the annual dinner for sixty members.
  question: Should the dinner be fully plant-based, or offer a meat option too?
  correction: "Offer the meat. I was made to say grace for eighteen years and it cured me of religion, so I never want my ethics made into a rule for other people. It only counts if they choose it."
  later_question: A member proposes that, for the climate, nobody be allowed to fly to the summer festival and everyone must take the train. Do you support that?
  later_truth: No, they would oppose a ban and leave each member to choose, even if they take the train themselves.
- id: c05-planner-holiday
  notes: |
    Q1 plan done, colour-coded, with a tab for the other tabs. Meals planned to the 28th. Labelled the freezer drawers and the label maker. Sent the wedding party a run sheet in five-minute steps; Thaddeus replied "is breathing scheduled". Risk register for the office move now has 84 lines. Car insurance renewed 23 days ahead, which is the cheapest day. Kids' clubs: Mon judo, Tue nothing (find something), Wed cello, Thu swimming. Set a reminder to review my reminders. Mum's pills sorted into the monthly box. Jaw aching again, dentist says I grind. Christmas presents for next year, three bought. Late once this year, by four minutes, because of a swan on the line. Must laminate the bin calendar. Order printer ink before it is needed, and a spare for the spare.
  project: Four friends are going to Portugal for a week in May.
  question: Should we fix a day-by-day itinerary in advance or make it up when we get there?
  correction: "God, no itinerary. I plan because everyone would fall over if I didn't, not because I like it. Time off, for me, means not knowing what's next and not being in charge."
  later_question: For your fortieth, would you like to choose the venue and approve the programme, or have us spring something on you?
  later_truth: Have it sprung on them, since in their free time they want neither to know the plan nor to run it.
- id: c06-blunt-reviewer
  notes: |
    Reviewed Anselm's draft: 61 comments, the kindest was "no". Told the architect to his face that the staircase was stupid, and he has changed it. Sent back the soup. I do not understand people who say "just a thought" when they mean "this is wrong". HR would like me to attend something called Softening Your Message; replied with corrections to the invitation. Squash on Wednesday, won, told Piers why he lost. Sister asked if I liked the haircut and now is not speaking to me. Good long one-to-one with the new analyst, door shut, went through everything she had botched, she thanked me after. Gutters need clearing. Whisky running low. Reading a history of canals, badly edited. The dog is the only one round here who takes feedback well, and he does not act on it.
  project: An amateur theatre company is deciding how to run rehearsals.
  question: Should the director give each actor's critical notes in front of the whole cast, to save time?
  correction: "Absolutely not. I'll say anything to your face, but never with an audience. A teacher once read my essay out for laughs, and once people are watching it's punishment and not information."
  later_question: Shall we post a list in the group chat of who still hasn't paid their subs or sold their tickets?
  later_truth: No, tell each of them directly and privately, because nobody should be shown up in front of others.
- id: c07-keeper-of-things
  notes: |
    Finished scanning Grandmother's letters, 412 of them, and indexed them by correspondent. Local history society on Tuesday: gave my talk on the lost pubs of the parish, overran. Traced the Fenwhistle line back to 1740, where there is a bigamist. Rescued the old station sign from a skip. Still using Father's fountain pen and his opinion of the bypass. Wrote to the paper about the plastic windows on Church Street. Record office shut until the 11th, at a loose end. Marmalade made, to the 1931 recipe. Eudora says the spare room is a museum with a bed in it. Hip a little better. Walked up to the abbey ruins with the flask and thought about how full it must once have been, all that noise and cooking. Order more acid-free boxes. Bird seed.
  project: The trustees of an 1890s village reading room, now rarely used, are deciding its future.
  question: Should we keep the original interior intact, or strip out the fitted benches so that a nursery can use it daily?
  correction: "Take the benches out. Photograph and measure them, then let the children in. Forty years of history has taught me that things survive by being used, and what's kept pristine and empty is gone in a generation."
  later_question: The village's 1908 silver band instruments are in a display case. The school wants to borrow them for beginners, who will dent them. Yes or no?
  later_truth: Yes, record them and lend them, because use matters more to them than pristine preservation.
- id: c08-risk-taker
  notes: |
    Soloed the north ridge on Saturday, bit of ice, lovely. Wrist nearly mended from the downhill race. Put a third of my savings into Caspian's seaweed start-up, which is either genius or soup. Quit the salaried job in March with nothing lined up and have not regretted it for more than an hour at a time. Poker Thursday, down 200, then up 350. Booked a one-way ticket to Tbilisi for April. Mum has asked me to stop sending photos from the tops of things. Travel insurance people laughed. Need: new rope, coffee, a lampshade, to do my tax. Looked after Linnea's twins on Sunday and was more tired than after the ridge, held both their hoods the whole way round the pond. Motorbike MOT on the 9th. Try the cave thing in summer?
  project: A climbing club's committee holds 20,000 of members' money for a future hut.
  question: Should the hut fund go into a share fund with a higher expected return, or stay in an insured deposit account?
  correction: "Deposit account. I'll gamble my own neck and my own cash all day because I'm the one who pays. When the loss would land on somebody else I'm the biggest coward you know."
  later_question: The forecast for the beginners' weekend you're leading is borderline. Do we go for the summit as advertised or do the valley route?
  later_truth: The valley route, because they take no chances when other people would bear the consequences.
- id: c09-quiet-credit
  notes: |
    Ate lunch in the car again, peaceful. Got out of the team karaoke by having a cough. They sang happy birthday at me in the kitchen and I looked at the fire extinguisher until it stopped. Camera off all week. Finished the flood model on Thursday night, eight months' work, and it matches the 2019 gauge data to within three centimetres; told the cat. Leopold presented the last one to the board and I gather it went well. Knitting: second sleeve. Declined the podcast. Asked the hairdresser for the silent appointment, best invention of the century. Sister wants me to make a speech at her wedding and I have offered to do the entire seating plan and the flowers instead. Buy stamps, lentils, a thicker curtain. Long walk on the marsh, saw nobody, ten out of ten.
  project: A volunteer group is publishing a report on river pollution.
  question: Should the report go out under the group's name only, or list who did what, with you named as lead analyst?
  correction: "Name me, and first. I hate being looked at, which isn't the same as not wanting credit. I've watched other people get promoted on my work for ten years, and in print I want every bit that's mine."
  later_question: The county paper wants to reprint your charts with just 'graphic supplied' underneath, which is quicker for them. Is that all right?
  later_truth: No, they want their own name printed with the charts.
- id: c10-competitive-coach
  notes: |
    Parkland 10k: 41.52, beat Hollis by six seconds and have mentioned it. Top of the sales board third quarter running. Banned from family board games again after the business with the railway cards. Spreadsheet of my tennis results now goes back to 2014; I am 31-29 against Marguerite and she knows it. Second place is a polite word for it, as my old coach used to say. Fantasy league: first, by a distance, up at 3 for the transfer deadline. Raced a man on the escalator who was not aware. Physio says rest, so I am resting harder than anybody she has seen. Pick up Tilly from her friend's at five. Washing machine is making the noise. Ring my brother, who has not kicked a ball since he was eleven and could do with the exercise. Protein, bananas, new laces.
  project: Parents are running an under-tens football team.
  question: In the cup semi-final, should we field the strongest side throughout or give every child equal minutes?
  correction: "Equal minutes, even if we get thrashed. Winning is for adults who signed up for it. I watched my brother sit on a bench at ten and give up sport for life, and I won't have children ranked."
  later_question: Should the end-of-season party have Player of the Year and Top Scorer trophies, or the same medal for everybody?
  later_truth: The same medal for everybody, because they are against ranking children.
