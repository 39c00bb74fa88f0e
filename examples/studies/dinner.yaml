title: Ten thousand twins go out for dinner
population:
  {kind: invented, people: 10000, things: [sushi, pizza, curry, burgers, salad, fish, cheese, spicy food]}
rooms: 100
baseline:
  question: Where do we eat?
  lists: [{name: dinner, options: [Sushi, Pizza, Curry, Burgers, Salad]}]
what_if:
  one exaggerates: {liar: exaggerate}
