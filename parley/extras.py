"""The optional dependencies, and how to tell whether they are installed."""

from importlib.metadata import PackageNotFoundError, version

EXTRAS = {
    "bot": ("aiogram", "aiohttp", "matrix-nio"),
    "caldav": ("caldav", "requests"),
    "google-calendar": (
        "google-api-python-client",
        "google-auth",
        "google-auth-httplib2",
        "google-auth-oauthlib",
        "httplib2",
        "oauthlib",
    ),
    "ocr": ("pi-heif", "pillow"),
    "s3": ("boto3",),
    "studies": ("jinja2", "matplotlib", "pyarrow"),
    "telegram": ("telethon",),
    "twitter": ("requests", "tweepy"),
    "voice": ("ctranslate2", "faster-whisper", "safetensors"),
}
"""The distributions in each extra of the product, so without `testing`. A test compares this with pyproject.toml."""


class MissingExtraError(ValueError):
    """A feature was requested whose optional dependencies are not installed."""


def has_extra(extra: str) -> bool:
    """Return whether all of an extra's distributions are installed, without importing them."""
    try:
        return all(map(version, EXTRAS[extra]))
    except PackageNotFoundError:
        return False


def format_install_hint(extra: str) -> str:
    """Say how to add an extra. It gives no whole command, because the name `parley` on PyPI is not ours."""
    return (
        f"Repeat the command that installed Parley, with `{extra}` among its extras: `parley[{extra},...] @ SOURCE`. "
        "In a checkout, run `make extras`."
    )


def require_extra(extra: str) -> None:
    """Raise `MissingExtraError` with advice unless the extra is installed."""
    if not has_extra(extra):
        raise MissingExtraError(f"The `{extra}` extra is needed but not installed. {format_install_hint(extra)}")
