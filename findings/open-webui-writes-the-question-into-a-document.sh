#!/usr/bin/env bash
# Open WebUI 0.12.4: where an attached document says "[query]", as a command's usage line does, the model reads the
# user's question instead. `rag_template` has a guard for this case, but it protects the template, not the document.
# Expected: "Usage: search [options] [query]". Seen: "Usage: search [options] How do I call it?".
# The RAG template is the default one. The endpoint is scripted, and repeats its prompt.
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check uv==0.13.15
printf '%s\n' torch sentence-transformers accelerate >excluded.txt  # only for local models
venv/bin/uv pip install --quiet --system-certs --python venv --excludes excluded.txt open-webui==0.12.4
venv/bin/python - <<'PYTHON'
import json
import os
import socket
import subprocess
import time
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import httpx


class Endpoint(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer({"data": [{"id": "echo"}]})

    def do_POST(self):
        request = json.loads(self.rfile.read(int(self.headers["content-length"])))
        self.answer({"choices": [{"message": request["messages"][-1] | {"role": "assistant"}}]})

    def answer(self, body):
        self.send_response(200)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


endpoint = HTTPServer(("127.0.0.1", 0), Endpoint)
Thread(target=endpoint.serve_forever, daemon=True).start()
with socket.create_server(("127.0.0.1", 0)) as free:
    port = free.getsockname()[1]
settings = {
    "PATH": os.environ["PATH"],
    "HOME": os.getcwd(),
    "DATA_DIR": os.getcwd(),
    "OFFLINE_MODE": "true",
    "ANONYMIZED_TELEMETRY": "false",
    "ENABLE_OLLAMA_API": "false",
    "RAG_EMBEDDING_ENGINE": "openai",
    "BYPASS_EMBEDDING_AND_RETRIEVAL": "true",
    "OPENAI_API_BASE_URL": f"http://127.0.0.1:{endpoint.server_port}",
}
command = ["venv/bin/open-webui", "serve", "--host", "127.0.0.1", "--port", str(port)]
server = subprocess.Popen(command, env=settings, stdout=open("log", "w"), stderr=subprocess.STDOUT)
try:
    client = httpx.Client(base_url=f"http://127.0.0.1:{port}", timeout=120, trust_env=False)
    for _ in range(600):
        assert server.poll() is None, open("log").read()
        try:
            client.get("/health")
            break
        except httpx.TransportError:
            time.sleep(1)

    account = {"name": "Ana", "email": "ana@example.org", "password": os.urandom(8).hex()}
    client.headers["Authorization"] = "Bearer " + client.post("/api/v1/auths/signup", json=account).json()["token"]
    manual = {"file": ("manual.txt", b"Usage: search [options] [query]", "text/plain")}
    stored = client.post("/api/v1/files/?process_in_background=false", files=manual).json()
    request = {
        "model": "echo",
        "messages": [{"role": "user", "content": "How do I call it?"}],
        "files": [{"type": "file", "id": stored["id"]}],
    }
    prompt = client.post("/api/chat/completions", json=request).json()["choices"][0]["message"]["content"]
finally:
    server.kill()
    server.wait()

print(prompt.rpartition("<context>")[2])
assert "Usage: search [options] How do I call it?</source>" in prompt
PYTHON
