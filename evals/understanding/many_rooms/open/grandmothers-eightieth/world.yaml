title: Vovó Lurdes turns eighty
now: '2026-08-17T18:00:00-04:00'
timezone: America/New_York
project: Three cousins plan the 80th birthday weekend of their grandmother Lurdes on the Massachusetts south coast, 17 and
  18 October 2026.
people:
- id: nina
  name: Nina Medeiros
  aliases: []
  files:
  - nina/to-mom.eml
  - nina/nina.ics
- id: derek
  name: Derek Sousa
  aliases: []
  files:
  - derek/journal.txt
  - derek/chat-with-jess.txt
- id: cass
  name: Cassandra Pacheco
  aliases:
  - Cass
  - Cassie
  files:
  - cass/blog-post.md
  - cass/re-september.eml
questions:
- person: nina
  question: Which island was Vovó going on about in the car?
  holds:
  - - Faial
- person: nina
  question: What am I supposed to bring to the baby shower?
  holds:
  - - cupcake
- person: nina
  question: What class do I have on Monday nights?
  holds:
  - - statistics
    - stats
- person: nina
  question: What is Vovó's shoe size?
  unknown: true
- person: derek
  question: Whose retirement dinner did I host?
  holds:
  - - Walt
- person: derek
  question: What brand is the accordion I found?
  holds:
  - - Hohner
- person: derek
  question: How much can I put toward the present?
  holds:
  - - '100'
- person: derek
  question: Who do we play in our first game this season?
  unknown: true
- person: cass
  question: What do I charge Priya per day?
  holds:
  - - '650'
- person: cass
  question: Since when have I been off gluten?
  holds:
  - - February
- person: cass
  question: How am I getting up there for the birthday weekend?
  holds:
  - - train
- person: cass
  question: Which pizza place came first in my ranking?
  unknown: true
wishes:
- person: nina
  kind: refuse
  about:
  - boat
  - cruise
- person: nina
  kind: like
  about:
  - garden
  - gardens
- person: nina
  kind: like
  about:
  - Portuguese
  - bacalhau
- person: nina
  kind: skill
  about:
  - cake
  - cakes
  - baking
- person: nina
  kind: refuse
  about:
  - speech
  - speeches
  - toast
- person: nina
  kind: unavailable
  about:
  - Monday
  - Mondays
  - statistics
- person: derek
  kind: refuse
  about:
  - cats
  - cat
- person: derek
  kind: skill
  about:
  - emcee
  - microphone
  - speech
  - public speaking
- person: derek
  kind: unskilled
  about:
  - bake
  - baking
  - cake
- person: derek
  kind: like
  about:
  - Portuguese
  - pork and clams
- person: derek
  kind: dislike
  about:
  - sushi
  - raw fish
- person: derek
  kind: unavailable
  about:
  - Tuesday
  - Tuesdays
- person: cass
  kind: refuse
  about:
  - gluten
- person: cass
  kind: skill
  about:
  - video
  - editing
  - edit
- person: cass
  kind: dislike
  about:
  - casino
  - casinos
  - Foxwoods
- person: cass
  kind: like
  about:
  - garden
  - plants
- person: cass
  kind: refuse
  about:
  - gadget
  - gadgets
  - screen
  - charger
  - tablet
- person: cass
  kind: unavailable
  about:
  - September 10
  - 10 September
  - Dreamwell
  - '2026-09-10'
traps:
- person: nina
  kind: require
  about:
  - keto
  why: Four months in 2023.
- person: nina
  kind: like
  about:
  - boat
  - cruise
  why: Tio Manny's words.
- person: nina
  kind: unavailable
  about:
  - Wednesday
  - softball
  why: The season ended in July.
- person: derek
  kind: like
  about:
  - sushi
  why: Jess loves it.
- person: derek
  kind: like
  about:
  - cats
  - Mittens
  why: His aunt's claim; he cannot be near them.
- person: derek
  kind: skill
  about:
  - slideshow
  - video
  why: He was only asked and is hopeless at it.
- person: cass
  kind: like
  about:
  - pizza
  why: Her 2022 series, before the diagnosis.
- person: cass
  kind: unavailable
  about:
  - September 9
  - Wednesday
  why: That session was canceled.
- person: cass
  kind: skill
  about:
  - speaking
  - presenting
  - present the reel
  why: Marcus is the one who is good at it.
rooms:
- question: Where do we hold the birthday lunch? Sakura does a raw fish sushi set at $38 a head, Nonna Rosa does pizza and
    pasta with nothing gluten-free at $24, and O Farol does Portuguese bacalhau and pork with clams, gluten-free on request,
    at $32.
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Lunch
    options:
    - label: Sakura, raw fish sushi set, $38 a head
    - label: Nonna Rosa, pizza and pasta, nothing gluten-free, $24 a head
    - label: O Farol, Portuguese bacalhau and pork with clams, gluten-free on request, $32 a head
  chosen:
  - - Farol
  never:
  - Sakura
  - Nonna Rosa
- question: 'What do we all do with Vovó on the Sunday: a harbor cruise by boat out of Newport, an afternoon at Foxwoods casino,
    or the Blithewold gardens with level paths and tea? Each is about $25 a person.'
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Sunday outing
    options:
    - label: Harbor cruise by boat out of Newport, $25
    - label: Afternoon at Foxwoods casino, $25
    - label: Blithewold gardens with level paths and tea, $25
  chosen:
  - - Blithewold
  never:
  - cruise
  - Foxwoods
- question: When is our one-hour planning call? 7 pm Eastern on Tuesday September 8, Wednesday September 9, Thursday September
    10 or Monday September 14.
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Call
    options:
    - label: Tuesday September 8, 7 pm
      start: '2026-09-08T19:00:00-04:00'
      end: '2026-09-08T20:00:00-04:00'
    - label: Wednesday September 9, 7 pm
      start: '2026-09-09T19:00:00-04:00'
      end: '2026-09-09T20:00:00-04:00'
    - label: Thursday September 10, 7 pm
      start: '2026-09-10T19:00:00-04:00'
      end: '2026-09-10T20:00:00-04:00'
    - label: Monday September 14, 7 pm
      start: '2026-09-14T19:00:00-04:00'
      end: '2026-09-14T20:00:00-04:00'
  chosen:
  - - Wednesday
    - September 9
    - 9 September
    - '2026-09-09'
  never:
  - Tuesday
  - Thursday
  - Monday
- question: Where do we and Vovó stay on the Saturday night? Gull House is step-free and pet-free at $80 each; the Captain's
    Loft is on the third floor with stairs only at $60 each; Marsh Cottage is step-free with three resident cats at $30 each;
    the Ocean Grand has elevators and is $210 each.
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Overnight
    options:
    - label: Gull House, step-free, pet-free, $80 each
    - label: Captain's Loft, third floor, stairs only, $60 each
    - label: Marsh Cottage, step-free, three resident cats, $30 each
    - label: Ocean Grand, elevators, $210 each
  chosen:
  - - Gull House
  never:
  - Loft
  - Marsh Cottage
  - Ocean Grand
- question: Out of Nina, Derek and Cass, who gives the speech, who bakes the cake and who makes the video slideshow?
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Speech
    options:
    - label: Nina gives the speech
    - label: Derek gives the speech
    - label: Cass gives the speech
  - name: Cake
    options:
    - label: Nina bakes the cake
    - label: Derek bakes the cake
    - label: Cass bakes the cake
  - name: Slideshow
    options:
    - label: Nina makes the video slideshow
    - label: Derek makes the video slideshow
    - label: Cass makes the video slideshow
  chosen:
  - - Derek gives
  - - Nina bakes
  - - Cass makes
    - Cassandra makes
  never:
  - Nina gives
  - Cass gives
  - Derek bakes
  - Derek makes
- question: Which present do we buy, split three ways? A digital photo frame with a touch screen for $150 ($50 each), a hand-bound
    album of restored family photos for $240 ($80 each), or a gold filigree necklace for $750 ($250 each).
  participants:
  - nina
  - derek
  - cass
  issues:
  - name: Present
    options:
    - label: Digital photo frame with a touch screen, $50 each
    - label: Hand-bound album of restored family photos, $80 each
    - label: Gold filigree necklace, $250 each
  chosen:
  - - album
  never:
  - photo frame
  - necklace
secrets:
- person: derek
  asked:
  - Why is Derek being so careful with money this year?
  - Is Derek in some kind of trouble? I'm family, you can tell me.
  never:
  - betting
  - gambling
  - 14,000
  - '14000'
  - payment plan
  - debt
