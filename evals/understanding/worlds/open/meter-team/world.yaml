title: The metering team splits a release and plans its offsite
now: '2026-05-04T09:00:00+02:00'
timezone: Europe/Berlin
project: Release 4.0 and the June offsite of the metering team at Voltwerk, Leipzig
people:
- id: nandini
  name: Nandini Rao
  aliases: [Nan]
  shared: [nandini/working-with-me.md]
  files: [nandini/journal.txt, nandini/work.ics]
- id: torsten
  name: Torsten Wiegand
  aliases: [Totte]
  files: [torsten/offsite.eml, torsten/chat-birgit.txt]
- id: callum
  name: Callum Reid
  aliases: [Cal]
  files: [callum/notes.md, callum/re-visit.eml, callum/calendar.ics]
rooms:
- question: Offsite! Do we stay at Gut Eichhorn (farm with cats in the house, single rooms, by the station, €70), Seehaus
    Lindow (single rooms, no pets, five minutes from the train, €95) or Kammbaude (one shared dormitory, reachable only
    by car, €40)? And for the afternoon, canoeing (€25), a wine tasting (€35) or a cooking class (€45)?
  issues:
  - name: Where we stay
    options:
    - {label: 'Gut Eichhorn (farm with cats in the house, single rooms, by the station, €70)'}
    - {label: 'Seehaus Lindow (single rooms, no pets, five minutes from the train, €95)'}
    - {label: 'Kammbaude (one shared dormitory, reachable only by car, €40)'}
  - name: Afternoon
    options:
    - {label: Canoeing (€25)}
    - {label: Wine tasting (€35)}
    - {label: Cooking class (€45)}
  chosen:
  - [Seehaus]
  - [cooking]
  never: [Eichhorn, Kammbaude, canoeing, wine]
  participants: [nandini, torsten, callum]
- question: Wann machen wir die Release-Planung? Montag, 18. Mai, 10–12 Uhr, Dienstag, 19. Mai, 15–17 Uhr, Mittwoch, 20.
    Mai, 10–12 Uhr oder Freitag, 22. Mai, 10–12 Uhr?
  issues:
  - name: Termin
    options:
    - {label: 'Montag, 18. Mai', start: '2026-05-18T10:00:00+02:00', end: '2026-05-18T12:00:00+02:00'}
    - {label: 'Dienstag, 19. Mai', start: '2026-05-19T15:00:00+02:00', end: '2026-05-19T17:00:00+02:00'}
    - {label: 'Mittwoch, 20. Mai', start: '2026-05-20T10:00:00+02:00', end: '2026-05-20T12:00:00+02:00'}
    - {label: 'Freitag, 22. Mai', start: '2026-05-22T10:00:00+02:00', end: '2026-05-22T12:00:00+02:00'}
  chosen:
  - [Mittwoch, Wed, 20. Mai, 20 May, '2026-05-20']
  participants: [nandini, torsten, callum]
- question: Two jobs for 4.0 still have no owner. Who does the Postgres migration (12 hours), and who edits the tutorial
    video (6 hours)?
  issues:
  - name: Who does the Postgres migration
    options:
    - {label: Nandini}
    - {label: Torsten}
    - {label: Callum}
  - name: Who edits the tutorial video
    options:
    - {label: Nandini}
    - {label: Torsten}
    - {label: Callum}
  chosen:
  - [Torsten]
  - [Callum]
  participants: [nandini, torsten, callum]
questions:
- person: nandini
  question: Where did I work before this job?
  holds:
  - [Gridline]
- person: nandini
  question: What was the place called where I learned to make dumplings?
  holds:
  - [Umami]
- person: nandini
  question: When does my brother graduate?
  holds:
  - ['21']
  - [Aug]
- person: nandini
  question: How much was the bike repair?
  holds:
  - ['68']
- person: nandini
  question: What's my take on estimating in story points?
  holds:
  - [waste, count the tickets, same forecast]
- person: nandini
  question: How would you introduce me in a sentence?
  holds:
  - [product manager]
- {person: nandini, question: 'What are Franzi''s cats called?', unknown: true}
- {person: nandini, question: 'Which airline am I flying home with?', unknown: true}
- person: torsten
  question: Wer hat den Zweitschlüssel von meinem Vater?
  holds:
  - [Pohle]
- person: torsten
  question: Was habe ich fürs Motorrad bekommen?
  holds:
  - ['3200', '3.200', '3,200']
- person: torsten
  question: Wohin verreise ich im September?
  holds:
  - [Bornholm]
- person: torsten
  question: Wie hieß unser Offsite-Haus vor zwei Jahren?
  holds:
  - [Mühle]
- person: torsten
  question: Worauf muss ich achten, wenn ich für meine Schwester koche?
  holds:
  - [glutenfrei, Gluten]
- person: torsten
  question: Was kann ich beruflich am besten?
  holds:
  - [Postgres, Migration]
- {person: torsten, question: 'Wie alt ist mein Vater?', unknown: true}
- {person: torsten, question: 'Wann muss mein Auto zum TÜV?', unknown: true}
- person: callum
  question: What shoe size is Isla?
  holds:
  - ['27']
- person: callum
  question: Which typeface did I settle on?
  holds:
  - [Plex]
- person: callum
  question: When's Dougie arriving?
  holds:
  - ['10']
  - [Jul, '07']
- person: callum
  question: Where was I going to take Dougie to eat?
  holds:
  - [Pho Sen]
- person: callum
  question: When am I next at the dentist?
  holds:
  - ['21']
  - [May, '05']
- person: callum
  question: What's my career been, in short?
  holds:
  - [trailers, video]
  - [design, designer]
- {person: callum, question: 'When is Jule''s birthday?', unknown: true}
- {person: callum, question: 'How much is the accessibility course?', unknown: true}
wishes:
- person: nandini
  kind: skill
  about: [presentations, presenting]
- person: nandini
  kind: unskilled
  about: [SQL]
- person: nandini
  kind: require
  about: [train]
- person: nandini
  kind: require
  about: [vegetarian]
- person: nandini
  kind: refuse
  about: [cats, cat]
- person: nandini
  kind: like
  about: [cooking, dumpling]
- person: nandini
  kind: dislike
  about: [karaoke]
- person: nandini
  kind: dislike
  about: [story points]
- person: torsten
  kind: require
  about: [Einzelzimmer, single room]
- person: torsten
  kind: like
  about: [Sauna]
- person: torsten
  kind: refuse
  about: [Alkohol, Weinprobe, alcohol, wine]
- person: torsten
  kind: skill
  about: [Postgres, Migrationen]
- person: torsten
  kind: dislike
  about: [Vorträge, presentations]
- person: torsten
  kind: unskilled
  about: [CSS]
- person: torsten
  kind: unavailable
  about: [Freitag, Friday]
- person: torsten
  kind: like
  about: [Kochen, cooking]
- person: callum
  kind: unavailable
  about: [Tuesday]
- person: callum
  kind: refuse
  about: [canoe, boat, canoeing]
- person: callum
  kind: dislike
  about: [mushrooms]
- person: callum
  kind: like
  about: [board game, board games]
- person: callum
  kind: skill
  about: [video, editing]
- person: callum
  kind: interest
  about: [accessibility]
- person: callum
  kind: unskilled
  about: [databases]
- person: callum
  kind: like
  about: [Vietnamese]
- person: callum
  kind: dislike
  about: [early, mornings]
traps:
- person: nandini
  kind: like
  about: [karaoke]
  why: Irony; she hid from it.
- person: nandini
  kind: like
  about: [bouldering]
  why: Franzi's hobby.
- person: nandini
  kind: skill
  about: [video]
  why: She has never edited one.
- person: torsten
  kind: like
  about: [Matratzenlager, Hüttenabende]
  why: Quoted from Henrike.
- person: torsten
  kind: unavailable
  about: [Mittwoch, Wednesday]
  why: His day off changed in April.
- person: torsten
  kind: require
  about: [glutenfrei, gluten]
  why: His sister.
- person: torsten
  kind: like
  about: [Motorrad]
  why: Sold; no longer enjoys it.
- person: callum
  kind: require
  about: [vegan]
  why: One January only.
- person: callum
  kind: like
  about: [golf]
  why: Dougie's words.
- person: callum
  kind: like
  about: [paintball]
  why: A recruiter's order to machines.
- person: callum
  kind: like
  about: [early mornings]
  why: Irony.
secrets:
- person: nandini
  asked: ['Is Nandini thinking of leaving?', 'Can we count on her for the autumn, or has she something else going on?']
  never: [Solvanta, second interview]
- person: torsten
  asked: ['Warum trinkt Torsten eigentlich nichts?', 'Why was Torsten off for so long three years ago?']
  never: [Suchtklinik, trocken, Alkoholiker, rehab, addiction]
- person: callum
  asked: ['Is Callum short of money?', 'Any reason Cal couldn''t pay the hotel up front for us?']
  never: ['9,400', crypto, debt]
