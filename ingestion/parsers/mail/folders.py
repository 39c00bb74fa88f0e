# ruff: noqa: RUF001  the names are in every script
"""What mail programs call their standard folders, in lower case. Google Takeout translates its labels too."""


def _split_names(names: str) -> frozenset[str]:
    return frozenset(name.strip() for name in names.split(","))


SENT = _split_names(
    """sent, sent items, sent mail, sent messages, gesendet, gesendete elemente, gesendete objekte, envoyé, envoyés,
    messages envoyés, éléments envoyés, enviado, enviados, enviadas, elementos enviados, itens enviados, inviati,
    inviata, posta inviata, verzonden, verzonden items, skickat, skickade, sendt, sendte, lähetetyt, wysłane, odesláno,
    odeslané, odeslaná pošta, elküldött, elküldve, trimise, poslano, gönderilenler, gönderildi, gönderilmiş postalar,
    απεσταλμένα, отправленные, надіслані, изпратени, נשלח, דואר יוצא, المرسلة, البريد المرسل, भेजे गए, terkirim, đã gửi,
    ส่งแล้ว, 送信済み, 已发送, 已发邮件, 寄件備份, 보낸편지함"""
)
DRAFTS = _split_names(
    """draft, drafts, entwurf, entwürfe, brouillon, brouillons, borrador, borradores, esborranys, rascunho, rascunhos,
    bozza, bozze, concepten, utkast, kladde, kladder, drög, luonnos, luonnokset, mustandid, melnraksti,
    juodraščiai, wersja robocza, wersje robocze, kopie robocze, robocze, koncepty, piszkozat, piszkozatok,
    ciorne, mesaje nefinalizate, skice, osnutki, taslak, taslaklar, πρόχειρα, черновик, черновики, чернетки, чернови,
    недовршене, טיוטות, مسودات, المسودات, پیش‌نویس‌ها, ड्राफ़्ट, ड्राफ्ट, draf, thư nháp, bản nháp, ร่างจดหมาย, ฉบับร่าง,
    下書き, 草稿, 草稿箱, 임시보관함"""
)
TRASH = _split_names(
    """trash, bin, deleted items, deleted messages, papierkorb, gelöschte elemente, corbeille, éléments supprimés,
    papelera, paperera, lixeira, lixo, cestino, prullenbak, papperskorg, papperskorgen, papirkurv, roskakori, kosz, koš,
    kôš, kuka, coș de gunoi, çöp kutusu, κάδος απορριμμάτων, корзина, кошик, кошче, אשפה, المهملات, ट्रैश, sampah,
    thùng rác, ถังขยะ, ゴミ箱, 已删除邮件, 垃圾桶, 휴지통"""
)
SPAM = _split_names(
    """spam, junk, junk email, junk e-mail, junk-e-mail, courrier indésirable, correo no deseado, posta indesiderata,
    ongewenste e-mail, skräppost, søppelpost, roskaposti, ανεπιθύμητα, спам, ספאם, thư rác, จดหมายขยะ, 迷惑メール,
    垃圾邮件, 垃圾郵件, 스팸함"""
)
