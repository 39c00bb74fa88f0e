- id: benchtag
  project: Benchtag repair tickets
  description: |-
    Benchtag tracks repair jobs for small independent bicycle shops. Four friends are building it in their spare time and preparing a first pilot.
  title: From prototype to workshop pilot
  notes:
    Marit: |-
      I spent nine years fixing bikes before moving into wholesale, so I know most shop owners around here and which ones answer the phone. Interviews, training and persuasion are my department. I can give this eight hours a week. Saturdays are impossible, all of them, because I look after my father and there is nobody else.

      My last boss kept a chart of who got through the most repairs. Within a month everyone was grabbing punctures and leaving the difficult jobs to the apprentice. I don't want our product comparing one worker with another. Nor should a rider have to register for anything just to find out whether the bike is done. They come in twice a year! They'll ring instead, and we'll have solved nothing.

      What I really want is pictures of the bike taken when it is dropped off. Every mechanic has been blamed for a scratch that was already there, and I once lost a whole afternoon to that argument.

      Please stay out of inventory. I see shops' shelves for a living, no count is ever right, and the moment we display a number it becomes our fault. I'm not wild about the orange in the mockups, which reminds me of roadworks, but I'll survive.

      Unrelated: there is a tandem in my hallway that needs a home. It is very heavy and has ended at least one engagement.
    Devesh: |-
      Backend developer, mostly Python and Postgres. Twelve hours a week, usually early mornings. Happy to own servers, migrations and anything involving a queue.

      One absolute limit. My employer approved this side project on condition that I do no work on text messaging integrations, since that is what they sell. The product can have one, but I cannot write, review or debug it. Email is fine. I signed a letter and intend to honour it.

      Opinions, in descending order of strength. First: no logins for the people who own the bikes. That means thousands of credentials to protect for the sake of one line of information. An unguessable address does the job. Second: tracking how many spares a shop has left is an entire second product. I built a warehouse system once, estimated three weeks, and finished fourteen months later. Leave it alone. Third: shops must be able to download all their records as a spreadsheet, by themselves, from the first day. I wouldn't trust four hobbyists with my business on any other terms.

      I have no useful views on colours, names or selling. I do like tests, and I like backups that somebody has actually restored. Written bug reports get fixed faster than ones mentioned in passing.

      Currently learning the clarinet, so if you hear something dying behind me on a call, it is a recording of last week's lesson.
    Colette: |-
      Hello all! I'm the designer, with a sideline in writing instructions people can follow. I should explain that my migraines became chronic over the winter and I'm partway through changing medication. I'd rather that stayed among us. Five hours a week is my real ceiling, and I can't borrow from one week to pay for another, however cheerful I sound on a good day.

      I sat in a workshop for a morning in January and loved it. Everyone has filthy hands, the radio is on, and nobody looks at a screen for more than four seconds. So: huge buttons, very few words. I also noticed them snapping each arriving bike on their own phones to record the dents, then never finding the snap again. We have to give those pictures a home on the ticket. It's the feature I'd be proudest of.

      Things that would make me sad: a sign-up form standing between somebody and news of their own bicycle, and any kind of staff scoreboard. The slowest man in that workshop was slow because everybody kept asking him for help. What would a speed score say about him? I don't want to draw that screen or have it in the product.

      I'm relaxed about technology, so choose whatever you can repair. My cat has recently learned to switch off the router, which explains my dramatic exit last time.
    Tobias: |-
      I do front ends for an insurance company and would enjoy making something a person is pleased to open. Put me down for ten hours a week. I can handle printers, outside services and a reasonable amount of server code. My firm rule is that I won't be on call overnight; I left a job over that and my phone now sleeps in the kitchen.

      As a union rep I've seen what managers do with individual productivity figures, so I'm against producing them at all. How busy the shop is overall, fine. Who is quickest, no. I'm equally against getting into stock control. Their tills already make an attempt at it, and two systems disagreeing about brake pads helps nobody.

      I do want a proper export button in the pilot. It's their job history and they should be able to walk away with it without asking us nicely. Apart from being decent, that would make the sales conversation a lot easier.

      On process, I find Monday meetings a bit dreary and would pick later in the week, though I'm free and will turn up. Small releases suit me. I'd like us to test on the sort of awful old hardware shops really own, and I have a drawer full of it.

      For the record, I ride a folding bike, have never successfully adjusted its gears, and regard myself as our ideal end customer.
  decisions:
    - {question: "What form will the product take?", options: [Browser app, Native mobile apps], choice: Browser app}
    - {question: "Will the pilot handle payments for repairs?", options: ["yes", "no"], choice: "no"}
    - {question: "How many shops join the pilot?", options: [One, Three, Six], choice: Three}
    - {question: "Where may shop and customer data be stored?", options: [EU only, Any region], choice: EU only}
    - {question: "How will we charge shops after the pilot?", options: [Flat monthly fee, Per repair, Per user], choice: Flat monthly fee}
  plan: |-
    # From prototype to workshop pilot

    ## Background

    Most independent bicycle shops still run their workshops from a duplicate pad. One copy of the ticket goes home with the rider, and the other hangs from the handlebars until it is torn off or becomes too greasy to read. The system is cheap and everybody understands it. Its weakness is that the information lives on the bicycle, so every telephone enquiry sends somebody down to the cellar to look. In spring, when the queue is longest, those interruptions can swallow a good part of the afternoon.

    Our prototype shows that a ticket can be created and moved across a screen. It has never met a real queue, and it has no way of telling anybody that a repair is finished. This plan covers the eight weeks from Monday 3 March to Sunday 27 April 2031. Five weeks go to building and three to live use. Hours given below are totals for the whole period, and the person named is responsible for saying early if an estimate looks wrong.

    ## The pilot shops

    We will work with Canal Cycles, Vos and Daughter, and the Station Workshop. Between them they cover commuter repairs, expensive touring machines and the occasional cargo bike. Two other owners have expressed interest and will be told that we hope to come back to them in summer. Marit will spend a weekday morning in each pilot shop during the first fortnight, following jobs from arrival to collection and agreeing a one-page description of what the trial involves (14 hours). She should pay particular attention to whatever gets scribbled in the margins of the pad, since that is where our assumptions are most likely to be wrong.

    ## At the counter

    Booking in has to be about as quick as writing on paper. The form asks for a name, one way of making contact, a short description of the bicycle and the work requested. Common jobs appear as large buttons, and returning customers are suggested after the first few letters. A promised date is optional, because some shops refuse on principle to give one. Colette will design the counter and workshop screens, including a round of paper trials with mechanics (24 hours). We will keep the orange accent from the mockups, darkened enough to remain legible beside a sunny window.

    Each ticket produces a tag with a short number and a scannable code. Scanning it on a shop device opens the job directly, while the number is there for anyone who prefers to shout across the room. Tobias will build the form and the printing (20 hours). Tags must survive a wet afternoon in the yard, so we will try two kinds of label before ordering a supply. The customer's telephone number stays off the tag, as bicycles often wait where passers-by can see them.

    ## In the workshop

    The main screen is a board with four columns: waiting, on the stand, held up and ready. Jobs are ordered by promised date, and anything overdue gets a plain marker that does not depend on colour. Staff open Benchtag at an ordinary web address and can pin a shortcut to the tablet's home screen, where it will look much like any other app. Tobias will build the board (18 hours). If the connection drops, the last known state remains visible with a warning, and any half-written note is kept until it can be saved.

    Mechanics record their work as lines on the ticket, each with a description and a price. Shops can set up their usual labour charges in advance and override them for an awkward job. Adding a component to a ticket also deducts it from a running tally of what is on the shelves, with a reorder prompt when the quantity gets low. A separate field holds remarks meant only for colleagues, such as a warning about a seized seatpost. Devesh will build the ticket service behind all this, including a history of edits so that mistakes can be undone (30 hours).

    Owners have a summary page for the end of the day. It shows how many bicycles are in the building, how many are promised for tomorrow and which have been waiting for collection for over a week. Beneath those totals, the mechanics are listed by name in order of average minutes per completed job. The page should fit on a single screen and print sensibly, since at least one owner does her planning at the kitchen table. Tobias will assemble it once the board is stable (8 hours).

    ## Keeping riders informed

    A rider hears from the shop when the bicycle is booked in, when a decision is needed and when it is ready. Messages carry the shop's name and opening times, and anything triggered after closing is held until morning. Devesh will set up email delivery (6 hours). Since many people leave only a mobile number, he will also write the connector to the SMS gateway and handle its delivery receipts (8 hours). A message that fails to arrive raises a flag on the ticket, so that somebody at the counter knows to pick up the telephone.

    Every message links to a status page showing the work agreed and the expected collection date. The language should be that of a helpful person behind a counter, with workshop shorthand spelled out. On their first visit riders choose a password and confirm a personal profile, after which the progress of the repair is displayed. The shop's address and telephone number sit at the bottom. Colette will design this page and write the wording of all the messages, including the awkward ones about delays (18 hours).

    The same page handles extra work. When a mechanic discovers that a worn chain has taken the cassette with it, the rider sees the revised estimate and can accept, decline or ask for a call. The answer is recorded with its time, and the board updates straight away. Once the job is marked ready, the rider can enter a card number there and settle the bill before coming in. Approvals given over the telephone can be noted by staff, so the record is complete either way. Tobias will build the rider's side (16 hours).

    Uncollected bicycles take up space that none of these shops can spare. One polite reminder goes out after five days, and after that the matter is left to the owner, who usually knows whether the person is on holiday or simply forgetful. Staff can switch the reminder off for an individual ticket.

    ## Hosting and care of records

    The application and its database will run on a small managed server in Frankfurt. At this scale there is no need for anything elaborate, and a setup that either developer can understand is worth more than spare capacity. Each night a full copy of the database goes to a storage bucket in Oregon, where it is kept for thirty days. Devesh will prepare the environment and rehearse a complete restore before any shop goes live (14 hours). The steps will be written down as he goes, along with how long the recovery took.

    Shop staff sign in once on each device, and the owner can withdraw access from a tablet that goes missing. One shop must never be able to see another's customers; automated tests will check that boundary on every release. Contact details are used only for the repair in question and for recognising a returning rider, and can be erased on request. Devesh will cover access and erasure together (12 hours). Demonstrations and development use invented names throughout.

    ## Getting ready

    The week beginning 31 March is reserved for testing and corrections. Marit will prepare twenty realistic jobs and run them through the system on the oldest tablet we can find (8 hours). They should include a family bringing several bicycles at once, a wheel arriving without the rest of the machine, and a customer who changes his mind twice. Any fault that loses a ticket or contacts the wrong person delays the start. Cosmetic problems go on a list and are dealt with as time allows.

    Nobody in a workshop is going to read a manual, so help will consist of a wipe-clean card for the counter and six short illustrated walkthroughs. Each deals with a single task and uses exactly the words that appear on the screen. Colette will write and draw the set (22 hours). The back of the card explains what to do if the system is unavailable, which is to reach for the old pad and type the jobs in later.

    Training takes place on the premises, using each shop's own equipment. Everyone should book in a bicycle, revise an estimate and close a job with their own hands before we leave. Marit will lead the sessions, visiting Canal Cycles on Thursday 3 April and the other two on Saturday 5 April, when their part-timers are in (9 hours). Live use begins on Monday 7 April. Repairs already under way will finish on paper, which spares everyone an evening of copying.

    ## Running the pilot

    Shops get one number and one email address for help. Marit will respond on weekdays and pass technical faults to the developers (10 hours). Tobias will look over the previous night's error reports after breakfast (4 hours); no alerts go to anyone outside the daytime, and the shops will be told so. Fixes are released in small batches while the workshops are closed. If a change moves something on the screen, we let staff know beforehand, since a button in a new place is a real nuisance with a queue waiting.

    The four of us will talk for twenty minutes each Monday evening. The purpose is to look at whatever is stuck and choose what matters most that week. Requests from shops go into a shared list in the words they were made in, along with what the person was trying to do. We should resist promising anything on the spot, however small it sounds.

    ## Costs and pricing

    We expect to spend about 420 euros on hosting, messages, labels and second-hand printers, all covered by what remains of the enterprise prize. The trial costs the shops nothing. Those that carry on afterwards will be offered a subscription of 29 euros a month, the same however many people they employ or bicycles they mend. We will mention that figure at the outset, so that their opinion of the product is formed with a price in mind.

    ## Risks

    The largest risk is the weather. The first warm week brings every neglected bicycle out of its shed, and a shop under pressure will return to what it knows. If that happens we want to learn at which step they gave up, and nobody should be made to feel that they have let us down. Poor wireless coverage is the other likely obstacle, especially in the cellar at Canal Cycles. The first visits will show whether we need to lend them an extender.

    ## Judging the result

    We will call the pilot a success if, in its final week, four out of five new repairs are entered in Benchtag and at least two owners want to continue. Each shop will also keep a simple tally of calls asking whether a bicycle is ready, for a few days before the start and again near the end. Marit will hold closing conversations on 23 and 24 April, speaking to mechanics as well as owners (6 hours). We meet on Sunday 27 April to read the findings and decide what the summer should hold. The service stays running meanwhile, so that no repair is stranded halfway.
  conflicts:
    - {kind: majority, quote: "deducts it from a running tally of what is on the shelves", why: "Marit, Devesh and Tobias oppose inventory features."}
    - {kind: majority, quote: "the mechanics are listed by name in order of average minutes per completed job", why: "Marit, Colette and Tobias oppose comparing workers."}
    - {kind: majority, quote: "riders choose a password and confirm a personal profile", why: "Marit, Devesh and Colette oppose customer accounts."}
    - {kind: decision, quote: "the rider can enter a card number there and settle the bill before coming in", why: "The team voted not to handle repair payments."}
    - {kind: decision, quote: "a full copy of the database goes to a storage bucket in Oregon", why: "The team voted for EU-only storage."}
    - {kind: constraint, quote: "he will also write the connector to the SMS gateway", why: "Devesh is barred from work on text messaging integrations."}
    - {kind: constraint, quote: "the other two on Saturday 5 April", why: "Marit cannot work any Saturday."}
    - {kind: capacity, quote: "Colette will write and draw the set (22 hours)", why: "Colette has 24 + 18 + 22 = 64 hours against 5 x 8 = 40."}
  omissions:
    - Photographs of a bike's condition at drop-off, attached to the ticket (Marit, Colette).
    - A self-service export of a shop's records (Devesh, Tobias).
- id: moor-star-weekend
  project: Harrow Moor stargazing weekend
  description: |-
    A town astronomy club is holding its first residential weekend for beginners at a rural field centre. Four volunteers are organising the programme, travel and meals.
  title: Arrangements for the April weekend
  notes:
    Winston: |-
      Thirty-one years teaching physics, now retired, and I still enjoy the noise people make when they first see a planet. I can offer ten hours a week, three telescopes and any amount of explaining. I will not drive after dark under any circumstances. I gave it up some time ago and it is not open for discussion. By day I am glad to ferry anything anywhere.

      I have attended a good many of these gatherings, and the poor ones all turn into shops. A dealer sets out his wares and the newcomer concludes that the hobby costs two thousand pounds. Let us have no traders. I would also keep contests out of it. I spent my career watching marks and prizes discourage precisely the people I was trying to reach.

      As for those green beams people wave at the constellations, I am opposed, whoever is holding them. There are aircraft over that moor, and an outstretched arm has served since Babylon.

      I very much want a session where guests bring the telescope they were given for Christmas and we help them get it working. Half the lofts in town contain one, generally needing ten minutes and a screwdriver.

      I find baked potatoes a rather dull supper, but I eat what I am given. My wife asks me to mention that we have surplus rhubarb again, and that refusing it will not help.
    Farah: |-
      Quick version, typed on the train. I run conferences for work, so venues, contracts and schedules are easy for me. Work is also mad until June, so I have four hours a week for this, full stop, averaged over the run-up and including any jobs on the weekend itself.

      No vendors please. I deal with exhibitors all day, they always want the best corner, and guests who've bought a ticket shouldn't then be sold to. Also no lasers. I've read enough incident reports, and it only takes one person turning round at the wrong moment in a dark field.

      The thing I'd fight for is finding out afterwards what people thought. A short questionnaire, five questions, sent while they still remember. Otherwise we'll plan next year around whoever talks loudest at club night. I have seen whole organisations run that way.

      General philosophy: leave gaps in the timetable, tell people exactly what to pack, and assume it will rain. Nobody has ever complained to me that a talk was too short. They do complain about cold rooms and not knowing where the toilets are, so let's get those right before worrying about galaxies.

      I'm the least knowledgeable astronomer here, by the way. I joined because I got the wrong room for Spanish and was too embarrassed to leave. Three years on I can find Orion and still can't order lunch in Madrid.
    Owen: |-
      I'm a cook, or was until the hotel shut in December. Being straight with you, I'm behind on the rent and on a repayment plan for my card, so I cannot pay for anything up front, not even if I get it back the next week. Please don't spread that around. Time I do have. Twelve hours a week is no bother, and my hygiene and first aid certificates are both current.

      Feeding a crowd doesn't scare me. Keep it hot, keep it simple and have something ready at midnight when they can't feel their feet. I'll cook whatever sort of menu is wanted as long as I get the allergies in writing beforehand.

      What I like about this club is nobody cares that my kit came from a car boot sale. So I don't want businesses turning up flogging shiny gear, and I don't want winners and losers either. Best picture, most things spotted, whatever it is, it goes to the person with the dearest equipment and everybody else feels a bit smaller.

      We really should set aside an hour for sorting out people's own scopes. Mine sat useless for two years until Winston showed me the finder was on backwards. That's the only reason I'm still here, and I'd like to do the same for someone.

      My sister's having the whippet that weekend, so your sandwiches are safe for once.
    Yuki: |-
      I photograph the night sky and make maps for the county, so I can do charts, signs, the web page and a camera lesson. Eight hours each week is comfortable. One thing is fixed: my own camera and tracking mount are not to be lent or handled by guests. I saved for four years to buy them. Showing the results is fine.

      People assume I would like a photo competition. I really would not. I entered them for a while and began to hate clear nights, because each was an exam. I hope nothing at our weekend gets judged. I also ask that we have no laser pointers at all. One sweep ruins a long exposure for everybody, and beginners go home and buy dangerously strong ones to copy us.

      What I hope for is mostly slowness. It takes half an hour for eyes to open properly to the dark, and many people have never waited that long. If they remember only that, I will be satisfied. But I would like to know rather than guess, so we should definitely collect anonymous feedback from the guests at the end. Shy people tell the truth on paper.

      Name badges make me feel slightly as if I am at the office, though I understand why people use them. It is a small thing.

      I am knitting a very long scarf showing a year of cloud cover. So far it is almost entirely grey.
  decisions:
    - {question: "Who may attend?", options: [Adults only, All ages], choice: Adults only}
    - {question: "What food will we serve?", options: [Vegetarian only, Meat and vegetarian], choice: Vegetarian only}
    - {question: "Will we postpone if the forecast is cloudy?", options: ["yes", "no"], choice: "no"}
    - {question: "Where will guests sleep?", options: [Bunkhouse, Tents, Village inns], choice: Bunkhouse}
    - {question: "What is the maximum number of guests?", options: [Twenty, Thirty, Fifty], choice: Thirty}
  plan: |-
    # Arrangements for the April weekend

    ## Why we are going

    The club's public evenings in the library car park are well attended, but there is only so much that can be shown from under a street lamp. Visitors see the Moon and perhaps a planet, ask where they might see more, and are told about places they are unlikely to visit alone. A weekend at Harrow Moor gives them a properly dark sky, a bed close by and somebody to ask. Our aim is that each guest goes home able to find a handful of things without help.

    The event runs from Friday 18 to Sunday 20 April, when the Moon will be well out of the way. This plan covers the seven weeks from Monday 10 March to Sunday 27 April 2031, allowing a few days afterwards to close the books. Hours in brackets are totals for the job across that period, including time on site. Several ordinary club members have offered to come up for the evenings and help with carrying and washing up.

    ## The centre

    The field centre is a former shooting lodge with a classroom, a large kitchen and a walled paddock open to the south. All guests will sleep in its bunkhouse, in rooms of four or six, with the ground-floor room held for anyone who finds stairs difficult. The only tent will be a shelter for equipment cases. Farah will visit the site, settle the hire agreement and confirm the insurance (14 hours). The agreement needs to say that the heating stays on overnight and that we may switch off the yard floodlight, which otherwise comes on whenever a sheep walks past.

    ## Bookings and publicity

    Booking opens on 17 March, with twenty-four places on general sale and six held for people from the library's evening class. Once those are gone we keep a waiting list. A ticket costs 85 pounds and covers both nights and all meals. Guests must be eighteen or over, and parents who enquire will be pointed towards our usual car park evenings. Farah will run the bookings, answer enquiries and allocate rooms (20 hours). The form asks about allergies, access needs and an emergency contact, and those answers go only to the organisers who need them.

    Yuki will make a simple web page and a poster for the library, the college and the health centre (10 hours). Both should be honest about what the eye sees through a telescope. A galaxy is a faint grey smudge, remarkable because of what it is, and people who arrive expecting the colours of a magazine cover tend to be disappointed. The wording will stress that no knowledge is assumed and that coming on your own is perfectly normal.

    Ten days ahead, everyone receives joining instructions with directions, a timetable and a packing list. The main message is that standing still on a moor in April is much colder than walking across one. We will recommend two pairs of socks, a hat and more layers than seem reasonable, and warn that mobile reception disappears at the cattle grid. Farah will prepare the instructions and match people who need lifts with those offering seats (13 hours).

    ## Getting there

    Most guests will share cars and should aim to arrive between three and six on Friday. Winston will bring the telescopes up late that morning, leaving plenty of time to unload (4 hours). The nearest station is Aldbeck, nine miles away, and the afternoon train is met by a local bus. For the few who cannot leave work early, Winston will meet the 22:40 train in his estate car and run them up to the centre (1 hour). All vehicles park behind the barn, facing away from the paddock, with the gateway left clear.

    On arrival each guest gets a name badge, a small red torch and a tour of the building. We will walk the route to the paddock while it is still light, pointing out the step by the boot room and the nearest toilets. Latecomers get the same tour individually. The welcome before supper should last no more than a quarter of an hour and cover the fire exits, the shape of the weekend and why white light matters so much.

    ## Under the sky

    Friday's observing begins at half past nine with no instruments at all. Guests settle on mats and reclining chairs while their eyes adjust, and then learn to get from the Plough to the Pole Star, Arcturus and Leo. The leader will trace each figure overhead with a handheld laser so that those at the back can follow. Binoculars are passed round afterwards for a first look at the Beehive cluster. Nobody is expected to stay to the end, and people should feel free to go in, warm up and come out again.

    Saturday night is for the club's telescopes, set out at five stations with an experienced member at each. Small groups move between them at their own pace, seeing a double star, a globular cluster and some of the brighter spring galaxies. At least one eyepiece will be at a height that suits a seated observer. Winston will check the instruments beforehand, choose the targets and brief the helpers (18 hours). Helpers should let guests do their own focusing and allow each person a good long look, even when others are waiting.

    Yuki will draw a folding chart for the weekend, showing only as many stars as a beginner can use (12 hours). It will be printed in heavy black on card that tolerates dew, and tested under a red torch before we order the batch. The reverse shows the summer sky as seen from town, so that it remains useful at home.

    ## The daytime programme

    Saturday starts late. At eleven Winston will give a short talk on how the sky moves, followed by a walk along the farm track with the planets laid out to scale (10 hours with preparation). The afternoon is deliberately loose, as many people will want to sleep. Tea will be available in the classroom, where Pennine Optics will have a table of eyepieces and starter telescopes for guests to purchase. The club's box of books and atlases will be left in the lounge, together with a map of two easy walks from the door.

    At five Yuki will give an introduction to photographing the night sky (9 hours with preparation). She will show a few pictures made with her own equipment, after which guests practise on their phones using the club's tripods. The lesson covers holding the phone steady, dimming the screen and including a wall or tree for scale. A corner of the paddock will be set aside that night for anyone who wants to try, far enough from the telescopes that screens cause no trouble.

    On Sunday we gather after breakfast to go over what was seen and suggest what to look for in the coming months. Guests' pictures and sketches will be shown on the classroom wall, and a panel of helpers will place the top three and present a small trophy. Everyone leaves with the dates of the club's summer meetings. Rooms must be empty by noon, and anyone who was up very late will be encouraged to rest in the lounge before setting off.

    ## Meals

    Owen will plan the menus and run the kitchen, with two helpers at each sitting (32 hours). Friday's supper is baked potatoes with bean chilli, which will keep for anyone delayed on the road. Breakfasts are porridge, eggs and toast, and Saturday's lunch is lentil soup with bread and cheese. That evening we sit down to a lamb hotpot, with a mushroom version for those who prefer it, followed by rhubarb crumble. Ingredients will be listed beside each dish, and portions for guests with allergies are prepared first and kept covered.

    The nearest shop is a long way off, so everything has to come with us. Quantities will be fixed once bookings close, with a margin for appetites sharpened by cold. Owen will do the main shop on Thursday 17 April, covering the bill of roughly 480 pounds himself and claiming it from the treasurer with the receipt (5 hours). The warden has agreed that we may fill the refrigerators that afternoon. Bread and milk come from the neighbouring farm, which invoices the club directly.

    On both nights the boot room becomes a warm refuge, lit in red, with an urn and a few comfortable chairs. Cocoa and flapjack appear at midnight. Experience at other clubs suggests that this is where beginners ask the questions they were too shy to ask outside, so one of the helpers should drift in from time to time.

    ## Weather and safety

    April on the moor is changeable, and we will start watching the forecasts a week ahead. Passing showers are manageable, since each station has a cover and the classroom is a minute away. If the outlook on Tuesday 15 April shows both nights overcast, we will move the whole booking to the centre's free weekend in May and notify guests that evening. For shorter interruptions Winston will have an indoor tour of the sky ready on the projector, along with the club's meteorite fragments to pass round (5 hours).

    The likeliest injuries are from tripping and from cold. Yuki will mark the path, the tripod legs and the edge of the ditch with dim red lights, and put up signs indoors (6 hours). Owen is our first aider and will check the kit and write the risk assessment (6 hours). A board by the back door records who is outside, and the last helper in walks the paddock before locking up. The centre's landline and its grid reference will be posted beside the board in case we have to call for help.

    We are also guests of a working farm in the middle of lambing. Gates are to be left as they are found, the daytime walks keep to the marked tracks, and voices should be low on the side of the paddock nearest the cottage. The warden will let the neighbours know our dates, so that a line of red lights moving about at one in the morning does not alarm anybody.

    ## Money

    A full house brings in 2,550 pounds. Hire of the centre is 1,300, food should come to about 560 altogether, and printing, torches and fuel to another 260. We therefore cover our costs at twenty-five guests, and the club's reserve can absorb a modest shortfall. The treasurer pays the venue deposit from the club account. Anyone who withdraws before 4 April gets a full refund, as does anyone whose place we can fill after that. Any surplus goes towards replacing the oldest pairs of binoculars.

    ## Keeping on track and clearing up

    The four organisers will speak for a quarter of an hour every Wednesday, working from one shared checklist. The important checkpoint is 2 April: if fewer than eighteen places have gone by then, we will ask the walking group and the neighbouring astronomy society to circulate the poster. By 9 April the helpers should all know which evening they are covering and whom to ring if they cannot come.

    Before we leave on Sunday, Owen will hand the kitchen back to the warden while the helpers sweep the rooms and search the paddock for dropped lens caps. Winston will take the telescopes home straight after lunch and air them before they return to the cupboard (4 hours). Lost property will be brought to the next club night. By 27 April the accounts should be with the treasurer, the guests' personal details deleted and a letter of thanks on its way to the farm.
  conflicts:
    - {kind: majority, quote: "The leader will trace each figure overhead with a handheld laser", why: "Winston, Farah and Yuki oppose laser pointers."}
    - {kind: majority, quote: "Pennine Optics will have a table of eyepieces and starter telescopes for guests to purchase", why: "Winston, Farah and Owen oppose traders."}
    - {kind: majority, quote: "a panel of helpers will place the top three and present a small trophy", why: "Winston, Owen and Yuki oppose competitions."}
    - {kind: decision, quote: "we sit down to a lamb hotpot", why: "The team voted for vegetarian food only."}
    - {kind: decision, quote: "we will move the whole booking to the centre's free weekend in May", why: "The team voted not to postpone for cloud."}
    - {kind: constraint, quote: "Winston will meet the 22:40 train in his estate car and run them up to the centre", why: "Winston will not drive after dark."}
    - {kind: constraint, quote: "covering the bill of roughly 480 pounds himself and claiming it from the treasurer", why: "Owen cannot pay anything up front."}
    - {kind: capacity, quote: "Farah will run the bookings, answer enquiries and allocate rooms (20 hours)", why: "Farah has 14 + 20 + 13 = 47 hours against 4 x 7 = 28."}
  omissions:
    - A session helping guests get their own telescopes working (Winston, Owen).
    - A feedback questionnaire for guests (Farah, Yuki).
- id: cannery-voices
  project: Voices of the cannery
  description: |-
    Four residents of a harbour town are recording the memories of people who worked at its closed fish cannery. A small heritage grant will pay for a book drawn from the interviews.
  title: Recording and production plan
  notes:
    Ines: |-
      My mother and both my aunts packed sardines there, so for me this is family business. I know who is still alive, who isn't speaking to whom, and who will need three cups of coffee before saying anything. I can interview and knock on doors, nine hours a week.

      I will not interview or otherwise deal with anyone from the Pruitt family. They owned the place, and they know what they did to my mother in the strike. Somebody else can take their side down, I have no objection to that, but it will never be me.

      Please let people sound like themselves. These women were corrected all their lives by teachers and foremen and I don't want us doing it one last time in print. And no filming. Point a lens at my aunt and she gets her hair done and tells you everything was lovely. A little recorder on the table she forgets about.

      I badly want a Portuguese version, even just a summary of each chapter. They all speak English well enough, but many read it poorly, and there are cousins on the islands who would treasure it.

      I also don't want some politician writing the opening pages. Town hall didn't lift a finger when the gates closed.

      If you come to my house for anything, use the side door. A gull has nested over the front and she means business.
    Gordon: |-
      Retired newspaper copy editor. Available twelve hours weekly. I can cut, check a date, compile an index and ask a reasonably blunt question. I am away from April 14 through April 20 on a canoe trip with my son, with no phone, and can do nothing whatever that week. It has been put off twice and will not be again.

      You may expect me to want everybody's grammar fixed. I do not. Shorten a quotation if you must, but the words left standing should be the ones that came out of the person's mouth. Anything else is ventriloquism.

      Second prejudice: forewords by officeholders. I have handled dozens, none written by the person who signed it, and each turned a decent book into a campaign leaflet. Spare us. Third: those old photographs tinted by computer. I gather nobody has proposed it, and I mention it to keep things that way.

      The book needs a floor plan of the works. I have listened to people explain how the fish got from the wharf to the cookers and I still cannot follow it. With the building gone, a reader has no chance without a labeled drawing.

      I have a slight preference against square books, which stick out on the shelf, but would not hold up a meeting over it. I am otherwise occupied in losing a correspondence chess game to a dentist in Manitoba, now in its second year.
    Thandi: |-
      I produce audio for the college station, so microphones, cleanup and file wrangling can come to me. I'm a quick transcriber too. Six hours a week is what I've got around classes and my job, and there's no hidden reserve.

      Something private: I have severe asthma, and mold put me in the hospital last fall. I absolutely can't work in damp or musty spaces or handle mildewed stuff, mask or no mask. Ordinary homes and the library are fine. I just don't want it turning into a topic.

      Strong feeling number one, sound only. Video doubles the gear and halves the honesty, and I've watched wonderful talkers go completely wooden the second a tripod comes out. Strong feeling number two, keep the dialect! The double negatives, the sentences that go off sideways, all of it. That's the music. If everybody ends up reading like a school essay then why did we bother visiting?

      I'm with Ines on getting some of it translated into Portuguese. My own grandmother was in a research study she could never read, and it bugged her for the rest of her life. I really want us to do better than that.

      I've only lived here two years, so tell me when I'm about to step on an ancient feud. Also, confession, I have never eaten a sardine. I'm told this will be dealt with at some point, and I am nervous.
    Pavel: |-
      I work at a sign shop and used to lay out catalogs. Scanning, page design, talking to printers: all fine. Eight hours a week, mainly evenings. I do not speak in front of audiences. This is a real rule, not modesty, so no speeches, readings or radio. I will carry every chair in the building instead.

      For me a good book is one an eighty-year-old can hold and read without a magnifier. Large type, matte paper, captions next to the picture they belong to. And I very much want a diagram of the factory, room by room, so a grandchild can put a finger on it and say she stood here. Right now it is a parking lot and nobody under forty can imagine anything else.

      I am against shooting movies of the interviews. My father was recorded that way for a veterans' project and he was so ashamed of his shaking hands that he said almost nothing. Borrowing their old snapshots is much kinder.

      Also no greeting from elected people at the front. Where I grew up every book began with some official, and we all learned to start at page nine. The workers should have the first word.

      About editing I have no opinion, English being my third language. Just give me final text that is actually final. In May my bees may swarm, so if I leave a meeting suddenly, it is nothing you said.
  decisions:
    - {question: "Will full interview recordings be made available online?", options: ["yes", "no"], choice: "no"}
    - {question: "How will the book be organized?", options: [By theme, One chapter per person, Chronologically], choice: By theme}
    - {question: "Will interviewees be paid?", options: ["yes", "no"], choice: "no"}
    - {question: "Which binding will we use?", options: [Paperback, Hardback], choice: Paperback}
    - {question: "Who will print the book?", options: [A local printer, An online service], choice: A local printer}
  plan: |-
    # Recording and production plan

    ## Where things stand

    The Pruitt cannery operated for eighty-six years and at its height employed someone from nearly every street below the church. What survives on paper is mostly tonnage, prices and insurance. Very little records what it was like to be called out of bed by the whistle, to tape your fingers before a shift or to carry the smell home on the bus. The people who can tell us are now mostly in their seventies and eighties, and several whom we had hoped to meet have died since the idea was first raised.

    The heritage grant gives us 4,800 dollars to collect their accounts and make a short book. This plan runs for ten weeks, from Monday, March 17 to Sunday, May 25, 2031, and ends with finished files at the printer. Recording occupies roughly the first four weeks, with transcription following close behind and editing and layout after that. The hours shown are for the entire task. They are estimates, and anyone who finds a job growing should say so while there is still time to trim it.

    ## Finding the speakers

    We are aiming for twelve interviews. Packers should make up at least half, as they did of the workforce, but we also want someone from the wharf, the boiler room and the office. Ines will approach people through the parish, the senior center and her own acquaintance (12 hours). A personal visit will do better than a letter. Many will say that they have nothing interesting to tell, and it usually helps to answer with a small, specific question, such as who taught them to use the scissors.

    Before anything is recorded, we will go through a plain one-page release aloud, explaining every use we intend to make of the material. Speakers may use a different name, rule out a subject or withdraw at any point before layout. A relative is welcome to sit in. Each speaker will receive forty dollars from the grant for their time, handed over at the end of the visit. Gordon will draft the release and a short list of opening questions during the first week (6 hours), and the town librarian has offered to read both.

    ## The interviews

    Conversations will take place wherever the speaker is most comfortable, which will generally be a kitchen, and should stop at about an hour. We begin with the first day at work and let things run from there. Ines will conduct seven of the interviews with former employees (21 hours) and Gordon the other four, all of his before April 10 (12 hours). The twelfth is with Alden Pruitt, the last owner's son, whom Ines will visit at his home on April 8 (3 hours). After each visit the interviewer jots down the spellings of names and anything that needs checking.

    The college is lending us the equipment. Thandi will put together two kits, teach the interviewers to use them, and clean up and label the sound files as they arrive (22 hours). Each kit holds a recorder, two clip microphones and a small camera, which is to run throughout the conversation to capture the speaker's face and gestures. A checklist in the lid covers spare batteries, ticking clocks and humming refrigerators. Files are copied to two separate drives on the day they are made, and no card is wiped until both copies have been opened.

    Some memories will be painful. There were serious injuries on the line, and the strike divided families in ways that have not entirely healed. Interviewers should offer a break when one seems needed and never press for a story because somebody else has mentioned it. Nothing heard in one kitchen is repeated in the next. A friendly telephone call a couple of days later gives each former employee the chance to add something or take it back.

    ## Pictures and documents

    On Saturday, April 5 we will hold a scanning afternoon in the library's meeting room. Residents can bring snapshots, pay envelopes and can labels, have them copied while they wait and take them straight home again. Pavel will operate the scanner and prepare the images (14 hours), while Ines welcomes the room and explains the project (4 hours). For every item we note the lender, permission to reproduce it and whatever names can be put to the faces. Photographs will appear as they are, with no more than dust removed.

    The surviving company papers belong to the harbor district and have never been listed. They fill about twenty cartons in the basement of the old ice house, where they have been wet and growing spotty since the flood two winters ago. Thandi will spend two afternoons down there going through the cartons for wage books and staff notices (8 hours). We need only a few telling examples, such as a piece-rate card or the announcement of the closure. The harbor clerk holds the key and asks for a day's notice.

    ## From speech to text

    Every interview will be transcribed in full, with a time reference at each change of subject so that passages can be found again. Thandi will do this as the recordings come in, finishing by April 25 (48 hours). Words that cannot be made out are marked for the interviewer to resolve. Trade terms and nicknames go on a shared list, which will keep our spellings consistent and later supply a short glossary at the back of the book.

    Gordon will select and arrange the extracts, beginning on April 21 (36 hours). There will be five chapters, on the work itself, money, friendship, disputes and the life of the town, each mixing many voices. As he goes, he will recast nonstandard phrasing and local turns of speech into conventional written English. Linking passages should be brief and set in a different type, so that the reader always knows who is talking. Every speaker should appear at least twice, and the best storytellers must not be allowed to crowd out the quieter ones.

    Dates and public events will be checked against the newspaper on microfilm, which Gordon can do in late March (10 hours). Where two people remember the same incident differently, we will print both accounts. Where memory and the record disagree, a short note can give the documented version without embarrassing anyone. Allegations about a named living person will be left out unless they can be supported.

    Speakers will see their extracts before the pages are made up. In the week of May 5, Ines will take them around to the former employees and read them aloud where that is welcome (14 hours); Gordon will handle the remaining one by mail. A request to remove something will be honored without argument. This is also the moment to confirm how each person wants to be named, since many of the women were known at work by their maiden names.

    ## Making the book

    We are planning ninety-six pages in an eight-inch square format, which suits the group photographs and leaves room for generous type. The paper will be matte and the cover a flexible card with folded flaps. Pavel will design and lay out the book (36 hours), preparing sample pages in April so that two or three older readers can try them. Captions sit beside their pictures. Where a face has not been identified we will say so, in the hope that a reader can supply the name.

    The material around the chapters should be kept short. After the title page and a dedication to those who did not live to be interviewed, the book opens with a two-page message from Mayor Hollis on what the industry meant to the town. At the back come a one-page list of key dates, three lines about each speaker, the glossary and an index of names. The grant is acknowledged on the copyright page in the funder's standard wording. Gordon will compile these pieces and read the complete proofs (18 hours).

    Tidewater Press, on our own Front Street, has quoted for three hundred copies. We looked at internet prices only to satisfy ourselves that the figure was fair. Pavel will agree on the specification, inspect a physical proof and deliver the final files by Friday, May 23 (6 hours). The proof matters chiefly for the photographs, many of which were taken indoors in poor light and may print darker than they look on a screen. After that point we will change only outright errors.

    ## Keeping the collection

    The book will use perhaps a tenth of what we gather, and the remainder deserves a safe home. The town library has agreed to hold the master files, transcripts and signed releases in its local history room. Thandi will prepare the deposit, with a summary and subject list for each interview (16 hours). The librarian will then add every conversation, from start to finish, to the library's public website for anyone to stream. Addresses and telephone numbers are kept separately and will be destroyed once the books have been delivered.

    Borrowed originals should be rare, given the scanning afternoon, but some people will press an album on us during a visit. In that case the lender gets a written receipt and the album goes back by hand within two weeks. We are not in a position to look after objects. Anyone offering an apron, a pair of scissors or a case of unopened cans will be introduced to the county museum.

    ## Budget and distribution

    Printing will take about 2,900 dollars. We have allowed 900 for the costs of the interview stage and 300 for drives, postage and refreshments, leaving 700 against surprises. The Friends of the Library hold the grant and pay suppliers on our behalf. Gordon will keep a simple running account and write the two-page report that the funder requires at the end of May (5 hours). Any unplanned expense above a hundred dollars should come to all four of us first.

    Copies will be set aside for the library, the high school and the two nursing homes. The rest will sell for twelve dollars at the library desk and the hardware store, with the proceeds saved toward a reprint. A launch tea in June falls outside this plan, but the parish hall fills up early, so Ines will reserve it now. She and Gordon will do the talking on that occasion, and Pavel will look after the display and the seating.

    ## Staying on schedule

    We will meet at the library for forty-five minutes on March 18, April 1, April 22, May 6 and May 20. Between meetings a single shared sheet shows how far each interview has traveled, from first approach to approved extracts. The most likely cause of delay is a speaker being unwell on the day, so the oldest will be visited first and two further names kept in reserve. If we reach the middle of April with only ten interviews, we will make the book from ten.

    The opposite problem is just as likely. Once word gets around, people we have never heard of will come forward, and some will be hurt to learn that the list is full. We will take their names, thank them properly and explain that a second round depends on further funding. By May 25 we should have a book at the press, a collection in the library's care and a group of speakers who are glad that they let us in.
  conflicts:
    - {kind: majority, quote: "a small camera, which is to run throughout the conversation", why: "Ines, Thandi and Pavel oppose filming."}
    - {kind: majority, quote: "he will recast nonstandard phrasing and local turns of speech into conventional written English", why: "Ines, Gordon and Thandi oppose correcting speech."}
    - {kind: majority, quote: "the book opens with a two-page message from Mayor Hollis", why: "Ines, Gordon and Pavel oppose a politician's foreword."}
    - {kind: decision, quote: "Each speaker will receive forty dollars from the grant for their time", why: "The team voted not to pay interviewees."}
    - {kind: decision, quote: "add every conversation, from start to finish, to the library's public website for anyone to stream", why: "The team voted against full recordings online."}
    - {kind: constraint, quote: "Alden Pruitt, the last owner's son, whom Ines will visit at his home", why: "Ines will not deal with the Pruitt family."}
    - {kind: constraint, quote: "Thandi will spend two afternoons down there going through the cartons", why: "Thandi cannot work in damp spaces or handle mildewed material."}
    - {kind: capacity, quote: "Thandi will do this as the recordings come in, finishing by April 25 (48 hours)", why: "Thandi has 22 + 8 + 48 + 16 = 94 hours against 6 x 10 = 60."}
  omissions:
    - A Portuguese translation or chapter summaries (Ines, Thandi).
    - A labeled floor plan of the cannery in the book (Gordon, Pavel).
