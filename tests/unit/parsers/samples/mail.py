"""An email and a mailbox."""

HEAD = (
    "From: =?utf-8?q?Ana_Sous=C3=A1?= <ana@mail.example>\r\n"
    "To: Tom Reed <tom@mail.example>\r\n"
    "Subject: =?utf-8?b?UmU6IHRyw61w?=\r\n"
    "Date: Tue, 5 May 2026 10:12:00 +0200\r\n"
    "Message-ID: <abc.1@mail.example>\r\n"
    "MIME-Version: 1.0\r\n"
)
EML = (
    HEAD + 'Content-Type: multipart/mixed; boundary="b"\r\n\r\n'
    "--b\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: quoted-printable\r\n\r\n"
    "Ol=C3=A1 Tom,\r\n\r\nI love lakes.\r\n\r\n"
    "Am 3. Mai 2026 um 9:00 schrieb Tom Reed <tom@mail.example>:\r\n> I love golf\r\n"
    "--b\r\nContent-Type: application/pdf\r\nContent-Disposition: attachment; filename=plan.pdf\r\n\r\nxxx\r\n--b--\r\n"
)
MBOX = (
    "From ana@mail.example Tue May  5 10:12:00 2026\n"
    + EML.replace("\r\n", "\n")
    + "\nFrom tom@mail.example Wed May  6 10:12:00 +0000 2026\nFrom: tom@mail.example\nSubject: html\n"
    "Content-Type: text/html\n\n<p>I hate <b>fish</b>.</p><blockquote>I love fish</blockquote><p>Bye</p>\n"
    ">From here it is far.\n"
)
