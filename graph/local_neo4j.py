"""Run a local Neo4j without Docker, from Maven Central's jars on Java 25 (`parley neo4j`)."""

import json
import re
import secrets
import shlex
import shutil
import socket
import subprocess
import sys
import time
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import neo4j
import neo4j.exceptions

from parley.system.processes import (
    LaunchSpec,
    ServerFailed,
    SharedServer,
    create_socket_folder,
    is_alive,
    start_or_join,
    stop,
)

_POM = Path(__file__).parent / "neo4j" / "pom.xml"
_MAIN_JAR = "neo4j-2026.10.2.jar"
_JAVA_VERSION = 25
_BOLT_HANDSHAKE = b"\x60\x60\xb0\x17" + b"\x00\x00\x04\x05" + b"\x00" * 12  # magic, and the one version we ask for: 5.4
_OPENED_MODULES = ("java.base/java.nio", "java.base/java.io", "java.base/sun.nio.ch", "java.base/java.util.concurrent")
_NATIVE_ACCESS = ("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow")
_ERRORS = (neo4j.exceptions.DriverError, neo4j.exceptions.Neo4jError)
_JVM_OPTIONS = (
    "-Xms512m",
    "-Xmx512m",
    "-Xmn256m",
    "-XX:MetaspaceSize=256m",
    "-XX:TieredStopAtLevel=1",
    "-XX:+UseSerialGC",
)
"""Tuned for start-up time rather than throughput."""

# In a database this small every write would trigger replanning, hence `min_replan_interval`.
# Fleet discovery would announce the server to the local network. Cypher 5 is the language that Neo4j 5.26 has too.
_CONFIGURATION = """\
server.bolt.listen_address=127.0.0.1:{port}
server.http.enabled=false
server.https.enabled=false
dbms.usage_report.enabled=false
dbms.fleet_manager.enabled=false
server.fleet_discovery.enabled=false
db.query.default_language=CYPHER_5
server.memory.heap.max_size=512m
server.memory.pagecache.size=128m
db.tx_log.preallocate=false
dbms.cypher.min_replan_interval=10m
"""


class Neo4jLogin(NamedTuple):
    """Connection details. The password is generated on first start and stored with mode 0600."""

    url: str
    user: str
    password: str


def describe_missing_tools() -> str:
    """Return an installation hint if Java is missing or too old, or Maven is missing, else an empty string."""
    if _read_java_version() >= _JAVA_VERSION and shutil.which("mvn"):
        return ""
    return f"Neo4j needs Java {_JAVA_VERSION} or later and Maven on PATH. conda-forge has them as openjdk and maven."


def fetch(folder: Path) -> Path:
    """Download the server's jars (150 MB) into `folder / "lib"` if necessary, and return that path.

    Raises:
        ServerFailed: Java or Maven is missing, or the download failed.
    """
    library = folder.resolve() / "lib"
    if (library / ".complete").exists() and (library / _MAIN_JAR).exists():
        return library
    if missing := describe_missing_tools():
        raise ServerFailed(missing)

    for outdated in library.glob("*"):  # another version's jars would be on the class path too
        outdated.unlink()

    goal = "dependency:copy-dependencies"
    command = ["mvn", "-q", "-B", "-f", str(_POM), goal, f"-DoutputDirectory={library}", "-DincludeScope=runtime"]
    run = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if run.returncode or not (library / _MAIN_JAR).exists():
        output = "\n".join((run.stdout + run.stderr).strip().splitlines()[-5:])
        raise ServerFailed(f"Maven could not fetch Neo4j:\n{output}")

    (library / ".complete").touch()
    return library


def start(home: Path, library: Path, *, within_s: float = 180.0) -> Neo4jLogin:
    """Start the server unless it is running, and wait until it accepts queries.

    Args:
        home: The folder for its data and configuration.
        library: The folder of its jars, from `fetch`.

    Raises:
        ServerFailed: It did not become ready in time.
    """
    home = home.resolve()
    home.mkdir(parents=True, exist_ok=True)
    if missing := describe_missing_tools():
        raise ServerFailed(missing)

    start_or_join(_describe_server(home), lambda: _prepare_launch(home, library.resolve()), within_s=within_s)
    login = _read_login(home)
    _wait_until_ready(login, within_s)
    return login


def find_running(home: Path) -> Neo4jLogin | None:
    """Return the login of the server in `home`, or None if it is not running."""
    return _read_login(home.resolve()) if is_alive(_describe_server(home.resolve())) else None


def shut_down(home: Path) -> bool:
    """Stop the server in `home` cleanly and return whether it was running. Raises `ServerFailed`."""
    return stop(_describe_server(home.resolve()), within_s=60.0)


def reset(home: Path, library: Path) -> Neo4jLogin:
    """Delete the data of the server in `home`, restart it from the jars in `library`, and return its login.

    Only this removes deleted text from Neo4j's files.
    """
    shut_down(home)
    for saved in (home / "data" / part / "neo4j" for part in ("databases", "transactions")):
        if saved.exists():
            shutil.rmtree(saved)
    return start(home, library)


def build_reset_command(folder: Path) -> str:
    """Return the shell command to set as PARLEY_ERASURE__EMPTY_GRAPH for the server in `folder`."""
    return shlex.join([sys.executable, "-m", "serving", "neo4j", "empty", "--folder", str(folder.resolve())])


def _read_java_version() -> int:
    """Return the major version of the Java on PATH, or 0 if there is none."""
    if shutil.which("java") is None:
        return 0
    run = subprocess.run(["java", "--version"], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    version = re.search(r"^\w+ (\d+)", run.stdout, re.MULTILINE)
    return int(version[1]) if version else 0


def _describe_server(home: Path) -> SharedServer:
    """Return the handle by which processes find, start and stop the server in `home`."""
    return SharedServer("neo4j", home, lambda _: _is_listening(home))


def _is_listening(home: Path) -> bool:
    """Whether the recorded port completes a Bolt handshake."""
    try:
        port = json.loads((home / "login.json").read_text())["port"]
        with socket.create_connection(("127.0.0.1", port), timeout=5) as connection:
            connection.sendall(_BOLT_HANDSHAKE)
            return len(connection.recv(4)) == 4
    except OSError, ValueError, KeyError:
        return False


def _read_login(home: Path) -> Neo4jLogin:
    """Read the server's connection details from `login.json` in its folder."""
    saved = json.loads((home / "login.json").read_text())
    return Neo4jLogin(f"bolt://127.0.0.1:{saved['port']}", "neo4j", saved["password"])


def _prepare_launch(home: Path, library: Path) -> LaunchSpec:
    """Create the server's folders, login and configuration, and return the command that starts it."""
    for name in ("conf", "data", "logs", "run", "plugins", "import"):
        (home / name).mkdir(exist_ok=True)
    create_socket_folder(_describe_server(home))
    port = _save_login(home)
    (home / "conf" / "neo4j.conf").write_text(_CONFIGURATION.format(port=port))

    opened = [f"--add-opens={module}=ALL-UNNAMED" for module in _OPENED_MODULES]
    java = [shutil.which("java") or "java", *_JVM_OPTIONS, "-cp", f"{library}/*", *opened, *_NATIVE_ACCESS]
    entry = ["org.neo4j.server.Neo4jCommunity", f"--home-dir={home}", f"--config-dir={home / 'conf'}"]
    return LaunchSpec((*java, *entry))


def _save_login(home: Path) -> int:
    """Write the port and password to `login.json`, and return the port.

    The previous password is kept, and so is the previous port if it is free.
    """
    path = home / "login.json"
    saved = json.loads(path.read_text()) if path.exists() else {"port": 0, "password": secrets.token_urlsafe(18)}
    with socket.socket() as probe:
        probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            probe.bind(("127.0.0.1", saved["port"]))
        except OSError:
            probe.bind(("127.0.0.1", 0))
        saved["port"] = probe.getsockname()[1]

    path.touch(mode=0o600)
    path.write_text(json.dumps(saved))
    return int(saved["port"])


def _wait_until_ready(login: Neo4jLogin, within_s: float) -> None:
    """Block until the server answers a query, or raise `ServerFailed` after `within_s` seconds.

    Recovery after a crash takes about 20 seconds.
    """
    deadline = time.monotonic() + within_s
    while not _log_in(*login):
        if time.monotonic() > deadline:
            raise ServerFailed(f"Neo4j at {login.url} is not ready after {within_s:.0f} s")
        time.sleep(0.2)


def _log_in(url: str, user: str, password: str) -> bool:
    """Return whether a query succeeds. If the default password is still set, replace it."""
    try:
        with neo4j.GraphDatabase.driver(url, auth=(user, password), max_transaction_retry_time=2.0) as driver:
            driver.execute_query("RETURN 1", database_="neo4j")
            return True
    except neo4j.exceptions.AuthError:
        return _change_first_password(url, user, password)
    except _ERRORS:
        return False


def _change_first_password(url: str, user: str, password: str) -> bool:
    """Try to replace Neo4j's default password. Always return False, since that is not yet a login."""
    with suppress(*_ERRORS), neo4j.GraphDatabase.driver(url, auth=(user, "neo4j")) as driver:
        change = "ALTER CURRENT USER SET PASSWORD FROM 'neo4j' TO $password"
        driver.execute_query(change, password=password, database_="system")
    return False  # the next attempt verifies the new password
