title: When does a debate beat a poll?
population: {kind: tasks, family: unlisted}
rooms: 40
baseline: {mode: poll}
what_if:
  debate: {mode: debate}
sweep:
  population.family: [hidden_profile, unlisted, trade, control]
