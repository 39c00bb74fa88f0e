"""The address under which links are shown, and what to say if other devices cannot open it."""

from ipaddress import ip_address
from urllib.parse import urlsplit

from parley.settings import Settings
from serving.runtime.record import find_base_url


def find_link_base(settings: Settings, base_url: str) -> str:
    """Return the server's public address if it has one, or else the request's `base_url`.

    This is for links that are shown to the caller. Never use it for e-mail, since the caller controls `base_url`.
    """
    return find_base_url(settings) if settings.public_url else base_url


def write_link_notice(settings: Settings, url: str) -> str:
    """Say in Markdown that a link works only on this computer, and how to share it. Empty if it works elsewhere."""
    if not _is_local(urlsplit(url).hostname or ""):
        return ""
    return f"This link works only on this computer. {_advise_sharing(settings)}"


def _advise_sharing(settings: Settings) -> str:
    """Say how to remove what keeps this server's links local."""
    if settings.serve.published_locally:
        return "To share a container, follow “Serve over TLS” in `docs/how-to/deploy.md`."
    if settings.public_url:
        return "To share it, remove the setting `PARLEY_PUBLIC_URL`, and run `parley stop` and `parley serve --share`."
    if settings.auth.issuer:
        return "To share it, set `PARLEY_PUBLIC_URL` to your proxy's address, or restart with `parley serve --share`."
    return (
        "For a link that works anywhere, run `parley serve --share`, sign in with the link that it prints, "
        "and copy a new link there. Your twin and your questions stay."
    )


def _is_local(host: str) -> bool:
    """Return whether a host name or an IP address means the computer on which it is used."""
    try:
        address = ip_address(host)
    except ValueError:
        return host.rpartition(".")[2] == "localhost"
    return address.is_loopback or address.is_unspecified
