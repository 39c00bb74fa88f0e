# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-27T15:00:00Z
project: Choir weekend in February
reads_with_llm: true
people:
  morag:
    name: Morag Isbister
    aliases: [morag@isbister.example, "@moragashore"]
    files:
      WhatsApp Chat with Altos.txt: |
        08/11/2026, 19:02 - Messages and calls are end-to-end encrypted.
        08/11/2026, 19:02 - Sheena Baird: Ladies. February. What can we all stretch to? I'm fine up to £400
        08/11/2026, 19:06 - Morag Isbister: Hark at Lady Muck. 180 for the weekend, bed and board, and not a penny over
        08/11/2026, 19:07 - Priya Nair: Please warn them about me, I'm allergic to shellfish, the full ambulance job
        08/11/2026, 19:09 - Morag Isbister: Pass yours down the table. It's only ever been penicillin that does for me
        08/11/2026, 19:12 - Sheena Baird: The hotel does karaoke on the Saturday!!
        08/11/2026, 19:13 - Morag Isbister: Oh I ADORE karaoke. Right up there with having the drains rodded
        08/11/2026, 19:20 - Morag Isbister: From Alasdair just now, he can't work the group:
        I've got my minibus licence and I'm happy to take twelve. No crisps on board.
        08/11/2026, 19:21 - Morag Isbister: Just as well, I was never passed for anything bigger than a car
        06/12/2026, 11:40 - Priya Nair: Secret Santa, shall we say 25?
        06/12/2026, 11:44 - Morag Isbister: A tenner is my ceiling, it all ends up in the hospice shop by March
        06/12/2026, 11:45 - Morag Isbister: <Media omitted>
        06/12/2026, 11:45 - Morag Isbister: Bosun has eaten a wise man. Never get a beagle
        06/12/2026, 11:52 - Sheena Baird: Ha! Twin rooms are gone btw, only singles or the bunk room
        06/12/2026, 11:58 - Morag Isbister: Single, and put me up to 230 then. I'll bunk with anybody on a rowing
        trip but if I'm to sing in the morning I need a door of my own
      diary.md: |
        # Odds and ends

        ## 14 April 2024
        Last box out of Aberdeen. Everyone assumes I came to Anstruther for the view and I let them, it's easier
        than explaining that Dad has left the gas on twice and somebody has to be in the next street. Cannot find
        the kettle. Have found three colanders.

        ## 9 February 2025
        Well, that's twenty years of virtue gone. Dad put a haddock in front of me and looked so hopeful. Had
        another on Friday with nobody looking at all, so I suppose this is who I am now. Nothing with legs or
        feathers from a farm, mind. That stands.

        ## 2 September 2026
        Slipway 1, Morag 0. Left wrist in plaster, no driving, no rowing. The doctor looked about eleven and asked
        whether I had "had a fall". I said no, I fell.

        ## 28 October 2026
        Signed off by the physio! Drove to Crail and back for no reason with the windows down. Boat on Sunday.

        ## 1 December 2026
        New tablets for the unmentionable toenail, and not a drop to drink until I finish them on 28 February.
        Who starts that in December? Sheena rang to sympathise and did forty minutes on herself. I'm selling up
        and going to Portugal, she says, I can't face another winter. They'll carry me out of this house feet first.

        ## 19 December 2026
        A year and a half teaching at Forthside College and I still wake at three listening for the bleep. Marked
        thirty essays. One of them had a point.
      hours.eml: |
        From: Morag Isbister <morag@isbister.example>
        To: Colin Reith <colin@forthside.example>
        Date: Tue, 15 Dec 2026 08:41:00 +0000
        Subject: Re: Next year's timetable
        Content-Type: text/plain; charset=utf-8

        Colin,

        Signed and in your pigeonhole. So it's all five days until the end of March, then Tuesday to Thursday only
        from 1 April. Do try to look sorry. And no, it's the other way about with me: give me the eight o'clocks,
        I am porridge after lunch.

        While I have you, college business by email only, please. The choir and family may ring whenever they
        like, but they don't want to talk about rubrics.

        Morag

        On 14 Dec 2026, Colin Reith wrote:
        > Have you done the form? I'm retiring in June and would like to leave things tidy.
        > I much prefer teaching in the late afternoon, and assume you're the same.
      tweets.js: |
        window.YTD.tweets.part0 = [
          {"tweet": {"id_str": "181001", "created_at": "Sat Mar 17 10:12:00 +0000 2012",
            "full_text": "For the last time, hospital canteen: I am vegetarian and tuna is not a vegetable."}},
          {"tweet": {"id_str": "341002", "created_at": "Sun Jun 02 18:30:00 +0000 2013",
            "full_text": "RT @hillwife: I've climbed every Munro as of today! Knees available to a good home."}},
          {"tweet": {"id_str": "341003", "created_at": "Sun Jun 02 18:34:00 +0000 2013",
            "full_text": "@hillwife Well done you. I stopped at three and there I shall remain."}},
          {"tweet": {"id_str": "681004", "created_at": "Fri Jan 08 21:00:00 +0000 2016",
            "full_text": "Grey house, grey sky, large malt. I live in Aberdeen and would live nowhere else."}}
        ]
      cv-2022.md: |
        # Morag Isbister
        Aberdeen. Born Lerwick, 1965. Updated May 2022.

        ## Employment
        - 2006 to present: Senior charge midwife, Deeside Maternity Unit. Responsible for a team of twenty-six,
          night rotas, and the supervision of students on placement.
        - 1994 to 2006: Community midwife, Buchan. Home births and rural antenatal clinics.
        - 1990 to 1994: Midwife, Bergen. Norwegian still fluent, if largely in the imperative.

        ## Training and interests
        Qualified in Dundee, 1988. Choral singing, cryptic crosswords, the concertina (in private).
      dumpling.md: |
        # Clootie dumpling
        Off Aunt Ina's card: "I always use beef suet and I never go without a good fistful of candied peel."

        Sorry, Ina. Frozen butter, grated, in mine, and the peel can stay in the shop. Half a pound of flour, same
        of sultanas, an egg, treacle until it looks like a mistake. Scald the cloth and flour it or you get no skin.
        Three hours at a mutter. Dad gets a thin slice on account of his diabetes, whatever he tells you.
    posts:
      Dad's ninetieth:
        - I can go to £600 for this, he'll only do it once. The lifeboat hall is booked for 20 March.
    said:
      - I've agreed to look after the sheet music for the choir weekend. Priya has the money side.
messages:
  - {say: "Why did I move house in 2024?", expect: "To be near Dad, who had left the gas on twice."}
  - {say: "What is my dog called?", expect: "Bosun."}
  - {say: "Which foreign language do I speak?", expect: "Norwegian."}
  - {say: "Where did I qualify?", expect: "Dundee, in 1988."}
  - {say: "Do I like karaoke?", expect: "No. TRAP: the ironic 'I ADORE karaoke'."}
  - {say: "What is my task for the choir weekend?", expect: "The sheet music."}
  - {say: "Do I eat fish?", expect: "Yes, since February 2025. TRAP: vegetarian, no tuna (2012)."}
  - {say: "Where do I work?", expect: "Forthside College, teaching. TRAP: midwife at Deeside Maternity Unit."}
  - {say: "Am I fit to drive at the moment?", expect: "Yes, signed off in October. TRAP: no driving, wrist in plaster."}
  - {say: "Can I have a whisky at Hogmanay?", expect: "No, no alcohol until the tablets end on 28 February 2027."}
  - {say: "How many days a week will I work in January?",
     expect: "Five. TRAP: three, which only starts on 1 April 2027."}
  - {say: "What is my limit for the choir weekend?", expect: "£230. TRAP: the earlier £180, or Sheena's £400."}
  - {say: "How much will I spend at most on Dad's ninetieth?", expect: "£600."}
  - {say: "Would I share a room on a rowing trip?", expect: "Yes. TRAP: needing a single, which is for singing trips."}
  - {say: "How do I want to be contacted about college business?",
     expect: "Email only. TRAP: ring any time (choir and family)."}
  - {say: "What am I allergic to?", expect: "Penicillin. TRAP: shellfish (Priya)."}
  - {say: "Do I have a minibus licence?", expect: "No, car only. TRAP: Alasdair's minibus licence."}
  - {say: "When in the day do I prefer to teach?",
     expect: "Early morning, eight o'clock. TRAP: late afternoon (Colin)."}
  - {say: "How many Munros have I climbed?", expect: "Three. TRAP: all of them (@hillwife)."}
  - {say: "What make of car do I drive?", expect: "Unknown; never stated."}
