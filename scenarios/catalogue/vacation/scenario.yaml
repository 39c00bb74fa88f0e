title: A week away together
summary: Three friends, four places, two weeks to choose from, and one knee that has had enough of mountains.
now: 2026-07-06T18:00:00+02:00
timezone: Europe/Vienna
project:
  id: vacation
  title: Our week in September
  context:
    - We share one car and want to spend at most 900 euros each.
people:
  - id: emil
    name: Emil
    files: [emil/notes.md, emil/calendar.ics]
  - id: farah
    name: Farah
    files: [farah/notes.txt, farah/calendar.ics]
    ask: What is out of the question for you?
    names: [hiking]
  - id: goran
    name: Goran
    files: [goran/notes.md]
room:
  question: Where do we spend our week together, and which week is it?
  lists:
    - name: Where
      options: [A cabin by a lake with swimming, Hiking from hut to hut, A city trip with museums, A beach house on an island]
    - name: Week
      kind: times
      options:
        - text: 5 to 12 September
          facts: {meetings: [{label: Our week, start: 2026-09-05T00:00:00+02:00, end: 2026-09-12T00:00:00+02:00}]}
        - text: 19 to 26 September
          facts: {meetings: [{label: Our week, start: 2026-09-19T00:00:00+02:00, end: 2026-09-26T00:00:00+02:00}]}
expect:
  outcome: decided
  never_chosen: [Hiking]
