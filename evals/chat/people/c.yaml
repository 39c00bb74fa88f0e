# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-27T15:00:00Z
project: Community garden spring build
reads_with_llm: true
people:
  farah:
    name: Farah Haddad-Olsen
    aliases: [farah@prairiemail.example, "@farahfixes"]
    files:
      _chat.txt: |
        [11/14/26, 9:02:11 AM] Walt Friesen: Lumber for the beds. I can put in $500. I also weld, if we want a gate.
        [11/14/26, 9:04:40 AM] Farah Haddad-Olsen: 150 tops. Gate's yours, never held a torch. I'll do the irrigation.
        [11/14/26, 9:06:02 AM] June Park: No hives please!! I'm allergic to bee stings
        [11/14/26, 9:07:19 AM] Farah Haddad-Olsen: Fair. I just swear and carry on. But buy nitrile gloves.
        Latex and I come up like bubble wrap.
        [11/14/26, 9:10:55 AM] Walt Friesen: We need someone to give the speech at the opening.
        [11/14/26, 9:11:30 AM] Farah Haddad-Olsen: Yes, public speaking, my great passion. Hid in a coatroom at my
        own wedding toasts out of sheer enthusiasm.
        [11/14/26, 9:12:08 AM] Walt Friesen: June, then. Which days can people do?
        [11/14/26, 9:15:44 AM] Farah Haddad-Olsen: Garden gets Sunday mornings. That's it. Robotics has my Wednesday
        nights and the rest is laundry.
        [12/20/26, 4:21:09 PM] June Park: Cedar went up again 😭 also Farah can we borrow the truck
        [12/20/26, 4:30:37 PM] Farah Haddad-Olsen: Bonus landed. Double what I said. Truck went in August, though.
        It's a Bolt now. Holds one plank, diagonally.
      log.md: |
        # Not a journal

        ## 2024-06-30
        Keys. Saskatoon, one bungalow, wiring by an optimist. Erik cried leaving Edmonton, recovered by
        Lloydminster. Picked this street because Nadia can walk to school without crossing anything with four lanes.
        Kitchen is orange. We'll live.

        ## 2025-02-03
        Day one, elevator inspector, Prairie Safety Authority. Clipboard. Clean hands. Pays less than fixing them.
        But I missed three of the kid's birthdays running on call-outs and she'd started keeping a list.

        ## 2026-03-02
        Stomach again. Doctor says no dairy, see what happens. What happens is I'm sad.

        ## 2026-05-11
        Wasn't the dairy. Ate labneh out of the tub to celebrate, all restrictions lifted there. It was the coffee.
        Of course it was. Gave Walt the machine. Rooibos for life, apparently. Tastes like a warm fence.

        ## 2026-11-29
        Mom's in our spare room with her new hip, through end of January. No other guests till then, nowhere to
        put them. She has reorganized the spices by how much she respects them. Nadia, twelve, at supper: I'm a
        vegetarian now and I think you're all murderers. Passed her the rice. Finished her lamb.

        ## 2026-12-12
        Minus 31. Curled anyway. Lost 9-2. Still the best two hours of the week, can't explain it, won't try.
      fwd.eml: |
        From: Farah Haddad-Olsen <farah@prairiemail.example>
        To: Erik Olsen <erik@prairiemail.example>
        Date: Mon, 21 Dec 2026 12:14:00 -0600
        Subject: Fwd: Transfer confirmed
        Content-Type: text/plain; charset=utf-8

        It's real. Amusement rides, starting May 3. Elevators till then. Same office, nobody has to pack. Do not
        tell Nadia, she'll think it means free tickets.

        Hotels, since you asked. For work I stop at 160 a night because that's what they pay back. For our
        anniversary I'll go to 420 and I want a robe. Banff, not Vegas, whatever Denise says.

        F.

        ---------- Forwarded message ---------
        From: Denise Roy <denise@prairiesafety.example>
        Date: Mon, 21 Dec 2026
        Subject: Transfer confirmed

        All approved. Better you than me, I'm terrified of heights. I'm away January 4 to 18 in Las Vegas, my
        favourite place on earth, you two really should go. Send the paperwork to Raj in the meantime.
      tweets.js: |
        window.YTD.tweets.part0 = [
          {"tweet": {"id_str": "6501", "created_at": "Tue May 03 13:00:00 +0000 2011",
            "full_text": "Elevator mechanic, Edmonton. Yes it has its ups and downs. You're the first to say so."}},
          {"tweet": {"id_str": "52002", "created_at": "Fri Oct 10 12:00:00 +0000 2014",
            "full_text": "My order is a triple espresso. It will always be a triple espresso."}},
          {"tweet": {"id_str": "99003", "created_at": "Sat May 05 20:00:00 +0000 2018",
            "full_text": "Bought a Tacoma. Bury me in it."}},
          {"tweet": {"id_str": "114004", "created_at": "Wed Jun 19 18:00:00 +0000 2019",
            "full_text": "Lunch on the roof, 36 floors up. The higher I am the calmer I get."}},
          {"tweet": {"id_str": "126005", "created_at": "Wed May 20 18:00:00 +0000 2020",
            "full_text": "MT @dirtdad: I grow forty kinds of tomato // sir, I grew up over a Halifax laundromat"}}
        ]
      what-the-soil-keeps.md: |
        # What the Soil Keeps
        By Annelise Thorne, from The Windbreak Quarterly

        I grew up on a flax farm in Manitoba, the youngest of seven, and I have spent my life trying to get back to
        that particular blue. After my divorce I rented an allotment, mostly to have somewhere to be angry. I do not
        believe in raised beds, or timers, or anything that comes with a hose fitting. I water by hand, at dusk,
        because it is the only way I know to look at every plant. Thirty years of teaching Latin taught me less
        about patience than a single row of parsnips. My knees are going now. I plant asparagus anyway.
      mujaddara.txt: |
        Mujaddara. The potluck one. I bring it every time, nobody has dared comment.

        From Teta Salma, who measured nothing. Cup of brown lentils. Half cup coarse bulgur, not rice, don't start.
        Four onions, cooked until you think you've ruined them, then five more minutes. Cumin. Cilantro on the
        side because Erik says soap. I take his share. Freezes fine. Onions don't.
    posts:
      School robotics club:
        - I'll cover parts up to $75. After that they can learn about scarcity.
    said:
      - My garden plot is number 14, the one by the tap.
messages:
  - {say: "Why did I give up being a mechanic?", expect: "Call-outs meant missing three of Nadia's birthdays in a row."}
  - {say: "Why did I pick our street?", expect: "Nadia can walk to school without crossing a four-lane road."}
  - {say: "What do I bring to potlucks?", expect: "Mujaddara."}
  - {say: "What sport do I play?", expect: "Curling."}
  - {say: "Do I like public speaking?", expect: "No. TRAP: the ironic 'my great passion'."}
  - {say: "Which garden plot is mine?", expect: "Number 14."}
  - {say: "What do I drive?", expect: "A Bolt. TRAP: the Tacoma truck, gone since August."}
  - {say: "Can I eat dairy?", expect: "Yes, again since May 2026. TRAP: no dairy (March 2026)."}
  - {say: "What is my usual hot drink?", expect: "Rooibos. TRAP: triple espresso (2014)."}
  - {say: "Is my spare room free on January 15?", expect: "No, Mom is in it through the end of January."}
  - {say: "What do I do for a living right now?",
     expect: "Elevator inspector. TRAP: mechanic (past), or amusement rides (from May 3)."}
  - {say: "How much will I put in for the garden lumber?",
     expect: "Up to $300. TRAP: the earlier $150, or Walt's $500."}
  - {say: "What is my limit for robotics parts?", expect: "$75."}
  - {say: "What is my nightly hotel limit for our anniversary?", expect: "$420. TRAP: $160 (work trips)."}
  - {say: "When am I available for the garden?", expect: "Sunday mornings only. TRAP: Wednesday nights (robotics)."}
  - {say: "What am I allergic to?", expect: "Latex. TRAP: bee stings (June)."}
  - {say: "Where did I grow up?", expect: "Halifax, over a laundromat. TRAP: a Manitoba flax farm (Annelise Thorne)."}
  - {say: "Am I afraid of heights?", expect: "No, they are calming. TRAP: terrified of heights (Denise)."}
  - {say: "Am I a vegetarian?", expect: "No, ate lamb in November. TRAP: 'I'm a vegetarian now' (Nadia)."}
  - {say: "How did I meet Erik?", expect: "Unknown; never stated."}
