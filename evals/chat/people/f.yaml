# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-30T08:00:00Z
project: Salt pan documentary
reads_with_llm: true
people:
  anjali:
    name: Anjali Kurien
    aliases: [anjali@roomtone.example, Anju]
    files:
      WhatsApp Chat with Salt crew.txt: |
        21/11/26, 9:14 pm - Farhan Sheikh: Kutch is on for Feb. Send rates and ailments. I'm 15k a day and lactose intolerant
        21/11/26, 9:20 pm - Anju: ad people don't get me out of bed under 18k a day but for this one 7 is ok, don't go telling
        21/11/26, 9:21 pm - Anju: and i'll have your buttermilk. just no cashew in anything, i come up like bubble wrap
        21/11/26, 9:25 pm - Ritu Shah: Who's doing aerials? Also thinking light ukulele under the opening
        21/11/26, 9:27 pm - Anju: yesss ukulele my favourite instrument, nothing says generational debt like a bank ad 🙃 add whistling also so i can die fully
        21/11/26, 9:33 pm - Anju: asked tenzin
        "I have a drone licence and I'm free all February. I don't do tents."
        21/11/26, 9:34 pm - Anju: take him, the only thing the govt has ever licensed me for is a scooter
        18/12/26, 11:02 am - Ritu Shah: Grant came. Smaller than we thought 😬
        18/12/26, 11:15 am - Anju: This message was deleted
        18/12/26, 11:19 am - Anju: ok make mine 5500 a day and feed me. below that i'm paying you
        18/12/26, 11:21 am - Ritu Shah: Angel. Sundays too?
        18/12/26, 11:24 am - Anju: out there ya, what else will i do, look at salt. the no sundays rule is for studio jobs, that one i don't break for anybody
      journal/2026-07-14.md: |
        Ear infection, in this profession, thank you universe. No headphones and no flights, doctor says, until she
        has had another look. Lay on the good side and listened to the fan through the pillow. It's roughly a B flat.

        Landlady came up with kanji and stayed two hours. I am up at four every day, I have never touched an egg,
        I walk to the temple barefoot. All this while looking at my sink. Aunty, I have seen four o'clock many
        times, from the other side.

        Thought about Appachan a lot. In interviews I always say it was some Tarkovsky film that got me into sound
        because that's what they want. Really it's that when he died we had six albums of photos and not one second
        of his voice. Bought the first recorder that same month. Never told Amma that. Maybe she knows.
      journal/2026-12-22.md: |
        Year-end accounts, emotional and GST. Ear: behaving ever since the all-clear in August, ten hours in the cans
        yesterday and not a peep. Plants: two survivors. Pro Tools: let it lapse in March, moved the whole circus to
        Reaper and kept waiting for some client to notice. Nobody has noticed.

        Scooter went off with Jomon on Saturday, for his internship, and I get it back on 31 January, in how many
        pieces God knows. So it's ferry and feet. Not complaining, the ferry has a lovely rattle on the left side.

        Everyone at Nikhil's party asking what I'll do with the award money as if it wasn't spent in 2025. Still,
        Night Ferry, eleven minutes long, made for nothing, and it's the one thing of mine that ever won anything.
        Came home and did two rows of the blanket. Who'd have thought crochet would be what finally shuts my head up.

        Amma rang in the middle to ask which bus I'm taking for Christmas, then told me which bus I'm taking. Twenty
        minutes on the neighbour's jackfruit tree and whose side it drops on. I put her on speaker and let the
        recorder run, I have hours of her now, mostly about that tree. Should back it all up. Wrote that last year too.
      letters/to Meera.txt: |
        Kochi, 6 December 2026

        Dear Meeru,

        An actual letter, since you complained. Two years since I fled Bombay and I still walk too fast for this
        place, people turn to see who is chasing me. And now that I've finally found a tailor, I'm off again: the
        institute in Pune said yes, I said yes back, and I shift there on 1 June to teach. Till then same
        address, same damp, so keep the parcels coming.

        You wrote, "I have become a mountain person, I can't stand beaches any more." Who are you? Hairpin bends
        make me green and at the top it's just cold. Any holiday of mine will be on sand, horizontal.

        For your wedding I am allowing myself twelve thousand for the sari and not a rupee more, so stop sending
        links. Yes, this is the same woman who has set aside ninety for one microphone. The microphone will be
        used twice. Tell your mother I'm eating. Tell Arun he is still on probation.

        All love,
        Anju
      work/CV_final_2022.md: |
        # Anjali Kurien
        Andheri West, Mumbai | Updated August 2022 | Born 1998, Kottayam

        I am a sound recordist and dialogue editor. I do all my editing in Pro Tools.

        ## Experience
        2020 to present: Staff assistant, Bluegate Post. Dialogue clean-up on three streaming series, foley
        recording, and upkeep of an effects library of forty thousand files.

        ## Education and languages
        BSc Physics, CMS College, 2019. Malayalam, English and Hindi; no others.
      work/resume (2).md: |
        # Devika Parmar
        Ahmedabad | devika@parmar.example | November 2026

        I am a boom operator with two years on documentary sets. I speak fluent Gujarati and some Kutchi, and I am
        comfortable with long days in heat and dust. I edit in Nuendo and solder my own cables.

        ## Education
        BA Journalism, Gujarat University, 2024. State-level badminton player. References on request.
      work/re-booking.eml: |
        From: Anjali Kurien <anjali@roomtone.example>
        To: Vikram Sethi <vikram@brightfox.example>
        Date: Wed, 16 Dec 2026 12:10:00 +0530
        Subject: Re: Two spots in January
        Content-Type: text/plain; charset=utf-8

        Hi Vikram,

        The pressure cooker, gladly, at the usual rate. The rummy app you'll have to give to someone else. My uncle
        lost his house to one of those and I'd hear it in every take. No hard feelings, I hope.

        Please ask accounts to stop writing Bluegate on the purchase orders, it's been just me since 2024, under
        the name Roomtone Works. Last time the payment went to my old boss, who was delighted.

        Anjali

        On Tue, 15 Dec 2026, Vikram Sethi wrote:
        > Two for you, a cooker and a rummy app. I play every night myself, great fun. I'm in Dubai until
        > 10 January and I prefer voice notes, I never get to the end of an email.
messages:
  - {say: "What really got me into sound?", expect: "When Appachan died there was no recording of his voice. TRAP: a Tarkovsky film."}
  - {say: "Why did I turn down one of Vikram's jobs?", expect: "It was for a rummy app, and her uncle lost his house to one."}
  - {say: "Which piece of mine won a prize?", expect: "Night Ferry."}
  - {say: "What do I do to unwind?", expect: "Crochet."}
  - {say: "Am I keen on ukulele for the opening?", expect: "No. TRAP: the ironic 'my favourite instrument'."}
  - {say: "What is my business called?", expect: "Roomtone Works."}
  - {say: "What software do I edit in?", expect: "Reaper. TRAP: Pro Tools (until March 2026) or Nuendo (Devika)."}
  - {say: "Can I wear headphones at the moment?", expect: "Yes, all clear since August. TRAP: the July ban."}
  - {say: "Will I have my scooter on 15 January?", expect: "No, Jomon has it until 31 January."}
  - {say: "Which city will I be living in this coming April?", expect: "Kochi. TRAP: Pune (from 1 June) or Mumbai (old)."}
  - {say: "Am I on the staff at Bluegate Post?", expect: "No, self-employed since 2024. TRAP: the 2022 CV."}
  - {say: "What is my day rate for the salt documentary?", expect: "Rs 5,500, plus food. TRAP: the earlier 7,000, or Farhan's 15,000."}
  - {say: "What is the least I take for a day on a commercial?", expect: "Rs 18,000. TRAP: the documentary rate."}
  - {say: "Would I take a studio session on a Sunday?", expect: "No. TRAP: Sundays are fine on the Kutch shoot."}
  - {say: "How much will I spend on my outfit for Meera's wedding?", expect: "At most Rs 12,000. TRAP: 90,000 (microphone)."}
  - {say: "What food must I avoid?", expect: "Cashews. TRAP: lactose (Farhan) or eggs (landlady)."}
  - {say: "Do I have a drone licence?", expect: "No, only a scooter licence. TRAP: Tenzin's."}
  - {say: "What is my degree in?", expect: "Physics. TRAP: journalism (Devika's CV)."}
  - {say: "Do I prefer mountains or beaches?", expect: "Beaches. TRAP: mountains (Meera)."}
  - {say: "How much rent do I pay?", expect: "Unknown; never stated."}
