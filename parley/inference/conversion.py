"""Converts a BERT checkpoint from safetensors to CTranslate2's format.

CTranslate2's own converter loads checkpoints through PyTorch, whose default Linux build depends on CUDA. Its model
specification also accepts NumPy arrays, so this module only assigns the tensors by name.
"""

import json
import shutil
from functools import partial
from pathlib import Path
from typing import Any

from parley.downloads import install_once
from parley.inference.loader import HubModel


def fetch_converted_bert(model: HubModel) -> Path:
    """Return a folder for `ctranslate2.Encoder`, with 8-bit weights and `tokenizer.json`.

    The first call downloads and converts the model.

    Raises:
        DownloadError: The model cannot be downloaded.
    """
    return install_once(f"{Path(model.name).name}-{model.revision[:8]}", partial(_convert, model))


def _convert(model: HubModel, folder: Path) -> None:
    from ctranslate2 import specs
    from safetensors.numpy import load_file

    config = json.loads(model.fetch("config.json").read_bytes())
    encoder = specs.TransformerEncoderSpec(
        config["num_hidden_layers"],
        config["num_attention_heads"],
        pre_norm=False,
        activation=specs.Activation.GELU,
        layernorm_embedding=True,
    )
    _assign_weights(encoder, load_file(model.fetch("model.safetensors")))
    spec: Any = specs.TransformerEncoderModelSpec(encoder)
    spec.register_vocabulary([str(token_id) for token_id in range(config["vocab_size"])])  # inputs are token IDs
    spec.config.unk_token = "0"
    spec.config.layer_norm_epsilon = config["layer_norm_eps"]
    spec.validate()
    spec.optimize(quantization="int8")
    spec.save(str(folder))
    shutil.copyfile(model.fetch("tokenizer.json"), folder / "tokenizer.json")


def _assign_weights(encoder: Any, tensors: dict[str, Any]) -> None:
    import numpy as np

    def assign_linear(target: Any, *names: str) -> None:
        target.weight = np.concatenate([tensors[f"{name}.weight"] for name in names])
        target.bias = np.concatenate([tensors[f"{name}.bias"] for name in names])

    def assign_norm(target: Any, name: str) -> None:
        target.gamma, target.beta = tensors[f"{name}.LayerNorm.weight"], tensors[f"{name}.LayerNorm.bias"]

    encoder.scale_embeddings = False
    encoder.embeddings[0].weight = tensors["embeddings.word_embeddings.weight"]
    first_segment = tensors["embeddings.token_type_embeddings.weight"][0]  # inputs are never sentence pairs
    encoder.position_encodings.encodings = tensors["embeddings.position_embeddings.weight"] + first_segment
    assign_norm(encoder.layernorm_embedding, "embeddings")
    for index, layer in enumerate(encoder.layer):
        name, attention = f"encoder.layer.{index}", layer.self_attention
        assign_linear(attention.linear[0], *(f"{name}.attention.self.{part}" for part in ("query", "key", "value")))
        assign_linear(attention.linear[1], f"{name}.attention.output.dense")
        assign_norm(attention.layer_norm, f"{name}.attention.output")
        assign_linear(layer.ffn.linear_0, f"{name}.intermediate.dense")
        assign_linear(layer.ffn.linear_1, f"{name}.output.dense")
        assign_norm(layer.ffn.layer_norm, f"{name}.output")
