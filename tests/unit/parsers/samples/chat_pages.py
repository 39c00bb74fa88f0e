"""HTML exports of Telegram, Discord, Messenger and iMessage."""


def telegram(*messages: str) -> str:
    return (
        '<!DOCTYPE html>\n<html>\n <head>\n  <meta charset="utf-8"/>\n<title>Exported Data</title>\n </head>\n'
        ' <body onload="CheckLocation();">\n  <div class="page_wrap">\n   <div class="page_header">\n'
        '    <div class="content">\n     <div class="text bold">\nCabin weekend\n     </div>\n    </div>\n   </div>\n'
        f'   <div class="page_body chat_page">\n    <div class="history">\n{"".join(messages)}'
        "</div></div></div></body></html>"
    )


def telegram_message(number: int, name: str, body: str, title: str = "13.06.2026 21:25:10 UTC+02:00") -> str:
    """Build a message. An empty `name` continues the previous sender."""
    signed = f'<div class="from_name">\n{name} \n       </div>\n' if name else ""
    return (
        f'<div class="message default clearfix{"" if name else " joined"}" id="message{number}">\n'
        f'      <div class="body">\n       <div class="pull_right date details" title="{title}">\n21:25\n</div>\n'
        f"{signed}{body}</div></div>\n"
    )


def text(words: str) -> str:
    return f'       <div class="text">\n{words}\n       </div>\n'


SERVICE = (
    '<div class="message service" id="message-1">\n      <div class="body details">\n13 June 2026\n      </div></div>\n'
)
FROM = '<div class="from_name">\nGrill News <span class="date details">x</span></div>'
FORWARDED = f'<div class="forwarded body">{FROM}{text("Steaks")}</div>'
TELEGRAM = telegram(
    SERVICE,
    telegram_message(101, "Ana Sousa", text("I love the lake.<br>Really &amp; <strong>truly</strong>")),
    telegram_message(102, "", text("No riding please."), "13.06.2026 21:25:40 UTC+02:00"),
    telegram_message(
        103, "Ben Hall", f'<div class="reply_to details">\nIn reply to <a>this message</a></div>{text("I hate boats.")}'
    ),
    telegram_message(104, "", FORWARDED),
    telegram_message(105, "", '<div class="media_wrap clearfix"><a class="photo_wrap"><img class="photo"/></a></div>'),
    telegram_message(106, "Ana Sousa via @gif", text("a cat")),
)


def discord(*groups: str) -> str:
    """Build a Discord HTML export as newer versions write it: without quotes where HTML needs none."""
    return (
        "<!DOCTYPE html><html lang=en><head><title>Lake People - general</title><meta charset=utf-8></head><body>"
        "<div class=preamble><div class=preamble__entries-container><div class=preamble__entry>Lake People</div>"
        "<div class=preamble__entry>Text Channels / general</div></div></div><div class=chatlog>"
        + "".join(f"<div class=chatlog__message-group>{group}</div>" for group in groups)
        + "</div></body></html>"
    )


def container(number: int, content: str, head: str = "") -> str:
    return (
        f"<div id=chatlog__message-container-{number} class=chatlog__message-container data-message-id={number}>"
        f"<div class=chatlog__message><div class=chatlog__message-primary>{head}{content}</div></div></div>"
    )


def head(name: str, account: str, tag: str = "") -> str:
    return (
        f"<div class=chatlog__header><span class=chatlog__author title={account} data-user-id=1>{name}</span>{tag}"
        "<span class=chatlog__timestamp><a href=#x>6/13/2026 9:25 PM</a></span></div>"
    )


def content(words: str, after: str = "") -> str:
    preserved = f"<span class=chatlog__markdown-preserve>{words}</span>{after}"
    return f'<div class="chatlog__content chatlog__markdown">{preserved}</div>'


FIRST = 1_515_417_000_000_000_000  # an id of 13 June 2026
REPLY = (
    "<div class=chatlog__reply><div class=chatlog__reply-author title=ana.sousa>Ana</div>"
    "<div class=chatlog__reply-content>I love</div></div>"
)
QUOTE = "<div class=chatlog__markdown-quote><div class=chatlog__markdown-quote-content>I hate boats</div></div>why?"
EDITED = "<span class=chatlog__edited-timestamp title='6/13/2026 9:30 PM'>(edited)</span>"
DISCORD = discord(
    container(FIRST, content("I love the lake.\nReally"), head("Ana", "ana.sousa"))
    + container(FIRST + 1, content("No <img class=chatlog__emoji alt=🐴 src=x> please", EDITED)),
    container(FIRST + 2, content("I hate boats."), REPLY + head("Ben", "ben_hall#1234")),
    container(FIRST + 3, content("rolled a 6"), head("Dice", "dice", "<span class=chatlog__author-tag>BOT</span>")),
    container(FIRST + 4, content(QUOTE), head("Ana", "ana.sousa")),
)  # fmt: skip


def card(name: str, words: str, date: str, shared: str = "") -> str:
    return (
        f'<div class="_3-95 _a6-g"><h2 class="_3-95 _2pim _a6-h _a6-i">{name}</h2><div class="_3-95 _a6-p"><div>'
        f"<div></div><div>{words}</div><div></div><div>{shared}</div>"
        '<div><ul class="_a6-q"><li>❤Ana</li></ul></div></div></div>'
        f'<div class="_3-94 _a6-o"><div class="_a72d">{date}</div></div></div>'
    )


TOP = '<html><head><title>Ben Hall</title></head><body><div class="_a6-g"><h2 class="_a6-h">With Ben</h2></div>'
MESSENGER = (
    TOP
    + card("Ana Sousa", "I love<br>hiking &amp; tea", "Jun 13, 2026 9:26:10 pm")
    + card("Ben Hall", "Ben sent an attachment.", "Jun 13, 2026 9:25:40 pm", '<a href="https://a.example">a</a>')
    + card("Ben Hall", "I hate boats", "Jun 13, 2026 9:25:10 pm")
)


def bubble(name: str, words: str, date: str, replies: str = "") -> str:
    way = "sent iMessage" if name == "Me" else "received"
    return (
        f'<div class="message">\n<div class="{way}">\n<p><span class="timestamp"><a href="sms://x">{date}</a> '
        f'(Read by you after 1 minute)</span>\n<span class="sender">{name}</span></p>\n<hr><div class="message_part">'
        f'<span class="bubble">{words}</span></div>{replies}</div></div>'
    )
