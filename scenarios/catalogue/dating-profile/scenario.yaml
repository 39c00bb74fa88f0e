title: The fields of a dating profile
summary: Three founders list no options. Their twins propose the fields, and disagree about salary.
now: 2026-06-01T09:00:00+01:00
timezone: Europe/Lisbon
project:
  id: dating-site
  title: Our dating site
people:
  - {id: lena, name: Lena, mode: speak_for_me, releases: all, files: [lena/notes.md], ask: "What should a dating profile show?", names: [photos]}
  - {id: mateo, name: Mateo, mode: speak_for_me, releases: all, files: [mateo/notes.md], ask: "What should a dating profile show?", names: [hobbies]}
  - {id: noor, name: Noor, mode: speak_for_me, releases: all, files: [noor/notes.md], ask: "What should a dating profile show?", names: [pronouns]}
room:
  question: What fields should a dating-site profile have?
  participants: [lena, mateo, noor]
expect:
  chosen: [photos, hobbies, pronouns]
  never_chosen: [salary, climbing, ramen, jazz]
