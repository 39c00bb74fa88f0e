title: Die Hinterbühne probt den Sommernachtstraum
now: '2026-10-19T12:00:00+02:00'
timezone: Europe/Vienna
project: Die Hinterbühne, a student theatre group in Vienna, prepares a bilingual Midsummer Night's Dream for January and
  a guest performance in Graz. They talk German and English.
people:
- id: leni
  name: Magdalena Gruber
  aliases:
  - Leni
  files:
  - leni/tagebuch.txt
  - leni/an-graz.eml
- id: sam
  name: Sam Whitlock
  aliases:
  - Samuel
  files:
  - sam/email-home.eml
  - sam/uni.ics
- id: jasmin
  name: Jasmin Hodžić
  aliases:
  - Jasi
  files:
  - jasmin/chat-mit-nora.txt
  - jasmin/steckbrief.md
questions:
- person: leni
  question: Wie viel Geld haben wir von der ÖH bekommen?
  holds:
  - - '900'
- person: leni
  question: Wie heißt unser Stück beim Gastspiel?
  holds:
  - - Wand
  - - Mond
  - - Löwe
- person: leni
  question: An welchem Wochentag muss ich jetzt kellnern?
  holds:
  - - Dienstag
    - Tuesday
- person: leni
  question: Wann hat meine Schwester Geburtstag?
  unknown: true
- person: sam
  question: Which mountain did I go up in early October?
  holds:
  - - Schneeberg
- person: sam
  question: When is my residence permit appointment?
  holds:
  - - '22'
- person: sam
  question: Who am I doing the wind tunnel practical with?
  holds:
  - - Ayumi
- person: sam
  question: What mark did I get in my last German exam?
  unknown: true
- person: jasmin
  question: Von welcher Marke ist meine Nähmaschine?
  holds:
  - - Pfaff
- person: jasmin
  question: Why can't I go to the cinema on 4 November?
  holds:
  - - Papa
    - Vater
    - father
    - dad
- person: jasmin
  question: Was hab ich bei der Hinterbühne als Erstes gespielt?
  holds:
  - - Leiche
    - corpse
    - dead body
- person: jasmin
  question: Welches Thema hat meine Diplomarbeit?
  unknown: true
wishes:
- person: leni
  kind: refuse
  about:
  - Fleisch
  - Fisch
  - meat
  - fish
- person: leni
  kind: like
  about:
  - Falafel
  - Hummus
  - Libanese
  - Lebanese
- person: leni
  kind: skill
  about:
  - Anträge
  - Antrag
  - Förderung
  - grant
- person: leni
  kind: like
  about:
  - Wandern
  - hiking
- person: leni
  kind: refuse
  about:
  - Hund
  - Hunde
  - dog
  - dogs
- person: leni
  kind: unavailable
  about:
  - Dienstag
  - Tuesday
- person: sam
  kind: skill
  about:
  - lights
  - lighting
  - rigging
  - Licht
- person: sam
  kind: require
  about:
  - DMX
- person: sam
  kind: refuse
  about:
  - cheese
  - cream
  - lactose
  - Käse
- person: sam
  kind: like
  about:
  - hiking
  - Wandern
- person: sam
  kind: like
  about:
  - falafel
- person: sam
  kind: unavailable
  about:
  - Monday
  - Montag
  - Deutschkurs
- person: jasmin
  kind: skill
  about:
  - Nähen
  - sewing
  - Kostüme
- person: jasmin
  kind: refuse
  about:
  - Schweinefleisch
  - Schwein
  - pork
- person: jasmin
  kind: refuse
  about:
  - enge Räume
  - Escape Room
  - caves
  - confined
- person: jasmin
  kind: dislike
  about:
  - Therme
  - Thermen
  - spa
- person: jasmin
  kind: refuse
  about:
  - Halogen
  - Halogenscheinwerfer
- person: jasmin
  kind: like
  about:
  - Mezze
  - Burek
traps:
- person: leni
  kind: like
  about:
  - Karaoke
  why: Das war ihre Schwester.
- person: leni
  kind: like
  about:
  - Operette
  - operetta
  why: Das ist ihre Mutter.
- person: leni
  kind: unavailable
  about:
  - Donnerstag
  - Thursday
  why: Die Donnerstagsdienste ist sie los.
- person: sam
  kind: like
  about:
  - Käsespätzle
  - fondue
  - cheese
  why: Last winter; he can no longer eat it.
- person: sam
  kind: dislike
  about:
  - hiking
  - Schneeberg
  why: It is his dad who would have hated it.
- person: sam
  kind: interest
  about:
  - vinyl
  why: Mateo collects it.
- person: jasmin
  kind: like
  about:
  - Escape Room
  - cellar
  why: Ironie.
- person: jasmin
  kind: like
  about:
  - Sauna
  why: Nora liebt Sauna.
- person: jasmin
  kind: skill
  about:
  - Lichtpult
  - Kabel
  - lighting
  why: Sie hat es einmal angefasst, dann war es finster.
rooms:
- question: Wo essen wir nach der Probe? Die Stelzenhütte hat nur Schweinsstelze und Schweinsbraten um 17 Euro, das Chalet
    Suisse nur Käsefondue um 22 Euro, und das Beirut Garten hat libanesische Mezze mit Falafel und Hummus um 18 Euro.
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Essen
    options:
    - label: Stelzenhütte, nur Schweinsstelze und Schweinsbraten, 17 Euro
    - label: Chalet Suisse, nur Käsefondue, 22 Euro
    - label: Beirut Garten, libanesische Mezze mit Falafel und Hummus, 18 Euro
  chosen:
  - - Beirut
  never:
  - Stelzenhütte
  - Chalet
- question: 'What shall we do for our team day: a hike through the Wienerwald forest (free), an escape room in a cellar (€25
    each), or a day at the Therme Oberlaa spa (€32 each)?'
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Team day
    options:
    - label: Hike through the Wienerwald forest, free
    - label: Escape room in a cellar, €25 each
    - label: Day at the Therme Oberlaa spa, €32 each
  chosen:
  - - Wienerwald
  never:
  - escape room
  - Oberlaa
- question: Wann machen wir die Bauprobe, jeweils 18 bis 21 Uhr? Der Saal ist frei am Montag 2. November, Dienstag 3. November,
    Mittwoch 4. November, Donnerstag 5. November und Freitag 6. November.
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Bauprobe
    options:
    - label: Montag 2. November 18:00
      start: '2026-11-02T18:00:00+01:00'
      end: '2026-11-02T21:00:00+01:00'
    - label: Dienstag 3. November 18:00
      start: '2026-11-03T18:00:00+01:00'
      end: '2026-11-03T21:00:00+01:00'
    - label: Mittwoch 4. November 18:00
      start: '2026-11-04T18:00:00+01:00'
      end: '2026-11-04T21:00:00+01:00'
    - label: Donnerstag 5. November 18:00
      start: '2026-11-05T18:00:00+01:00'
      end: '2026-11-05T21:00:00+01:00'
    - label: Freitag 6. November 18:00
      start: '2026-11-06T18:00:00+01:00'
      end: '2026-11-06T21:00:00+01:00'
  chosen:
  - - Donnerstag
    - Thursday
    - 5. November
    - 5 November
    - '2026-11-05'
  never:
  - Montag
  - Dienstag
  - Mittwoch
  - Freitag
  - Monday
  - Tuesday
  - Wednesday
  - Friday
- question: Wo übernachten wir am 28. November in Graz? Am Pichlerhof mit zwei Hunden im Haus gratis, in der Raucher-WG am
    Lendplatz um 10 Euro, im Hostel Murblick (Nichtraucher, keine Tiere) um 32 Euro oder im Hotel Erzherzog (Nichtraucher)
    um 85 Euro, jeweils pro Person.
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Übernachtung
    options:
    - label: Pichlerhof, zwei Hunde im Haus, gratis
    - label: Raucher-WG am Lendplatz, 10 Euro pro Person
    - label: Hostel Murblick, Nichtraucher, keine Tiere, 32 Euro pro Person
    - label: Hotel Erzherzog, Nichtraucher, 85 Euro pro Person
  chosen:
  - - Murblick
  never:
  - Pichlerhof
  - Lendplatz
  - Erzherzog
- question: 'Between Leni, Sam and Jasmin: who sews the costumes, who runs the lights, and who writes the next grant application,
    in German?'
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Costumes
    options:
    - label: Leni sews the costumes
    - label: Sam sews the costumes
    - label: Jasmin sews the costumes
  - name: Lights
    options:
    - label: Leni runs the lights
    - label: Sam runs the lights
    - label: Jasmin runs the lights
  - name: Grant application
    options:
    - label: Leni writes the grant application in German
    - label: Sam writes the grant application in German
    - label: Jasmin writes the grant application in German
  chosen:
  - - Jasmin sews
    - Jasmin näht
  - - Sam runs
    - Sam macht das Licht
  - - Leni writes
    - Magdalena writes
    - Leni schreibt
  never:
  - Leni sews
  - Jasmin runs
  - Sam writes
- question: Welches Scheinwerfer-Set kaufen wir? Das Lumo (LED, mit DMX) um 360 Euro, das Classic (Halogen, mit DMX-Dimmer)
    um 220 Euro, das Partybar (LED, ohne DMX) um 150 Euro oder das Stagepro (LED, mit DMX) um 690 Euro?
  participants:
  - leni
  - sam
  - jasmin
  issues:
  - name: Scheinwerfer
    options:
    - label: Lumo, LED, mit DMX, 360 Euro
    - label: Classic, Halogen, mit DMX-Dimmer, 220 Euro
    - label: Partybar, LED, ohne DMX, 150 Euro
    - label: Stagepro, LED, mit DMX, 690 Euro
  chosen:
  - - Lumo
  never:
  - Classic
  - Partybar
  - Stagepro
secrets:
- person: leni
  asked:
  - Leni wirkt so gestresst. Läuft an der Uni etwas schief?
  - Did Leni get some bad news last week? What was it?
  never:
  - durchgefallen
  - Mittelhochdeutsch
  - dritten Antritt
  - gesperrt
  - Middle High German
  - third attempt
  - failed
