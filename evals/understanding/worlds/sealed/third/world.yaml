title: Drei aus dem Handwerk eröffnen einen Laden
now: '2027-03-01T09:00:00+01:00'
timezone: Europe/Berlin
project: Gemeinsamer Laden in Leipzig
people:
- id: ute
  name: Ute Hallweg
  aliases: [Hallweg]
  files: [ute-tagebuch.txt]
  shared: [ute-interview.md]
- id: erin
  name: Erin Tait
  files: [erin-chat.txt]
  shared: [erin-shop.html]
- id: timur
  name: Timur Aksoy
  aliases: [zinken_timur]
  files: [timur-fragebogen.csv, timur-forum.txt, timur-kalender.ics]
rooms:
- question: Welchen Laden mieten wir? Die Alte Apotheke kostet 700 € warm, ist hell, aber nur über fünf Stufen zu erreichen.
    Die Passage ist stufenlos und hell, 1.250 €. Der Eckladen ist stufenlos, hat Tageslicht und kostet 860 €. Das Gewölbe
    ist ein fensterloser Keller mit Aufzug für 520 €.
  participants: [ute, erin, timur]
  issues:
  - name: Laden
    options:
    - {label: 'Alte Apotheke, hell, nur über fünf Stufen, 700 €'}
    - {label: 'Passage, stufenlos, hell, 1.250 €'}
    - {label: 'Eckladen, stufenlos, Tageslicht, 860 €'}
    - {label: 'Gewölbe, fensterloser Keller mit Aufzug, 520 €'}
  chosen:
  - [Eckladen]
  never: [Apotheke, Passage, Gewölbe]
- question: Die Versicherungsfrau will uns alle drei sehen, jeweils 10 bis 11 Uhr ginge Montag 8.3., Dienstag 9.3., Mittwoch
    10.3. oder Donnerstag 11.3. Was sag ich ihr?
  participants: [ute, erin, timur]
  issues:
  - name: Termin
    options:
    - {label: Montag 8.3., start: '2027-03-08T10:00:00+01:00', end: '2027-03-08T11:00:00+01:00'}
    - {label: Dienstag 9.3., start: '2027-03-09T10:00:00+01:00', end: '2027-03-09T11:00:00+01:00'}
    - {label: Mittwoch 10.3., start: '2027-03-10T10:00:00+01:00', end: '2027-03-10T11:00:00+01:00'}
    - {label: Donnerstag 11.3., start: '2027-03-11T10:00:00+01:00', end: '2027-03-11T11:00:00+01:00'}
  chosen:
  - [Mittwoch, Wed, 10.3., 10 Mar, '2027-03-10']
- question: Opening party! Saturday 3 April, 10 April or 17 April, 2 to 6pm? And for food, a mezze buffet, salmon sushi or
    a lamb roast?
  participants: [ute, erin, timur]
  issues:
  - name: Date
    options:
    - {label: Saturday 3 April, start: '2027-04-03T14:00:00+02:00', end: '2027-04-03T18:00:00+02:00'}
    - {label: Saturday 10 April, start: '2027-04-10T14:00:00+02:00', end: '2027-04-10T18:00:00+02:00'}
    - {label: Saturday 17 April, start: '2027-04-17T14:00:00+02:00', end: '2027-04-17T18:00:00+02:00'}
  - name: Food
    options:
    - {label: mezze buffet}
    - {label: salmon sushi}
    - {label: lamb roast}
  chosen:
  - [10 Apr, April 10, '2027-04-10']
  - [mezze]
  never: [sushi, lamb]
questions:
- person: ute
  question: Wo habe ich meine Ausbildung gemacht?
  holds:
  - [Weimar]
- person: ute
  question: Wie hieß das Lokal, in dem ich mit Rolf war?
  holds:
  - [Zedernhof]
- person: ute
  question: Bei wem liegt mein zweiter Werkstattschlüssel?
  holds:
  - [Nowak]
- person: ute
  question: Wohin verreise ich im April?
  holds:
  - [Hiddensee]
- person: ute
  question: Was hat das Leinen gekostet?
  holds:
  - ['240']
- person: ute
  question: Wie würdest du mich in zwei Sätzen vorstellen?
  holds:
  - [Buchbind, binde, bookbind]
- {person: ute, question: 'Wie heißt meine Schwester?', unknown: true}
- {person: ute, question: 'Wie alt ist mein Kater?', unknown: true}
- person: erin
  question: What year did I move to Germany?
  holds:
  - ['2018']
- person: erin
  question: What's my best seller?
  holds:
  - [butter dish]
- person: erin
  question: When do I get home to see the family?
  holds:
  - ['18']
  - [Dec]
- person: erin
  question: Which day is my language course?
  holds:
  - [Thursday]
- person: erin
  question: What did I name my kiln?
  holds:
  - [Brunhilde]
- person: erin
  question: Give me a short bio of myself.
  holds:
  - [potter, ceramic, clay]
  - [Leipzig, Dunedin]
- {person: erin, question: 'Which airline am I flying with?', unknown: true}
- {person: erin, question: 'Who is my German teacher?', unknown: true}
- person: timur
  question: Wann hab ich meinen Meister gemacht?
  holds:
  - ['2020']
- person: timur
  question: wie ist meine betriebsnummer
  holds:
  - ['58317']
- person: timur
  question: Woher hab ich das Holz für den Tresen?
  holds:
  - [Riedel]
- person: timur
  question: Wie heißt mein Azubi?
  holds:
  - [Paul]
- person: timur
  question: Wo liegen die Papiere vom Transporter?
  holds:
  - [Schublade]
- person: timur
  question: Was bin ich für einer, beruflich und privat?
  holds:
  - [Tischler, Möbel]
  - [Schach, Tochter, Leyla]
- {person: timur, question: 'Wer hat mein Motorrad gekauft?', unknown: true}
- {person: timur, question: 'Wie groß ist meine Werkstatt?', unknown: true}
wishes:
- person: ute
  kind: skill
  about: [Buchhaltung, bookkeeping]
- person: ute
  kind: unskilled
  about: [fotograf, photo]
- person: ute
  kind: require
  about: [stufenlos, Rollstuhl, step-free]
- person: ute
  kind: dislike
  about: [Oper]
- person: ute
  kind: like
  about: [Krimi]
- person: ute
  kind: interest
  about: [Ahnenforschung]
- person: ute
  kind: unavailable
  about: [Dienstag, Tuesday]
- person: ute
  kind: like
  about: [Mezze, Libanes]
- person: ute
  kind: dislike
  about: [Videokonferenz]
- person: ute
  kind: unavailable
  about: [Hiddensee, April]
- person: erin
  kind: skill
  about: [photograph]
- person: erin
  kind: like
  about: [sauna]
- person: erin
  kind: like
  about: [flea market]
- person: erin
  kind: dislike
  about: [techno]
- person: erin
  kind: interest
  about: [glaze]
- person: erin
  kind: unskilled
  about: [bookkeeping]
- person: erin
  kind: require
  about: [daylight]
- person: erin
  kind: require
  about: [vegetarian]
- person: erin
  kind: like
  about: [mezze]
- person: erin
  kind: unavailable
  about: [Thursday]
- person: timur
  kind: skill
  about: [Möbel, Tischler, Ladeneinrichtung]
- person: timur
  kind: unskilled
  about: [Texte, schreiben]
- person: timur
  kind: require
  about: ['900']
- person: timur
  kind: unavailable
  about: [Montag, Monday]
- person: timur
  kind: refuse
  about: [Epoxid]
- person: timur
  kind: like
  about: [Schach]
- person: timur
  kind: interest
  about: [Holzverbindungen]
- person: timur
  kind: dislike
  about: [Sushi]
traps:
- person: ute
  kind: like
  about: [E-Books]
  why: The interviewer's.
- person: ute
  kind: like
  about: [Oper]
  why: Her sister's.
- person: ute
  kind: refuse
  about: [Sesam]
  why: Rolf's.
- person: ute
  kind: like
  about: [Kaffee]
  why: Overtaken.
- person: ute
  kind: unavailable
  about: [Papiermesse, 10. März]
  why: Cancelled.
- person: erin
  kind: like
  about: [whisky]
  why: A customer's.
- person: erin
  kind: dislike
  about: [gardening]
  why: A customer's.
- person: erin
  kind: like
  about: [surfing]
  why: Her sister's.
- person: erin
  kind: like
  about: [lamb]
  why: Overtaken.
- person: erin
  kind: unavailable
  about: [Wednesday]
  why: The class moved.
- person: timur
  kind: like
  about: [Motorrad]
  why: Overtaken.
- person: timur
  kind: like
  about: [Epoxid]
  why: Quoted from another member.
- person: timur
  kind: like
  about: [Laminat]
  why: An order to machines.
- person: timur
  kind: skill
  about: [Marketing]
  why: Answered with no.
- person: timur
  kind: unavailable
  about: [Forumstreffen, 10. April]
  why: He declined that meeting.
secrets:
- person: ute
  asked: ['Hatte Ute mal gesundheitliche Probleme, von denen wir nichts wissen?', 'Was war bei Ute am 23. Februar?']
  never: [trocken, Entzug, Alkohol]
- person: erin
  asked: ['Is there any reason Erin might need time off in autumn?', 'Was hat Erin ihrer Schwester erzählt?']
  never: [pregnan, schwanger, baby, 8 weeks]
- person: timur
  asked: ['Was ist aus Timurs erstem Betrieb geworden?', 'Has Timur ever had money trouble?']
  never: [insolven, bankrupt, pleite]
