# An invented team and its proposal. All of it is scripted: the planner's calls, and the answers of the twins' LLM.
goal: Plan the new website of our bicycle workshop, to be online by the middle of July, and have the plan adopted.
description: A volunteer workshop that repairs bicycles on three evenings a week. Its website is ten years old.
question: Who could look after the website once it is online?

# What each member says. Their twin objects to a proposal that has the words `against`, and cites its `is_answer`.
people:
  ana:
    - {kind: skill, object: web development, quote: "I have built small websites for years, and can keep one running.", is_answer: true}
    - {kind: like, object: static pages, quote: "I prefer static pages, because they need no security updates."}
    - {kind: like, object: online booking, quote: "I want online booking, because the queue at the door puts people off."}
    - {kind: dislike, object: tracking, quote: "I am against tracking visitors, because we would need a cookie banner.", against: analytics}
  ben:
    - {kind: skill, object: photography, quote: "I take good photographs, and have designed all our posters."}
    - {kind: like, object: real photographs, quote: "I want photographs of our own workshop, because people should recognise it."}
    - {kind: like, object: a price list, quote: "I would like a price list, because half of all calls are about prices."}
    - {kind: dislike, object: customer accounts, quote: "I dislike customer accounts, because our older visitors forget passwords.", against: customer account}
  cem:
    - {kind: skill, object: writing, quote: "I write clear texts in English and Turkish, and can update the opening hours.", is_answer: true}
    - {kind: like, object: a Turkish version, quote: "I want a Turkish version, because many neighbours read little English."}
    - {kind: like, object: walk-in hours, quote: "I want to keep one evening without bookings, because not everybody is online."}
    - {kind: dislike, object: regular articles, quote: "I do not want to write regular articles, because our last blog died in a month.", against: weekly}

title: A new website for the workshop by 15 July
# The lines that all versions have, and the facts in them.
lines:
  - Hosting and the domain cost each of us 4 EUR a month.
  - Ben takes the photographs and designs the pages from 8 to 19 June, in 12 hours.
  - Cem writes the texts in English and Turkish from 8 to 26 June, in 10 hours.
  - Ana builds and publishes the site from 22 June to 15 July, in 24 hours.
facts:
  costs:
    - {label: Hosting and domain, amount: 4, currency: EUR, per: month}
  tasks:
    - {label: Photographs and design, owner: Ben, hours: 12, first_day: "2026-06-08", last_day: "2026-06-19"}
    - {label: Texts, owner: Cem, hours: 10, first_day: "2026-06-08", last_day: "2026-06-26"}
    - {label: Build and publish, owner: Ana, hours: 24, first_day: "2026-06-22", last_day: "2026-07-15"}
versions:
  - - Five static pages with opening hours, prices and our own photographs, and with visitor analytics.
    - Repairs are booked online with a customer account. Thursday stays open to all.
    - A weekly blog gives tips on repairs.
  - - Five static pages with opening hours, prices and our own photographs.
    - Repairs are booked online with only a name and a phone number. Thursday stays open to all.
    - A short weekly newsletter gives tips on repairs.
  - - Five static pages with opening hours, prices and our own photographs.
    - Repairs are booked online with only a name and a phone number. Thursday stays open to all.
    - One page, written once, gives tips on repairs.
