"""SSRF protection: normalise user-supplied URLs and allow connections only to public addresses."""

import asyncio
import re
import socket
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_address, ip_network
from urllib.parse import quote, urljoin, urlsplit

from ingestion.parsers.base import RejectedInputError

Address = IPv4Address | IPv6Address
Network = IPv4Network | IPv6Network
Resolver = Callable[[str, int], Awaitable[list[str]]]
"""Maps (host, port) to the host's IP addresses."""

MAX_URL_LENGTH = 250  # Longer URLs are usually crawler traps.
_PORTS = {"http": 80, "https": 443}
_LABEL = re.compile(r"[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?")

# Python's own `is_global` changes with its patch releases and calls multicast global, so the list is ours: the special
# purpose registries of IANA, and Azure's wire server, which has a public address.
_NOT_PUBLIC = tuple(
    IPv4Network(network)
    for network in (
        "0.0.0.0/8",
        "10.0.0.0/8",
        "100.64.0.0/10",
        "127.0.0.0/8",
        "169.254.0.0/16",
        "172.16.0.0/12",
        "192.0.0.0/24",
        "192.0.2.0/24",
        "192.88.99.0/24",
        "192.168.0.0/16",
        "198.18.0.0/15",
        "198.51.100.0/24",
        "203.0.113.0/24",
        "224.0.0.0/4",
        "240.0.0.0/4",
        "168.63.129.16/32",
    )
)
_PUBLIC_6 = IPv6Network("2000::/3")
_NOT_PUBLIC_6 = tuple(  # of 2000::/3; Teredo and 6to4 tunnel to an IPv4 address that nobody needs today
    IPv6Network(network) for network in ("2001::/23", "2001:db8::/32", "2002::/16", "3ffe::/16", "3fff::/20")
)
_NAT64 = IPv6Network("64:ff9b::/96")
_ISATAP = (0x00005EFE, 0x02005EFE)


class ResolutionError(Exception):
    """A host name could not be resolved, possibly temporarily."""


@dataclass(frozen=True)
class AddressGuard:
    """Allows public IP addresses and those in the `allowed` networks."""

    allowed: frozenset[Network] = frozenset()

    @classmethod
    def from_networks(cls, networks: str) -> AddressGuard:
        """Build a guard from a list such as "10.1.0.0/16,fd00::/8", raising `ValueError` if invalid."""
        return cls(frozenset(ip_network(network.strip()) for network in networks.split(",") if network.strip()))

    def allows(self, address: str) -> bool:
        """Return whether an IP address literal may be connected to."""
        try:
            ip = ip_address(address)
        except ValueError:
            return False

        if isinstance(ip, IPv6Address) and ip.scope_id is not None:
            return False
        if isinstance(ip, IPv6Address) and ip.ipv4_mapped is not None:
            ip = ip.ipv4_mapped
        return any(ip in network for network in self.allowed) or _is_public(ip)

    async def resolve_allowed(self, host: str, port: int, resolve: Resolver) -> list[str]:
        """Resolve a host and return its addresses in resolver order.

        Raises:
            ResolutionError: If it has none.
            RejectedInputError: If any is forbidden, since mixing public and private addresses suggests an attack.
        """
        addresses = await resolve(host, port)
        if not addresses:
            raise ResolutionError(host)
        if not all(self.allows(address) for address in addresses):
            raise RejectedInputError(
                "forbidden_address",
                f"{host!r} is in a private network or otherwise not on the public internet.",
                "Only public websites are read.",
            )
        return addresses


def _is_public(ip: Address) -> bool:
    """Return whether an IP address is on the public internet, as any IPv4 address that it embeds must be too."""
    if isinstance(ip, IPv4Address):
        return not any(ip in network for network in _NOT_PUBLIC)

    inner = IPv4Address(int(ip) & 0xFFFFFFFF)
    if ip in _NAT64:
        return _is_public(inner)
    if ip not in _PUBLIC_6 or any(ip in network for network in _NOT_PUBLIC_6):
        return False
    return (int(ip) >> 32) & 0xFFFFFFFF not in _ISATAP or _is_public(inner)


async def resolve(host: str, port: int) -> list[str]:
    """Return a host's distinct IP addresses from the system resolver, or raise `ResolutionError`."""
    try:
        addresses = await asyncio.get_running_loop().getaddrinfo(host, port, type=socket.SOCK_STREAM)
    except (OSError, UnicodeError) as cause:
        raise ResolutionError(host) from cause
    return list(dict.fromkeys(str(address[4][0]) for address in addresses))


@dataclass(frozen=True)
class WebAddress:
    """A normalised HTTP(S) URL. `host` is lower-case ASCII, and `target` is the encoded path and query."""

    scheme: str
    host: str
    port: int
    target: str

    @classmethod
    def parse(cls, text: str, base: WebAddress | None = None, max_length: int = MAX_URL_LENGTH) -> WebAddress | None:
        """Parse a URL relative to `base`; None if it is invalid, not HTTP(S), too long or has credentials."""
        try:
            parts = urlsplit(urljoin(str(base), text.strip()) if base else text.strip())
            if parts.scheme not in _PORTS or not parts.hostname or parts.username is not None or "\\" in parts.netloc:
                return None
            host = _normalize_host(parts.hostname)
            port = parts.port or _PORTS[parts.scheme]
        except ValueError:
            return None

        path = parts.path or "/"
        if "/." in path and not path.startswith("//"):
            path = urljoin(f"{parts.scheme}://host/", path)[len(parts.scheme) + len("://host") :]
        path = quote(path, safe="/%:@!$&'()*+,;=~")
        query = quote(parts.query, safe="/%:@!$&'()*+,;=~?")

        url = cls(parts.scheme, host, port, f"{path}?{query}" if query else path)
        return url if host and len(str(url)) <= max_length else None

    @property
    def site(self) -> str:
        """The host without a leading "www."."""
        return self.host.removeprefix("www.")

    @property
    def origin(self) -> str:
        """The scheme, host and any non-default port."""
        host = f"[{self.host}]" if ":" in self.host else self.host
        return f"{self.scheme}://{host}" + ("" if self.port == _PORTS[self.scheme] else f":{self.port}")

    def __str__(self) -> str:
        return self.origin + self.target


def _normalize_host(name: str) -> str:
    """Return the IDNA form of a host, or "" if it is invalid."""
    if ":" in name:
        return str(IPv6Address(name))
    if len(name) > 253:
        return ""
    ascii_name = name.rstrip(".").encode("idna").decode().lower()
    return ascii_name if all(_LABEL.fullmatch(label) for label in ascii_name.split(".")) else ""
