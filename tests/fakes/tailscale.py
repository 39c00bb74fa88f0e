"""A stand-in for the `tailscale` command. It follows the output and the source of version 1.90."""

import json
import os
import sys
import threading
from pathlib import Path

HOST = "laptop.tailnet.example"  # For a name in ts.net, Caddy would ask Tailscale for the certificate.
_REFUSALS = {
    "port taken": "foreground already exists under this port",
    "not operator": "sending serve config: Access denied: serve config denied\n\n"
    "To not require root, use 'sudo tailscale set --operator=$USER' once.",
}
_CADDYFILE = """{{
    admin off
    skip_install_trust
    auto_https disable_redirects
    storage file_system {folder}/certificates
}}
https://{host}:{port} {{
    bind 127.0.0.1
    tls internal
    reverse_proxy {target}
}}"""


def install_tailscale(folder: Path, state: str = "ready", tls_port: int = 0) -> dict[str, str]:
    """Put the command in a folder, and return the variables that find it. With a `tls_port`, Caddy is its funnel."""
    command = folder / "tailscale"
    command.write_text(f'#!/bin/sh\nexec "{sys.executable}" -I "{__file__}" "{folder}" "{state}" {tls_port} "$@"\n')
    command.chmod(0o755)
    return {"PATH": f"{folder}{os.pathsep}{os.environ['PATH']}"}


def read_funnel_pid(folder: Path) -> int:
    """Return the process that has opened the latest funnel."""
    return int((folder / "funnel.pid").read_text())


def _print_status(state: str) -> None:
    if state == "not running":
        sys.exit("failed to connect to local tailscaled; it doesn't appear to be running")
    own: dict[str, object] = {"DNSName": f"{HOST}.", "CapMap": {"https": None, "funnel": None}}
    if state == "logged out":
        own = {"DNSName": ""}
    elif state == "not enabled":
        own["CapMap"] = {"https": None}
    print(json.dumps({"BackendState": "NeedsLogin" if state == "logged out" else "Running", "Self": own}))


def _open_funnel(folder: Path, state: str, tls_port: int, target: str) -> None:
    if state in _REFUSALS:
        sys.exit(_REFUSALS[state])
    (folder / "funnel.new").write_text(str(os.getpid()))
    (folder / "funnel.new").replace(folder / "funnel.pid")
    print(f"Available on the internet:\n\nhttps://{HOST}/\n|-- proxy {target}\n\nPress Ctrl+C to exit.", flush=True)
    if not tls_port:
        threading.Event().wait()

    (folder / "Caddyfile").write_text(_CADDYFILE.format(folder=folder, host=HOST, port=tls_port, target=target))
    with (folder / "caddy.log").open("a") as log:
        os.dup2(log.fileno(), sys.stderr.fileno())
    homes = dict.fromkeys(("XDG_CONFIG_HOME", "XDG_DATA_HOME"), str(folder))
    os.execvpe("caddy", ["caddy", "run", "--config", folder / "Caddyfile"], os.environ | homes)


if __name__ == "__main__":
    match sys.argv[1:]:
        case [_, state, _, "status", "--json"]:
            _print_status(state)
        case [folder, state, port, "funnel", target]:
            _open_funnel(Path(folder), state, int(port), target)
        case _:
            sys.exit("unknown subcommand")
