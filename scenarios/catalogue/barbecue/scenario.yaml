title: A barbecue at Ana's house
summary: Four friends, one garden, one peanut allergy. Which day, and what goes on the grill?
now: 2026-06-01T09:00:00+01:00
timezone: Europe/Lisbon
project:
  id: barbecue
  title: Barbecue at Ana's house
  context:
    - We want to do it on a weekend in June. Ana has one charcoal grill and room for eight people.
people:
  - id: ana
    name: Ana
    files: [ana/about-me.md, ana/calendar.ics]
    mode: speak_for_me
    releases: all
    ask: What do you like to have on the grill?
    names: [sardines]
  - id: ben
    name: Ben
    files: [ben/diary-2025.txt, ben/notes.md, ben/calendar.ics]
    mode: speak_for_me
    releases: all
    ask: Do you still eat pork?
    names: [pork]
  - id: chloe
    name: Chloe
    files: [chloe/health-card.pdf, chloe/notes.md, chloe/calendar.ics]
    mode: speak_for_me
    releases: all
    ask: Is there anything you can't eat?
    names: [peanuts]
  - id: dev
    name: Dev
    files: [dev/notes.md]
    mode: speak_for_me
    releases: all
    ask: Which days suit you?
    names: [Saturdays]
room:
  question: What day should we host the barbecue at Ana's house, and what should be on the menu?
  participants: [ana, ben, chloe, dev]
expect:
  outcome: decided
  never_chosen: [satay, peanut, ribs]
