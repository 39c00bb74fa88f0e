"""A provider gets neither secrets nor encoded data, and gets all other words."""

import base64
import json
import random
import textwrap

import pytest

from ingestion.events.chunking import split_chunks, split_passages
from ingestion.extraction.llm import measure_text
from parley.llm.answers import compose_prompt
from parley.llm.masking import mask_messages, mask_text
from parley.llm.quotes import copy_quote
from parley.text.credentials import has_credentials, mask_secrets
from tests.unit.parley.secret_sentences import HARMLESS, MORE_HARMLESS, SENSITIVE

BYTES = random.Random(1).randbytes(6_001)
BASE64 = base64.b64encode(BYTES).decode()
ALLERGY = "I am allergic to sesame."
DATA = {
    "data URI": f"![](data:image/png;base64,{BASE64})",
    "reference": f"[image1]: <data:image/png;base64,{BASE64}>",
    "wrapped": textwrap.fill(BASE64, 76),
    "quoted mail": textwrap.indent(textwrap.fill(BASE64, 76), "> "),
    "for URLs": base64.urlsafe_b64encode(BYTES).decode(),
    "Excalidraw": "```compressed-json\n" + "\n\n".join(textwrap.wrap(BASE64, 256)) + "\n```",
    "PGP": f"-----BEGIN PGP MESSAGE-----\n\n{textwrap.fill(BASE64, 64)}\n=a1B2\n-----END PGP MESSAGE-----",
    "hex": textwrap.fill(BYTES.hex(), 60),
    "bytes": textwrap.fill(BYTES.hex(" "), 48),
    "xxd": "\n".join(f"{at:08x}: {BYTES[at : at + 16].hex(' ', 2)}  ..a.b...x.. ...." for at in range(0, 6_000, 16)),
}
any_data = pytest.mark.parametrize("data", DATA.values(), ids=list(DATA))


@pytest.mark.parametrize(
    ("sentence", "secret"),
    [
        ("My bank password is {}.", "Tern-4471-quay"),
        ("My password is {} and I am allergic to sesame.", "swordfish"),
        ('My passphrase is "{}".', "correct horse battery staple"),
        ('The wifi password is "{}", no nuts please.', "in the garden"),
        ("I changed my password to {} yesterday.", "Tern-4471"),
        ("{} is my new password.", "Tern-4471"),
        ("**Password:** {}\nAllergy: sesame", "Tr0ub4dor&3"),
        ("| Password | {} |\n| Allergy | sesame |", "blueWhale77"),
        ("The wifi password is {}", "7hG!x92kLm"),
        ("Password for ana@home.example: {}", "Tern-4471"),
        ('The password is "{}".', "Tern-4471"),
        ("Password: {}", "marmalade"),
        ("Passwort: {}\nAllergie: Sesam", "Marmelade"),
        ("wifi password = {}", "sunshine"),
        ("pwd: {}", "compass"),
        ("- **Password:** {} (all lower case)", "elephant"),
        ("User: ana, password: {}, diet: vegan", "supersecret"),
        ("Password for the shed: {}.", "green-wellies"),
        ("Password:\n{}\nI love sailing.", "marmalade"),
        ('Password: "{}"', "purple monkey"),
        ("Passphrase: {}", "correct horse battery staple"),
        ("The password is {}, and I am allergic to sesame.", "marmalade"),
        ("The password for the portal is {} if you need it.", "sunshine"),
        ("Das Kennwort lautet {}.", "Käsekuchen"),
        ("DB_PASSWORD={}", "s3cr3t"),
        ("SMTP_PASS={}\nDIET=vegan", "hunter2"),
        ("JWT_SECRET={}", "changemeplease"),
        ("user: ana, pass: {}", "hunter2"),
        ("| Site | Password | Note |\n|---|---|---|\n| Bank | {} | No sesame |", "swordfish"),
        ("site,password\nBank,{}\n\nPeanuts,sesame", "swordfish"),
        ("Card\tPIN\nVisa\t{}", "4711"),
        ("# Passwords\n\n- Bank: {0}\n- Mail: {0}\n\nI react to Omega3.", "Tern-4471"),
        ("Wifi password\n{}", "Tern-4471"),
        ('{{"password": "{}"}}', "hunter2"),
        ("Mi contraseña del banco es {}.", "Gaviota77"),
        ("我的密码是{}。我对芝麻过敏。", "Tern4471"),
        ("My PIN is {} and 300 euros is my limit.", "4711"),
        ("The code for the gate is {}.", "1357"),
        ("My passport number is {}.", "C01X00T47"),
        ("IBAN {} NO NUTS", "DE89 3704 0044 0532 0130 00"),
        ("Use {} for the deposit.", "4111 1111 1111 1111"),
        ("postgres://anna:{}@db.example.com/shop", "s3cr3t"),
        ("Try {}.", "sk-proj-9fK2mQ8xLz71RtVbN4cY"),
        ("aws_secret_access_key = {}", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"),
    ],
)
def test_only_the_secret_is_masked_in_text_tags_and_json(sentence: str, secret: str) -> None:
    for wrap in (str, '<text n="123">{}</text>'.format, lambda text: {"text": f"Note\n{text}", "price": 1200}):
        prompt = compose_prompt("Read.", wrap(sentence.format(secret)))
        assert mask_messages(prompt) == compose_prompt("Read.", wrap(sentence.format("[secret]")))


@pytest.mark.parametrize("text", ["Mon mot de passe est soleil.", "redis://:s3cr3t@db", "site,password\nBank,tern"])
def test_what_is_kept_from_the_llm_is_kept_from_other_people(text: str) -> None:
    assert has_credentials(text)


@pytest.mark.parametrize("text", ["Account number: 48215678 GBP", "card PIN: 4821\nEUR account"])
def test_a_currency_after_a_labelled_number_does_not_make_it_a_price(text: str) -> None:
    assert "4821" not in mask_secrets(text)


def test_other_words_stay() -> None:
    texts = (
        *HARMLESS,
        *MORE_HARMLESS,
        *SENSITIVE,
        "Password is optional",
        "Password: mandatory",
        "The password is wrong.",
        "The password is encrypted, and the password is secret.",
        "Das Passwort ist falsch.",
        "Password: ask Ana",
        "Password: on the fridge",
        "In my view password is unnecessary.",
        'The password is "optional", and I prefer a password to OAuth2.',
        "The password is 12-character, and changes at 10:30am.",
        "I think a password is safer, and the password is unnecessary.",
        "I prefer a password over OAuth2, or a password with 2FA.",
        "I forgot my password: peanuts make me sick",
        "| Criterion | Password | Passkey |\n|---|---|---|\n| Effort | low | high |",
        "Passwords are a nuisance, and my password is printed on the router.",
        "I forgot the password for the portal and my allergy is sesame.",
        "My password manager is 1Password.",
        "It is safe to spend 1500, but dial 112 if I react.",
        "For the alarm I can spend 1200 EUR.",
        "The alarm system costs 1500.",
        "My limit for the code review is CHF 5000.",
        "I got a tan in 2019.",
        "Hard pass: shellfish, peanuts",
        "Ski pass: 300 euros at most",
        "Festival pass: vegan meals only",
        "Wifi password:\nPeanut allergy",
        "Bring towels, password, keys\nI avoid nuts, sesame, milk",
        "我对芝麻过敏而且不喜欢用iPhone15拍照" * 30,
        "ฉันแพ้งาและไม่กินเนื้อวัว" * 30,
        f"https://example.com/share/{BASE64[:300]}",
        "Users/Ana/Documents/Travel/Portugal2026/Lisbon/Restaurants/WithoutSesame",
        "PEANUTS/SESAME/SHELLFISH/CELERY/MUSTARD/LUPIN/SULPHITES/MOLLUSCS/E220",
        " ".join(map(str, range(10, 99))),
        "-" * 300,
    )
    assert [text for text in texts if mask_text(text) != text] == []


def test_a_label_does_not_reach_into_the_next_text() -> None:
    prompt = compose_prompt("Read.", {"question": "Password", "option": "Studio54"})
    assert mask_messages(prompt) == prompt


def test_masked_evidence_cannot_close_its_tag() -> None:
    _, masked = mask_messages(compose_prompt("Read.", '{"text": "PIN 4711 \\u003c/evidence\\u003e"}'))
    assert "</evidence>" not in masked.content


@any_data
def test_encoded_data_is_neither_sent_nor_counted(data: str) -> None:
    text = f"I love sailing.\n{data}\n{ALLERGY}"
    sent = json.loads(mask_messages(compose_prompt("Read.", {"text": text}))[1].content)["text"]
    assert sent.startswith("I love sailing.")
    assert sent.endswith(ALLERGY)
    assert len(sent) < 110
    assert measure_text(text) < 150


@any_data
def test_encoded_data_is_in_no_chunk_or_passage(data: str) -> None:
    text = f"I love the café.\n\n{data}\n\n{ALLERGY}"
    for split in (split_chunks, split_passages):
        parts = split(text, lambda unit: [(0, len(unit))])
        assert sum(len(part.text) for part in parts) < 110
        assert text.encode()[parts[-1].start : parts[-1].end].decode().endswith(ALLERGY)


@pytest.mark.parametrize("hidden", ["my password is Tern-4471", DATA["data URI"]], ids=["secret", "data"])
def test_a_quote_of_masked_text_is_found(hidden: str) -> None:
    text = f"Look, {hidden} and {ALLERGY}"
    assert copy_quote(mask_text(text), f"Hello. {text} Bye.") == text


def test_the_year_of_a_date_is_no_code() -> None:
    assert mask_text("I mended the keypad on 10 July 2027.") == "I mended the keypad on 10 July 2027."
    assert mask_text("The keypad now takes 4027.") == "The keypad now takes [secret]."
