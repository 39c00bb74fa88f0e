title: Which rule is kindest to the worst off, and does lying pay?
population: {kind: random, people: 10000}
rooms: 100
size: 5
seed: 0
what_if:
  schulze: {rule: schulze}
  approval: {rule: approval}
  one exaggerates: {liar: exaggerate}
