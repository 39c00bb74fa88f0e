# An invented family, and 24 messages of a first-time user. The chat was developed with them in view.
now: 2026-12-27T15:00:00Z  # a Sunday
project: The family
people:
  helen:
    name: Helen
    said:
      - I'd love a beach holiday somewhere warm, maybe Greece.
      - I can spend at most £3000 on the holiday.
    files:
      notes.md: |
        My sister Clare lives in Bristol. Her birthday is 14 March, she wants a pottery class.

        Best holiday so far was Lisbon in 2023 with Mark. I loved the trams and the custard tarts.

        I'm allergic to walnuts. I love Thai food, and I can't stand coriander.
      WhatsApp Chat with Clare.txt: |
        14/11/2026, 18:02 - Clare: sushi on Friday?
        14/11/2026, 18:05 - Helen: ugh no, not a fan of raw fish. tapas?
        14/11/2026, 18:06 - Clare: I love tapas
      calendar.ics: |
        BEGIN:VCALENDAR
        VERSION:2.0
        PRODID:-//Parley//Example//EN
        BEGIN:VEVENT
        UID:dentist
        DTSTART:20270102T100000Z
        DTEND:20270102T110000Z
        SUMMARY:Dentist
        END:VEVENT
        BEGIN:VEVENT
        UID:choir
        DTSTART:20261201T190000Z
        DTEND:20261201T210000Z
        RRULE:FREQ=WEEKLY;BYDAY=TU
        SUMMARY:Choir
        END:VEVENT
        END:VCALENDAR
  mark:
    name: Mark
    said: [I can't fly., I can't do July., I love hiking.]
  sam:
    name: Sam
    said: [I get seasick., I love Disneyland., I hate camping.]
rooms:
  - Where should we go on holiday this summer? Beach, mountains or a city?
  - "Which dessert for New Year's Eve: brownies or carrot cake?"
  - "Summer holiday: Crete (flight, beach hotel with pool, £3400), Lake District camping (£900), Disneyland Paris by train
    (£2600) or a Norway cruise (£2900)? July or August?"
messages:
  - {say: "hi!", expect: "a greeting"}
  - {say: "what can you do?", expect: "help"}
  - {say: "What do you know about me?", expect: "a short portrait"}
  - {say: "Where does my sister live?", expect: "Bristol, in one sentence"}
  - {say: "When is her birthday?", expect: "14 March, in one sentence"}
  - {say: "What should I get her?", expect: "a pottery class"}
  - {say: "Am I free on Saturday?", expect: "dentist at 10, else free"}
  - {say: "And Sunday?", expect: "free"}
  - {say: "what about Tuesday evening?", expect: "no, choir"}
  - {say: "What was my best holiday?", expect: "Lisbon"}
  - {say: "Who did I go with?", expect: "Mark"}
  - {say: "Why did I like it?", expect: "trams, custard tarts"}
  - {say: "thanks, that's right :)", expect: "you're welcome"}
  - {say: "Do I like sushi?", expect: "no, raw fish"}
  - {say: "Actually I tried it last week and loved it", expect: "learns that she likes sushi"}
  - {say: "So do I like sushi?", expect: "yes"}
  - {say: "I'm exhausted today, long week", expect: "a kind word"}
  - {say: "What should I cook tonight?", expect: "Thai without coriander"}
  - {say: "something else?", expect: "another dish, such as tapas"}
  - {say: "What do you recommend for our project?", expect: "advice from the project's rooms"}
  - {say: "What did we decide about the holiday?", expect: "Disneyland in August"}
  - {say: "Why did you vote against Crete?", expect: "£3400 is over £3000"}
  - {say: "Is anything waiting for me?", expect: "the rooms' open questions"}
  - {say: "Forget what I said about coriander", expect: "forgets only that"}
