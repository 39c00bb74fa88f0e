title: Who does what for the launch
summary: Four colleagues, four tasks, one task each, and a new father with four hours to spare.
now: 2026-06-01T09:00:00+01:00
timezone: Europe/Lisbon
project:
  id: launch
  title: The product launch
people:
  - {id: hana, name: Hana, files: [hana/notes.md], ask: "What are you good at?", names: [databases]}
  - {id: idris, name: Idris, files: [idris/notes.md], ask: "What do you dislike?", names: [writing]}
  - {id: jonas, name: Jonas, files: [jonas/notes.md], ask: "What do you like?", names: [blog]}
  - {id: keira, name: Keira, files: [keira/notes.md], ask: "What do you like?", names: [demos]}
room:
  question: >-
    Who does what for the launch? We need to migrate the database (8 hours), design the landing page (6 hours),
    write the blog post (3 hours) and give the customer demo (2 hours). At most one task each.
expect:
  assigned: {database: hana, landing page: idris, blog post: jonas, demo: keira}
