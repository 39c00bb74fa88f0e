# Invented everyday messages. `|` separates alternatives, and {name} stands for one of `words`.
# Some are tastes or merely sound like constraints. None is a lasting hard constraint of its author.
topics:
  - >-
    just got out of a {n} minute meeting about the {work} | {who} wants the {work} by {day}, {reaction} | did you ever hear back about the {work}?
    | I think the {work} went {well} in the end | apparently {who} is moving to the {town} office in {month} | still staring at this {work}
    | {who} replied to all again and now {n} people are arguing about the {work} | how did it go with {who} {past}?
    | I can't believe they redid the whole {work} without telling {who} | they've put {who} in charge of the {work}, which should be {quality}
    | the printer ate the {work} {past} | you should ask {who} to look over the {work} first | leaving the office now, should be back by {time}
  - >-
    made {dish} {past} and it turned out {quality} | what are you having {soon}? | there's leftover {dish} in the fridge if anyone wants it
    | can you pick up {grocery} and {grocery} on the way | we're out of {grocery} again | {who} sent me a recipe for {dish} with {grocery} in it
    | the new place by the {place} does {dish} for £{n} | how long does {dish} keep? | give it {n} minutes and then add the {grocery}
    | I love {dish} | burnt the {dish}, {reaction} | {who} had three helpings of {dish} {past} | they had no {grocery} so I got {grocery}
    | couldn't eat another bite after that {dish} | is the {grocery} from {day} still ok do you think
  - >-
    the {time} to {town} is running {n} minutes late | stuck outside {town}, {reaction} | where are you? I'm by the {place}
    | on my way, just passing the {place} | they've dug up the road by the {place} again | {who} says the traffic into {town} is {quality}
    | left my {thing} on the bus {past} | text me when you get to {town} | parked behind the {place} | be there in {n}
    | a man on this train has been talking about his {thing} since {town} | is it quicker through {town} or {town}? | can't see you, which entrance?
  - >-
    the {fixture} is making that noise again | someone is coming to look at the {fixture} {soon} | has anyone seen my {thing}?
    | try the {room}, under the {thing} | found the {thing}, it was in the {room} all along | {who} paid £{n}0 to get their {fixture} fixed
    | finally cleared out the {room} {past} | thinking of painting the {room} {colour} | the {colour} {thing} arrived and it looks {quality}
    | could I borrow your {thing} {soon} | I watched {n} minutes of videos about the {fixture} and I'm none the wiser | your parcel is with {who}
  - >-
    have you seen the {show} about {subject}? | finished that {show} {past}, the ending was {quality} | no spoilers, I'm only {n} minutes in
    | {who} keeps going on about a {show} set in {town} | I never knew there was so much to say about {subject} | I really like anything about {subject}
    | fell asleep halfway through the {show} | the detective looks exactly like {who} | can't stop thinking about that {show}
    | the reviews said it was {quality} but {who} found it {quality} | https://example.org/watch/{n}{n}{n} | what was that {show} you mentioned {past}
  - >-
    bumped into {who} at the {place} {past} | did you know {who} and {who} are moving to {town}? | {who} says hello | how is {who} getting on
    | it's {who}'s birthday {soon}, shall we get a {colour} {thing}? | {who} has taken up {sport}, {reaction} | {who}'s baby is due in {month}
    | had a long call with {who} about {subject} | {who} can't make it {soon}, something about the {fixture} | {who}'s interview went {well}
    | remember when {who} dropped the {thing} in the river at {town} | {who} has given up {grocery} apparently | not heard from {who} since {month}
  - >-
    anyone fancy {sport} {soon}? | {sport} went {well} {past} | {town} were {quality} in the second half | how did {town} lose that
    | did {n} minutes of {sport} and then ate {dish} | meet at the {place} at {time}? | {who} turned up to {sport} with a {colour} {thing}
    | it's {weather} here | supposed to be {weather} {soon} | shall I ask {who} along | the referee was {quality} | {time} is good, see you there
  - >-
    made it to {town}, it's {weather} | our room looks out over the {place} | {who} went to {town} in {month} and said it was {quality}
    | don't forget the {thing} | we found a tiny museum about {subject} | send photos of the {place}! | tickets to {town} were £{n} {past}
    | walked from the {place} to the {place} and got lost twice | the dog ran off with {who}'s {thing} | can't wait for {town}
    | {town} has changed so much, the old {place} is flats now | brought you back a {thing} from {town} | what's {town} like in {month}?
words:
  reply: >-
    ok | haha | yes | no way | 😂 | 👍 | thanks! | oh no | will do | sounds good | really? | same | lol | nice one | not yet | good luck | ❤️
    | what happened | fair enough | no idea | wow | of course | hang on | sorry, only just saw this | nope | typical {who} | ask {who}
    | that's {quality} | how {quality} | {reaction} | maybe {soon} | <Media omitted> | <Media omitted>
  opening: oh | btw | so | ha, | right, | also | well | ok so | honestly | guess what, | ugh | hey | anyway | wait
  ending: 😂 | x | lol | 🙈 | haha | 🙂 | 🤞 | xx | 😅
  reaction: what a day | unbelievable | send help | who knew | classic | never again | go figure | long story | don't ask | here we go
  who: Mum | Dad | Priya | Callum | Noor | Gareth | Ines | Femi | Hattie | Marek | Josie | Tariq | Bea | Owen | Yuki | Lorna | Stefan | Dee | Kofi | Gran
  town: Leeds | York | Bristol | Whitby | Cardiff | Derby | Glasgow | Bath | Hull | Norwich | Brighton | Durham | Exeter | Chester | Dundee | Oxford
  place: station | library | market | canal | post office | park | cinema | bakery | town hall | garage | school | bridge | chemist | harbour | castle
  work: report | rota | tender | slide deck | audit | newsletter | contract | forecast | website | handover | survey | invoice | launch | budget
  dish: >-
    lasagne | dal | risotto | leek pie | pancakes | ramen | shakshuka | crumble | falafel | gnocchi | flapjacks | paella | stew | dumplings | tacos
  grocery: milk | onions | rice | lemons | butter | coffee | basil | flour | spinach | yoghurt | garlic | oats | carrots | honey | bread | cheddar
  thing: >-
    charger | umbrella | scarf | drill | rucksack | lamp | notebook | jacket | speaker | flask | camera | blanket | torch | mug | wallet | hat | radio
  fixture: boiler | dishwasher | router | gutter | shower | freezer | doorbell | radiator | washing machine | fence | oven | smoke alarm
  room: kitchen | loft | shed | hall | spare room | bathroom | porch | living room | cellar
  colour: green | navy | mustard | grey | red | cream | orange | teal | pink
  show: documentary | series | film | podcast | thriller | comedy | play | drama
  subject: >-
    volcanoes | the Romans | art forgery | octopuses | chess | the moon landings | lighthouses | jazz | spies | old maps | shipwrecks | glaciers
  sport: badminton | running | yoga | tennis | bowling | cycling | darts | football | rowing | table tennis
  quality: brilliant | awful | odd | lovely | hilarious | a bit much | not bad | chaotic | amazing | grim | surprisingly good | dull | ridiculous
  well: really well | badly | fine | better than expected | sideways | about as you'd expect | ok
  weather: pouring | boiling | freezing | foggy | gorgeous | blowing a gale | drizzling | sunny
  past: yesterday | last night | this morning | last week | on {day} | earlier | at the weekend | the other day
  soon: tomorrow | tonight | on {day} | next week | later | this weekend | after lunch
  day: Monday | Tuesday | Wednesday | Thursday | Friday | Saturday | Sunday
  month: January | February | March | April | May | June | July | August | September | October | November | December
  time: "8:{n} | 10:{n} | 12:{n} | 17:{n} | 18:30 | 19:00 | 7pm | 6.15"
  "n": 10 | 12 | 14 | 15 | 18 | 20 | 23 | 25 | 30 | 35 | 37 | 40 | 45 | 50 | 55
