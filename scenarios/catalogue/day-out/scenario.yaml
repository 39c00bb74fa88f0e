title: A day out
summary: Three of four friends would pick the Planetarium. The fourth knows something that they do not.
now: 2026-06-01T09:00:00+01:00
timezone: Europe/Lisbon
project:
  id: day-out
  title: Our day out
people:
  - id: maya
    name: Maya
    files: [maya/notes.md, maya/calendar.ics]
    ask: What do you like?
    names: [planetarium]
  - id: omar
    name: Omar
    files: [omar/notes.md]
    entries:
      - value: {type: knowledge, subject: the Planetarium, text: closed for repairs until August, available: false}
    possible: {Planetarium: false}
  - id: rina
    name: Rina
    files: [rina/notes.md]
    entries:
      - value: {type: conditional, subject: Lake Azul, condition: somebody drives me}
    possible: {Lake Azul: true}
  - id: theo
    name: Theo
    files: [theo/notes.md]
    entries:
      - value: {type: offer, text: give a lift}
    ask: Which days suit you?
    names: [Saturdays]
room:
  question: "Where shall we go: the Planetarium, Lake Azul or Bowling? Saturday or Sunday?"
expect:
  chosen: [Lake, Saturday]
