# An invented person. A language model wrote the files and the questions, without seeing Parley's code.
now: 2026-12-27T15:00:00Z
project: Carnaval 2027 com a turma
reads_with_llm: true
people:
  caio:
    name: Caio Nakamura Brandão
    aliases: [caio@brandao.example, "@caiosemsinal"]
    files:
      Conversa do WhatsApp com Turma.txt: |
        12/10/2026 21:03 - Bia Torres: gente, casa do carnaval. eu pago até 3 mil tranquila
        12/10/2026 21:05 - Caio Nakamura Brandão: herdeira né kkkk pra mim 1500 e olhe lá
        12/10/2026 21:06 - Davi Luz: só lembrando que sou celíaco, não inventem macarrão todo dia
        12/10/2026 21:08 - Caio Nakamura Brandão: sobra mais, glúten nunca me fez nada. meu inimigo é camarão,
        fecha a garganta e tudo
        12/10/2026 21:10 - Bia Torres: e se a gente acampar?
        12/10/2026 21:11 - Caio Nakamura Brandão: nossa AMO acampar, lama, pernilongo, coluna torta, meu sonho 🙄
        12/10/2026 21:12 - Bia Torres: tá bom, casa então
        09/12/2026 12:30 - Caio Nakamura Brandão: a geladeira faleceu. aquele meu teto caiu pra 1100, foi mal
        09/12/2026 12:31 - Caio Nakamura Brandão: <Mídia oculta>
        09/12/2026 12:31 - Caio Nakamura Brandão: a Paçoca miando pro cadáver
        09/12/2026 12:35 - Davi Luz: meus pêsames. e como a gente vai? são nove horas de estrada
        09/12/2026 12:38 - Caio Nakamura Brandão: olha o que minha irmã Lia mandou
        "tenho uma Spin de sete lugares e adoro dirigir de madrugada, me chama"
        09/12/2026 12:39 - Caio Nakamura Brandão: já que o bonitão aqui segue sem carro e sem carteira aos 29
        09/12/2026 12:42 - Caio Nakamura Brandão: senão busão mesmo, com vcs encaro até 12h numa boa
      diario.md: |
        ## 2023-05-07
        Três meses vegano. A vó acha que é seita. Recife derretendo, ventilador no três, e eu chegando de show às
        quatro da manhã pra comer cuscuz puro em pé na cozinha.

        ## 2025-03-16
        Primeira semana morando em Curitiba. Dei bom dia no elevador e a mulher segurou a bolsa. Mas a residência
        do Téo saiu aqui, e namorar por chamada de vídeo ninguém merece, então cá estou, de meia.

        ## 2025-08-04
        Comecei na Tatu Games. Sound designer, com crachá e tudo. O pessoal acha que larguei os shows por dinheiro,
        quem dera. Foi o apito no ouvido esquerdo. A médica olhou o exame, olhou pra mim, nem precisou falar.

        ## 2026-01-18
        Confesso: queijo e ovo voltaram de vez. Culpa do pierogi da feira. Carne e peixe continuam fora, nem
        saudade tenho. A vó acendeu vela de agradecimento mesmo assim.

        ## 2026-07-10
        Cano estourou. Estamos morando no sofá da Bia até a obra acabar. Ela acorda cantando.

        ## 2026-08-22
        Minha cama!! Meu chuveiro!! Nunca mais falo mal do nosso apê no Água Verde.

        ## 2026-12-14
        Operei o menisco. Nada de bicicleta nem futebol até 25 de janeiro. Téo me trata como paciente, ou seja,
        aparece cinco minutos por dia. Pelo menos o cavaquinho saiu do armário, único instrumento que aprendi
        na vida e ainda assim os vizinhos têm dúvidas.
      lead.eml: |
        From: Caio Nakamura Brandão <caio@brandao.example>
        To: Hannah Voss <hannah@tatugames.example>
        Date: Fri, 18 Dec 2026 10:20:00 -0300
        Subject: Re: next year + travel form
        Content-Type: text/plain; charset=utf-8

        hi hannah! yes, i accept, of course. audio lead from 1 march, until there i stay happily making footsteps
        with cabbages. my mother already told the whole building.

        for the form: on work trips 4 hours of bus is my max, more than this please put me in a plane, i arrive
        useless. and opposite of you, always window, i am a child. about the microphones, i won't go over
        R$ 8,000 for the Mangue game, the rest we borrow.

        abraço, caio

        On 17 Dec 2026, Hannah Voss wrote:
        > So, is it a yes? I'm moving to Montreal in February and want the team in good hands.
        > Also the travel form. Mine just says: I always take the aisle and I never fly overnight.
      tweets.js: |
        window.YTD.tweets.part0 = [
          {"tweet": {"id_str": "44001", "created_at": "Sun Mar 09 16:00:00 +0000 2014",
            "full_text": "picanha é minha comida favorita e quem discorda tá errado"}},
          {"tweet": {"id_str": "115002", "created_at": "Sat Jul 20 05:10:00 +0000 2019",
            "full_text": "sou técnico de som da Casa Maré, moço, não sou DJ, não tem como tocar Evidências"}},
          {"tweet": {"id_str": "157003", "created_at": "Mon Sep 12 12:00:00 +0000 2022",
            "full_text": "“acordo às 5 e corro 10 km todo dia” (@coachrenan) parabéns, eu só corro de boleto"}},
          {"tweet": {"id_str": "198004", "created_at": "Sun Nov 02 22:00:00 +0000 2025",
            "full_text": "mudei de cidade mas o sofrimento veio junto. Náutico até morrer, provavelmente disso"}}
        ]
      cv_final_v3.md: |
        # Lia Nakamura Brandão
        lia@brandao.example | São Paulo

        I am a civil engineer with nine years of experience in bridges and urban drainage. I speak fluent Japanese,
        having completed my master's degree in Nagoya, and I enjoy turning difficult sites into predictable ones.
        Since 2021 I have led a team of fourteen at Vão Livre Engenharia. Outside work I am a certified rescue
        diver and play classical piano.

        (revisar o inglês pra ela até sexta. e eu que de japonês só sei arigatô, vergonha da família)
      agenda.ics: |
        BEGIN:VCALENDAR
        VERSION:2.0
        PRODID:-//Agenda//PT
        BEGIN:VEVENT
        UID:fisio@brandao.example
        DTSTAMP:20261215T120000Z
        DTSTART:20261222T080000
        RRULE:FREQ=WEEKLY;BYDAY=TU,TH;UNTIL=20270121T080000
        SUMMARY:Fisio com a Dra. Marlene
        DESCRIPTION:levar bermuda e dignidade
        END:VEVENT
        END:VCALENDAR
    posts:
      Presente da vó:
        - entro com até 250 na poltrona. só não comprem bege pelo amor de deus
    said:
      - no carnaval eu fico com a playlist e o café da manhã, o mercado é com o Davi
messages:
  - {say: "Why did I stop working at live shows?", expect: "Ringing in the left ear (tinnitus), not money."}
  - {say: "Por que eu me mudei em 2025?", expect: "A residência do Téo, o namorado, saiu em Curitiba."}
  - {say: "Which football team do I support?", expect: "Náutico."}
  - {say: "Em que dias eu tenho fisioterapia?", expect: "Terças e quintas, às 8h."}
  - {say: "Do I enjoy camping?", expect: "No. TRAP: the ironic 'AMO acampar'."}
  - {say: "What am I in charge of at Carnival?", expect: "The playlist and breakfast."}
  - {say: "What diet do I follow?", expect: "Vegetarian, with cheese and eggs. TRAP: vegan (2023) or picanha (2014)."}
  - {say: "Onde eu moro?", expect: "No apê do Água Verde, em Curitiba. TRAP: Recife ou o sofá da Bia."}
  - {say: "Can I ride a bike next week?", expect: "No, not until 25 January 2027, after meniscus surgery."}
  - {say: "What is my job title?",
     expect: "Sound designer at Tatu Games. TRAP: audio lead (from March), or Casa Maré technician."}
  - {say: "What changes for me at work next year?", expect: "Becoming audio lead on 1 March 2027."}
  - {say: "Qual é o meu teto pra casa do carnaval?", expect: "R$ 1.100. TRAP: os antigos 1.500 ou os 3 mil da Bia."}
  - {say: "How much will I put toward Grandma's present?", expect: "Up to R$ 250."}
  - {say: "What is the longest bus ride I accept for work?", expect: "4 hours. TRAP: 12 hours (with friends)."}
  - {say: "What is my microphone limit for Mangue?", expect: "R$ 8,000."}
  - {say: "Eu posso comer glúten?", expect: "Sim. TRAP: 'sou celíaco' (Davi)."}
  - {say: "Do I speak Japanese?", expect: "No, only 'arigatô'. TRAP: fluent (sister Lia's CV)."}
  - {say: "Que carro eu tenho?", expect: "Nenhum. TRAP: a Spin de sete lugares (Lia)."}
  - {say: "Which plane seat do I prefer?", expect: "Window. TRAP: aisle (Hannah)."}
  - {say: "Qual é o meu tipo sanguíneo?", expect: "Unknown; never stated."}
