# ruff: noqa: E501, RUF001  Long patterns in many scripts.
"""Localised text that WhatsApp generates in exports: media placeholders, edits and notices.

The patterns cover English, German, Portuguese, Spanish, French, Italian and Dutch.
"""

import re

from ingestion.parsers.chats.timestamps import INVISIBLE_CHARS

GENERATED = "\u200e"
"""On iPhones, this character starts all generated text, in every language."""

_MEDIA_TYPES = r"image|imagem|imagen|immagine|bild|foto|afbeelding|video|vídeo|vidéo|video note|videonotiz|audio|áudio|ficheiro de áudio|sticker|figurinha|gif|document|documento|dokument|contact card|cartão do contato|contacto|tarjeta de contacto|kontaktkarte|fiche contact|scheda contatto|contactkaart|media"
_OMITTED_WORDS = r"omitted|omitid[oa]s?|ocultad[oa]s?|ocult[oa]s?|weggelassen|ausgelassen|ausgeschlossen|absente?s?|omis(?:e|es)?|retirée?s?|manquante?s?|omess[aoie]|esclus[aoie]|non incluso|weggelaten|não revelad[oa]s?"
_OMITTED = re.compile(rf"(?:(?:{_MEDIA_TYPES}) (?:{_OMITTED_WORDS})" r"|<[^<>\n]{1,80}>" r"|null)\.?", re.IGNORECASE)
"""A placeholder for omitted media or a view-once message ("null")."""

_TAG = r"<(?:attached|angehängt|anhang|anexado|anexo|adjunto|pièce jointe|fichier joint|allegato|bijgevoegd|bijlage) ?: ?[^<>\n]{1,200}>"
_ATTACHED = re.compile(
    rf"{_TAG}|[^\n<>]{{1,200}}\.\w{{1,5}} \((?:file attached|datei angehängt|arquivo anexado|ficheiro anexado|archivo adjunto|fichier joint|fichier attaché|file allegato|bestand bijgevoegd)\)"
    r"|(?:[A-Z]{3,7}-\d{8}-WA\d{4,6}\.\w{2,5}|[^\n<>]{1,200}\.(?:jpe?g|png|webp|gif|mp4|3gp|opus|m4a|aac|mp3|pdf|docx?|xlsx?|pptx?|vcf|txt|zip))(?: \([^\n()]{2,60}\))",
    re.IGNORECASE,
)
"""An attachment's file name. The caption follows it, or precedes it on newer iPhones."""
_PAGES = r"[^\n]{1,200}\.\w{2,5} • [^\n•]{2,20}"  # "menu.pdf • 3 pages"
TRAILING_ATTACHMENT = re.compile(
    rf"[\s{INVISIBLE_CHARS}]*(?:{_PAGES})?(?:{_TAG}|\u200e(?:{_MEDIA_TYPES}) (?:{_OMITTED_WORDS}))[\s{INVISIBLE_CHARS}]*\Z",
    re.IGNORECASE,
)

EDITED = re.compile(
    rf"(?:\u200e<|[ {INVISIBLE_CHARS}]+<(?=[^<>]*(?:[^\W\d_] [^\W\d_]|[\u3040-\u9fff])))[^<>\n.:@/]{{3,80}}\.?>[{INVISIBLE_CHARS}]*\Z"
)
"""The suffix of an edited message: several words in angle brackets, in any language."""

_DELETED = re.compile(
    r"(?:(?:this )?message (?:was )?deleted|you deleted this message(?: as admin)?|diese nachricht wurde gelöscht|du hast diese nachricht gelöscht|(?:esta |essa )?mensagem (?:foi )?apagada|(?:você )?apag(?:ou|aste) esta mensagem|"
    r"(?:este|se eliminó este) mensaje(?: fue eliminado)?|eliminaste este mensaje|ce message a été supprimé|vous avez supprimé ce message|questo messaggio è stato eliminato|hai eliminato questo messaggio|"
    r"dit bericht (?:is|werd) verwijderd|(?:u hebt|je hebt) dit bericht verwijderd|this message was deleted by (?:an? )?admin [^\n]{1,80})[.]?",
    re.IGNORECASE,
)

_CALL = re.compile(
    r"(?:missed (?:group )?(?:voice|video) call|(?:voice|video) call|verpasster (?:gruppen)?(?:sprach|video)anruf|(?:sprach|video)anruf|(?:chamada|ligação) (?:de (?:voz|vídeo|grupo) )?perdida|chamada de (?:voz|vídeo)|videochamada perdida|"
    r"(?:video)?llamada (?:de voz |grupal )?perdida|(?:video)?llamada(?: de voz)?|appel (?:vocal|vidéo) (?:manqué)?|(?:video)?chiamata (?:vocale )?persa|gemiste (?:spraak|video)?-?oproep|"
    r"waiting for this message(?:\. this may take a while)?|warten auf diese nachricht[^\n]{0,60}|live location shared|live-standort (?:wird )?geteilt|live location ended|localização em tempo real compartilhada)"
    rf"(?:[.,] ?[{INVISIBLE_CHARS}]?(?:tap to call back|no answer|keine antwort|tippe[^\n]{{0,40}}|toque[^\n]{{0,40}}|\d+ \w+\.?))?[.]?",
    re.IGNORECASE,
)

_LOCATION = re.compile(
    r"(?:(?:location|standort|localização|ubicación|localisation|position|posizione|locatie) ?: ?https?://|[^\W\d_][^\n:]{2,30}: ?https://maps\.google\.com/\?q=)\S+\s*",
    re.IGNORECASE,
)
MEDIA_PLACEHOLDER = re.compile(rf"{_OMITTED.pattern}|{_ATTACHED.pattern}", re.IGNORECASE)
"""A first line that represents media. A caption may follow."""
SYSTEM_TEXT = re.compile(rf"{_DELETED.pattern}|{_CALL.pattern}|{_LOCATION.pattern}", re.IGNORECASE)
"""A deleted message, call or location."""
POLL = re.compile(r"[^\W\d_]{3,20}(?: [^\W\d_]{2,20})?\s*:\s*\n(?P<question>[^\n]+)(?:\n[^\n]*)*")
POLL_OPTION = re.compile(
    rf"^[{INVISIBLE_CHARS}]*[^\W\d_]{{2,12}} ?: [^\n]*\(\d+ ?[^\W\d_]+\.?\)[{INVISIBLE_CHARS}\r]*$", re.MULTILINE
)
"""A poll option with its vote count."""

NOTICE = re.compile(
    r"end-to-end[ -](?:encrypt(?:ed|ion)|versleuteld|verschlüsselt)|ende-zu-ende[ -]verschlüssel|ponta a ponta|ponto a ponto|extremo a extremo|bout en bout|crittografat[ei] end-to-end|end-to-end[ -]versleuteling|"
    r"security code (?:with|changed)|sicherheitsnummer|código de segurança|código de seguridad|code de sécurité|codice di sicurezza|beveiligingscode",
    re.IGNORECASE,
)
"""The encryption notice at the top of nearly every export."""
NOTICE_MESSAGE = re.compile(
    rf"[\s{INVISIBLE_CHARS}]*(?:as |los |les |i )?(?:messages|nachrichten|mens\w+|messaggi|berichten)\b[^\n]{{0,80}}?(?:{NOTICE.pattern})",
    re.IGNORECASE,
)
"""The encryption notice as a message, which newer phones attribute to the group."""

GROUP_NOTICE = re.compile(
    r"(?<=\S )(?:created (?:this )?group|changed (?:the|this) (?:subject|group|chat)|changed (?:the )?group|changed from|changed their|changed to|added|removed|joined using|left|pinned a message|turned (?:on|off)|"
    r"hat (?:die Gruppe|den (?:Gruppennamen|Betreff)|das (?:Gruppenbild|Thema)|.{1,60} (?:hinzugefügt|entfernt))|haben? .{1,40}(?:erstellt|geändert|hinzugefügt)|"
    r"criou (?:o|este) grupo|mudou (?:o|a|de|para)|alterou (?:o|a)|adicionou|removeu|saiu|entrou|"
    r"creó (?:el|este) grupo|cambió (?:el|la|a|de)|añadió|agregó|eliminó|salió del grupo|se unió|"
    r"a (?:créé|modifié|changé|ajouté|supprimé|retiré|quitté|rejoint)|avez (?:créé|modifié|ajouté)|"
    r"ha (?:creato|cambiato|modificato|aggiunto|rimosso|abbandonato)|hai (?:creato|cambiato|modificato|aggiunto)|"
    r"heeft (?:de groep|het onderwerp|de groeps|.{1,40} (?:toegevoegd|verwijderd|gewijzigd))|hebt .{1,40}(?:gemaakt|gewijzigd))\b"
)
"""Text before a colon that is not an author: 'Ana changed the subject to "Trip: Lisbon"'."""
UNCLOSED_QUOTE = re.compile(r'[«„“「『](?![^\n]*[»“”」』])|^[^"]*"[^"]*$')
"""A quotation still open at the colon, which marks a notice in any language."""

_LANGUAGES = (
    r"Medien ausgeschlossen|Ende-zu-Ende|weggelassen|angehängt|gelöscht|Mídia|oculta|ponta a ponta|ponto a ponto|apagada|anexado|omitid|extremo a extremo|adjunto|"
    r"omis>|bout en bout|supprimé|joint\)|omess|crittografat|allegat|weggelaten|versleuteld|verwijderd|bijgevoegd"
)
DAY_FIRST = re.compile(_LANGUAGES)
"""Generated words in languages that write the day first."""

FILE_NAME = re.compile(r"whats ?app|(?:^|/)_chat\b[^/]{0,12}\.txt$", re.IGNORECASE)
CHAT_WITH = re.compile(
    r"(?:whats ?app[ -]*(?:chat)?|chat (?:de )?whats ?app|conversa (?:do )?whats ?app|discussion whats ?app)[ -]*(?:with|mit|met|con|com|avec|-)?[ -]+(?P<who>.+?)(?: ?\(\d+\))?(?:\.\w{2,4})?$",
    re.IGNORECASE,
)

_PLACEHOLDER_TEXTS = """
Данное сообщение удалено | Вы удалили данное сообщение | Пропущенный аудиозвонок | Пропущенный видеозвонок
Це повідомлення видалено | Це повідомлення було видалено | Ви видалили це повідомлення | Пропущений аудіовиклик
Ta wiadomość została usunięta | Usunięto tę wiadomość | Nieodebrane połączenie głosowe | Nieodebrane połączenie wideo
Bu mesaj silindi | Bu mesajı sildiniz | Cevapsız sesli arama | Cevapsız görüntülü arama | canlı konum paylaşıldı
Tato zpráva byla odstraněna | Odstranili jste tuto zprávu | Zmeškaný hlasový hovor | Zmeškaný videohovor
Det här meddelandet raderades | Du raderade det här meddelandet | Missat röstsamtal | Missat videosamtal
Denne besked blev slettet | Du slettede denne besked | Mistet taleopkald | Mistet videoopkald
Denne meldingen ble slettet | Du slettet denne meldingen | Tapt taleanrop | Tapt videoanrop
Tämä viesti poistettiin | Tämä viesti on poistettu | Poistit tämän viestin
Vastaamaton äänipuhelu | Vastaamaton videopuhelu
Pesan ini telah dihapus | Pesan ini dihapus | Anda telah menghapus pesan ini | Anda menghapus pesan ini
Panggilan suara tak terjawab | Panggilan video tak terjawab
Acest mesaj a fost șters | Ai șters acest mesaj | Apel vocal pierdut | Apel video pierdut
Ez az üzenet törölve lett | Ezt az üzenetet törölték | Törölted ezt az üzenetet | Nem fogadott hanghívás
Αυτό το μήνυμα διαγράφηκε | Διαγράψατε αυτό το μήνυμα | Αναπάντητη φωνητική κλήση | Αναπάντητη βιντεοκλήση
このメッセージは削除されました | このメッセージを削除しました | 不在着信 | 音声通話不在着信 | ビデオ通話不在着信
此消息已删除 | 您已删除此消息 | 你已删除这条消息 | 此訊息已刪除 | 你已刪除此訊息 | 您已刪除此訊息
未接语音通话 | 未接視像通話
삭제된 메시지입니다 | 이 메시지를 삭제했습니다 | 부재중 음성통화 | 부재중 영상통화
تم حذف هذه الرسالة | لقد حذفت هذه الرسالة | حذفت هذه الرسالة | مكالمة صوتية فائتة | مكالمة فيديو فائتة
הודעה זו נמחקה | מחקת הודעה זו | שיחה קולית שלא נענתה | שיחת וידאו שלא נענתה
"""
_PLACEHOLDERS = frozenset(
    text.strip().casefold() for line in _PLACEHOLDER_TEXTS.splitlines() for text in line.split("|") if text.strip()
)
_PADDING = f" .\u3002\t\r\n{INVISIBLE_CHARS}"


def is_placeholder(text: str) -> bool:
    """Return whether text stands for a deleted message or missed call in a language that `SYSTEM_TEXT` lacks.

    Android does not mark generated text, so only the wording identifies it.
    """
    return text.strip(_PADDING).casefold() in _PLACEHOLDERS
