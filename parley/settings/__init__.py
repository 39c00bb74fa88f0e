"""One tree of typed settings, from the environment and an optional `.env`.

Only composition roots call `load_settings()`: serve_app, `parley`, the launcher, an actor's constructor.
`.env.example` is generated from here: `parley settings > .env.example`.
"""

import os
import warnings
from copy import replace
from datetime import datetime
from difflib import get_close_matches
from pathlib import Path
from typing import Any, Literal
from urllib.parse import urlsplit

from dotenv import dotenv_values
from pydantic import AliasChoices, AwareDatetime, Field, SecretStr, ValidationError
from pydantic.fields import FieldInfo
from pydantic_settings import BaseSettings, SettingsConfigDict

from parley.clock import FixedClock, SystemClock
from parley.invalid_input import describe_failure
from parley.settings.groups import (
    JOB_MODELS,
    WORKSPACE_PATTERN,
    AuthSettings,
    EmbeddingSettings,
    ErasureSettings,
    GeminiSettings,
    IngestionSettings,
    Mem0Settings,
    ModelSettings,
    RaySettings,
    RoomSettings,
    S3Settings,
    ServeSettings,
    SettingsGroup,
    SmtpSettings,
    StoreSettings,
    WebhookSettings,
)
from parley.settings.model_choice import NO_LLM, ModelChoice, ProviderAccount, choose_beside, choose_fast, choose_model

REPOSITORY = Path(__file__).resolve().parents[2]
BASE_FOLDER = REPOSITORY if (REPOSITORY / "requirements.lock").exists() else Path.home() / ".local/share/parley"
"""Where `.env` and relative paths are looked up. An installed wheel must not keep data in site-packages."""

PROVIDER_FIELDS = ("openai_api_key", "openai_base_url", "anthropic_api_key", "anthropic_workspace_id", "gemini_api_key")
_BOT_PREFIX = "PARLEY_BOT__"
_CONNECTOR_PREFIX = "PARLEY_CONNECTORS__"
_NOT_SETTINGS = ("PARLEY_ENV_FILE", "PARLEY_TEST_")

# Vendors read these when they are imported, so they are set by importing this module, before any vendor.
VENDOR_ENVIRONMENT = {
    "MEM0_TELEMETRY": "False",
    "GRAPHITI_TELEMETRY_ENABLED": "false",
    "RAY_USAGE_STATS_ENABLED": "0",
    "RAY_ENABLE_UV_RUN_RUNTIME_ENV": "0",
    "ORT_DISABLE_TELEMETRY": "1",
    "POSTHOG_DISABLED": "1",
    "PYDANTIC_AI_NO_VERSION_CHECK": "1",
    "DO_NOT_TRACK": "1",
    "ANONYMIZED_TELEMETRY": "False",
    "HF_HUB_DISABLE_TELEMETRY": "1",
    "TOKENIZERS_PARALLELISM": "false",
}


class Settings(BaseSettings):
    """All settings. Nested names are joined by two underscores: PARLEY_STORES__POSTGRES_URL."""

    model_config = SettingsConfigDict(
        env_prefix="PARLEY_",
        env_nested_delimiter="__",
        env_ignore_empty=True,
        extra="ignore",
        frozen=True,
        hide_input_in_errors=True,
        populate_by_name=True,
    )

    state: Path = Field(Path(".parley"), description="Folder for all local state")
    now: AwareDatetime | None = Field(None, description="Fixed current time, with an offset: 2026-06-01T09:00:00+00:00")
    pause_scale: float = Field(
        1.0, ge=0, description="Factor on the pauses after a service fails, between crawled pages and before e-mail"
    )
    log_level: Literal["DEBUG", "INFO", "WARNING", "ERROR"] = Field("INFO", description="Lowest level that is logged")
    share: bool = Field(False, description="Turn on the built-in sign-in, and serve other devices at PARLEY_PUBLIC_URL")
    public_url: str | None = Field(
        None,
        pattern=r"^https?://[A-Za-z0-9.:\[\]_-]+(/[A-Za-z0-9._~/-]*)?$",
        description="Address at which people open Parley, for links: https://parley.example",
    )
    operator_name: str | None = Field(
        None, description="Who runs the server, as people are told. Empty: those who signed in as operators"
    )
    token: SecretStr | None = Field(None, description="Bearer token used by the `parley` command")
    secret_key: SecretStr | None = Field(
        None,
        min_length=32,
        description="Encrypts the page's LLM key; on a cluster with a bucket, also signs sessions. Empty: a local key",
    )
    openai_api_key: SecretStr | None = Field(
        None, validation_alias=AliasChoices("OPENAI_API_KEY"), description="API key of OpenAI, or of OPENAI_BASE_URL"
    )
    openai_base_url: str | None = Field(
        None, validation_alias=AliasChoices("OPENAI_BASE_URL"), description="Any OpenAI-compatible endpoint"
    )
    anthropic_api_key: SecretStr | None = Field(
        None, validation_alias=AliasChoices("ANTHROPIC_API_KEY"), description="Anthropic API key"
    )
    anthropic_workspace_id: str | None = Field(
        None,
        validation_alias=AliasChoices("ANTHROPIC_WORKSPACE_ID"),
        pattern=WORKSPACE_PATTERN,
        description="Needed if that key belongs to no single workspace: wrkspc_...",
    )
    gemini_api_key: SecretStr | None = Field(
        None,
        validation_alias=AliasChoices("GEMINI_API_KEY", "GOOGLE_API_KEY"),
        description="Gemini API key; GOOGLE_API_KEY is also accepted",
    )
    otlp_endpoint: str | None = Field(None, description="OTLP endpoint for traces: http://collector:4318")
    models_dir: Path | None = Field(
        None, description="Folder with the Hugging Face models as OWNER/MODEL, for offline use; empty: download them"
    )
    stores: StoreSettings = StoreSettings.model_validate({})
    s3: S3Settings = S3Settings.model_validate({})
    model: ModelSettings = ModelSettings.model_validate({})
    embedding: EmbeddingSettings = EmbeddingSettings.model_validate({})
    serve: ServeSettings = ServeSettings.model_validate({})
    auth: AuthSettings = AuthSettings.model_validate({})
    erasure: ErasureSettings = ErasureSettings.model_validate({})
    ray: RaySettings = RaySettings.model_validate({})
    ingestion: IngestionSettings = IngestionSettings.model_validate({})
    gemini: GeminiSettings = GeminiSettings.model_validate({})
    webhooks: WebhookSettings = WebhookSettings.model_validate({})
    smtp: SmtpSettings = SmtpSettings.model_validate({})
    # By plug-in and field. Only a plug-in knows which of its values are secret, so all are kept as if they were.
    bot: dict[str, dict[str, SecretStr]] = Field(
        default_factory=dict, description="The chat bot runs on each service with a setting: docs/how-to/chat-bot.md"
    )
    connectors: dict[str, dict[str, SecretStr]] = Field(
        default_factory=dict, description="Settings of live sources: docs/how-to/operate.md#enable-live-sources"
    )
    mem0: Mem0Settings = Mem0Settings.model_validate({})
    room: RoomSettings = RoomSettings.model_validate({})

    def __hash__(self) -> int:
        """Let settings be the key of a cache. Pydantic's own hash would fail on its dictionaries."""
        return hash(self.state)

    @property
    def folder(self) -> Path:
        """The absolute state folder. A relative one is inside `BASE_FOLDER`, whatever the working directory."""
        return self.state if self.state.is_absolute() else BASE_FOLDER / self.state

    @property
    def uses_tls(self) -> bool:
        """Whether people reach the server through a proxy that terminates TLS."""
        return (self.public_url or "").startswith("https:")

    @property
    def on_ray(self) -> bool:
        """Whether actors and jobs run on Ray rather than in one process."""
        return self.ray.address != "none"

    @property
    def has_twin_actors(self) -> bool:
        """Whether each twin is a Ray actor of its own."""
        return self.on_ray and self.ray.twins_per_actor == 1

    @property
    def on_cluster(self) -> bool:
        """Whether the server joins an existing Ray cluster."""
        return self.ray.address not in ("local", "none")

    @property
    def shares_folder(self) -> bool:
        """Whether all processes see the same state folder. Cluster nodes that use S3 need not."""
        return self.s3.bucket is None or not self.on_cluster

    @property
    def cluster_key(self) -> bytes | None:
        """The signing key of nodes that do not share a state folder. With None, the key in that folder is used."""
        if self.shares_folder or self.secret_key is None:
            return None
        return self.secret_key.get_secret_value().encode()

    @property
    def reconcile_schedule(self) -> str:
        """When projections are checked. A check lists everybody's memories, and Mem0 Cloud counts each listing."""
        return self.stores.reconcile or ("17 4 * * *" if self.mem0.api_key else "17 * * * *")

    @property
    def provider_accounts(self) -> dict[str, ProviderAccount]:
        """The address and key of OpenAI, Anthropic and Google, from their own variables, in order of precedence."""
        return {
            "openai": ProviderAccount(self.openai_base_url, self.openai_api_key),
            "anthropic": ProviderAccount(None, self.anthropic_api_key),
            "google": ProviderAccount(self.gemini.base_url, self.gemini_api_key),
        }

    @property
    def llm(self) -> ModelChoice | None:
        """The strong or only LLM, or None in offline mode."""
        return choose_model(self.model, self.provider_accounts)

    @property
    def llm_name(self) -> str | None:
        """The strong or only LLM's name, or None in offline mode."""
        return self.llm.name if self.llm else None

    def require_llm(self) -> ModelChoice:
        """Return the selected LLM. Raises ValueError if there is none."""
        if self.llm is None:
            raise ValueError(NO_LLM)
        return self.llm

    def list_llms(self, job: str | None) -> list[ModelChoice]:
        """Return the model that does a job, and then those that stand in for it. Raises ValueError without an LLM.

        Nothing smaller ever stands in for a job whose default is the strong model, or for a call outside any job.
        Nothing stands in for a scan, which would cost twenty times as much on the strong model.
        """
        strong = self.require_llm()
        models = [strong]
        if job in self.model.fast_jobs:
            models.insert(0, choose_fast(strong, self.model, self.provider_accounts))
        if self.model.smaller and JOB_MODELS.get(job or "") == "fast":
            models.append(choose_beside(strong, self.model.smaller, self.provider_accounts))
        return models[:1] if job == "scan" else list(dict.fromkeys(models))

    def get_llm(self, job: str | None) -> ModelChoice:
        """Return the model that does a job. Raises ValueError without an LLM."""
        return self.list_llms(job)[0]

    @property
    def llms(self) -> list[ModelChoice]:
        """Every model that can be asked, with the strong one first. It is empty in offline mode."""
        jobs = [None, *JOB_MODELS] if self.has_model else []
        return list(dict.fromkeys(model for job in jobs for model in self.list_llms(job)))

    @property
    def may_scan(self) -> bool:
        """Whether twins scan: if the operator says so, and otherwise if there is a fast model for it."""
        if self.llm is None:
            return False
        return self.get_llm("scan") != self.llm if self.model.scan is None else self.model.scan

    @property
    def has_model(self) -> bool:
        """Whether an LLM is configured."""
        return self.llm is not None

    @property
    def has_gemini(self) -> bool:
        """Whether Gemini finds names: if the operator says so, and otherwise only if it gets the text anyway."""
        is_llm = self.llm is not None and self.llm.provider == "google"
        if self.gemini.names is None:
            return is_llm or self.gemini.base_url is not None
        return self.gemini.names and (is_llm or any(self.provider_accounts["google"]))

    @property
    def clock(self) -> FixedClock | SystemClock:
        """A fixed clock if `now` is set, otherwise the system clock."""
        return FixedClock(self.now) if isinstance(self.now, datetime) else SystemClock()


def export_llm_variables(settings: Settings) -> dict[str, str]:
    """Return the variables that give the same LLM to a process that does not read `.env`."""
    values = {name: getattr(settings, name) for name in PROVIDER_FIELDS}
    for group in ("model", "gemini"):
        for name, value in getattr(settings, group).model_dump(exclude_unset=True).items():
            values[f"parley_{group}__{name}"] = "none" if (name, value) == ("dollars_per_month", None) else value

    variables: dict[str, str] = {}
    for name, value in values.items():
        if value is not None:
            variables[name.upper()] = value.get_secret_value() if isinstance(value, SecretStr) else str(value)
    return variables


def read_provider_address(provider: str) -> str | None:
    """Return the address that a provider's SDK finds in its own variable, such as ANTHROPIC_BASE_URL, if any."""
    prefix = provider.partition("-")[0].upper()
    for name, value in sorted(os.environ.items()):
        if value and name.startswith(f"{prefix}_") and name.endswith(("_BASE_URL", "_ENDPOINT")):
            return value
    return None


def configure_vendors() -> None:
    """Set the environment variables that libraries read on import, mainly to disable telemetry."""
    for name, value in VENDOR_ENVIRONMENT.items():
        os.environ[name] = value
    os.environ.setdefault("RAY_SERVE_HTTP_PROXY_CALLBACK_IMPORT_PATH", "serving.http.gate.build_proxy_middleware")
    os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")  # our matrices are small: more threads only spin
    if len(os.environ.get("HF_HUB_ETAG_TIMEOUT", "")) > 6:  # Mirrors advise decades, which overflow in httpx2 2.19.
        os.environ["HF_HUB_ETAG_TIMEOUT"] = "86400"
    warnings.filterwarnings("ignore", "SOCKS support in urllib3")  # Importing trafilatura 2.4 prints it.
    # Mem0 makes this folder when it is imported. A server calls `set_mem0_folder` first.
    os.environ.setdefault("MEM0_DIR", str(Path.home() / ".cache/parley/mem0"))


configure_vendors()


def set_mem0_folder(settings: Settings) -> None:
    """Keep Mem0's files in the state folder. Call it before Mem0 is imported."""
    os.environ["MEM0_DIR"] = str(settings.folder / "mem0")


def load_settings(**overrides: Any) -> Settings:
    """Load settings from `overrides`, the environment and `.env`, in that order of precedence.

    PARLEY_ENV_FILE names another file than `.env`, or none if it is empty.

    Raises:
        ValueError: A name is unknown, a value is invalid, or the server would be exposed without authentication.
    """
    _reject_unknown_names()
    try:
        settings = _read_settings(**overrides)
    except ValidationError as cause:
        lines = [_format_error(error["loc"], describe_failure(error)) for error in cause.errors()]
        raise ValueError("Invalid settings:\n" + "\n".join(lines)) from None

    if settings.share:
        settings = _read_settings(**overrides | _build_sharing_overrides(settings))
    _require_auth_if_exposed(settings)
    _require_one_signing_key(settings)
    return settings


def load_models_dir() -> Path | None:
    """Return `PARLEY_MODELS_DIR` as an absolute path, or None if it is unset and models are downloaded.

    It is read here because models are shared by the whole process.
    """
    folder = _read_settings().models_dir
    return folder and BASE_FOLDER / folder.expanduser()


def _find_env_file() -> str | None:
    """Return the path of the `.env` file to read, or None if PARLEY_ENV_FILE is empty.

    Raises:
        ValueError: It is not UTF-8. Its encoding is not guessed, since a wrong guess would alter a password.
    """
    file = os.environ.get("PARLEY_ENV_FILE", str(BASE_FOLDER / ".env"))
    try:
        if Path(file).is_file():
            Path(file).read_text(encoding="utf-8")
    except UnicodeDecodeError as cause:
        line = cause.object.count(b"\n", 0, cause.start) + 1
        raise ValueError(f"{file} cannot be read: line {line} is not UTF-8. Save the file as UTF-8.") from None
    return file or None


def _read_settings(**overrides: Any) -> Settings:
    """Build the settings from `overrides`, the environment and `.env`, without the checks of `load_settings`."""
    return Settings(_env_file=_find_env_file(), **overrides)


def _reject_unknown_names() -> None:
    """Raise `ValueError` for a PARLEY_* variable that has a value but is no setting, and name the closest one."""
    given: dict[str, str | None] = {}
    file = _find_env_file()
    if file is not None:
        given.update(dotenv_values(file))
    given.update(os.environ)

    known = [name for section in _list_sections().values() for name in section]
    problems: list[str] = []
    for name, value in given.items():
        if not value or name.upper() in known or not _is_meant_as_setting(name.upper()):
            continue
        if name.upper().startswith((_BOT_PREFIX, _CONNECTOR_PREFIX)):
            advice = _correct_plugin_setting(name.upper())
        else:
            closest = get_close_matches(name.upper(), known, n=1, cutoff=0.9)
            advice = f"Did you mean {closest[0]}?" if closest else "See `parley settings`."
        if advice:
            problems.append(f"  {name}: There is no such setting. {advice}")

    if problems:
        raise ValueError("Invalid settings:\n" + "\n".join(problems))


def _correct_plugin_setting(name: str) -> str:
    """Say how to correct the name of a chat service's or a connector's variable, or return "" if it is well-formed.

    The plug-in need not be installed, so that a server still starts after it has lost one. `parley doctor` checks that,
    and the field.
    """
    match name.split("__"):
        case ["PARLEY_BOT" | "PARLEY_CONNECTORS", _, _]:
            return ""
        case _:
            return f"Use {_BOT_PREFIX}<SERVICE>__<FIELD> or {_CONNECTOR_PREFIX}<KIND>__<FIELD>."


def _is_meant_as_setting(name: str) -> bool:
    """Return whether an environment variable's name looks like one of Parley's settings, known or not."""
    if "KUBERNETES_SERVICE_HOST" in os.environ and "__" not in name and ("_SERVICE_" in name or "_PORT" in name):
        return False  # Kubernetes describes each service in such variables, as in PARLEY_SERVE_SVC_PORT.
    return name.startswith("PARLEY_") and not name.startswith(_NOT_SETTINGS)


def _build_sharing_overrides(settings: Settings) -> dict[str, SettingsGroup]:
    """Return the `serve` and `auth` settings for sharing: sign-in on, and the public address's host allowed.

    An address without TLS has no proxy, so the server listens on all interfaces, unless a host was set.
    """
    serve = settings.serve
    address = urlsplit(settings.public_url or "")
    host = "0.0.0.0" if address.scheme == "http" and "host" not in serve.model_fields_set else serve.host
    return {
        "serve": replace(serve, host=host, hosts=",".join(filter(None, [address.netloc, serve.hosts]))),
        "auth": replace(settings.auth, issuer=settings.auth.issuer or "local"),
    }


def _require_auth_if_exposed(settings: Settings) -> None:
    """Raise ValueError if the server would accept connections from other machines without sign-in."""
    serve = settings.serve
    if not (settings.auth.issuer or serve.published_locally or serve.host in ("127.0.0.1", "::1", "localhost")):
        raise ValueError(
            f"PARLEY_SERVE__HOST={serve.host} without sign-in would let anybody read everybody's memories.\n"
            "  Set PARLEY_AUTH__ISSUER to your issuer's address, or run `parley serve --share`.\n"
            "  In a container whose port is published on 127.0.0.1 only: PARLEY_SERVE__PUBLISHED_LOCALLY=true."
        )


def _require_one_signing_key(settings: Settings) -> None:
    """Raise ValueError if a cluster uses the built-in sign-in, but its nodes share no signing key."""
    if settings.auth.issuer == "local" and not (settings.shares_folder or settings.cluster_key):
        raise ValueError(
            "Built-in sign-in needs the same key on every node of the cluster.\n"
            "  Set PARLEY_SECRET_KEY, for example to the output of `openssl rand -hex 32`."
        )


def _format_error(path: tuple[int | str, ...], message: str) -> str:
    """Write a validation error as an indented line that names the setting's environment variable."""
    name = "__".join(str(part) for part in path).upper()
    prefix = "" if name.startswith(("OPENAI", "GEMINI_API", "GOOGLE_API")) else "PARLEY_"
    return f"  {prefix}{name}: {message} See `parley settings`."


def _list_sections() -> dict[str, dict[str, FieldInfo]]:
    """Return every setting by its heading in `.env.example`, and then by the name of its variable."""
    general: dict[str, FieldInfo] = {}
    sections = {"Every setting, with its default. Copy to .env and change what you need.": general}
    for name, field in Settings.model_fields.items():
        if isinstance(field.default, SettingsGroup):
            group = type(field.default)
            variables = {f"PARLEY_{name}__{inner}".upper(): leaf for inner, leaf in group.model_fields.items()}
            sections[f"{name}: {group.__doc__}"] = variables
        elif name == "bot":
            general[f"{_BOT_PREFIX}<SERVICE>__<FIELD>"] = field
        elif name == "connectors":
            general[f"{_CONNECTOR_PREFIX}<KIND>__<FIELD>"] = field
        elif field.validation_alias:  # a vendor's variable
            general[name.upper()] = field
        else:
            general[f"PARLEY_{name.upper()}"] = field
    return sections


def render_env_example() -> str:
    """Return the text of `.env.example`: every setting with its description and default."""
    lines: list[str] = []
    for heading, section in _list_sections().items():
        lines.append(f"# {heading}")
        for name, field in section.items():
            lines += _format_entry(name, field.description, None if field.default_factory else field.default)
        lines.append("")
    return "\n".join(lines)


def _format_entry(name: str, description: str | None, default: object) -> list[str]:
    """Return a setting's two comment lines in `.env.example`: its description, and its name with its default."""
    value = default.get_secret_value() if isinstance(default, SecretStr) else default
    return [f"# {description}", f"# {name}={'' if value is None else value}"]
