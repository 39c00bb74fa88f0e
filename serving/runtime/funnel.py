"""Tailscale Funnel, which gives a computer a stable HTTPS address on the internet, without a domain or an open port.

Tailscale's client ends TLS on this computer, and passes each request on to the server.
"""

import json
import logging
import shutil
import subprocess
import threading
import time

from parley.system.processes import ServerFailed

WHAT_TAILSCALE_SEES = (
    "Anybody on the internet can reach this address, and its name is public. People get in only by invitation.\n"
    "Tailscale relays the traffic, which is decrypted only on this computer. It sees who connects, when, and how much "
    "they send. It also controls the name, so you trust it not to pose as your server.\n"
    "The link works while this computer is awake. A new one can take ten minutes to be found."
)
_MAC_APP = "/Applications/Tailscale.app/Contents/MacOS/Tailscale"
_CAPABILITIES = {"https", "funnel"}
_OPENED = "Available on the internet"
_REOPEN_AFTER_S = 5.0
# The funnel lasts as long as its client. This ends the client when its input closes: even if the server is killed.
_END_WITH_INPUT = 'exec 3<&0; { read -r _ <&3; kill 0; } >/dev/null 2>&1 & exec "$@"'

_NOT_INSTALLED = (
    "Sharing needs Tailscale, with an account but no domain. Install it from https://tailscale.com/download, "
    "log in, and try again.\nIf you have an address of your own, set PARLEY_PUBLIC_URL instead."
)
_NOT_ENABLED = (
    "Funnel is not enabled for your Tailscale account. Run `tailscale funnel text:hello`, open the link that it "
    "prints, and allow it. Then press Ctrl+C, and try again."
)
_PORT_TAKEN = (
    "Tailscale already serves something else at this computer's address. `tailscale serve status --json` shows what. "
    "End that program, or run `tailscale serve --https=443 off`, and try again."
)

log = logging.getLogger(__name__)


def find_funnel_url() -> str:
    """Return the address that a funnel would have. Raises ServerFailed, with what to do, if none can be opened."""
    answer = subprocess.run([_find_client(), "status", "--json"], capture_output=True, text=True)
    if answer.returncode:
        raise ServerFailed(f"Tailscale is not running. Start it, and try again. It says:\n{answer.stderr.strip()}")

    status = json.loads(answer.stdout)
    if status["BackendState"] != "Running":
        raise ServerFailed("Tailscale is not connected. Log in with its app or with `tailscale up`, and try again.")
    if not _CAPABILITIES.issubset(status["Self"].get("CapMap") or ()):
        raise ServerFailed(_NOT_ENABLED)
    return f"https://{status['Self']['DNSName'].removesuffix('.')}"


def open_funnel(target: str) -> None:
    """Publish the local URL `target` until this process ends. Raises ServerFailed, with what to do."""
    client = _start_client(target)
    threading.Thread(target=_keep_open, args=[client, target], daemon=True).start()


def _find_client() -> str:
    """Return the path of the `tailscale` command. Raises ServerFailed if it is not installed."""
    if path := shutil.which("tailscale") or shutil.which(_MAC_APP):
        return path
    raise ServerFailed(_NOT_INSTALLED)


def _start_client(target: str) -> subprocess.Popen[str]:
    """Start `tailscale funnel`, and wait until it reports success. Raises ServerFailed if it exits instead."""
    command = ["sh", "-c", _END_WITH_INPUT, "sh", _find_client(), "funnel", target]
    pipe = subprocess.PIPE
    client = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT, text=True, process_group=0)

    printed = ""
    for line in client.stdout or ():
        if _OPENED in line:
            return client
        printed += line

    client.communicate()
    is_taken = "already exists" in printed  # The rest of that message differs between versions.
    raise ServerFailed(_PORT_TAKEN if is_taken else f"Tailscale did not open the funnel. It says:\n{printed.strip()}")


def _keep_open(client: subprocess.Popen[str], target: str) -> None:
    """Start the client again whenever it ends, as it does when Tailscale restarts after an update."""
    while True:
        with client:
            client.wait()
        time.sleep(_REOPEN_AFTER_S)
        try:
            client = _start_client(target)
        except ServerFailed as error:
            log.warning("The funnel is closed: %s", error)
