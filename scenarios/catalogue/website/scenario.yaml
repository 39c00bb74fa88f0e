# Also the sample project of a new server. So it has only typed entries, which no LLM has to read, and no dates.
title: A studio's website
summary: Three colleagues, three things to build first, and one budget that its owner keeps quiet about.
now: 2026-06-01T09:00:00+01:00
project:
  id: website
  title: The studio's website
  description: We are a small design studio, and are building our own website. It should bring us new clients.
people:
  - id: nadia
    name: Nadia
    ask: What do you like?
    names: [shop]
    entries:
      - value: {type: preference, subject: shop, score: 1}
        audience: group
        wording: I want the shop, because people keep asking to buy our prints.
      - value: {type: preference, subject: portfolio, score: 0.6}
      - value: {type: preference, subject: blog, score: -0.6}
        audience: group
        wording: I do not like the blog, because nobody kept up our last one.
      - value: {type: skill, name: design, level: expert}
  - id: felix
    name: Felix
    ask: What do you think of the blog?
    names: [blog]
    entries:
      - value: {type: preference, subject: blog, score: 1}
        audience: group
        wording: I want the blog, because that is how new clients find us.
      - value: {type: preference, subject: portfolio, score: 0.6}
      - value: {type: price_limit, amount: "120", currency: EUR, per: person}
      - value: {type: skill, name: programming, level: expert}
  - id: wren
    name: Wren
    ask: What are you good at?
    names: [writing]
    entries:
      - value: {type: preference, subject: portfolio, score: 1}
        audience: group
        wording: I want the portfolio, because clients ask to see our work first.
      - value: {type: preference, subject: shop, score: 0.6}
      - value: {type: preference, subject: blog, score: 0.6}
      - value: {type: skill, name: writing, level: expert}
room:
  question: "What do we build first: shop (€280 per person), blog (€40 per person) or portfolio (€90 per person)?"
expect:
  chosen: [portfolio]
  private: ["120 EUR", "€120"]
