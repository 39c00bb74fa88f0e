"""The names and symbols of currencies, with their ISO 4217 codes."""

_CODES = "eur usd gbp chf inr jpy sek nok dkk pln czk huf cad aud nzd cny brl mxn zar sgd hkd krw aed thb"
_SYMBOLS = {"€": "EUR", "$": "USD", "£": "GBP", "₹": "INR", "¥": "JPY", "rs": "INR", "rs.": "INR"}
CURRENCY_PREFIXES = _SYMBOLS | {code: code.upper() for code in _CODES.split()}
CURRENCIES: dict[str, str | None] = {
    **CURRENCY_PREFIXES,
    "euro": "EUR",
    "dollar": "USD",
    "buck": "USD",
    "pound": "GBP",
    "quid": "GBP",
    "pfund": "GBP",
    "franc": "CHF",
    "franken": "CHF",
    "rupee": "INR",
    "yen": "JPY",
    "zł": "PLN",
    "zloty": "PLN",
    **dict.fromkeys(("kr", "kronor", "kroner", "crown", "peso")),  # the country is unknown
}
