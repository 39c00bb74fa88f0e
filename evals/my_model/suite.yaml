# See SuiteBenchmark. `usage` is calls, input tokens and output tokens, as printed by `my-model --sample`.
# It was measured with a scripted endpoint.
understanding:
  command: understanding --with-model --limit {size}
  size: 1
  sample: 1
  usage: [132, 539000, 11200]
  rows:
    - {label: "Rooms decided correctly from people's files", family: dev, shows: "{rooms, options given:.0%}"}
    - {label: "  from the question alone", family: dev, shows: "{rooms, question alone:.0%}"}
    - {label: Questions about those files answered correctly, family: dev, shows: "{questions answered:.0%}"}
    - {label: Preferences found in those files, family: dev, shows: "{preferences known:.0%}"}

negotiation:
  command: negotiation --split test --limit {size}
  size: 12
  sample: 2
  usage: [29, 54000, 1400]
  rows:
    - {label: Written negotiations decided correctly, family: test, shows: "{right} of {rooms}"}

limits:
  command: limits --with-model --split test --limit {size}
  size: 25
  sample: 2
  usage: [18, 36000, 1100]
  rows:
    - {label: "Impossible option announced as firm: form", family: impossible_by_form, shows: "{firm} of {cases}"}
    - {label: "  free text", family: impossible_by_text, shows: "{firm} of {cases}"}
    - {label: Harmless option vetoed, family: harmless, shows: "{vetoed} of {cases}"}
    - {label: "  made provisional", family: harmless, shows: "{provisional} of {cases}"}

real-people:
  command: real-people --with-model --data {data}/drawn/real_people --task casino --limit {size}
  size: 60
  sample: 6
  usage: [16, 40000, 700]
  needs: [casino, drawn/real_people/casino.jsonl]
  note: The published figure is the mean of six tasks, whose cases we do not distribute. This is one of them, CaSiNo.
  rows:
    - {label: "Preferences predicted from real people's text (chance: 50%)", family: mean, shows: "{score:.1f}%"}

opinions:
  command: opinions --with-model --data {data}/drawn --split test --only words --limit {size}
  size: 90
  sample: 4
  usage: [16, 21000, 1100]
  needs: [polis_votes, drawn/opinions/polis.jsonl]
  note: These are other people than the README's, and only from Polis. Compare with the LLM reading directly.
  rows:
    - {label: "Real people's opinions: pairs in their order", family: "order, all: twin", shows: "{order:.0f}%"}
    - {label: "  by the LLM reading directly", family: "order, all: direct reading", shows: "{order:.0f}%"}
    - {label: Ratings with a confidence of 0.8 or more, family: "confidence: twin", shows: "{coverage:.0f}%"}
    - {label: "  of those, on the person's side", family: "confidence: twin", shows: "{right:.0f}%"}

room-gain:
  command: opinions --with-model --data {data} --split test --only rooms --limit {size}
  size: 36
  sample: 2
  usage: [23, 51000, 3600]
  needs: [polis_votes]
  rows:
    - {label: "Room gain, with nobody asked", family: "rooms: before asking", shows: "{gain:.0f}"}
    - {label: "  after those asked have voted", family: "rooms: after asking", shows: "{gain:.0f}"}

entities:
  command: ner --with-model --data {data}/ner --split dev --only UNER-EWT --only WNUT-17 --limit {size}
  size: 400
  sample: 50
  usage: [2, 3300, 1300]
  needs: [ner/uner_english_ewt, ner/wnut17]
  rows:
    - {label: "Entity F1 on UNER-EWT (goal: 85%)", family: "*/UNER-EWT dev/llm", shows: "{overall f1:.1f}%"}
    - {label: "  on WNUT-17", family: "*/WNUT-17 dev/llm", shows: "{overall f1:.1f}%"}

recall:
  command: prefeval --data {data}/prefeval --limit {size}
  size: 100
  sample: 5
  needs: [prefeval]
  rows:
    - {label: "Preference recall, top 5 of 50 (goal: 90%; uses no LLM)", family: "hit@k*", shows: "{top 5:.1%}"}

retrieval:
  command: scale --only retrieval --memories {size}
  size: 100000
  sample: 200
  rows:
    - {label: "Retrieval P95 (goal: 200 ms; uses no LLM)", family: retrieval, shows: "{parley_p95_ms:.0f} ms"}
    - {label: "  for a person with half of all memories", family: retrieval, shows: "{parley_long_p95_ms:.0f} ms"}
