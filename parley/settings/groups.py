"""Groups of settings: `StoreSettings.postgres_url` is set by PARLEY_STORES__POSTGRES_URL."""

from pathlib import Path
from typing import Literal

from pydantic import BaseModel, ConfigDict, Field, SecretStr, field_validator

EVIDENCE_TOKENS = 8_000
EMAIL_PATTERN = r"^[A-Za-z0-9_'+&=-]+(\.[A-Za-z0-9_'+&=-]+)*@[A-Za-z0-9-]+(\.[A-Za-z0-9-]+)*$"
"""One ASCII address, without the characters that have a meaning in a mail header."""

_CIDR_LIST_PATTERN = r"^([0-9a-fA-F.:]+/\d{1,3}(,|$))*$"
_URL_PATTERN = r"^https?://[^\s/]+"


class SettingsGroup(BaseModel):
    """Base class of the groups. The first line of a group's docstring is its heading in `.env.example`."""

    model_config = ConfigDict(extra="forbid", frozen=True)


class StoreSettings(SettingsGroup):
    """Databases. Without a URL, the embedded server in the state folder is used."""

    postgres_url: str | None = Field(None, description="Any Postgres 15+ with pgvector: postgresql://user:pw@host/db")
    graph_url: str | None = Field(None, description="neo4j://host:7687 or bolt:// (Neo4j 5.26+), or falkor://host:6379")
    graph_user: str = Field("neo4j", description="User of the graph database")
    graph_password: SecretStr = Field(SecretStr(""), description="Password of the graph database")
    redis_url: str | None = Field(None, description="Any Redis: redis://host:6379/0. Token streams, locks, limits")
    reconcile: str = Field("17 * * * *", description="Cron schedule (UTC) for checking projections against the journal")
    connections: int = Field(6, ge=2, le=100, description="Maximum Postgres connections per process")


class S3Settings(SettingsGroup):
    """S3-compatible storage for uploads. Without a bucket, they are stored in the state folder."""

    bucket: str | None = Field(None, pattern=r"^[\w.-]+$", description="Name of an existing bucket")
    prefix: str = Field("originals/", pattern=r"^([^/]+/)+$", description="Key prefix, unique to this instance")
    endpoint_url: str | None = Field(None, pattern=_URL_PATTERN, description="Endpoint URL; empty: AWS")
    region: str | None = Field(None, description="The bucket's region")
    access_key: str | None = Field(None, description="Access key ID; empty: the default AWS credential chain")
    secret_key: SecretStr | None = Field(None, description="Secret for the ID above")
    timeout_s: float = Field(10.0, gt=0, description="Connect and read timeout in seconds")


class ModelSettings(SettingsGroup):
    """The LLM. Without OPENAI_API_KEY or OPENAI_BASE_URL, the operator can connect one on the page."""

    name: str = Field("gpt-4o-mini", description="Model name")
    smaller: str | None = Field(None, description="Model to fall back to when the first fails")
    timeout_s: float = Field(120.0, gt=0, description="Request timeout in seconds")
    retries: int = Field(2, ge=0, le=10, description="Retries after the first attempt, with backoff")
    breaker_failures: int = Field(5, ge=1, description="Consecutive failures that open the circuit breaker")
    breaker_rest_s: float = Field(30.0, gt=0, description="Circuit breaker cooldown in seconds")
    price_read: float = Field(0.15, ge=0, description="US dollars per million input tokens")
    price_written: float = Field(0.6, ge=0, description="US dollars per million output tokens")
    tokens_per_answer: int = Field(400, ge=16, description="Maximum output tokens; ten times as many for JSON")
    at_once: int = Field(4, ge=1, description="Has no effect; accepted so that existing settings stay valid")
    evidence_tokens: int = Field(
        EVIDENCE_TOKENS,
        ge=500,
        description="Tokens of evidence per answer; the context window must be 1,500 tokens larger",
    )
    reader: bool = Field(True, description="Deprecated and ignored")
    tokens_per_day: int = Field(
        2_000_000, ge=0, description="Token budget per person and UTC day; offline mode is used beyond it"
    )


class EmbeddingSettings(SettingsGroup):
    """The embedding model. It cannot be changed while the stores hold vectors of another model."""

    base_url: str | None = Field(None, description="OpenAI-compatible embeddings endpoint; empty: the shipped model")
    model: str = Field("all-MiniLM-L6-v2", description="Model at that endpoint")
    dimension: int = Field(384, ge=8, le=8192, description="Length of its vectors")


class ServeSettings(SettingsGroup):
    """The HTTP server."""

    host: str = Field("127.0.0.1", description="Address to bind; the default accepts local connections only")
    port: int = Field(8000, ge=0, le=65535, description="HTTP port; 0 selects a free one")
    hosts: str = Field(
        "",
        pattern=r"^([\w.-]+(:\d+)?(,|$))*$",
        description="Allowed Host headers besides localhost and the bound address: parley.example,app:8000",
    )
    published_locally: bool = Field(
        False, description="Allow any bind address without authentication, for a container published on 127.0.0.1"
    )
    cors_origins: str = Field(
        "",
        pattern=r"^(https?://[\w.-]+(:\d+)?(,|$))*$",
        description="Allowed CORS origins: https://app.example,http://localhost:3000",
    )
    replicas: int = Field(2, ge=1, le=64, description="Number of API processes")
    requests: int = Field(1000, ge=2, description="Concurrent requests per replica; as many more may queue")
    max_upload_mb: int = Field(20, ge=1, le=200, description="Maximum size of a parsed file in MB")
    max_archive_mb: int = Field(10_000, ge=1, description="Maximum upload size in MB, including media in archives")


class AuthSettings(SettingsGroup):
    """Bearer token authentication. Without an issuer, only local callers are served, with full access."""

    issuer: str | None = Field(
        None,
        pattern=f"^local$|{_URL_PATTERN}",
        description="OIDC issuer URL (https://you.eu.auth0.com/), or `local` for built-in sign-in and `parley token`",
    )
    audience: str = Field("parley", description="Required token audience: your API's identifier, preferably a URI")
    send_resource: bool = Field(
        True, description="Send a URI audience as `resource` (RFC 8707); disable if the issuer rejects it"
    )
    jwks_url: str | None = Field(None, pattern=_URL_PATTERN, description="JWKS URL; empty: found by OIDC discovery")
    keys_s: float = Field(300.0, gt=0, description="Seconds for which the issuer's keys are cached")
    person_claim: str = Field("sub", description="Claim that identifies the user; it must not be editable by them")
    client_id: str | None = Field(None, description="OAuth client ID of the web page")
    trust_person_scopes: bool = Field(
        False, description="Take roles from a person's `scope` too. Only if the issuer limits scopes for each user"
    )


class LimitSettings(SettingsGroup):
    """Rate limits per authenticated caller, across all replicas."""

    requests: int = Field(1200, ge=1, description="Requests per minute")
    registrations: int = Field(64, ge=1, description="New accounts per hour and invitation link")
    rooms: int = Field(60, ge=1, description="New rooms per hour")
    uploads: int = Field(600, ge=1, description="Uploads, polls, imports and exports per hour")
    emails: int = Field(10, ge=1, description="Links requested by e-mail per hour; also applies per address")
    erasures: int = Field(120, ge=1, description="Erasures per hour")
    streams: int = Field(16, ge=1, description="Concurrent answers, event streams and WebSockets")


class ErasureSettings(SettingsGroup):
    """Erasure. Data is deleted at once; its bytes leave the disk when the stores are compacted."""

    rewrite_after_s: float = Field(
        0.0, ge=0, description="Seconds to batch erasures before compaction, which locks tables; 0: no delay"
    )
    empty_graph: str | None = Field(
        None, description="Command that restarts Neo4j empty, as it cannot compact. The graph is then rebuilt"
    )

    @field_validator("empty_graph")
    @classmethod
    def _migrate_command(cls, command: str | None) -> str | None:
        """Update the command that earlier versions printed, which would now succeed without deleting anything."""
        return command and command.replace("-m graph.local_neo4j ", "-m serving neo4j ")


class RaySettings(SettingsGroup):
    """Ray, and the processes that host twins and rooms."""

    address: str = Field(
        "local", description="local: start Ray; auto or ray://...: join a cluster; none: one process without Ray"
    )
    auth_mode: Literal["token", "disabled"] = Field(
        "token", description="With `token`, a local Ray generates one; a cluster's is read from RAY_AUTH_TOKEN"
    )
    cpus: int = Field(2, ge=1, description="CPUs of a local Ray")
    twin_idle_s: float = Field(900.0, gt=0, description="Idle seconds after which a twin is unloaded")
    twin_hosts: int = Field(2, ge=1, description="Twin host processes; a twin starts in the least loaded")
    twins_per_host: int = Field(1000, ge=1, description="Loaded twins per host; the longest idle one is evicted")
    room_hosts: int = Field(1, ge=1, description="Room host processes")
    object_store_mb: int = Field(200, ge=80, description="Object store of a local Ray, in MB")


class IngestionSettings(SettingsGroup):
    """Ingestion workers, retries, the watched folder and nightly jobs."""

    workers: int = Field(0, ge=0, le=64, description="Concurrent ingestion jobs; 0: one per CPU")
    tries: int = Field(5, ge=1, le=20, description="Attempts before a job is dead-lettered")
    retry_s: float = Field(1.0, gt=0, description="Seconds before the first retry; doubles with each retry")
    watch: Path = Field(Path("data"), description="Watched folder: files in <watch>/<uid>/ are imported for <uid>")
    nightly: str = Field("30 3 * * *", description="Cron schedule (UTC) for memory expiry and summaries")
    llm_share: float = Field(0.5, ge=0, le=1, description="Share of a large import's older messages that the LLM reads")
    entities: bool = Field(True, description="Extract named entities from imported text")
    ocr_languages: str = Field("eng", pattern=r"^\w+(\+\w+)*$", description="Tesseract's languages for scans: eng+deu")
    speech_model: str = Field("openai/whisper-small", description="Whisper model on Hugging Face, for voice notes")


class GeminiSettings(SettingsGroup):
    """Entity extraction with Gemini, enabled by GEMINI_API_KEY or a base URL."""

    base_url: str | None = Field(None, description="Gemini-compatible endpoint; empty: Google's")
    model: str = Field("gemini-2.5-flash", description="Model name")
    timeout_s: float = Field(30.0, gt=0, description="Request timeout in seconds")
    retries: int = Field(2, ge=0, le=10, description="Retries after the first attempt, with backoff")


class TwitterSettings(SettingsGroup):
    """The X connector (API v2), which imports a timeline once. It requires a bearer token."""

    base_url: str = Field("https://api.x.com", pattern=_URL_PATTERN, description="API base URL")
    bearer_token: SecretStr | None = Field(None, description="App-only bearer token of your X project")
    timeout_s: float = Field(20.0, gt=0, description="Request timeout in seconds")
    fetch_s: float = Field(300.0, gt=0, description="Timeout of a whole import in seconds")


class TelegramSettings(SettingsGroup):
    """The Telegram connector, which polls group chats. Get `api_id` and `api_hash` at my.telegram.org."""

    api_id: int | None = Field(None, gt=0, description="API ID of your Telegram application")
    api_hash: SecretStr | None = Field(None, description="API hash of your Telegram application")
    session: SecretStr | None = Field(None, description="Default Telethon string session")
    server: str | None = Field(
        None, pattern=r"^(\[[0-9a-fA-F:]+\]|[\d.]+):\d{1,5}$", description="ip:port, if not Telegram's own data centres"
    )
    history_days: int = Field(365, ge=1, description="Days of history fetched by the first poll")
    timeout_s: float = Field(20.0, gt=0, description="Connect and request timeout in seconds")
    fetch_s: float = Field(120.0, gt=0, description="Timeout of a whole poll in seconds")


class GoogleSettings(SettingsGroup):
    """The Google Calendar connector. You supply an OAuth client, and each user gives consent on the page."""

    calendar_url: str = Field(
        "https://www.googleapis.com/calendar/v3/", pattern=_URL_PATTERN, description="API base URL"
    )
    consent_url: str = Field(
        "https://accounts.google.com/o/oauth2/v2/auth", pattern=_URL_PATTERN, description="OAuth authorization endpoint"
    )
    token_url: str = Field(
        "https://oauth2.googleapis.com/token", pattern=_URL_PATTERN, description="OAuth token endpoint"
    )
    client_id: str | None = Field(None, description="OAuth client ID")
    client_secret: SecretStr | None = Field(None, description="Secret for the ID above")
    resync_days: int = Field(7, ge=1, description="Days between full synchronisations")
    timeout_s: float = Field(20.0, gt=0, description="Request timeout in seconds")
    fetch_s: float = Field(120.0, gt=0, description="Timeout of a whole poll in seconds")


class WebsiteSettings(SettingsGroup):
    """The website crawler. It obeys robots.txt and blocks private networks by default."""

    user_agent: str = Field(
        "ParleyBot/0.1",
        pattern=r"^[A-Za-z_-]+(/[\w.]+)?( \([^()\r\n]*\))?$",
        description="User-Agent header, ideally with a contact page: Name/1.0 (+https://...)",
    )
    pages: int = Field(100, ge=1, le=500, description="Maximum pages per site")
    depth: int = Field(3, ge=0, le=10, description="Maximum link depth from the first page")
    page_mb: float = Field(2.0, gt=0, le=20, description="Maximum page size in MB; larger pages are skipped")
    delay_s: float = Field(1.0, ge=0, description="Seconds between requests, unless Crawl-delay is longer")
    sitemap: bool = Field(True, description="Also fetch the pages in the sitemap")
    ports: str = Field("80,443", pattern=r"^\d+(,\d+)*$", description="Allowed ports")
    networks: str = Field(
        "",
        pattern=_CIDR_LIST_PATTERN,
        description="Allowed private networks: 10.1.0.0/16,fd00::/8",
    )
    timeout_s: float = Field(15.0, gt=0, description="Timeout per page in seconds")
    fetch_s: float = Field(300.0, gt=0, description="Seconds after which a crawl pauses until the next poll")


class CalendarSettings(SettingsGroup):
    """iCal subscriptions and CalDAV. Private networks are blocked by default."""

    networks: str = Field("", pattern=_CIDR_LIST_PATTERN, description="Allowed private networks, in CIDR notation")
    stale_s: float = Field(21600.0, ge=0, description="Seconds after which an unreachable calendar counts as unknown")
    timeout_s: float = Field(60.0, gt=0, description="Timeout per request in seconds")


class WebhookSettings(SettingsGroup):
    """Webhooks that deliver verdicts. Private networks are blocked by default."""

    networks: str = Field("", pattern=_CIDR_LIST_PATTERN, description="Allowed private networks, in CIDR notation")
    tries: int = Field(9, ge=1, le=20, description="Maximum attempts per delivery")
    retry_s: float = Field(5.0, gt=0, description="Seconds before the first retry; quadruples with each retry")
    timeout_s: float = Field(15.0, gt=0, description="Delivery timeout in seconds")


class SmtpSettings(SettingsGroup):
    """Outgoing e-mail. Without a host, notifications appear only in the inbox."""

    host: str | None = Field(None, description="SMTP server")
    port: int | None = Field(None, ge=1, le=65535, description="Its port; empty: 587, 465 for tls, 25 for none")
    security: Literal["starttls", "tls", "none"] = Field("starttls", description="Encryption: starttls, tls or none")
    user: str | None = Field(None, description="User name, if the server requires a login")
    password: SecretStr | None = Field(None, description="Password for the user above")
    sender: str = Field("parley@localhost", pattern=EMAIL_PATTERN, description="Address that e-mail is sent from")
    delay_s: float = Field(20.0, ge=0, description="Seconds that e-mail about a room waits, to merge quick changes")
    tries: int = Field(30, ge=1, le=100, description="Maximum attempts per notification")
    retry_s: float = Field(30.0, gt=0, description="Seconds before the first retry; doubles up to two hours")
    timeout_s: float = Field(20.0, gt=0, description="Timeout of each SMTP command in seconds")


class LinkedInSettings(SettingsGroup):
    """The connector for public LinkedIn profiles. It uses the crawler and obeys robots.txt."""

    base_url: str = Field("https://www.linkedin.com", pattern=_URL_PATTERN, description="Base URL of profile pages")


class Mem0Settings(SettingsGroup):
    """Mem0 Cloud, enabled by MEM0_API_KEY. Run `parley rebuild` after a change."""

    base_url: str = Field("https://api.mem0.ai", pattern=_URL_PATTERN, description="API base URL")
    app_id: str = Field("parley", pattern=r"^[\w-]+$", description="App ID, unique to this instance")
    timeout_s: float = Field(10.0, gt=0, description="Request timeout in seconds")
    breaker_rest_s: float = Field(15.0, gt=0, description="Cooldown in seconds after three consecutive failures")
    probed_s: float = Field(60.0, ge=0, description="Seconds for which /healthz caches its probe, which uses quota")


class RoomSettings(SettingsGroup):
    """Defaults for new rooms."""

    answer_s: float = Field(30.0, gt=0, description="Timeout of one call to a twin in seconds")
    concurrent_twins: int = Field(32, ge=1, description="Twins that one room asks at once if they use an LLM")
    speeches: int = Field(2, ge=0, le=10, description="Maximum debate turns per twin and version of a proposal")
    voting_rules: str = Field("", description="More voting rules, as comma-separated import paths: module:function")
    debate_tokens: int = Field(100_000, ge=1, description="LLM tokens after which the debate of a round ends")
