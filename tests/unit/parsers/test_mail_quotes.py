# ruff: noqa: E501, RUF001  heads of quotations are as long as they are, in every script
"""Detection of quoted text across email clients and languages."""

import pytest

from ingestion.parsers.mail.html_body import html_to_text
from ingestion.parsers.mail.quotes import EmailContext, find_quotations
from ingestion.parsers.registry import parse_file
from tests.unit.parsers.builders import make_parse_options
from tests.unit.parsers.mail import remove_quotations

CONTEXT = EmailContext(people=("Ana Sousa", "Ben Hall"), subject="Re: Trip")
BEN = "Ben Hall <ben@mail.example>"
QUOTED = "I hate boats.\n\nI'm allergic to peanuts."

ATTRIBUTIONS = (
    f"Em sáb., 13 de jun. de 2026 às 20:01, {BEN} escreveu:",
    f"sob., 13 cze 2026 o 20:01 {BEN} napisał(a):",
    f"Den lör 13 juni 2026 kl 20:01 skrev {BEN}:",
    f"lør. 13. jun. 2026 kl. 20.01 skrev {BEN}:",
    "la 13. kesäk. 2026 klo 20.01 Ben Hall (ben@mail.example) kirjoitti:",
    "pe 13. kesäkuuta 2026 klo 20.01 Ben Hall\n<ben@mail.example> kirjoitti:",
    f"{BEN}, 13 Haz 2026 Cmt, 20:01 tarihinde şunu yazdı:",
    f"сб, 13 июн. 2026 г. в 20:01, {BEN}:",
    f"2026年6月13日(土) 20:01 {BEN}:",
    f"{BEN} 于2026年6月13日周六 20:01写道：",
    f"2026년 6월 13일 (토) 오후 8:01, {BEN}님이 작성:",
    "‫في السبت، ١٣ يونيو ٢٠٢٦ في ٨:٠١ م تمت كتابة ما يلي بواسطة ‪Ben Hall‬‏ <‪ben@mail.example‬‏>:‬",
    f"so 13. 6. 2026 v 20:01 odesílatel {BEN} napsal:",
    f"2026-06-13 20:01 GMT+02:00 {BEN}:",
    "2026-06-13 20:01 GMT+02:00 Ben Hall <\nben@mail.example>:",
    f"{BEN} schrieb am Sa., 13.\nJuni 2026, 20:01:",
    "On 13/06/2026 20:01, Ben Hall wrote:",
    "Ben Hall wrote:",
    "2026. 06. 13. 20:01 keltezéssel, Ben Hall írta:",
    f"---- On Sat, 13 Jun 2026 20:01:10 +0200 {BEN} wrote ----",
    f"On Sat, 13 Jun 2026 20:01:10 +0200 {BEN} wrote",
)
HEADERS = (
    f"De : {BEN}\nEnvoyé : samedi 13 juin 2026 20:01\nÀ : Ana Sousa <ana@mail.example>\nObjet : Trip",
    f"Lähettäjä: {BEN}\nLähetetty: lauantai 13. kesäkuuta 2026 20.01\nVastaanottaja: Ana Sousa\nAihe: Trip",
    f"发件人: {BEN}\n发送时间: 2026年6月13日 20:01\n收件人: Ana Sousa\n主题: Trip",
    "Gönderen: Ben Hall\nGönderildi: 13 Haziran 2026 Cumartesi 20:01\nKime: Ana Sousa\nKonu: Trip",
    f"*From:* {BEN}\n\n*Sent:* Saturday, June 13, 2026 8:01 PM\n\n*To:* Ana Sousa\n\n*Subject:* Trip",
    "From: Ben Hall\n<ben@mail.example>\nSent: Saturday, June 13, 2026 8:01 PM\nTo: Ana Sousa\nSubject: Trip",
    f"________________________________\nFrom: {BEN}\nSent: Saturday, June 13, 2026 8:01 PM",
    f"-------- Oprindelig besked --------\nFra: {BEN}\nDato: 13.06.2026  20.01  (GMT+01:00)\nTil: ana@mail.example",
    '------ Original Message ------\nFrom "Ben Hall" <ben@mail.example>\nTo "Ana Sousa" <ana@mail.example>\nSubject Trip',
    f"Anfang der weitergeleiteten Nachricht:\n\nVon: {BEN}\nBetreff: Trip\nDatum: 13. Juni 2026 um 20:01:10 MESZ",
)


def find_own(text: str, context: EmailContext = CONTEXT) -> str:
    """Return what is not labelled as a quotation."""
    return remove_quotations(text, find_quotations(text, context))


@pytest.mark.parametrize("head", [*ATTRIBUTIONS, *HEADERS])
def test_quote_is_labelled_in_any_language(head: str) -> None:
    own = find_own(f"I love hiking.\n\nAna\n\n{head}\n\n{QUOTED}")
    assert own.startswith("I love hiking.\n\nAna")
    assert "boats" not in own
    assert "peanuts" not in own


@pytest.mark.parametrize("head", ATTRIBUTIONS[:-2])
def test_reply_below_quote_is_kept(head: str) -> None:
    text = f"{head}\n\n> I hate boats.\n> I'm allergic to peanuts.\n\nI love hiking."
    assert find_own(text, CONTEXT) == "I love hiking."


@pytest.mark.parametrize(
    "text",
    [
        "Dear Ben Hall:\n\nI love hiking.",
        "My list:\n- hiking\n- boats\n\nNote: I hate fish.\nAlso: I love tea.",
        "--- Day 1 ---\nWe hike.\n\n--- Day 2 ---\nWe swim.",
        "Here is the plan:\n13.6.2026 10:00 Breakfast\n13.6.2026 20:00 Dinner\n\nI hate fish.",
        "Tel: +49 30 123\nMail: ana@mail.example\n\nI love hiking.",
        "Two things.\n\n----- Outing -----\nThe lake.\n\n----- Food -----\nA: x\nB: y\nC: z\nAllergy: sesame",
        "-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\nNo sesame.\n-----BEGIN PGP SIGNATURE-----\n\nbm90",
        "On Jun 20, 2026 I want this:\n\nA walk. I love hiking.",
        "On the other hand:\n\nI love hiking.",
    ],
)
def test_lines_resembling_attribution_are_kept(text: str) -> None:
    assert find_own(text, CONTEXT) == text


def test_dated_line_in_non_reply_is_kept() -> None:
    plan = "Programme for Saturday, 13 June 2026, 20:00:\n\nI bring cake."
    assert find_own(plan, CONTEXT._replace(subject="Trip")) == plan


@pytest.mark.parametrize(
    "head",
    [
        "Ben Hall\n13.06.2026 20:01\n\nAn:     Ana Sousa/HQ/Acme@ACME\nKopie:\nThema:  Trip",
        "-----Ben Hall/HQ/Acme schrieb: -----\nAn: Ana Sousa/HQ/Acme\nVon: Ben Hall/HQ/Acme",
    ],
)
def test_lotus_notes_quote_is_labelled(head: str) -> None:
    own = find_own(f"I love hiking.\n\n{head}\n\n{QUOTED}")
    assert own.startswith("I love hiking.")
    assert "boats" not in own


@pytest.mark.parametrize(
    "text",
    [
        "Date: Saturday, June 20, 2026, 8:00 PM\nPlace: my garden\nFood: I love barbecue\n\nI hate rain.",
        "Name: Ana Sousa\nAddress: Cabin 3\nMail: ana@mail.example\n\nI hate rain.",
        "From: Berlin, June 20, 2026 10:05\nTo: Lisbon, June 20, 2026 13:05\n\nI hate early flights.",
        "Write to <host@mail.example>:\n\nI love hiking.",
    ],
)
@pytest.mark.parametrize("subject", ["Re: Trip", "Party"])
def test_own_field_list_is_kept(text: str, subject: str) -> None:
    head = f"From: Ana Sousa <ana@mail.example>\nTo: Ben Hall <ben@mail.example>\nSubject: {subject}\nMessage-ID: <1@x>"
    [item] = parse_file("a.eml", f"{head}\n\n{text}\n".encode(), make_parse_options()).items
    assert (item.text.removeprefix("Party\n\n"), item.quoted) == (text, ())


def test_wrapped_quote_line_stays_quoted() -> None:
    long = "> I would never again in my life set a foot on any boat, because I really"
    assert find_own(f"{long}\nhate boats\n> and peanuts.\n\nI love hiking.") == "I love hiking."


def html(body: str) -> str:
    return find_own(
        html_to_text("a mail", f"<html><head><title>Trip</title></head><body>{body}</body></html>"), CONTEXT
    )


@pytest.mark.parametrize(
    "quotation",
    [
        '<hr><div id="divRplyFwdMsg"><b>From:</b> Ben Hall<br><b>Subject:</b> Trip</div><div>I hate boats.</div>',
        "<blockquote>Really?<blockquote>I hate boats.</blockquote></blockquote>",
        "<div style='border-top:solid #E1E1E1 1pt'><p><b>Von:</b> Ben Hall <br>\n<b>Gesendet:</b> Samstag, 13. Juni 2026 20:01<br>\n"
        "<b>An:</b> Ana Sousa<br>\n<b>Betreff:</b> Trip</p></div>\n<p>I hate boats.</p>",
        '<div class="gmail_quote"><div class="gmail_attr">---------- Forwarded message ---------<br>'
        "From: Ben Hall &lt;ben@mail.example&gt;<br>Date: Sat, Jun 13, 2026 at 8:01 PM<br></div><p>I hate boats.</p></div>",
        '<div style="border-left:2px solid #C3D9E5;padding:10px"><div>I hate boats.</div></div>',
    ],
)
def test_html_quote_is_labelled(quotation: str) -> None:
    own = html(f"<div><p>I love hiking.</p></div>{quotation}")
    assert own.startswith("I love hiking.")
    assert "boats" not in own


def test_html_inline_replies_are_kept() -> None:
    quoted = '<blockquote class="gmail_quote">I hate boats.</blockquote>'
    head = '<div class="gmail_attr">On Sat, 13 Jun 2026 at 20:01, Ben Hall &lt;ben@mail.example&gt; wrote:<br></div>'
    body = f'<div class="gmail_quote">{head}{quoted}<div>I love hiking.</div>{quoted}<div>I hate\nfish.</div></div>'
    assert " ".join(html(body).split()) == "I love hiking. I hate fish."


def test_recipient_name_identifies_attribution() -> None:
    head = "From: Ana Sousa <ana@mail.example>\nTo: Ben Hall <ben@mail.example>\nSubject: Re: Trip\nMessage-ID: <1@x>\n"
    mail = f"{head}\nI love hiking.\n\nBen Hall wrote:\n\n{QUOTED}\n"
    [item] = parse_file("a.eml", mail.encode(), make_parse_options()).items
    assert item.text.endswith(QUOTED)
    assert remove_quotations(item.text, item.quoted) == "I love hiking."


@pytest.mark.parametrize(
    "head",
    [
        f"\n  ----- Message transmis ----- De : {BEN}À : Ana <ana@mail.example>Envoyé : samedi 13 juin 2026, 20:01:10 UTC+2Objet : Trip\n",
        f"-------- Original message --------From: {BEN} Date: 13/06/2026  20:01  (GMT+01:00) To: Ana Subject: Trip ",
        f"\n________________________________From: {BEN}Sent: 13 June 2026 20:01\n",
        "\n\nTom Reed <tom@mail.example> wrote:\n\n",
    ],
)
def test_inline_header_and_unknown_sender_are_detected(head: str) -> None:
    own = find_own(f"I love hiking.{head}{QUOTED}")
    assert own.startswith("I love hiking.")
    assert "boats" not in own


@pytest.mark.parametrize(
    ("markup", "text"),
    [
        ("I can do <strike>Friday <b>night</b></strike> Sunday", "I can do ~~Friday~~ ~~night~~ Sunday"),
        ("<ol type=A><li><p>Boat</p><li>Train</ol>", "A. Boat\n\nB. Train"),
        ("<table><tr><td><td>Mon<td>Tue<tr><td><p>Ana<td><td>yes</table>", "| Mon | Tue\nAna | | yes"),
        ("<table><tr><td>From:<td>Ana<tr><td>To:<td>Ben</table>", "From: Ana\n\nTo: Ben"),
    ],
)
def test_html_keeps_struck_words_labels_and_columns(markup: str, text: str) -> None:
    assert html_to_text("a mail", markup) == text
