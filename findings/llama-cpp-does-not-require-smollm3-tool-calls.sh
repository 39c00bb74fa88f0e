#!/usr/bin/env bash
# llama.cpp 9222 with SmolLM3-3B's own chat template: `tool_choice: "required"` is accepted, and has no effect.
#
# The template shows the tools to the model, but has no rule for writing an earlier call. The server then knows no call format:
# it sets no grammar, and answers HTTP 200 with plain content. With the real weights, that content was a <tool_call> block.
# The weights here are zeros, because only the template matters. As a control, a template that writes calls gets a grammar.
# Seen: "SmolLM3: tools in prompt True, grammar False" and "control: tools in prompt True, grammar True".
# Needs Linux, Python 3.12 and micromamba.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
micromamba create --quiet --yes --prefix "$folder/llama" -c conda-forge 'llama.cpp=9222=cpu*'
python3.12 -m venv venv
venv/bin/pip install --quiet --disable-pip-version-check gguf==0.19.0 huggingface_hub==2.8.0 httpx==0.28.1
HF_HUB_DISABLE_TELEMETRY=1 venv/bin/python - <<'PYTHON'
import subprocess
import time
from contextlib import suppress
from pathlib import Path

import gguf
import httpx
import numpy as np
from huggingface_hub import hf_hub_download

CONTROL = """{% if tools %}{{ tools | tojson }}{% endif %}{% for m in messages %}<{{ m.role }}>{{ m.content or '' }}
{%- for c in m.tool_calls or [] %}<call>{"name": "{{ c.function.name }}", "arguments": {{ c.function.arguments | tojson }}}</call>
{%- endfor %}</s>{% endfor %}{% if add_generation_prompt %}<assistant>{% endif %}"""
TOOL = {"name": "cast_vote", "parameters": {"type": "object", "properties": {"dish": {"type": "string"}}}}
REQUEST = {
    "messages": [{"role": "user", "content": "Vote for pizza."}],
    "tools": [{"type": "function", "function": TOOL}],
    "tool_choice": "required",
    "max_tokens": 1,
    "logit_bias": [[3 + ord("<"), 100]],
}


def write_model():
    tokens, width = ["<unk>", "<s>", "</s>", *(f"<0x{byte:02X}>" for byte in range(256))], 32
    model = gguf.GGUFWriter("zeros.gguf", "llama")
    model.add_block_count(1)
    model.add_context_length(8192)
    model.add_embedding_length(width)
    model.add_feed_forward_length(width)
    model.add_head_count(1)
    model.add_layer_norm_rms_eps(1e-5)
    model.add_tokenizer_model("llama")
    model.add_add_space_prefix(False)
    model.add_token_list(tokens)
    model.add_token_types([gguf.TokenType.CONTROL] * 3 + [gguf.TokenType.BYTE] * 256)
    shapes = {"token_embd": (len(tokens), width), "output_norm": width, "blk.0.attn_norm": width, "blk.0.ffn_norm": width}
    for name in ("attn_q", "attn_k", "attn_v", "attn_output", "ffn_gate", "ffn_up", "ffn_down"):
        shapes[f"blk.0.{name}"] = (width, width)
    for name, shape in shapes.items():
        model.add_tensor(f"{name}.weight", np.zeros(shape, np.float32))
    model.write_header_to_file()
    model.write_kv_data_to_file()
    model.write_tensors_to_file()
    model.close()


def ask(name, template):
    options = ["--model", "zeros.gguf", "--host", f"{name}.sock", "--threads", "1", "--chat-template-file", template]
    server = subprocess.Popen(["llama/bin/llama-server", "--verbose", *options], stderr=subprocess.DEVNULL)
    client = httpx.Client(transport=httpx.HTTPTransport(uds=f"{name}.sock"), base_url="http://llama", timeout=120)
    try:
        while server.poll() is None:
            with suppress(httpx.TransportError):
                if client.get("/health").is_success:
                    break
            time.sleep(0.2)
        response = client.post("/v1/chat/completions", json=REQUEST)
    finally:
        server.terminate()
        server.wait()
    assert response.is_success, response.text
    details = response.json()["__verbose"]
    is_shown, is_required = "cast_vote" in details["prompt"], bool(details["generation_settings"]["grammar"])
    print(f"{name}: tools in prompt {is_shown}, grammar {is_required}")
    return is_shown, is_required


write_model()
revision = "fcdab600285a1a9288ed2b08a38e2499bb9cca79"
template = hf_hub_download("HuggingFaceTB/SmolLM3-3B", "chat_template.jinja", revision=revision, local_dir=".")
assert ask("SmolLM3", template) == (True, False)
Path("control.jinja").write_text(CONTROL)
assert ask("control", "control.jinja") == (True, True)
PYTHON
