"""An SMS backup, and hostile XML for its parser."""

HEAD = (
    "<?xml version='1.0' encoding='UTF-8' standalone='yes' ?>\n"
    "<!--File Created By SMS Backup & Restore v10.20 on 01/06/2024 10:00:00-->\n"
    '<?xml-stylesheet type="text/xsl" href="sms.xsl"?>\n'
    '<smses count="6" backup_set="1a2b" backup_date="1717232400000" type="full">\n'
)


def sms(body: str, date: object = 1714552320000, kind: int = 2, **more: str) -> str:
    about = {"address": "+351 912 345 678", "contact_name": "Ben", "subject": "null", "read": "1"} | more
    rest = " ".join(f'{key}="{value}"' for key, value in about.items())
    return f'  <sms protocol="0" date="{date}" type="{kind}" body="{body}" {rest} />\n'


MMS = (
    '  <mms date="1714552500000" msg_box="1" address="+351912345678~+351913333333" contact_name="Ben, Cleo" ct_t="x">\n'
    '    <parts><part seq="0" ct="image/jpeg" text="null" data="AAAA" />\n'
    '    <part seq="1" ct="text/plain" text="I am at the beach" /></parts>\n'
    '    <addrs><addr address="+351913333333" type="137" /><addr address="+351911111111" type="151" /></addrs>\n'
    "  </mms>\n"
)
BACKUP = (
    HEAD
    + sms("I love tea &amp; scones &#55357;&#56842;&#10;really")
    + sms("ok!", 1714552380000, 1)
    + sms("not sent", 1714552390000, 3)
    + sms("your code is 1234", 1714552400000, 1, address="BANK", contact_name="(Unknown)")
    + MMS
    + "</smses>\n"
)

BOMB = '<!DOCTYPE smses [<!ENTITY a "aaaaaaaaaa"><!ENTITY b "&a;&a;&a;&a;">]>\n<smses>' + sms("&b;") + "</smses>"
OUTSIDE = '<!DOCTYPE smses [<!ENTITY x SYSTEM "file:///etc/hostname">]>\n<smses>' + sms("&x;") + "</smses>"
