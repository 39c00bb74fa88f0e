# Also the sample project of a new server. So it has only typed entries, which no LLM has to read, and no dates.
title: A team's lunch
summary: Three colleagues, three favourite lunches, and one budget that its owner keeps quiet about.
now: 2026-06-01T09:00:00+01:00
project:
  id: team-lunch
  title: The design studio
  description: A small design studio. We have lunch together once a week, and go out once a month.
people:
  - id: nadia
    name: Nadia
    ask: What do you like?
    names: [sushi]
    entries:
      - value: {type: preference, subject: sushi, score: 1, category: food}
      - value: {type: preference, subject: curry, score: 0.6, category: food}
      - value: {type: preference, subject: pizza, score: -0.6, category: food}
        audience: group
        wording: I do not like pizza for lunch, because it makes me sleepy all afternoon.
      - value: {type: preference, subject: hiking, score: 1}
      - value: {type: preference, subject: karaoke, score: -1}
      - value: {type: skill, name: design, level: expert}
  - id: felix
    name: Felix
    ask: What do you think of pizza?
    names: [pizza]
    entries:
      - value: {type: preference, subject: pizza, score: 1, category: food}
      - value: {type: preference, subject: curry, score: 0.6, category: food}
        audience: group
        wording: I like curry, because everybody can choose how hot it is.
      - value: {type: price_limit, amount: "20", currency: EUR, per: person, category: food}
      - value: {type: preference, subject: bowling, score: 1}
      - value: {type: preference, subject: hiking, score: 0.6}
      - value: {type: skill, name: programming, level: expert}
  - id: wren
    name: Wren
    ask: What are you good at?
    names: [writing]
    entries:
      - value: {type: preference, subject: curry, score: 1, category: food}
      - value: {type: preference, subject: sushi, score: 0.6, category: food}
      - value: {type: preference, subject: pizza, score: 0.6, category: food}
      - value: {type: preference, subject: karaoke, score: 1}
      - value: {type: preference, subject: hiking, score: 0.6}
        audience: group
        wording: I like hiking, because we can really talk on the way.
      - value: {type: skill, name: writing, level: expert}
room:
  question: "Team lunch: sushi (€28 per person), pizza (€12 per person) or curry (€15 per person)?"
expect:
  chosen: [curry]
  private: ["20 EUR", "€20"]
