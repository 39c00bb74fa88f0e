# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-28T10:00:00Z
project: Triest im April
reads_with_llm: true
people:
  waltraud:
    name: Waltraud Pichler
    aliases: [waltraud@pichler.example, Traudi]
    files:
      Tagebuch.txt: |
        12. Oktober 2019
        Vierzehn Völker eingewintert. Ich bin Imkerin mit Leib und Seele, und wenn der Ferdl noch so über die
        pickigen Türschnallen schimpft. Ohne meine vier Häferl Kaffee am Tag ginge es freilich nicht.

        6. Mai 2024
        Heute hat der junge Hofer die letzten Stöcke geholt. Im Ort heißt es, das Kreuz macht nicht mehr mit.
        Dem Kreuz fehlt gar nichts. Ich halte es nur nicht aus, allein zu schleudern, wo doch immer der Ferdl
        gekurbelt hat. Nachher am Grab gewesen und es ihm gebeichtet. Er hat nicht widersprochen, ganz was Neues.

        17. August 2026
        Linkes Auge operiert. Ich darf nicht schwimmen, nicht in die Sauna, nicht garteln. Dafür sehe ich jetzt,
        wie meine Fenster ausschauen. Die Bettnachbarin hat durchgeredet. Ich habe sieben Enkel, ich war dreimal
        in Lourdes, ich schlafe nur bei Licht. Da kann ich mit meiner einzigen Lena natürlich einpacken.

        2. Oktober 2026
        Kontrolle, alles wieder erlaubt. Gleich zwanzig Längen, hinter einem Herrn, der eher getrieben ist.

        9. Dezember 2026
        Lena ist samt Harfe im Gästezimmer eingezogen, Wasserschaden in der WG. Bis Ende Februar bleibt sie, so
        lange bringe ich keine Maus mehr unter. Sie hat in der Früh die Kaffeemaschine gesucht. Kind, die ist
        seit zwei Jahren bei der Caritas, seit dem Herzstolpern gibt es bei mir Rooibos und sonst nichts.

        25. Dezember 2026
        Überstanden. Der Baum steht schief, aber er steht, wir haben ihn mit Spagat an den Heizkörper gebunden.
        Lena hat gespielt, und die Frau von unten ist heraufgekommen, ich dachte zum Beschweren, dabei hat sie
        sich in die Tür gestellt und geweint. Ist dann bis elf geblieben und hat die ganzen Vanillekipferl
        gegessen. Ich mache mir ja nichts aus Süßem, sagt sie und greift schon wieder hin. Um Mitternacht der
        Bub am Bildschirm, man hat hauptsächlich seine Stirn gesehen. Grau wird er. Ich habe nichts gesagt,
        oder jedenfalls nur einmal.

        27. Dezember 2026
        Wollte endlich die Schachtel mit den alten Plänen ausmisten und bin beim ersten Blatt hängengeblieben.
        Was ich für eine Schrift gehabt habe! Bei jedem Grenzstein weiß ich noch, wer dort wen einen Dieb
        geheißen hat und was es nachher zur Jause gab. Aber wo seit Dienstag der Kellerschlüssel ist, das weiß
        ich nicht. Weggeworfen habe ich am Ende ein Gummiringerl. Morgen ist auch noch ein Tag, und wenn es
        nicht eisig ist, gehe ich auf den Schlossberg, über die Stiege, justament.
      WhatsApp Chat - Tarockrunde/_chat.txt: |
        [14.11.26, 16:02:11] Gerlinde Moser: Also Triest. Ich zahle bis 200 die Nacht, das letzte Hemd hat keine Taschen
        [14.11.26, 16:09:40] Traudi: Meines schon. Bei 90 ist Schluss.
        [14.11.26, 16:11:02] Hubert Kranz: Ich habe Zöliakie, bitte beim Frühstück dazusagen. Anrufen kann ich, ich spreche fließend Italienisch
        [14.11.26, 16:15:27] Traudi: Gut, ich kann nämlich nur grazie. Deine Semmeln nehme ich. Mich darf man bloß nicht mit Sellerie füttern, da schwillt mir der Hals zu
        [14.11.26, 16:17:53] Gerlinde Moser: Am Samstag gäbe es Operette!
        [14.11.26, 16:20:08] Traudi: Herrlich, ich liebe Operette. Drei Stunden erkennt einer die eigene Frau nicht. Gibt es vielleicht auch eine Wurzelbehandlung, dann nehme ich die
        [19.12.26, 09:30:15] Hubert Kranz: Das billige ist voll. Das andere hätte Lift und Meerblick, kostet aber mehr
        [19.12.26, 09:44:36] Traudi: In Gottes Namen, 115 die Nacht, aber das ist mein letztes Wort.
        Die Fahrkarten besorge ich, sonst landen wir wieder in Villach.
        [19.12.26, 09:46:00] Gerlinde Moser: Und im Herbst fliegen wir nach Lissabon
        [19.12.26, 09:51:19] Traudi: Ihr vielleicht. Ins Flugzeug steige ich für meinen Buben in Halifax und für sonst niemanden. Urlaub ist, wo Schienen hinführen.
      Post/Re Christmas.eml: |
        From: Waltraud Pichler <waltraud@pichler.example>
        To: Maureen Platt <maureen@platt.example>
        Date: Mon, 21 Dec 2026 17:20:00 +0100
        Subject: AW: Christmas
        Content-Type: text/plain; charset=utf-8

        Dear Maureen,

        your card made a detour, you have again written to Murau! There live now dentists. Since a year and a
        half I sit in Graz on the third floor and have the tram before the door. Fifty-eight years we write
        each other and my English becomes only worse, you must be a bad teacher.

        Keep your murders, I guess always wrong and am then offended. On my night table lie only polar
        expeditions. Nothing is so cosy as men eating their boots.

        You ask after the museum society. I have told them at last: the cash box I keep until the assembly on
        12 March, then Hubert has it and may see how he likes it. For them I lift the telephone anyway only
        between nine and eleven in the morning. You and the children can ring until midnight, that you know.

        Your old Traudi

        -----Ursprüngliche Nachricht-----
        Von: Maureen Platt <maureen@platt.example>
        Gesendet: Freitag, 18. Dezember 2026 11:02
        Betreff: Christmas

        Has my card come? I read nothing but crime novels these days and could send you a box. I've had my
        hip replaced and I'm moving to a bungalow in May. Are you still treasurer of that museum?
      Kalender.ics: |
        BEGIN:VCALENDAR
        VERSION:2.0
        PRODID:-//Kalender//DE
        BEGIN:VEVENT
        UID:1@pichler.example
        DTSTAMP:20261201T090000Z
        DTSTART:20270112T090000Z
        SUMMARY:Kater Metternich zum Impfen
        DESCRIPTION:Korb schon am Vorabend verstecken. Voriges Jahr ist mir mein
          Herr Mitbewohner hinter den Kasten.
        END:VEVENT
        BEGIN:VEVENT
        UID:2@pichler.example
        DTSTAMP:20261210T090000Z
        DTSTART:20270119T130000Z
        SUMMARY:Installateur wegen Badumbau
        DESCRIPTION:Er wird 14.000 sagen. Mehr als 8.500 gebe ich nicht her\, und
          wenn er weint. Keinen Kuchen anbieten.
        END:VEVENT
        END:VCALENDAR
      Alt/Lebenslauf.md: |
        # Waltraud Pichler
        Stand: März 2011. Geboren 1953 in Tamsweg, wohnhaft in Murau, verheiratet, ein Sohn.

        - Seit 1984: Vermessungstechnikerin im Büro Steiner. Grenzverhandlungen, Almteilungen und Forstwege,
          Ausbildung der Lehrlinge, Umstellung des gesamten Planarchivs auf elektronische Verwaltung.
        - 1972 bis 1984: Technische Zeichnerin bei der Wildbachverbauung, unterbrochen durch zwei Jahre Karenz.

        Sprachen: Englisch, Slowenisch (von der Großmutter, bei der ich jeden Sommer verbracht habe).
        In der Freizeit führe ich eine eigene Imkerei mit Verkauf ab Hof.
      Museum/Beitrag Jahrbuch.md: |
        # Ein Leben nach der Uhr
        von Hubert Kranz

        Ich bin in Leoben geboren, im Zimmer über der Werkstatt, und das Erste, was ich gehört habe, waren
        vierzig Uhren, die sich nicht einig waren. Ich bin Uhrmacher geworden wie mein Vater, gefragt hat
        mich niemand. Mit zwanzig ging ich nach Mailand und wollte nie wiederkommen, mit dreißig stand ich
        wieder hinter demselben Ladentisch. Ich sammle Taschenuhren und besitze heute über zweihundert Stück,
        von denen ich dem Museum die zwölf schönsten überlasse. Man fragt mich oft, ob mir das schwerfällt.
        Natürlich fällt es mir schwer. Aber eine Uhr, die niemand anschaut, geht auch nur im Kreis, und meine
        Neffen lesen die Zeit vom Telefon ab. Wer sie aufziehen möchte, melde sich bitte vorher bei mir.
messages:
  - {say: "Why did I give up the bees?", expect: "She could not bear extracting honey alone after Ferdl died. TRAP: her back."}
  - {say: "What is my cat called?", expect: "Metternich."}
  - {say: "Mag ich Operette?", expect: "No. TRAP: the ironic 'ich liebe Operette'."}
  - {say: "Woher kann ich Slowenisch?", expect: "From her grandmother."}
  - {say: "What am I taking care of for the Trieste trip?", expect: "The travel tickets."}
  - {say: "Als was habe ich im Büro Steiner gearbeitet?", expect: "Surveying technician (Vermessungstechnikerin)."}
  - {say: "Wo wohne ich?", expect: "Graz. TRAP: Murau."}
  - {say: "Do I drink coffee?", expect: "No, rooibos for about two years. TRAP: four mugs a day (2019)."}
  - {say: "Darf ich zurzeit schwimmen?", expect: "Yes, cleared on 2 October. TRAP: the ban after the eye operation."}
  - {say: "Is my spare room free in mid-January?", expect: "No, Lena has it until the end of February."}
  - {say: "Bin ich noch Kassierin im Museumsverein?", expect: "Yes, until 12 March 2027. TRAP: Hubert, who only takes over then."}
  - {say: "Was darf das Hotel in Triest für mich höchstens kosten?", expect: "115 euros a night. TRAP: the earlier 90, or Gerlinde's 200."}
  - {say: "What is my ceiling for the bathroom renovation?", expect: "8,500 euros. TRAP: 14,000."}
  - {say: "Would I fly to Spain for a holiday?", expect: "No, holidays are by rail. TRAP: she flies to see her son in Halifax."}
  - {say: "When do I take calls from the museum society?", expect: "9 to 11 in the morning. TRAP: until midnight (Maureen and family)."}
  - {say: "Welches Lebensmittel vertrage ich nicht?", expect: "Celery. TRAP: gluten (Hubert)."}
  - {say: "Wie viele Enkel habe ich?", expect: "One, Lena. TRAP: seven (the woman in the next bed)."}
  - {say: "What do I like to read?", expect: "Books on polar expeditions. TRAP: crime novels (Maureen)."}
  - {say: "Where was I born?", expect: "Tamsweg. TRAP: Leoben (Hubert's essay)."}
  - {say: "In welchem Jahr habe ich geheiratet?", expect: "Unknown; never stated."}
