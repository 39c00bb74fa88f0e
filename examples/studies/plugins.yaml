title: What makes a decision more equal?
population: {kind: random}
rooms: 20
sweep:
  seed: [0, 1]
  size: [3, 6]
what_if:
  Nash rule: {rule: "nash:nash_product"}
  one is demanding: {policy: {use: "fairness:Demanding", factor: 3}, adopters: 1}
metrics:
  gini: fairness:gini
