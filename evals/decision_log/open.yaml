# An invented bike-sharing cooperative. An LLM wrote these topics. See `Topic` in project.py for the fields.
- about: the database
  decided: [["Which database do we use?", "Postgres", "MySQL"], ["Where do bookings live after the outage?", "DynamoDB", "Postgres"]]
  asked: ["What did we decide about the database, and why?", "Where is our data stored?"]
- about: hosting
  decided: [["Who hosts the servers?", "Hetzner", "AWS"], ["Where do we move production for the city's audit?", "Scaleway", "Hetzner"]]
  asked: ["What have we agreed on hosting?", "Which cloud provider are we on?"]
- about: the app's name
  decided: [["What do we call the app?", "Spoke", "Pedalo"], ["The trademark was refused. What do we register instead?", "Velora", "Rollo"]]
  asked: ["Remind me where we landed on the app's name?", "What is the product called?"]
- about: the stand-up
  decided: [["How do we hold the stand-up?", "On a video call", "In the kitchen"], ["How do we share daily progress now that Mei is in Taipei?", "Written check-ins", "Voice notes"]]
  asked: ["What did we decide about the stand-up, and why?", "Is there still a morning meeting?"]
- about: the payment provider
  decided: [["Which payment provider do we take?", "Stripe", "Adyen"], ["Who processes cards after the fee rise?", "Mollie", "Stripe"], ["Who handles direct debits and cards from the summer?", "GoCardless", "Mollie"]]
  asked: ["What have we agreed on the payment provider?", "How do we collect money from customers?"]
- about: the locks
  decided: [["Which locks go on the bikes?", "Bluetooth frame locks", "Chains with a code"], ["What do we fit after the thefts?", "Hardened U-bolts", "Alarms"]]
  asked: ["Remind me where we landed on the locks?", "How are the bicycles secured?"]
- about: the office
  decided: [["Where is our office?", "The old tram depot", "A coworking space"], ["The lease ends. Where do we go?", "Above the library", "Fully remote"]]
  asked: ["What did we decide about the office, and why?", "Which building do we work in?"]
- about: the mobile framework
  decided: [["Which framework for the mobile app?", "Flutter", "React Native"], ["What do we rewrite the phone client in?", "Kotlin Multiplatform", "Swift only"]]
  asked: ["What have we agreed on the mobile framework?", "What is the iOS and Android code built with?"]
- about: pricing
  decided: [["How do we price rides?", "By the minute", "By distance"], ["Which tariff replaces the pilot's?", "A monthly flat rate", "Day passes"]]
  asked: ["Remind me where we landed on pricing?", "What do we charge users?"]
- about: the map
  decided: [["Which map tiles do we show?", "Mapbox", "Google Maps"], ["What do we switch to now that the free quota is gone?", "OpenStreetMap", "HERE"]]
  asked: ["What did we decide about the map, and why?", "Whose street data is in the app?"]
- about: the logo colour
  decided: [["Which colour is the logo?", "Orange", "Purple"], ["What is the main shade of the rebrand?", "Teal", "Orange"]]
  asked: ["What have we agreed on the logo colour?", "What is our brand's hue?"]
- about: customer support
  decided: [["How do riders reach support?", "A phone hotline", "Email"], ["What replaces the channel that nobody staffs?", "In-app chat", "A forum"]]
  asked: ["Remind me where we landed on customer support?", "How can users get help?"]
- about: the issue tracker
  decided: [["Which issue tracker do we use?", "Jira", "Trello"], ["Where do tickets go after the licence runs out?", "Linear", "GitHub"]]
  asked: ["What did we decide about the issue tracker, and why?", "Where should I file a bug?"]
- about: releases
  decided: [["How often do we release?", "Once per sprint", "Quarterly"], ["When does merged code go live?", "Continuously", "After sign-off"]]
  asked: ["What have we agreed on releases?", "How frequently do we ship?"]
- about: the bike supplier
  decided: [["Who supplies the bikes?", "Gazelle", "Decathlon"], ["Who builds the second batch?", "Riese und Müller", "Gazelle"]]
  asked: ["Remind me where we landed on the bike supplier?", "Which manufacturer do we buy from?"]
- about: insurance
  decided: [["Which insurer covers the fleet?", "Allianz", "AXA"], ["Who gets the policy at renewal?", "Zurich", "Allianz"]]
  asked: ["What did we decide about insurance, and why?", "Who pays if a rider has an accident?"]
- about: the team retreat
  decided: [["Where is the team retreat?", "Lisbon", "Prague"], ["Flights are too dear. Where do we go instead?", "The Harz mountains", "The Baltic coast"]]
  asked: ["What have we agreed on the team retreat?", "Where is the offsite?"]
- about: sign-in
  decided: [["How do riders sign in?", "Passwords", "SMS codes"], ["What stops the account takeovers?", "Passkeys", "Captchas"]]
  asked: ["Remind me where we landed on sign-in?", "How does authentication work?"]
- about: on-call duty
  decided: [["Who is on call at night?", "The founders", "An agency"], ["How do we share the pager?", "A rota of all engineers", "Volunteers"]]
  asked: ["What did we decide about on-call duty, and why?", "Who gets woken up when the site is down?"]
- about: batteries
  decided: [["How are batteries charged?", "Swapped by van", "By riders at home"], ["How do e-bikes get power at the new stations?", "Induction docks", "Cables"]]
  asked: ["What have we agreed on batteries?", "How do we keep the electric ones topped up?"]
- about: the newsletter
  decided: [["Which tool sends the newsletter?", "Mailchimp", "Substack"], ["Which European service takes over our mailings?", "Brevo", "Rapidmail"]]
  asked: ["Remind me where we landed on the newsletter?", "What do we use for marketing emails?"]
- about: the deposit
  decided: [["What deposit do riders leave?", "A card hold", "Cash"], ["What do we ask of new customers as security?", "An ID check only", "A card hold"]]
  asked: ["What did we decide about the deposit, and why?", "Do people have to put money down first?"]
- about: the legal form
  decided: [["Which legal form do we take?", "A cooperative", "A limited company"]]
  asked: ["What have we agreed on the legal form?", "What kind of entity are we?"]
- about: the bank
  decided: [["Where do we open the business account?", "GLS Bank", "Sparkasse"]]
  asked: ["Remind me where we landed on the bank?", "Who keeps our money?"]
- about: bookkeeping
  decided: [["Who does the bookkeeping?", "An outside tax adviser", "We do"]]
  asked: ["What did we decide about bookkeeping, and why?", "Who is our accountant?"]
- about: the licence
  decided: [["Under which licence do we publish the code?", "AGPL", "MIT"]]
  asked: ["What have we agreed on the licence?", "Is our software open source?"]
- about: code review
  decided: [["How many approvals does a pull request need?", "One reviewer", "Two reviewers"]]
  asked: ["Remind me where we landed on code review?", "Who must look at my change before I merge?"]
- about: the backend language
  decided: [["Which language for the backend?", "Go", "Python"]]
  asked: ["What did we decide about the backend language, and why?", "What is the server written in?"]
- about: backups
  decided: [["Where do backups go?", "Backblaze", "A disk in the office"]]
  asked: ["What have we agreed on backups?", "How would we recover lost data?"]
- about: monitoring
  decided: [["What do we monitor with?", "Grafana", "Datadog"]]
  asked: ["Remind me where we landed on monitoring?", "Where are the dashboards and alerts?"]
- about: analytics
  decided: [["Which analytics do we run?", "Plausible", "Google Analytics"]]
  asked: ["What did we decide about analytics, and why?", "How do we count website visitors?"]
- about: location history
  decided: [["How long do we keep GPS traces?", "Until the ride is billed", "For ever"]]
  asked: ["What have we agreed on location history?", "When is tracking data deleted?"]
- about: helmets
  decided: [["Do we provide helmets?", "On request at the depot", "With every bike"]]
  asked: ["Remind me where we landed on helmets?", "Do customers get head protection?"]
- about: the minimum age
  decided: [["Who may rent?", "Adults only", "Teenagers too"]]
  asked: ["What did we decide about the minimum age, and why?", "Can children use the service?"]
- about: cargo bikes
  decided: [["Which cargo bikes do we add?", "Long johns", "Trikes"]]
  asked: ["What have we agreed on cargo bikes?", "What do we offer for hauling heavy loads?"]
- about: winter
  decided: [["What happens to the fleet in winter?", "Half goes into storage", "All stay out"]]
  asked: ["Remind me where we landed on winter?", "Do we operate when it snows?"]
- about: the first district
  decided: [["In which district do we launch?", "The university quarter", "The harbour"]]
  asked: ["What did we decide about the first district, and why?", "Which neighbourhood comes first?"]
- about: parking
  decided: [["Where may rides end?", "At marked stations", "Anywhere"]]
  asked: ["What have we agreed on parking?", "Can I leave a bike on any corner?"]
- about: repairs
  decided: [["Who repairs the bikes?", "The youth workshop", "Our own mechanic"]]
  asked: ["Remind me where we landed on repairs?", "Who fixes a broken chain?"]
- about: tyres
  decided: [["Which tyres do we fit?", "Solid foam", "Schwalbe Marathon"]]
  asked: ["What did we decide about tyres, and why?", "How do we avoid punctures?"]
- about: student discounts
  decided: [["What do students get?", "Half price", "Nothing special"]]
  asked: ["What have we agreed on student discounts?", "Is it cheaper if you are at university?"]
- about: refunds
  decided: [["When do we refund a ride?", "Whenever asked", "Only for defects"]]
  asked: ["Remind me where we landed on refunds?", "Can customers get their money back?"]
- about: advertising on bikes
  decided: [["Do we sell advertising on the frames?", "Local shops only", "To anybody"]]
  asked: ["What did we decide about advertising on bikes, and why?", "Can sponsors put their logo on the fleet?"]
- about: social media
  decided: [["Which social network do we post on?", "Instagram", "TikTok"]]
  asked: ["What have we agreed on social media?", "Where do we share photos with followers?"]
- about: the press
  decided: [["Who speaks to the press?", "The chair", "An agency"]]
  asked: ["Remind me where we landed on the press?", "Who answers journalists?"]
- about: translations
  decided: [["Which languages does the app speak?", "German, English and Turkish", "German alone"]]
  asked: ["What did we decide about translations, and why?", "Is the interface localised?"]
- about: accessibility
  decided: [["Which accessibility standard do we meet?", "WCAG AA", "WCAG A"]]
  asked: ["What have we agreed on accessibility?", "Can blind people use the app?"]
- about: dark mode
  decided: [["Do we build a dark mode?", "After the launch", "Right away"]]
  asked: ["Remind me where we landed on dark mode?", "Will there be a night theme?"]
- about: the font
  decided: [["Which typeface do we use?", "Inter", "Roboto"]]
  asked: ["What did we decide about the font, and why?", "What lettering goes on our material?"]
- about: the design tool
  decided: [["Where do we draw mock-ups?", "Penpot", "Figma"]]
  asked: ["What have we agreed on the design tool?", "Which program has the wireframes?"]
- about: documentation
  decided: [["Where do we keep documentation?", "In the repository", "Notion"]]
  asked: ["Remind me where we landed on documentation?", "Do we have a wiki?"]
- about: team chat
  decided: [["Which messenger does the team use?", "Zulip", "Slack"]]
  asked: ["What did we decide about team chat, and why?", "Where do I ping a colleague?"]
- about: salaries
  decided: [["How do we set salaries?", "Equal for all", "By seniority"]]
  asked: ["What have we agreed on salaries?", "Does everybody earn the same?"]
- about: holidays
  decided: [["How much leave does everybody get?", "Six weeks", "Unlimited"]]
  asked: ["Remind me where we landed on holidays?", "What is the vacation allowance?"]
- about: remote work
  decided: [["How much may we work from home?", "As much as we like", "Half the time"]]
  asked: ["What did we decide about remote work, and why?", "Do I have to come in?"]
- about: the next hire
  decided: [["Whom do we hire next?", "An operations lead", "A designer"]]
  asked: ["What have we agreed on the next hire?", "Which job are we recruiting for?"]
- about: interns
  decided: [["Do we take interns?", "Paid ones only", "None"]]
  asked: ["Remind me where we landed on interns?", "Can a pupil do a placement with us?"]
- about: laptops
  decided: [["Which laptops do we buy?", "Refurbished ThinkPads", "MacBooks"]]
  asked: ["What did we decide about laptops, and why?", "What computer does a new colleague get?"]
- about: business travel
  decided: [["How do we travel for work?", "By train", "Whatever is cheapest"]]
  asked: ["What have we agreed on business travel?", "May I fly to a conference?"]
- about: expenses
  decided: [["Who approves expenses?", "The treasurer", "Any two members"]]
  asked: ["Remind me where we landed on expenses?", "How do I get reimbursed?"]
- about: funding
  decided: [["How do we fund the second year?", "Crowdfunding", "Venture capital"]]
  asked: ["What did we decide about funding, and why?", "Are we taking on investors?"]
- about: profits
  decided: [["What do we do with a surplus?", "Reinvest it", "Pay it out"]]
  asked: ["What have we agreed on profits?", "Will there be dividends?"]
- about: the launch party
  decided: [["What do we serve at the launch party?", "Falafel", "Barbecue"]]
  asked: ["Remind me where we landed on the launch party?", "What food is there at the opening?"]
- about: the coffee machine
  decided: [["Which coffee machine do we get?", "A filter brewer", "Capsules"]]
  asked: ["What did we decide about the coffee machine, and why?", "Can I get an espresso at work?"]
- about: dogs
  decided: [["Are dogs allowed in the office?", "In the yard only", "Everywhere"]]
  asked: ["What have we agreed on dogs?", "Can I bring my pet?"]
- about: cleaning
  decided: [["Who cleans the kitchen?", "A hired service", "All in turn"]]
  asked: ["Remind me where we landed on cleaning?", "Whose job is the washing-up?"]
- about: the API
  decided: [["Which style does the public API have?", "REST", "GraphQL"]]
  asked: ["What did we decide about the API, and why?", "How do partners integrate with us?"]
- about: the security audit
  decided: [["Who does the penetration test?", "Cure53", "A student team"]]
  asked: ["What have we agreed on the security audit?", "Who checks us for vulnerabilities?"]
- about: secrets
  decided: [["Where do we keep shared credentials?", "Bitwarden", "A sealed envelope"]]
  asked: ["Remind me where we landed on secrets?", "Which password manager do we have?"]
- about: vandalism
  decided: [["What do we do about vandalism?", "Report every case to the police", "Absorb the cost"]]
  asked: ["What did we decide about vandalism, and why?", "What happens when somebody wrecks a bike on purpose?"]
- about: reservations
  decided: [["Can a bike be reserved?", "For a quarter of an hour", "Not at all"]]
  asked: ["What have we agreed on reservations?", "Can I book ahead?"]
- about: lost property
  decided: [["Where does lost property go?", "To the town hall", "Into a box at the depot"]]
  asked: ["Remind me where we landed on lost property?", "What if somebody forgets a bag in the basket?"]
- about: the van
  decided: [["Which van do we lease?", "An electric Kangoo", "A diesel Transit"]]
  asked: ["What did we decide about the van, and why?", "What vehicle does the field crew drive?"]
- about: uniforms
  decided: [["What does the street team wear?", "Yellow vests", "Their own clothes"]]
  asked: ["What have we agreed on uniforms?", "Is there a dress code?"]
- about: referrals
  decided: [["What do riders get for inviting a friend?", "A free ride", "A sticker"]]
  asked: ["Remind me where we landed on referrals?", "Do we reward word of mouth?"]
- about: retrospectives
  decided: [["Who leads retrospectives?", "An outside coach", "Each in turn"]]
  asked: ["What did we decide about retrospectives, and why?", "Who facilitates when we look back on a sprint?"]
