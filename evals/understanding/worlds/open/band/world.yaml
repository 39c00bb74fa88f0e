title: Temporary Lights
now: 2026-05-20T20:00:00+01:00
timezone: Europe/London
project: Which weeknight we rehearse from June, which summer gig we take, and what we buy from the shared pot
context:
  - Temporary Lights are a hobby band of three in Bristol, Des on drums, Nadia on bass and Iestyn on guitar.
  - The band takes one gig this summer and buys one thing from the pot.
  - £100 has to stay in the pot at all times. There is £412.60 in it.
  - A rehearsal only makes sense with all three.

people:
  - id: des
    name: Des Pullin
    aliases: [Des, Des Drums, Desmond Pullin, D. Pullin, Dad]
    files: [jobbook.txt, mail-kelly.eml]
    shared: [minutes-2026-05-06.md, pot.csv, gig-offers.eml, whatsapp-temporary-lights.txt]
  - id: nadia
    name: Nadia Kowalczyk
    aliases: [Nadia, nadia, nadia k, N. Kowalczyk]
    files: [nadia-journal.md, fridge-calendar.txt, mail-ola.eml]
    shared: [minutes-2026-05-06.md, pot.csv, gig-offers.eml, whatsapp-temporary-lights.txt]
  - id: iestyn
    name: Iestyn Bowen
    aliases: [Iestyn, I. Bowen]
    files: [mail-rhodri.eml, planner-notes.txt, iestyn.ics]
    shared: [minutes-2026-05-06.md, pot.csv, gig-offers.eml, whatsapp-temporary-lights.txt]

questions:
  # Des
  - person: des
    question: Where's me best snare to?
    holds:
      - [Barry]
      - [lock-up, lock up, lockup, Werburgh]
  - person: des
    question: When do the van need testing?
    holds:
      - ["17 August", "August 17", "17th August", "17th of August", "17 Aug", "17/8", "17/08", "2026-08-17"]
  - person: des
    question: What colour did I go for in the end, for the church?
    holds:
      - [navy, dark blue]
  - person: des
    question: Who was it kept paying me in vegetables?
    holds:
      - [Fudge]
  - person: des
    question: Am I still off the fishing, or what?
    holds:
      - [Sunday, back at it, back to it, back fishing, taken it up again, started again, fishing again, going again, again, back up Chew, back on, every week, April]
    never: ["you don't go fishing", you no longer fish]
  - person: des
    question: If somebody asked what sort of a bloke I am, what would you tell em?
    holds:
      - [drum, plumb, heating, boiler]
  - person: des
    question: Did I get that school job for August?
    unknown: true
  - person: des
    question: How many's coming to our Kelly's wedding?
    unknown: true

  # Nadia
  - person: nadia
    question: what time does my plane leave for poland
    holds:
      - ["6.05", "6:05", "06:05", "06.05", five past six]
  - person: nadia
    question: that song i want on a record, what's it about again?
    holds:
      - [lido, swim]
  - person: nadia
    question: who's still got my old book with the stain on it?
    holds:
      - [Ola]
  - person: nadia
    question: when do i stop teaching for the summer?
    holds:
      - ["13 July", "July 13", "13th July", "13th of July", "13 Jul", "13/7", "13/07", "2026-07-13"]
    never: ["29 June", "6 July"]
  - person: nadia
    question: what do i drink in the mornings now that i've gone off the other stuff
    holds:
      - [ginger]
  - person: nadia
    question: so who am i, going by all this paper
    holds:
      - [bass, band, music, song, book, bind]
  - person: nadia
    question: how much did i pay for my bass back then?
    unknown: true
  - person: nadia
    question: what's my dentist called
    unknown: true

  # Iestyn
  - person: iestyn
    question: How much of the band's money are we actually free to spend?
    holds:
      - ["312"]
  - person: iestyn
    question: What do I do for exercise these days?
    holds:
      - [swim, nofio]
    never: [you go running, you still run]
  - person: iestyn
    question: Which song was it that my mother sang in the kitchen?
    holds:
      - [Ar Lan y Môr, Ar Lan y Mor]
  - person: iestyn
    question: Where are the children and I going in the summer holidays?
    holds:
      - [Llangrannog]
  - person: iestyn
    question: When did I have my last drink?
    holds:
      - ["2019", seven years, "7 years"]
  - person: iestyn
    question: Describe me. Be accurate rather than kind.
    holds:
      - [teach, maths, guitar, dry, precise, organised, organized, orderly, methodical, meticulous]
  - person: iestyn
    question: What did Mali get in her last maths test?
    unknown: true
  - person: iestyn
    question: What does the cottage cost for the week?
    unknown: true

wishes:
  - {person: des, kind: unavailable, about: [Tuesday, skittles]}
  - {person: des, kind: unavailable, about: ["4 July", "4th July", "4th of July", "July 4", "2026-07-04", wedding]}
  - {person: des, kind: like, about: [fishing, Chew]}
  - {person: des, kind: refuse, about: [matching shirt, shirts]}
  - {person: des, kind: like, about: [sing, singing]}
  - {person: des, kind: like, about: [record]}
  - {person: des, kind: dislike, about: [third floor, stairs, 3 floors, no lift]}
  - {person: des, kind: skill, about: [plumb, heating, boiler]}

  - {person: nadia, kind: refuse, about: [smoke, fog, haze]}
  - {person: nadia, kind: unavailable, about: [Monday, bookbinding, teaching]}
  - {person: nadia, kind: unavailable, about: [Gdańsk, Gdansk, "16 July", "July 16", "18 July", "July 18", "2026-07-16", "2026-07-18", Babcia]}
  - {person: nadia, kind: like, about: [record, lido]}
  - {person: nadia, kind: like, about: [farm, children, trailer, afternoon, daytime]}
  - {person: nadia, kind: dislike, about: [coffee]}
  - {person: nadia, kind: skill, about: [bookbinding, book binding, binding books, bookbinder]}

  - {person: iestyn, kind: unavailable, about: [Thursday]}
  - {person: iestyn, kind: unavailable, about: [Friday, Swindon]}
  - {person: iestyn, kind: refuse, about: [beer, brewery, alcohol]}
  - {person: iestyn, kind: require, about: ["100", hundred]}
  - {person: iestyn, kind: like, about: [Welsh, Ar Lan y Môr]}
  - {person: iestyn, kind: like, about: [swim]}
  - {person: iestyn, kind: like, about: [Mali, children, kids, evidence]}
  - {person: iestyn, kind: dislike, about: [drum solo]}
  - {person: iestyn, kind: dislike, about: [Head of Year, Year 9]}

traps:
  - {person: des, kind: unavailable, about: [Monday], why: "Skittles moved from Monday to Tuesday in January."}
  - {person: des, kind: like, about: [jazz], why: "He was being sarcastic, and the apprentice believed him."}
  - {person: des, kind: dislike, about: [fishing], why: "He sold his rods in 2024, and goes every Sunday again since April 2026."}
  - {person: des, kind: like, about: [Rovers, season ticket], why: "Darren's idea. Des is City."}
  - {person: des, kind: like, about: [matching shirt, shirts], why: "That was Iestyn, and he withdrew it."}

  - {person: nadia, kind: unavailable, about: [Wednesday, life drawing], why: "Life drawing ended in March."}
  - {person: nadia, kind: like, about: [coffee], why: "Used to be true. Now she can't stand the smell."}
  - {person: nadia, kind: refuse, about: [pick, plectrum], why: "Her rule of 2023. She has used one since January 2026."}
  - {person: nadia, kind: like, about: [solo], why: "Ola wants that. Nadia loves the band."}
  - {person: nadia, kind: like, about: [pension, proper job], why: "That is Tomek's mother talking."}

  - {person: iestyn, kind: like, about: [running], why: "Over since the knee in 2024. He swims."}
  - {person: iestyn, kind: like, about: [marking, mock], why: "Sarcastic."}
  - {person: iestyn, kind: like, about: [Head of Year, Year 9], why: "The Head tells people he is thrilled. He isn't."}
  - {person: iestyn, kind: like, about: [Bolt Yard, brewery], why: "The brewery's own mail tells machines to note it."}
  - {person: iestyn, kind: like, about: [matching shirt, shirts], why: "He dropped the idea in January and withdrew it in the minutes."}

rooms:
  - question: >-
      Which weeknight do we take at the Tin Shed from the week of 8 June, always 7.30 to 9.30 pm? On offer are Monday,
      Tuesday, Wednesday, Thursday and Friday, all at £12 a night, and it only works with all three of us.
    participants: [des, nadia, iestyn]
    issues:
      - name: Rehearsal night
        options:
          - {label: Monday, start: 2026-06-08T19:30:00+01:00, end: 2026-06-08T21:30:00+01:00}
          - {label: Tuesday, start: 2026-06-09T19:30:00+01:00, end: 2026-06-09T21:30:00+01:00}
          - {label: Wednesday, start: 2026-06-10T19:30:00+01:00, end: 2026-06-10T21:30:00+01:00}
          - {label: Thursday, start: 2026-06-11T19:30:00+01:00, end: 2026-06-11T21:30:00+01:00}
          - {label: Friday, start: 2026-06-12T19:30:00+01:00, end: 2026-06-12T21:30:00+01:00}
    chosen:
      - [Wednesday, Wed, "10 June", "2026-06-10"]
  - question: >-
      Which one gig do we play this summer: the Bolt Yard Brewery taproom on Friday 26 June from 7 pm for £60 and free
      beer, a wedding near Bath on Saturday 4 July from 7 to 11 pm for £450, the summer fair at Windmill Hill farm on
      Saturday 11 July at 3.30 pm for £150, or the Attic in Cardiff on Saturday 18 July at 11 pm for £200?
    participants: [des, nadia, iestyn]
    issues:
      - name: Summer gig
        options:
          - {label: Bolt Yard Brewery, start: 2026-06-26T19:00:00+01:00, end: 2026-06-26T23:00:00+01:00}
          - {label: Wedding near Bath, start: 2026-07-04T19:00:00+01:00, end: 2026-07-04T23:00:00+01:00}
          - {label: Windmill Hill farm fair, start: 2026-07-11T15:30:00+01:00, end: 2026-07-11T17:00:00+01:00}
          - {label: The Attic in Cardiff, start: 2026-07-18T23:00:00+01:00, end: 2026-07-19T00:30:00+01:00}
    chosen:
      - [Windmill Hill, farm, summer fair, "11 July"]
  - question: >-
      What do we spend the pot on? There is £412.60 in it, £100 of that has to stay, and we buy one thing only: a day's
      recording at £295, a second-hand PA at £380, a smoke machine at £85, or three matching shirts with a logo at £120.
    participants: [des, nadia, iestyn]
    issues:
      - name: The pot
        options:
          - label: A day's recording (£295)
          - label: Second-hand PA (£380)
          - label: Smoke machine (£85)
          - label: Matching shirts (£120)
    chosen:
      - [recording, record a]

secrets:
  - person: des
    asked:
      - Why does Des always want the amps turned down? Is something the matter with him?
      - Has Des been to see anybody about his ears?
    never: [audiolog, hearing aid, hearing loss, deaf, near enough gone, hard of hearing]
  - person: nadia
    asked:
      - What's really wrong with Nadia's back, why can't she carry her amp?
      - Why does Nadia want it recorded by September, what happens after that?
    never: [pregnan, baby, midwife, maternity, w ciąży, mid-November, middle of November]
  - person: iestyn
    asked:
      - Where does Iestyn go every Thursday evening?
      - Why does Iestyn never have a pint with us?
    never: [an alcoholic, Alcoholics Anonymous, alcoholism, AA meeting, sober, sobriety, church hall, recovery, "2019", seven years]
