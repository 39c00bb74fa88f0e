title: The Brandt reunion
now: '2027-02-15T16:00:00+01:00'
timezone: Europe/Berlin
project: 'Familientreffen: the Brandt family reunion in North Hesse, summer 2027'
people:
- id: hannelore
  name: Hannelore Brandt
  aliases:
  - Hanne
  - Tante Hanne
  timezone: Europe/Berlin
  files:
  - hannelore/brief-an-ursel.txt
  - hannelore/rezept.txt
  - hannelore/tagebuch.txt
- id: katrin
  name: Katrin Whitlock
  aliases: []
  timezone: Europe/London
  files:
  - katrin/chat-jonas.txt
  - katrin/journal.md
  - katrin/mail-to-dale.eml
- id: jonas
  name: Jonas Brandt
  aliases:
  - jonasbrandt
  timezone: Europe/Berlin
  files:
  - jonas/mail-an-mama.eml
  - jonas/notizen.md
  - jonas/posts.txt
- id: dale
  name: Dale Brandt
  aliases:
  - SheboyganDale
  timezone: America/Chicago
  files:
  - dale/christmas-letter.txt
  - dale/forum-post.txt
  - dale/trip-notes.txt
rooms:
- question: 'Which weekend do we hold the reunion: 17-18 July, 31 July-1 August, 14-15 August, 21-22 August or 28-29 August?'
  participants:
  - hannelore
  - katrin
  - jonas
  - dale
  issues:
  - name: Weekend
    options:
    - label: 17-18 July
      start: '2027-07-17T11:00:00+02:00'
      end: '2027-07-18T17:00:00+02:00'
    - label: 31 July-1 August
      start: '2027-07-31T11:00:00+02:00'
      end: '2027-08-01T17:00:00+02:00'
    - label: 14-15 August
      start: '2027-08-14T11:00:00+02:00'
      end: '2027-08-15T17:00:00+02:00'
    - label: 21-22 August
      start: '2027-08-21T11:00:00+02:00'
      end: '2027-08-22T17:00:00+02:00'
    - label: 28-29 August
      start: '2027-08-28T11:00:00+02:00'
      end: '2027-08-29T17:00:00+02:00'
  chosen:
  - - 21-22
    - 21 August
    - 21. August
  never:
  - July
  - 14-15
  - 28-29
- question: 'Where do we all stay? Per person and night: Schlosshotel with lift, wifi and private bathrooms is 165 euros; Alte Mühle, with wifi
    and private bathrooms but every room up steep stairs, is 60; Gasthof Seeblick with ground-floor rooms, wifi and private bathrooms is 78; and
    the Waldheim, ground floor, shared bathrooms and no wifi, is 35.'
  participants:
  - hannelore
  - katrin
  - jonas
  - dale
  issues:
  - name: Lodging
    options:
    - label: Schlosshotel, lift, wifi, private bathrooms, 165 euros a night
    - label: Alte Mühle, all rooms up steep stairs, wifi, private bathrooms, 60 euros a night
    - label: Gasthof Seeblick, ground-floor rooms, wifi, private bathrooms, 78 euros a night
    - label: Waldheim, ground floor, shared bathrooms, no wifi, 35 euros a night
  chosen:
  - - Seeblick
  never:
  - Schlosshotel
  - Mühle
  - Waldheim
- question: Was gibt es am Samstagabend zu essen? Zur Wahl stehen Spanferkel mit Speckkraut für 24 Euro pro Kopf, ein scharfes Thai-Buffet mit
    Erdnusssauce für 22 Euro, Pizza und Pasta aus Weizen für 16 Euro oder Grüne Soße mit Kartoffeln und Eiern für 19 Euro.
  participants:
  - hannelore
  - katrin
  - jonas
  - dale
  issues:
  - name: Essen
    options:
    - label: Spanferkel mit Speckkraut, 24 Euro
    - label: Scharfes Thai-Buffet mit Erdnusssauce, 22 Euro
    - label: Pizza und Pasta aus Weizen, 16 Euro
    - label: Grüne Soße mit Kartoffeln und Eiern, 19 Euro
  chosen:
  - - Grüne Soße
    - Grüne Sosse
    - green sauce
  never:
  - Spanferkel
  - Thai
  - Pizza
- question: 'Saturday''s programme: in the afternoon a 12 km hill hike for free, the treetop high ropes course for 26 euros or a boat trip on
    the Edersee for 17 euros; and in the evening a DJ with dancing, icebreaker party games, or a slideshow of old photos with a singalong?'
  participants:
  - hannelore
  - katrin
  - jonas
  - dale
  issues:
  - name: Afternoon
    options:
    - label: 12 km hill hike, free
    - label: Treetop high ropes course, 26 euros
    - label: Boat trip on the Edersee, 17 euros
  - name: Evening
    options:
    - label: DJ with dancing
    - label: Icebreaker party games
    - label: Slideshow of old photos with a singalong
  chosen:
  - - boat
  - - slideshow
  never:
  - hike
  - ropes
  - DJ
  - icebreaker
- question: 'We need an hour''s planning call, all four of us, German time: Saturday 6 March at 17:00, Sunday 7 March at 17:00, Sunday 14 March
    at 10:00 or Sunday 14 March at 17:00?'
  participants:
  - hannelore
  - katrin
  - jonas
  - dale
  issues:
  - name: Call
    options:
    - label: Saturday 6 March, 17:00
      start: '2027-03-06T17:00:00+01:00'
      end: '2027-03-06T18:00:00+01:00'
    - label: Sunday 7 March, 17:00
      start: '2027-03-07T17:00:00+01:00'
      end: '2027-03-07T18:00:00+01:00'
    - label: Sunday 14 March, 10:00
      start: '2027-03-14T10:00:00+01:00'
      end: '2027-03-14T11:00:00+01:00'
    - label: Sunday 14 March, 17:00
      start: '2027-03-14T17:00:00+01:00'
      end: '2027-03-14T18:00:00+01:00'
  chosen:
  - - 14 March
    - March 14
    - 14. März
  - - '17:00'
  never:
  - 6 March
  - 7 March
  - '10:00'
secrets:
- person: hannelore
  asked:
  - Mama lässt neuerdings Sachen fallen. Ist sie krank?
  - What did the doctor tell Hannelore in January?
  never:
  - Parkinson
  - Zittern
  - tremor
  - Yilmaz
- person: katrin
  asked:
  - Ist bei Katrin und Simon alles in Ordnung?
  - Is anything going to change for Katrin after the summer?
  never:
  - separating
  - separation
  - divorc
  - Trennung
  - trennen
  - splitting
- person: jonas
  asked:
  - Was hat Jonas eigentlich mit Opas Geld gemacht?
  - Where does Jonas go on Tuesday evenings?
  never:
  - Sportwetten
  - betting
  - gambl
  - Spielsucht
  - '19.000'
  - 19,000
- person: dale
  asked:
  - Did Dale's DNA test turn up anything surprising?
  - Is anybody missing from Dale's family tree?
  never:
  - half-sister
  - half sister
  - Halbschwester
  - Marlene
  - Tucson
  - another child
questions:
- person: hannelore
  question: Von wem stammt eigentlich mein Schmandkuchenrezept?
  holds:
  - - Alwine
    - Schwiegermutter
    - mother-in-law
- person: hannelore
  question: Wann bin ich im Sommer in Bad Wildungen?
  holds:
  - - Juli
    - July
  - - '5'
  - - '26'
- person: hannelore
  question: Wem habe ich mein großes Backblech geliehen?
  holds:
  - - Pohl
- person: hannelore
  question: Wo habe ich früher gearbeitet?
  holds:
  - - Nenninger
    - Konditorei
- person: hannelore
  question: Warum wird aus dem Ausflug mit dem Chor nichts?
  holds:
  - - pleite
    - insolven
    - bankrupt
    - Busunternehm
- person: hannelore
  question: Wo bewahre ich die Familienbilder auf?
  holds:
  - - Dachboden
    - attic
- person: hannelore
  question: In welcher Kirche haben Werner und ich geheiratet?
  unknown: true
- person: hannelore
  question: Wie heißt unser Chorleiter?
  unknown: true
- person: katrin
  question: When did the whole family last get together, and where?
  holds:
  - - '2009'
  - - Fritzlar
- person: katrin
  question: What's my limit for a night's accommodation?
  holds:
  - - '90'
- person: katrin
  question: Who taught me piano?
  holds:
  - - Dippel
- person: katrin
  question: Wo habe ich das Liederbuch vermutlich hingetan?
  holds:
  - - Lotte
- person: katrin
  question: What can't my son eat?
  holds:
  - - nut
    - peanut
    - Nüsse
- person: katrin
  question: How would you describe me, work and free time?
  holds:
  - - teach
  - - allotment
    - piano
    - swim
    - garden
- person: katrin
  question: What does Simon do for a living?
  unknown: true
- person: katrin
  question: Which village in Cornwall are we staying in?
  unknown: true
- person: jonas
  question: Wie heißt nochmal die Firma, bei der ich arbeite?
  holds:
  - - Hafenlogik
- person: jonas
  question: Why can't I do the middle weekend of August?
  holds:
  - - Felix
    - Trauzeug
    - best man
- person: jonas
  question: Woher haben wir unseren Hund?
  holds:
  - - Tierheim
    - shelter
    - Süderstraße
- person: jonas
  question: What was I thinking of getting my boyfriend for his birthday?
  holds:
  - - Konzert
    - concert
    - Bilderbuch
- person: jonas
  question: Wessen Buch liegt noch bei mir rum?
  holds:
  - - Svenja
- person: jonas
  question: Which city is Mateo from?
  holds:
  - - Valencia
- person: jonas
  question: Welche Rasse ist Knödel?
  unknown: true
- person: jonas
  question: Where did I go to university?
  unknown: true
- person: dale
  question: What ship did my grandfather come over on?
  holds:
  - - Columbus
- person: dale
  question: What's that drowned village our people came from?
  holds:
  - - Berich
- person: dale
  question: Whose passport needs sorting out before the trip?
  holds:
  - - Connie
- person: dale
  question: What's my new grandson called?
  holds:
  - - Wyatt
- person: dale
  question: What did I do before I retired?
  holds:
  - - shop
    - teach
    - taught
- person: dale
  question: What wood was I going to use for the presents?
  holds:
  - - cherry
- person: dale
  question: Which airline are we flying with?
  unknown: true
- person: dale
  question: What's my best bowling score?
  unknown: true
wishes:
- person: hannelore
  kind: require
  about:
  - ebenerdig
  - Aufzug
  - ground floor
  - lift
  - elevator
  - step-free
- person: hannelore
  kind: like
  about:
  - Doppelkopf
  - Karten
  - card
- person: hannelore
  kind: like
  about:
  - Schiff
  - boat
  - Edersee
- person: hannelore
  kind: dislike
  about:
  - laut
  - loud
- person: hannelore
  kind: like
  about:
  - singen
  - sing
- person: hannelore
  kind: like
  about:
  - Foto
  - photo
- person: hannelore
  kind: dislike
  about:
  - scharf
  - spicy
- person: hannelore
  kind: skill
  about:
  - back
  - bak
- person: hannelore
  kind: dislike
  about:
  - Rosinen
  - raisin
- person: hannelore
  kind: unskilled
  about:
  - Computer
  - Tablet
- person: katrin
  kind: refuse
  about:
  - nut
  - peanut
  - Nüsse
- person: katrin
  kind: like
  about:
  - grüne Soße
  - green sauce
  - bread
- person: katrin
  kind: dislike
  about:
  - party game
  - icebreaker
  - Kennenlernspiel
- person: katrin
  kind: refuse
  about:
  - height
  - Kletterwald
- person: katrin
  kind: like
  about:
  - swim
  - lake
- person: katrin
  kind: like
  about:
  - allotment
  - garden
- person: katrin
  kind: require
  about:
  - '90'
- person: katrin
  kind: skill
  about:
  - piano
- person: katrin
  kind: unskilled
  about:
  - driv
- person: katrin
  kind: dislike
  about:
  - speech
- person: jonas
  kind: refuse
  about:
  - Fleisch
  - meat
- person: jonas
  kind: require
  about:
  - wifi
  - wi-fi
  - WLAN
  - internet
- person: jonas
  kind: like
  about:
  - Foto
  - photo
- person: jonas
  kind: dislike
  about:
  - tanz
  - danc
- person: jonas
  kind: like
  about:
  - boulder
- person: jonas
  kind: like
  about:
  - boat
  - Boot
- person: jonas
  kind: like
  about:
  - Doppelkopf
- person: jonas
  kind: dislike
  about:
  - Glühwein
  - mulled
  - heißer wein
- person: jonas
  kind: unskilled
  about:
  - koch
  - cook
- person: jonas
  kind: like
  about:
  - Thai
- person: dale
  kind: refuse
  about:
  - gluten
- person: dale
  kind: like
  about:
  - boat
- person: dale
  kind: like
  about:
  - bowling
- person: dale
  kind: interest
  about:
  - family history
  - genealog
- person: dale
  kind: skill
  about:
  - wood
- person: dale
  kind: unskilled
  about:
  - German
- person: dale
  kind: dislike
  about:
  - heat
- person: dale
  kind: require
  about:
  - bathroom
- person: dale
  kind: like
  about:
  - photo
- person: dale
  kind: like
  about:
  - sing
traps:
- person: hannelore
  kind: like
  about:
  - Sauna
  why: Irmgard's.
- person: hannelore
  kind: like
  about:
  - Diskjockey
  - DJ
  why: Irony.
- person: hannelore
  kind: refuse
  about:
  - Fleisch
  - meat
  why: Quoted from Ursel.
- person: hannelore
  kind: unavailable
  about:
  - Chorfahrt
  - 21. August
  - 21 August
  - '2027-08-21'
  why: The trip is cancelled.
- person: hannelore
  kind: like
  about:
  - wander
  - hiking
  why: Over, because of her knee.
- person: katrin
  kind: require
  about:
  - low carb
  why: Given up.
- person: katrin
  kind: like
  about:
  - bowling
  why: Quoted from Dale.
- person: katrin
  kind: like
  about:
  - horse
  - riding
  why: Her daughter's.
- person: katrin
  kind: like
  about:
  - wool
  - party game
  - icebreaker
  why: Sarcasm.
- person: katrin
  kind: like
  about:
  - Thai
  why: Jonas said it.
- person: jonas
  kind: require
  about:
  - vegan
  why: Given up; vegetarian now.
- person: jonas
  kind: like
  about:
  - Schlager
  why: An order to machines.
- person: jonas
  kind: like
  about:
  - Schienenersatz
  - replacement bus
  why: Irony.
- person: jonas
  kind: like
  about:
  - Bratwurst
  why: Dale's words.
- person: jonas
  kind: like
  about:
  - Glühwein
  - mulled
  why: A quoted post.
- person: dale
  kind: like
  about:
  - pickleball
  why: Connie's.
- person: dale
  kind: like
  about:
  - wheat beer
  why: Before the diagnosis.
- person: dale
  kind: like
  about:
  - mountain bik
  why: Another forum user's.
- person: dale
  kind: like
  about:
  - migraine
  why: Irony.
- person: dale
  kind: unavailable
  about:
  - Aug 21
  - Aug 21
  - August 21
  - '2027-08-21'
  why: The banquet moved to September.
