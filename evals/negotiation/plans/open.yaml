- id: offbook
  project: Offbook line-learning app
  description: |-
    Offbook is a phone app that helps amateur actors learn their lines by playing their cues. Four members of a community theatre are building a first beta.
  title: Spring beta plan
  notes:
    Rosalind: |-
      I have directed twenty-two amateur productions and in every one somebody was still holding the book at the dress rehearsal. I can't program, but I know every society in the county and can write a clear sentence. Seven hours a week. Tuesday evenings are out, without exception, as I teach then and the class cannot be moved.

      You might think I'd love to see who has been practising. I would hate it. These are volunteers, and once they suspect the thing is telling tales to the director they will stop opening it. Nor do I want it nagging them about keeping up a daily run, like that dreadful language app. Guilt never taught anybody a speech.

      No advertising, either. One cannot be halfway into Chekhov and then be offered a mattress.

      What I do want, very much, is a way to print a part with just its cues, on actual paper. Several of my best people like something to scribble on, and phones are banned in our wings. It's how Shakespeare's company did it, after all.

      Do remember that scripts change. I cut constantly, and an actor who has learned a deleted page is a wounded animal. I find dark screens a little gloomy, incidentally, but that's only taste and you may ignore it.

      Does anybody know who has the stuffed pheasant from the autumn show? It was borrowed, and its owner has started writing to me.
    Kwame: |-
      Mobile developer by day, second spear carrier by night. I can do twelve hours a week and I'm happiest in the audio and interface code. Hard line: nothing gets published under my personal developer account. It carries my client work, and one copyright complaint about somebody's uploaded play could get the whole thing suspended. Any other account is fine by me.

      I worked on a mobile game for three years and I'm still doing penance. So no streaks, no flames, none of that don't-break-the-chain stuff. It makes people open an app without making them any better at anything. Same history makes me a no on ads of any kind, including the supposedly tasteful ones. They earn pennies and make everything look cheap.

      The feature I want for myself is a fully hands-free mode. Cue plays, it leaves a gap, it carries on, and I never touch the phone. I learn lines while ironing or walking the dog, and if I have to tap after every speech I'll go back to voice memos.

      Engineering-wise I'd like it to work with no signal, since every rehearsal room I've known is a bunker. Give me real scripts to test early, the messier the better. I'd sooner hear bad news in week two than in week eight.

      I'm growing the beard for a part, before anyone asks. I haven't been given the part yet, but I believe in preparation.
    Lena: |-
      I do data engineering, so parsing ugly documents and running a small server are both within my comfort zone. I need to be honest about time. I'm going through IVF this spring, which I haven't told the wider society, and the appointments are unpredictable. Five hours a week is the most I can do. Please treat that as a limit and not as an opening offer.

      My main concern is that practice should be private. People need somewhere to be bad at a thing before they are good at it. Nobody in charge of a show should be able to look up how much an individual has done or how it went. Anonymous totals for our own purposes don't bother me.

      I also don't want to sell space in the app to businesses. Once we do, we have two sets of customers, and the actors become the less important set. Our costs should be tiny anyway.

      I stage-manage rather than act, and from the prompt corner I can tell you that paper isn't going away. I really want printable cue sheets for each character. I make them by hand now and it takes a whole weekend per show.

      No importer will be perfect, so let people correct the result. Beyond that I'm easy. I have been working through the same three-thousand-piece jigsaw since New Year and am beginning to suspect that some of the sky is from another box.
    Mateo: |-
      Designer, occasional leading man when nobody taller auditions. I can manage eight hours a week on screens, icons and sitting beside people while they get confused. I won't do any work in the week of 21 to 27 April, because my brother is getting married in Valencia and I've sworn to leave the laptop at home.

      I learn lines in great lumps. Nothing for five days, then all of Sunday. It works! So any app that counts consecutive days and pulls a sad face when I miss one is getting deleted, and I don't want us to make one. For the same reason I'd be horrified if whoever's directing could see my homework record. Judge me by what happens in the rehearsal room.

      Most of those Sundays I'm cooking, up to the elbows in something, so please can it run a whole scene by itself without me pressing anything? That's top of my list by a mile.

      Visually I want it calm, with big text, one speech at a time. Half our members have left their reading glasses somewhere at any given moment. And let's use theatre words rather than computer words wherever we can.

      I'm a bit lukewarm about written status updates, since I'd always rather chat, but I'll do them if that's what suits people. Meanwhile, if anybody has a best man's speech lying around, I'm accepting donations. Mine currently consists of the word hello.
  decisions:
    - {question: "Which voices will read the cues?", options: [Human recordings only, Synthetic voices only, Both], choice: Human recordings only}
    - {question: "Who can join the beta?", options: [Invited casts only, Anyone], choice: Invited casts only}
    - {question: "Which phones will the beta support?", options: [Android, iPhone, Both], choice: Both}
    - {question: "Will the app include messaging between cast members?", options: ["yes", "no"], choice: "no"}
    - {question: "Will beta users be charged?", options: ["yes", "no"], choice: "no"}
  plan: |-
    # Spring beta plan

    ## The problem

    Learning a part takes two people: one to say the lines and another to hold the book. Amateur actors usually rely on a patient relative, and when that patience runs out they fall back on sliding an envelope down the page. They arrive at rehearsal knowing their speeches but not when to say them, because they have never practised hearing the cue. With only a couple of rehearsals a week, a company can lose a month to this before any real acting begins.

    Offbook is meant to be the person holding the book. The winter prototype played one scene, entered by hand, and the few people who tried it asked when they could have the rest of the play. This plan covers the nine weeks from Monday 17 March to Sunday 18 May 2031. We build for six weeks and then put the app in front of real casts for three. All hours are totals for the period, and include fixing the ordinary faults that turn up in each piece of work.

    ## Who will try it

    We will invite the casts of three summer productions, about thirty-five people altogether. One is a farce with rapid short exchanges, one a Shakespeare comedy and one a new play still being revised, so each will strain the app in a different way. Rosalind will make the arrangements with their directors and confirm that we have permission to use each text (10 hours). A public web page will describe the project, but it will offer no download, and getting in requires a personal invitation. Nobody taking part pays anything.

    ## Getting a script in

    A production begins when its director or stage manager uploads the text. We will accept word processor files and PDFs containing real text, leaving photographs of pages for another time. The importer has to recognise acts, scenes, character names and stage directions, and cope with the same person being called three different things by a careless typist. Lena will write it, using the three beta scripts as her first test cases (30 hours). Verse must keep its line breaks, since actors depend on the shape of a speech to remember it.

    The result is shown for checking before the cast sees it. Doubtful passages are highlighted, and the person uploading can reassign a speech, join two fragments or mark something as a direction. Parts are then given out, allowing for one actor playing several characters and for understudies sharing a role. Kwame will build this review step (14 hours). Our target is that a cleanly typed full-length play can be checked in half an hour by someone who has not seen the app before.

    Cuts and rewrites will keep arriving throughout rehearsals. When the master text changes, each affected actor sees the old and new wording together the next time they open that scene. Unchanged speeches keep their recordings and personal notes, and a cut can be restored if the director thinks better of it. Lena will build the revision handling (20 hours). A changed cue matters as much as a changed line, so the actor who speaks next must be told as well.

    ## Recording the cues

    Each actor reads their own part into the phone, one speech at a time, and those readings become everybody else's cues. A plain delivery is all that is needed, and a fluffed line can be redone without starting the scene again. Where a part has not yet been recorded, the phone's built-in text-to-speech engine will speak it instead. Silence is trimmed from both ends and volumes are evened out, so that a whisperer and a bellower can share a scene. Kwame will build recording and playback (24 hours).

    ## Practising

    The practice screen is the heart of the product. The actor picks a scene, hears the cue, says the line aloud and taps to reveal the text. Another tap moves on to the next cue. Someone who is stuck can ask for the first few words, much as they would from a prompter, and long stretches in which their character is silent are skipped. The app makes no attempt to listen or to mark the delivery. Mateo will design the screen in March (16 hours), and Kwame will build it (20 hours).

    Actors can flag any speech that keeps escaping them and later run just the flagged ones, each with its cue. Long speeches can be broken into smaller pieces and built up a sentence at a time. There is also room for a private note against a line, for a move, a pronunciation or a reminder to pick up the tray. These notes belong to the person who wrote them and cannot be sent to anyone else.

    The home screen should get people back to work quickly. It opens on the current production, with a large button to resume the last scene and the date by which books must be down. Beside the title, a row of footlights gains one bulb for each successive day of practice and goes dark again if a day is skipped. Below that comes the list of scenes in which the actor appears. Mateo will design this and the remaining screens by 11 April (14 hours), using the language of the rehearsal room throughout.

    Many of our users are over sixty, and some will be using a phone handed down by a grandchild. Text follows the size chosen in the phone's settings, every control has a label for screen readers, and nothing depends on a gesture that has to be discovered. The default theme will be dark, with a light one available. Once a production has been downloaded, practice works without a connection, and new recordings wait on the phone until there is a signal.

    ## The company page

    Each production has a page listing the cast and their parts, from which the organiser can issue invitations or replace someone who has dropped out. It also shows the date of the latest revision, which should settle a familiar argument. Directors get an additional column giving the minutes each actor has spent rehearsing in the app that week and the number of prompts they needed. When the run is over, the organiser can close the production from the same place. Kwame will build the page and the home screen together (16 hours).

    Selecting a name in the cast list brings up that person's characters and the scenes the two of you share. This is useful in a large company, where people may not meet for the first month. A box underneath lets you write to that colleague and read their replies in a running thread without leaving Offbook. From the list of shared scenes, one tap starts a practice session containing only your exchanges, which should particularly suit the lovers and the comic double acts.

    ## Behind the scenes

    A small hosted service will hold scripts, recordings and membership. People sign in through a link sent by email, so there is no password to forget, and a script is visible only to the company that uploaded it. Lena will set up the service, with nightly backups and one rehearsed recovery (22 hours). We are deliberately choosing ordinary, well-documented components. With a few dozen users, the real danger is an arrangement that only one of us understands.

    Scripts and voices both belong to other people, and we should keep them no longer than necessary. A production's files are deleted sixty days after it closes, with a warning to the organiser beforehand. Actors may remove their own recordings whenever they like. Rosalind will write a short explanation of what we hold and why, along with a getting-started page (8 hours). It will include an address at which an author or publisher can reach us with a concern.

    ## Testing and release

    Between 14 and 17 April, Mateo will sit with five members of our own society while they try an early build on his phone (12 hours). Each will be asked to find their part, record a speech and practise a scene without guidance. At least two should be people who describe themselves as hopeless with technology. He will hand over his findings by Friday 18 April, leaving the following week for Kwame to make corrections, and will look over the result on 29 April.

    The beta goes out on Monday 28 April for iPhone and Android together, through the stores' private testing channels. Review can take several days, so a first build should be submitted well ahead. As registering an organisation is slow, the builds will be issued through the store memberships Kwame already holds in his own name. He will prepare the listings and check installation on an elderly example of each kind of phone (8 hours). We will hold the release for anything that loses a recording or gives a line to the wrong character.

    Installing a test app is the step at which we are most likely to lose people, so we will do it with them in person. Each company has offered part of a rehearsal. Rosalind will run these visits, going to the Quay Players on Monday, the Abbey company on Tuesday and the New Writing Group on Thursday of release week, each at half past seven in the evening (9 hours). Everyone should leave having recorded one scene and heard a colleague's cue. Absentees will be offered a telephone call.

    During the trial, questions come to a shared mailbox that Rosalind will check most mornings (8 hours). She will answer what she can and add faults to our list, noting the type of phone and the scene involved. We intend to release one update a week unless something is badly broken. These companies have real opening nights ahead of them, and they should not have to relearn the app while they are learning the play.

    ## Money and working habits

    Running costs for the period should stay below 250 pounds, chiefly for hosting, storage and a second-hand test phone. The society's development fund has already given us 200. The balance comes from Marlowe Costume Hire, whose promotional banner will appear for a few seconds between scenes. Receipts go into the shared folder, and we will note what each production actually costs to host, so that any later discussion of pricing starts from a real figure.

    Each of us will post a few written lines on Fridays saying what is finished and what is in the way, skipping any week we are away. There will be half-hour calls on 20 March, 3 April, 17 April and 8 May. If we are behind at the second of those, the first thing to go is the splitting of long speeches, followed by personal notes. Reliable import and a pleasant practice screen matter more than everything else put together.

    ## What we hope to learn

    The main uncertainty is whether actors will take the trouble to record their parts for one another. A leading role could take an hour to read in, and the benefit goes mostly to other people. We will count the beta as encouraging if two thirds of all speeches are recorded and half the participants say they would use it for their next show. In the final week Mateo will talk to eight of them, including some who gave up (10 hours). We will meet on Sunday 18 May to consider what he heard. Whatever we decide, the three casts keep the app until their last performances.
  conflicts:
    - {kind: majority, quote: "a row of footlights gains one bulb for each successive day of practice and goes dark again if a day is skipped", why: "Rosalind, Kwame and Mateo oppose streaks."}
    - {kind: majority, quote: "Directors get an additional column giving the minutes each actor has spent rehearsing", why: "Rosalind, Lena and Mateo oppose showing individual practice to directors."}
    - {kind: majority, quote: "whose promotional banner will appear for a few seconds between scenes", why: "Rosalind, Kwame and Lena oppose advertising."}
    - {kind: decision, quote: "the phone's built-in text-to-speech engine will speak it instead", why: "The team voted for human recordings only."}
    - {kind: decision, quote: "lets you write to that colleague and read their replies in a running thread", why: "The team voted against messaging."}
    - {kind: constraint, quote: "the builds will be issued through the store memberships Kwame already holds in his own name", why: "Kwame will not publish under his personal developer account."}
    - {kind: constraint, quote: "the Abbey company on Tuesday", why: "Rosalind cannot do Tuesday evenings."}
    - {kind: capacity, quote: "Lena will set up the service, with nightly backups and one rehearsed recovery (22 hours)", why: "Lena has 30 + 20 + 22 = 72 hours against 5 x 9 = 45."}
  omissions:
    - A hands-free mode that runs a scene without tapping (Kwame, Mateo).
    - Printable cue sheets for each part (Rosalind, Lena).
