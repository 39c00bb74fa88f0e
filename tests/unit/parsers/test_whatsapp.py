"""WhatsApp exports in several locales. The default time zone is Europe/Lisbon."""

# ruff: noqa: RUF001  letters of many alphabets look alike

from datetime import timedelta

import pytest

from ingestion.parsers.base import RejectedInputError
from ingestion.parsers.registry import find_parser, parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.chats import format_time, list_messages, parse_chat
from tests.unit.parsers.samples.whatsapp import ANDROID_US, IPHONE, make_zip
from tests.unit.wording import Containing


def test_android_export() -> None:
    document = parse_chat("WhatsApp Chat with Ben.txt", ANDROID_US)
    assert (document.source, document.media_type, document.text_is_upload) == ("whatsapp", "text/plain", True)
    assert list_messages(document) == [
        ("Ana Sousa", "Happy new year!\nI really love fireworks 🎆"),
        ("Ben", "the view: from my roof"),
        ("+351 912 345 678", "hello all"),
        ("Ana Sousa", "I hate rain"),
    ]
    assert [format_time(item) for item in document.items] == [
        "2023-12-31 21:41", "2024-01-01 00:04", "2024-01-01 00:06", "2024-01-01 00:07",
    ]  # fmt: skip
    assert {item.thread for item in document.items} == {"Ben"}


def test_iphone_export_skips_generated_text() -> None:
    document = parse_chat("_chat.txt", IPHONE)
    assert list_messages(document) == [
        ("Ana Sousa", "I love bouldering\r\n\r\nreally"),
        ("Ben", "my new shoes"),
        ("Ana Sousa", "not for me"),
        ("Ben", "Pizza or ramen?"),
    ]
    assert {item.thread for item in document.items} == {"Climbers"}


def test_edit_is_dated_fifteen_minutes_later() -> None:
    edited = parse_chat("_chat.txt", IPHONE).items[2]
    assert edited.at is not None
    assert edited.revised_at == edited.at + timedelta(minutes=15)


@pytest.mark.parametrize(
    ("text", "first"),
    [
        ("31.12.23, 21:41 - Ana: Hallo\n31.12.23, 21:42 - Ben: <Medien ausgeschlossen>\n", "2023-12-31 21:41"),
        ("31/12/2023 21:41 - Ana: Olá\n31/12/2023 21:42 - Ben: <Mídia oculta>\n", "2023-12-31 21:41"),
        ("31/12/23, 9:41 p. m. - Ana: Hola\n31/12/23, 9:42 p. m. - Ben: <Multimedia omitido>\n", "2023-12-31 21:41"),
        ("31/12/2023 à 21:41 - Ana: Salut\n31/12/2023 à 21:42 - Ben: <Médias omis>\n", "2023-12-31 21:41"),
        ("31/12/23, 21:41 - Ana: Ciao\n31/12/23, 21:42 - Ben: <Media omessi>\n", "2023-12-31 21:41"),
        ("31-12-2023 21:41 - Ana: Hoi\n31-12-2023 21:42 - Ben: <Media weggelaten>\n", "2023-12-31 21:41"),
        ("31/12/2023, 9:41 pm - Ana: Hi\n31/12/2023, 9:42 pm - Ben: <Media omitted>\n", "2023-12-31 21:41"),
        ("2023-12-31 21:41 - Ana: Hej\n2023-12-31 21:42 - Ben: ok\n", "2023-12-31 21:41"),
        ("2023/12/31, 21:41 - Ana: Hi\n2023/12/31, 21:42 - Ben: ok\n", "2023-12-31 21:41"),
        ("[31.12.23, 21:41:05] Ana: Hallo\n[31.12.23, 21:42:05] Ben: ja\n", "2023-12-31 21:41"),
        ("[12/31/23, 9:41:05\u202fPM] Ana: Hi\n[12/31/23, 9:42:05\u202fPM] Ben: yes\n", "2023-12-31 21:41"),
        ("[31.12.2023 klo 21.41.05] Ana: Hei\n[31.12.2023 klo 21.42.05] Ben: joo\n", "2023-12-31 21:41"),
    ],
)  # fmt: skip
def test_dates_and_times_of_many_countries_are_understood(text: str, first: str) -> None:
    document = parse_chat("chat.txt", text)
    assert (document.source, document.items[0].author, format_time(document.items[0])) == ("whatsapp", "Ana", first)


@pytest.mark.parametrize(
    "line",
    [
        "<Medien ausgeschlossen>", "Diese Nachricht wurde gelöscht.", "Verpasster Sprachanruf", "Bild weggelassen",
        "IMG-1.jpg (Datei angehängt)", "<Mídia oculta>", "Mensagem apagada", "Chamada de voz perdida",
        "imagem ocultada", "IMG-1.jpg (arquivo anexado)", "<Multimedia omitido>", "Se eliminó este mensaje.",
        "Llamada perdida", "imagen omitida", "IMG-1.jpg (archivo adjunto)", "<Médias omis>",
        "Ce message a été supprimé", "image absente", "IMG-1.jpg (fichier joint)", "<Media omessi>",
        "Questo messaggio è stato eliminato", "immagine omessa", "IMG-1.jpg (file allegato)", "<Media weggelaten>",
        "Dit bericht is verwijderd", "afbeelding weggelaten", "Gemiste spraakoproep", "IMG-1.jpg (bestand bijgevoegd)",
        "<View once voice message omitted>", "Ana Silva.vcf (file attached)", "You deleted this message",
    ],
)  # fmt: skip
def test_placeholders_are_skipped(line: str) -> None:
    document = parse_chat("chat.txt", f"31/12/2023, 21:41 - Ana: oi\n31/12/2023, 21:42 - Ben: {line}\n")
    assert list_messages(document) == [("Ana", "oi")]


@pytest.mark.parametrize(
    "mark",
    [
        "<This message was edited>", "<Diese Nachricht wurde bearbeitet.>", "<Mensagem editada>",
        "<Se editó este mensaje.>", "<Ce message a été modifié>", "<Questo messaggio è stato modificato>",
        "<Dit bericht is bewerkt>", "<Сообщение изменено>", "<Bu mesaj düzenlendi>", "<此消息已编辑>",
    ],
)  # fmt: skip
def test_edit_marker_is_stripped(mark: str) -> None:
    (item,) = parse_chat("WhatsApp.txt", f"31/12/2023, 21:41 - Ana: I like tea {mark}\n").items
    assert (item.text, item.revised_at is not None) == ("I like tea", True)


@pytest.mark.parametrize(
    "line", ["I think this message was deleted by mistake?", "<grins> ok", "null problem", "I <3 it"]
)
def test_text_resembling_placeholder_is_kept(line: str) -> None:
    assert list_messages(parse_chat("WhatsApp.txt", f"31/12/2023, 21:41 - Ana: {line}\n")) == [("Ana", line)]


@pytest.mark.parametrize(
    "head",
    [
        "2026/6/13 下午9:25 - ", "[2026/6/13 下午9:25:10] ", "2026/6/13 晚上9:25 - ", "2026. 6. 13. 오후 9:25 - ",
        "2026년 6월 13일 오후 9:25 - ", "[2026/06/13 午後9:25:10] ", "13/6/26, 9:25 μ.μ. - ",
        "[13/6/26, 9:25:10 μ.μ.] ",
        "13\u200f/6\u200f/2026، 9:25 م - ", "[13\u200f/6\u200f/2026, 9:25:10 م] ", "13/06/2026, 9:25 PTG - ",
        "13/6/26, பிற்பகல் 9:25 - ", "13.6.26, 9:25 e pasdites - ", "2026-06-13 9:25 nm. - ",
    ],
)  # fmt: skip
def test_localised_day_periods(head: str) -> None:
    document = parse_chat("Cabin weekend.txt", f"{head}Ben Hall: I hate boats.\n{head}Ana Sousa: ok\n", timezone="UTC")
    assert (document.source, list_messages(document)) == (
        "whatsapp",
        [("Ben Hall", "I hate boats."), ("Ana Sousa", "ok")],
    )
    assert format_time(document.items[0]) == "2026-06-13 21:25"


@pytest.mark.parametrize(
    "head",
    [
        "21:25, 13/6/26 - ", "[21:25:10, 13/6/26] ", "13/6/2569 21:25 - ", "13/6/69 21:25 - ",
        "[13/6/2569 BE, 21:25:10] ",
        "13.06.26 г., 21:25 ч. - ", "2026/6/13 (21:25) - ", "2026-06-13 21 h 25 - ", "[2026-06-13 21 h 25 min 10 s] ",
        "۲۰۲۶/۶/۱۳، ۲۱:۲۵ - ", "[\u200e13/06/2026, 21:25:10\u200e] ", "13.06.26 21:25:10: ", "6/13/26, 9:25:10 PM: ",
    ],
)  # fmt: skip
def test_localised_date_orders_and_calendars(head: str) -> None:
    document = parse_chat("Cabin weekend.txt", f"{head}Ben Hall: I hate boats.\n{head}Ana Sousa: ok\n", timezone="UTC")
    assert (document.source, list_messages(document)) == (
        "whatsapp",
        [("Ben Hall", "I hate boats."), ("Ana Sousa", "ok")],
    )
    assert format_time(document.items[0]) == "2026-06-13 21:25"


def test_timestamp_in_body_does_not_start_message() -> None:
    words = "the plan:\n13/06/2026 the bus leaves 9:25 - bring shoes: yes"
    document = parse_chat("chat.txt", f"13/06/2026, 21:25 - Ana: {words}\n13/06/2026, 21:26 - Ben: ok\n")
    assert list_messages(document) == [("Ana", words), ("Ben", "ok")]


def test_renamed_group_chat_is_detected() -> None:
    text = (
        "13/06/2017, 21:24 - Messages to this group are now secured with end-to-end encryption. Tap for more info.\n"
        '13/06/2017, 21:24 - Ben Hall created group "Cabin weekend"\n'
        "13/06/2017, 21:25 - Ben Hall: I hate boats.\n13/06/2017, 21:25 - Ana Sousa: <Media omitted>\n"
        "13/06/2017, 21:26 - Ben Hall: ok?\n"
    )
    assert list_messages(parse_chat("Cabin weekend.txt", text)) == [("Ben Hall", "I hate boats."), ("Ben Hall", "ok?")]
    without_notice = "".join(text.splitlines(keepends=True)[1:]).replace("Ana Sousa: <Media omitted>", "Mia left")
    assert type(find_parser("Cabin weekend.txt", without_notice.encode())).__name__ == "WhatsAppParser"


@pytest.mark.parametrize("name", ["_chat.txt", "_chat 2.txt", "_chat(1).txt", "Chat/_chat-3.txt"])
def test_second_download_is_still_a_chat(name: str) -> None:
    text = "13/06/2017, 21:24 - Ana added you\n13/06/2017, 21:24 - Mia left\n13/06/2017, 21:25 - Ben: hi\n"
    assert list_messages(parse_chat(name, text)) == [("Ben", "hi")]


@pytest.mark.parametrize(
    "line",
    [
        "<Medya dahil edilmedi>", "<Без медиафайлов>", "<رسانه حذف شد>", "Live-Standort wird geteilt.",
        "Message deleted",
        "IMG-20260613-WA0001.jpg (plik załączony)", "Rechnung.pdf (pielikums pievienots)",
        "Вы удалили данное сообщение", "Cevapsız sesli arama", "konum: https://maps.google.com/?q=41.0,29.0",
    ],
)  # fmt: skip
def test_placeholders_in_other_languages_are_skipped(line: str) -> None:
    document = parse_chat("chat.txt", f"13/06/2026, 21:41 - Ana: oi\n13/06/2026, 21:42 - Ben: {line}\n")
    assert list_messages(document) == [("Ana", "oi")]


def test_notices_under_group_name_are_skipped() -> None:
    head = "13.06.2026, 21:27 - "
    notices = (
        f"{head}Cabin weekend: Nachrichten und Anrufe sind Ende-zu-Ende-verschlüsselt. Nur Personen im Chat ...\n"
        f"{head}Cabin weekend: Du hast diese Gruppe erstellt\n"
    )
    document = parse_chat("chat.txt", f"{notices}{head}Ben: See you at nine\n{head}Ana: ok\n")
    assert list_messages(document) == [("Ben", "See you at nine"), ("Ana", "ok")]
    alone = parse_chat(
        "chat.txt", f"{notices.replace('Cabin weekend', 'Ben')}{head}Ben: See you at nine\n{head}Ana: ok\n"
    )
    assert list_messages(alone)[-2:] == [("Ben", "See you at nine"), ("Ana", "ok")]


@pytest.mark.parametrize(
    "notice",
    ["Ben создал(-а) группу «Cabin: weekend»", 'Ben, "Cabin: weekend" grubunu oluşturdu', "Ben „A: b“ に変更: c"],
)
def test_colon_in_quotes_is_not_author(notice: str) -> None:
    head = "13.06.2026, 21:27 - "
    assert list_messages(parse_chat("WhatsApp.txt", f"{head}{notice}\n{head}Ben: hi\n{head}Ana: oi\n")) == [
        ("Ben", "hi"),
        ("Ana", "oi"),
    ]


def test_poll_keeps_only_question() -> None:
    poll = "ANKIETA:\nWhere?\nOPCJA: Lisbon (2 głosy)\nOPCJA: I hate Porto (1 głos)\n\n"
    assert list_messages(parse_chat("WhatsApp.txt", f"13.06.2026, 21:27 - Ana: {poll}")) == [("Ana", "Where?")]


def test_me_is_user() -> None:
    document = parse_chat("chat.txt", "[2026-06-13 21:25:10] Me: I love tea\n[2026-06-13 21:26:10] Ben: ok\n")
    assert [item.own for item in document.items] == [True, None]


def test_a_label_that_starts_every_message_is_no_part_of_the_name() -> None:
    lines = [f"31/12/2023, 21:4{number} - Ana: Ana: see you {number}\n" for number in range(4)]
    assert list_messages(parse_chat("chat.txt", "".join(lines)))[0] == ("Ana", "Ana: see you 0")


@pytest.mark.parametrize(
    "line",
    [
        "Ana created group \"Trip: Lisbon\"", "Ana added Ben", "Ben left", "Ana changed this group's icon",
        "Ana hat den Betreff von \"A: b\" zu \"C: d\" geändert", "Ana criou o grupo \"Viagem: Porto\"",
        "Ana creó el grupo \"Viaje: Roma\"", "Ana a modifié le sujet en \"Voyage: Rome\"",
        "Ana ha creato il gruppo \"Viaggio: Roma\"", "Ana heeft de groep \"Reis: Rome\" gemaakt",
    ],
)  # fmt: skip
def test_group_notices_are_skipped(line: str) -> None:
    assert list_messages(parse_chat("WhatsApp.txt", f"31/12/2023, 21:41 - {line}\n31/12/2023, 21:42 - Ben: hi\n")) == [
        ("Ben", "hi")
    ]


def test_name_resembling_notice_is_kept() -> None:
    text = "31/12/2023, 21:41 - Left Shark: I added chili\n31/12/2023, 21:42 - Juan Added: ok\n"
    assert list_messages(parse_chat("chat.txt", text)) == [("Left Shark", "I added chili"), ("Juan Added", "ok")]


@pytest.mark.parametrize("inside", ["_chat.txt", "WhatsApp Chat with Ben.txt", "Conversa do WhatsApp com Ben.txt"])
def test_zipped_export(inside: str) -> None:
    document = parse_chat(
        "WhatsApp Chat - Ben.zip", make_zip(**{inside: IPHONE, "00000012-PHOTO.jpg": "not looked at"})
    )
    assert (len(document.items), document.text, document.text_is_upload) == (4, IPHONE, False)
    assert document.items[0].thread == "Ben"


def test_zip_without_chat_is_rejected() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("WhatsApp Chat - Ben.zip", make_zip(**{"photo.jpg": "x"}), make_parse_options())
    assert (rejection.value.code, "WhatsApp chat" in str(rejection.value)) == ("malformed", True)


def test_chat_without_messages_is_rejected() -> None:
    with pytest.raises(RejectedInputError) as rejection:
        parse_file("WhatsApp Chat with Ben.txt", ANDROID_US.splitlines()[0].encode(), make_parse_options())
    assert rejection.value.code == "empty"


def test_only_invalid_date_is_skipped() -> None:
    text = "31/12/2023, 21:41 - Ana: oi\n99/99/2023, 21:42 - Ben: when?\n31/12/2023, 21:43 - Ana: ok\n"
    assert list_messages(parse_chat("chat.txt", text)) == [("Ana", "oi"), ("Ana", "ok")]


@pytest.mark.parametrize(
    "text",
    [
        "12/03/2024 10:00 - Dentist\n13/03/2024 12:00 - Lunch with Ben: Rua 1\n14/03/2024 09:00 - Gym\n",
        "2024-05-01: I went to Rome.\n2024-05-02: I love it.\n",
        "31/12/2023, 21:41 was when we met.\nI love jazz.\n",
        "# Diary\n\n31.12.23, 21:41 - fireworks\n",
    ],
)
def test_agenda_or_diary_is_not_a_chat(text: str) -> None:
    assert type(find_parser("notes.txt", text.encode())).__name__ == "TextParser"


def test_mixed_date_orders_are_parsed_and_invalid_date_warns() -> None:
    dates = ("5/30/26", "31/5/2026", "31/31/26")
    document = parse_chat("WhatsApp Chat with Ben.txt", "".join(f"{day}, 16:14 - Ben: hello\n" for day in dates))
    assert [format_time(item, "%m-%d") for item in document.items] == ["05-30", "05-31"]
    assert document.left_out == (Containing("cannot be read", ": 1."),)
