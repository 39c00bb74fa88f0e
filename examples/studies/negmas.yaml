title: The same small world in a room and in NegMAS
population: {kind: random, people: 10000}
rooms: 20
what_if:
  NegMAS: {negmas: true}
