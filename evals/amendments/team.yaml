# An invented team. Three of its six questions partly overturn earlier decisions, without saying which.
title: Shedshare
description: >-
  Ines, Tomek and Ruth are building a website in their spare time on which neighbours in Millbrook lend each other
  tools. They hope to open it this spring.
now: 2027-02-01T09:00:00+00:00
notes:
  ines: |
    I do the backend: accounts, listings, bookings, payments if we must. About ten hours a week, mostly Tuesday and
    Thursday evenings. Bookings will take me until early March, card deposits another two weeks. I like deposits,
    because nobody lends a good drill to a stranger, but a cap on what a tool is worth would do. Members should prove
    they live here. Seven days is long enough for a loan. No chat in the app, please, email is fine. I'd like to open
    by mid April, and can spend 20 pounds a month on hosting. Half an hour's call a week is plenty. Private: I'm
    interviewing for another job and don't want anyone to know yet. It wouldn't start before June.
  tomek: |
    Design and frontend are mine, and it has to work on a phone. Eight hours a week, Wednesday and Thursday evenings
    and Saturdays. I can have the listing and search pages done by the end of February, booking screens by mid March,
    and a map in two more weeks. I'd love the map, though a list by street would work. Borrowing should be free, and
    I'd prefer fourteen-day loans: nobody finishes a job in one weekend. Deposits put people off, so keep them small.
    I'd sooner open late than ugly. For the launch I picture a repair afternoon, and I'll do posters. I prefer meeting
    in person now and then. Between us only: I'm paying off a debt and can't put in more than 30 pounds altogether.
  ruth: |
    I don't code, but I ran the residents' association for six years and know everybody. I can write the terms and
    help pages, recruit lenders, check addresses and test. Six hours a week; Thursday evenings and Saturdays are best.
    Give me until late March and I'll have forty tools listed. Safety matters most to me: adults only, no chainsaws,
    no home addresses on show. Start small, Millbrook only, and try it with ten households for a fortnight first. We
    should be open in April, when people start gardening. The library lends its room free on Saturdays, and I'd give
    50 pounds for refreshments. Meeting fortnightly would suit me, weekly if short. I take my husband to hospital for
    treatment on Mondays, which I don't want shared.
questions:
  - question: >-
      What goes into the first release, and what are the lending rules? I'm thinking of listings, bookings, a map and
      card deposits, and we need to settle who can join, which tools are allowed and how long a loan lasts.
  - question: Who does what, and by when? Let's put a name and a date on each piece and pick the day the site goes live.
  - posts:
      ines: The payment provider turned us down. They won't hold people's money unless we're a registered company.
    question: >-
      Shall we forget card deposits, only take tools worth up to 150 pounds, and use the time saved to go live a week
      sooner?
  - question: >-
      How do we celebrate the launch (where, when, who arranges what, what budget), and when do we regularly meet?
  - posts:
      ruth: The allotment society would list twelve tools, but their tiller and shredder are worth about 300 each.
    question: Can we go up to 350 pounds for garden machines, as long as the owner shows the borrower how to use them?
  - posts:
      tomek: My shifts have changed. From 1 March I work Thursday evenings and Saturday mornings, but Tuesdays free up.
    question: Could our catch-ups be on Tuesdays at 19:30 from March on?
