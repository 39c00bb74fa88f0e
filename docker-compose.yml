# The house beside stores of its own: `docker compose up --build`, then http://127.0.0.1:8000/docs
#
# Passwords come from the environment or from .env: POSTGRES_PASSWORD and NEO4J_PASSWORD (letters and digits: the first
# becomes part of a URL; Neo4j wants at least 8). Without OPENAI_API_KEY or OPENAI_BASE_URL twins reason by code.
name: parley

services:
  postgres:
    image: pgvector/pgvector:pg17
    command: ["postgres", "-c", "wal_recycle=off"]  # a segment kept for reuse keeps what was erased
    environment:
      POSTGRES_USER: parley
      POSTGRES_DB: parley
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD in the environment or in .env}
    volumes:
      - postgres:/var/lib/postgresql/data
    healthcheck:
      test: ["CMD-SHELL", "pg_isready --username parley --dbname parley"]
      interval: 5s
      timeout: 3s
      retries: 20
    restart: unless-stopped

  neo4j:
    image: neo4j:5.26-community
    environment:
      NEO4J_AUTH: neo4j/${NEO4J_PASSWORD:?set NEO4J_PASSWORD in the environment or in .env}
      NEO4J_dbms_usage__report_enabled: "false"
    volumes:
      - neo4j:/data
    healthcheck:
      test: ["CMD-SHELL", "wget --quiet --spider http://127.0.0.1:7474"]
      interval: 5s
      timeout: 3s
      retries: 40
    restart: unless-stopped

  redis:
    image: redis:7.2-alpine  # the last line under a BSD licence
    command: ["redis-server", "--save", "", "--appendonly", "no"]  # wake-ups and streams only: losing it loses nothing
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 5s
      timeout: 3s
      retries: 20
    restart: unless-stopped

  app:
    build: .
    image: parley:0.1.0
    init: true
    shm_size: 1gb
    ulimits:
      nofile: 65536
    environment:
      PARLEY_STORES__POSTGRES_URL: postgresql://parley:${POSTGRES_PASSWORD:?set POSTGRES_PASSWORD}@postgres:5432/parley
      PARLEY_STORES__GRAPH_URL: bolt://neo4j:7687
      PARLEY_STORES__GRAPH_USER: neo4j
      PARLEY_STORES__GRAPH_PASSWORD: ${NEO4J_PASSWORD:?set NEO4J_PASSWORD}
      PARLEY_STORES__REDIS_URL: redis://redis:6379/0
      PARLEY_SERVE__HOST: 0.0.0.0  # inside the container; the port below is published on this machine only
      PARLEY_SERVE__PUBLISHED_LOCALLY: "true"  # to publish it further, remove this and set PARLEY_AUTH__ISSUER
      PARLEY_SERVE__PORT: "8000"
      PARLEY_SERVE__HOSTS: ${PARLEY_SERVE__HOSTS:-app}  # the other services' name for it
      PARLEY_LOG_LEVEL: ${PARLEY_LOG_LEVEL:-INFO}
      PARLEY_MODEL__NAME: ${PARLEY_MODEL__NAME:-}
      OPENAI_API_KEY: ${OPENAI_API_KEY:-}
      OPENAI_BASE_URL: ${OPENAI_BASE_URL:-}
      GEMINI_API_KEY: ${GEMINI_API_KEY:-}
      PARLEY_INGESTION__WATCH: /data  # data/<uid>/ beside this file: what is put there is read
    env_file:
      - path: .env  # PARLEY_TWITTER__..., PARLEY_TELEGRAM__..., PARLEY_GOOGLE__...: the clients of remote sources
        required: false
    ports:
      - 127.0.0.1:8000:8000
    volumes:
      - state:/var/lib/parley
      - ./data:/data:ro
    depends_on:
      postgres:
        condition: service_healthy
      neo4j:
        condition: service_healthy
      redis:
        condition: service_healthy
    healthcheck:
      test:
        - CMD
        - python
        - -c
        - import urllib.request as r; r.urlopen('http://127.0.0.1:8000/healthz', timeout=4).read()
      interval: 10s
      timeout: 5s
      retries: 6
      start_period: 60s
    restart: unless-stopped

volumes:
  postgres:
  neo4j:
  state:
