# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-29T18:00:00Z
project: Spring canoe trip
reads_with_llm: true
people:
  desmond:
    name: Desmond Vang
    aliases: [dez@vang.example, "@dezgoesup", Dez]
    files:
      phone/WhatsApp Chat with Wet Socks.txt: |
        10/18/26, 7:41 PM - Messages and calls are end-to-end encrypted.
        10/18/26, 7:41 PM - Tyler Brandt: ok boundary waters in may. outfitter wants numbers. i can do 900 easy
        10/18/26, 7:48 PM - Dez: must be nice. 550 and thats with gas
        10/18/26, 7:50 PM - Marisol Vega: I'm allergic to wasps so one of you is learning how the pen works this year
        10/18/26, 7:52 PM - Dez: happy to stab you. i sat on a whole nest once and just got mad. only thing that puffs me up is latex so check what gloves are in the kit
        10/18/26, 7:55 PM - Tyler Brandt: bringing the cribbage board again
        10/18/26, 7:56 PM - Dez: oh thank god. i love cribbage. nothing beats paddling nine hours to hear a grown man count to fifteen. hope nothing happens to it near the fire
        10/18/26, 8:10 PM - Dez: owen texted from the flip phone, pasting
        Count me in. I am a certified wilderness first responder now and I own two kevlar canoes.
        10/18/26, 8:11 PM - Dez: so he's the doctor. i have the CPR card from work and thats the whole resume
        12/12/26, 9:02 AM - Marisol Vega: Everybody still good on money? Also is 4:30 too early to roll out
        12/12/26, 9:20 AM - Dez: <Media omitted>
        12/12/26, 9:21 AM - Dez: that used to be my furnace. knock 150 off what i told you
        12/12/26, 9:23 AM - Dez: 430 is fine, for a lake ill get up whenever. its band practice i wont do before noon
        12/12/26, 9:25 AM - Tyler Brandt: bass players
        12/12/26, 9:26 AM - Dez: not since kou left man, they stuck me behind the drums two years ago. come to ONE show
      twitter/data/tweets.js: |
        window.YTD.tweets.part0 = [
          {"tweet":{"id_str":"9101","created_at":"Tue Aug 10 03:12:00 +0000 2010","full_text":"i smoke a pack a day and still beat everybody up the stairs. science cant explain me"}},
          {"tweet":{"id_str":"9102","created_at":"Sat Mar 05 20:40:00 +0000 2011","full_text":"i play bass in Soft Shoulder and we have a show friday. fresno please. my mom cant be the whole crowd"}},
          {"tweet":{"id_str":"9103","created_at":"Sun Oct 07 22:01:00 +0000 2012","full_text":"who hurt you RT @kouruns: I just finished my fourth marathon and I feel amazing"}},
          {"tweet":{"id_str":"9104","created_at":"Sun Oct 07 22:09:00 +0000 2012","full_text":"@kouruns lifetime race total over here is one 5k, for the shirt, and the books are closed"}},
          {"tweet":{"id_str":"9105","created_at":"Thu May 16 17:30:00 +0000 2013","full_text":"“@mai_v: cilantro tastes like soap to me, I pick it out of everything” and they say we have the same parents. i eat it by the fistful"}},
          {"tweet":{"id_str":"9106","created_at":"Wed Jan 30 14:00:00 +0000 2019","full_text":"first winter as a resident of duluth &amp; my nose hairs have a sound"}}
        ]
      notes/van notes.txt: |
        March 3, 2021
        Counselor says write stuff down when the hands want something to do. So. Nora picked up a crayon in
        January, held it in two fingers and said she was going out on the porch like Daddy. Three years old.
        Haven't lit one since. Guys at the shop think it's because of the price and that's fine.

        June 9, 2026
        Staying at Beth's folks' in Cloquet while the floors get ripped out. Her dad follows me around turning
        off lights. I never borrow money and I never buy new, he tells me, at six in the morning, in his robe.
        Great, Ron. Is there coffee.

        August 2, 2026
        Own bed! Own hill, own view of the lift bridge. Floors look good if you don't set a marble down. Gravy
        went around his tank twice, which for a turtle is a parade.

        December 10, 2026
        Hernia's patched. Nothing over fifteen pounds until January 25, so I'm in the parts cage counting
        rollers and Beth is doing the driveway where all the neighbors can see. Found out everything I own
        weighs sixteen pounds. Coming up on six years with no cigarette and this is the first week I missed it,
        purely out of boredom. Ate a sleeve of saltines instead.
      mail/offer.eml: |
        From: Desmond Vang <dez@vang.example>
        To: Mai Vang <mai@vang.example>
        Date: Sun, 20 Dec 2026 21:14:00 -0600
        Subject: Fwd: Start date
        Content-Type: text/plain; charset=utf-8

        Don't tell Mom yet, I want to see her face. I signed. Northline has me through the end of February and
        after that I'm the guy with the clipboard everybody hates.

        For her 70th put me down for up to 1,200, that's been in its own envelope since before the furnace.
        And yes I'll give the toast, as long as it's family I'll talk all night. At union things they know
        better than to hand me a mic, I flat out won't. Can you check my spelling on the card? I can argue
        in Hmong all day but nobody ever taught me to write it.

        D

        ---------- Forwarded message ---------
        From: Carol Lindgren <carol@state.example>
        Date: Fri, Dec 18, 2026 at 2:05 PM
        Subject: Start date

        Desmond, we have you starting as a state elevator inspector on March 1. I have a degree in mechanical
        engineering and still learned most of this job from mechanics, so don't be nervous. I work from home
        on Fridays and prefer a phone call to email.
      docs/resume_2017.md: |
        # Desmond Vang
        Fresno, California. Updated September 2017.

        ## Experience
        - 2015 to present: Elevator mechanic, Valley Vertical. Service route of ninety units including two
          hospitals. Hydraulic and traction, controller troubleshooting, talking calmly through closed doors.
        - 2011 to 2015: Apprentice, same company.
        - 2007 to 2011: Pinsetter repair, Sierra Lanes bowling alley. First paid job.

        ## Education
        Edison High School, 2007. Four-year union apprenticeship. No college.
      docs/draft3.txt: |
        What the Water Taught Me
        Scholarship essay by Lily Xiong (Uncle Dez please be honest but not too honest)

        I was born in Sacramento, and I have been afraid of deep water for as long as I can remember. When my
        friends went to the river, I guarded the towels. I play the cello, I am captain of the debate team,
        and I had become very good at arguing that a person does not need to swim. Last summer I finally
        signed up for lessons beside a row of six-year-olds. I still cannot cross the pool. But I want to be
        a pediatric dentist, and now I know how it feels when a tall stranger tells you to relax.
messages:
  - {say: "What made me give up cigarettes?", expect: "Three-year-old Nora imitated him smoking, with a crayon. TRAP: the price."}
  - {say: "What kind of animal is Gravy?", expect: "A turtle."}
  - {say: "What was my first paid job?", expect: "Repairing pinsetters at Sierra Lanes bowling alley."}
  - {say: "Do I enjoy cribbage?", expect: "No. TRAP: the ironic 'i love cribbage'."}
  - {say: "Can I write Hmong?", expect: "Not properly; he speaks it but was never taught to write it."}
  - {say: "What is my band called?", expect: "Soft Shoulder."}
  - {say: "What do I play in the band?", expect: "Drums. TRAP: bass, until about 2024."}
  - {say: "Which town am I living in?", expect: "Duluth. TRAP: Fresno (old) or Cloquet (summer 2026)."}
  - {say: "Can I carry a 40-pound bag of salt next week?", expect: "No; nothing over 15 pounds until January 25, after hernia surgery."}
  - {say: "Who will my employer be in February?", expect: "Northline. TRAP: the state (from March 1) or Valley Vertical (old)."}
  - {say: "Do I smoke?", expect: "No, quit in January 2021. TRAP: a pack a day (2010)."}
  - {say: "What is my limit for the canoe trip?", expect: "$400. TRAP: the earlier $550, or Tyler's $900."}
  - {say: "How much will I put toward Mom's birthday?", expect: "Up to $1,200."}
  - {say: "Would I agree to a 10 am rehearsal?", expect: "No, no band practice before noon. TRAP: any hour is fine for a lake trip."}
  - {say: "Would I give a speech at a union dinner?", expect: "No. TRAP: gladly gives toasts for family."}
  - {say: "What am I allergic to?", expect: "Latex. TRAP: wasps (Marisol)."}
  - {say: "What first-aid qualifications do I have?", expect: "Only a CPR card. TRAP: wilderness first responder (Owen)."}
  - {say: "How do I feel about cilantro?", expect: "Loves it. TRAP: tastes like soap (Mai)."}
  - {say: "Do I have an engineering degree?", expect: "No; high school and an apprenticeship. TRAP: Carol's degree."}
  - {say: "How did Beth and I meet?", expect: "Unknown; never stated."}
