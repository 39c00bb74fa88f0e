"""WhatsApp exports from Android and from an iPhone."""

import zipfile
from io import BytesIO

MARK = "\u200e"
ANDROID_US = (
    "12/31/23, 9:41\u202fPM - Messages and calls are end-to-end encrypted. No one outside of this chat can read them.\n"
    "12/31/23, 9:41\u202fPM - Ana Sousa: Happy new year!\n"
    "I really love fireworks 🎆\n"
    "1/1/24, 12:03\u202fAM - Ben: <Media omitted>\n"
    "1/1/24, 12:04\u202fAM - Ben: IMG-20240101-WA0001.jpg (file attached)\n"
    "the view: from my roof\n"
    '1/1/24, 12:05\u202fAM - Ana Sousa changed the subject from "NYE" to "Trip: Lisbon"\n'
    "1/1/24, 12:06\u202fAM - \u202a+351 912 345 678\u202c: hello all\n"
    "1/1/24, 12:07\u202fAM - Ana Sousa: I hate rain <This message was edited>\n"
    "1/1/24, 12:08\u202fAM - Ben: This message was deleted\n"
    "1/1/24, 12:09\u202fAM - Ben: Missed voice call\n"
    "1/1/24, 12:10\u202fAM - Ben: null\n"
    "1/1/24, 12:11\u202fAM - Ben: location: https://maps.google.com/?q=38.7,-9.1\n"
)
IPHONE = (
    f"{MARK}[31/12/2023, 21:41:05] Climbers: {MARK}Messages and calls are end-to-end encrypted.\r\n"
    "[31/12/2023, 21:42:05] ~\u202fAna Sousa: I love bouldering\r\n\r\nreally\r\n"
    f"{MARK}[31/12/2023, 21:43:05] Ben: {MARK}image omitted\r\n"
    f"{MARK}[31/12/2023, 21:44:05] Ben: my new shoes {MARK}<attached: 00000012-PHOTO-2023-12-31-21-44-05.jpg>\r\n"
    f"[31/12/2023, 21:45:05] Ana Sousa: not for me {MARK}<This message was edited>\r\n"
    f"[31/12/2023, 21:46:05] Ben: {MARK}POLL:\r\nPizza or ramen?\r\n"
    f"{MARK}OPTION: Pizza (1 vote)\r\n{MARK}OPTION: Ramen (2 votes)\r\n"
    f"[31/12/2023, 21:47:05] Ben: {MARK}Ben añadió a Cleo\r\n"
)


def make_zip(**members: str) -> bytes:
    file = BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, text in members.items():
            archive.writestr(name, text)
    return file.getvalue()
