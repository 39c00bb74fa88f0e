"""Converts a Whisper checkpoint to CTranslate2's format.

CTranslate2's own converter loads checkpoints through PyTorch, whose default Linux build depends on CUDA. Its model
specification also accepts NumPy arrays, so this module only assigns the tensors by name.
"""

import json
import shutil
from functools import partial
from pathlib import Path
from typing import Any

from parley.system.downloads import install_once
from parley.system.models import HubModel

_COPIED_FILES = ("tokenizer.json", "preprocessor_config.json")
_FILES = ("config.json", "generation_config.json", "model.safetensors", *_COPIED_FILES)
_REVISIONS = {
    "openai/whisper-tiny": "169d4a4341b33bc18d8881c4b69c2e104e1cc0af",
    "openai/whisper-base": "e37978b90ca9030d5170a5c07aadb050351a65bb",
    "openai/whisper-small": "973afd24965f72e36ca33b3055d56a652f456b4d",
}


def fetch_converted_whisper(name: str) -> Path:
    """Return a folder for faster-whisper, with 8-bit weights. The first call downloads and converts the model.

    Args:
        name: A Hugging Face repository in the Transformers format, such as "openai/whisper-small".

    Raises:
        DownloadError: The model cannot be downloaded.
    """
    model = HubModel(name, _REVISIONS.get(name, "main"), _FILES)
    return install_once(f"{name.replace('/', '--')}-{model.revision[:8]}", partial(_convert, model))


def _convert(model: HubModel, folder: Path) -> None:
    """Download a Whisper checkpoint, and save it in `folder` in CTranslate2's format with 8-bit weights."""
    from ctranslate2 import specs
    from safetensors.numpy import load_file
    from tokenizers import Tokenizer

    config = json.loads(model.fetch("config.json").read_bytes())
    generation = json.loads(model.fetch("generation_config.json").read_bytes())
    spec: Any = specs.WhisperSpec(
        config["encoder_layers"],
        config["encoder_attention_heads"],
        config["decoder_layers"],
        config["decoder_attention_heads"],
    )
    _assign_weights(spec, load_file(model.fetch("model.safetensors")))

    tokenizer = Tokenizer.from_file(str(model.fetch("tokenizer.json")))
    tokens = {index: token for token, index in tokenizer.get_vocab().items()}  # some files omit the timestamps
    spec.register_vocabulary([tokens.get(index, f"<|{index}|>") for index in range(config["vocab_size"])])
    spec.config.suppress_ids = generation["suppress_tokens"]
    spec.config.suppress_ids_begin = generation["begin_suppress_tokens"]
    spec.config.lang_ids = sorted(generation.get("lang_to_id", {}).values())

    spec.validate()
    spec.optimize(quantization="int8")
    spec.save(str(folder))
    for file in _COPIED_FILES:
        shutil.copyfile(model.fetch(file), folder / file)


def _assign_weights(spec: Any, tensors: dict[str, Any]) -> None:
    """Fill CTranslate2's model specification with the checkpoint's tensors."""
    import numpy as np

    def assign_linear(target: Any, *names: str) -> None:
        """Give a layer the concatenated weights and biases of the named layers."""
        weights = [tensors[f"{name}.weight"] for name in names]
        no_bias = np.zeros(len(weights[0]), weights[0].dtype)  # the key projections have none
        target.weight = np.concatenate(weights)
        target.bias = np.concatenate([tensors.get(f"{name}.bias", no_bias) for name in names])

    def assign_norm(target: Any, name: str) -> None:
        """Give a normalisation layer the weight and bias of the named one."""
        target.gamma = tensors[f"{name}.weight"]
        target.beta = tensors[f"{name}.bias"]

    def assign_attention(target: Any, name: str, *fused: tuple[str, ...]) -> None:
        """Fill an attention block. Each tuple of `fused` names the projections that share one linear layer."""
        for linear, parts in zip(target.linear, (*fused, ("out",)), strict=True):
            assign_linear(linear, *(f"{name}.{part}_proj" for part in parts))
        assign_norm(target.layer_norm, f"{name}_layer_norm")

    assign_linear(spec.encoder.conv1, "model.encoder.conv1")
    assign_linear(spec.encoder.conv2, "model.encoder.conv2")
    embeddings = tensors["model.decoder.embed_tokens.weight"]
    spec.decoder.embeddings.weight = embeddings
    spec.decoder.projection.weight = embeddings

    for stack, prefix in ((spec.encoder, "model.encoder"), (spec.decoder, "model.decoder")):
        stack.position_encodings.encodings = tensors[f"{prefix}.embed_positions.weight"]
        assign_norm(stack.layer_norm, f"{prefix}.layer_norm")
        for index, layer in enumerate(stack.layer):
            name = f"{prefix}.layers.{index}"
            assign_attention(layer.self_attention, f"{name}.self_attn", ("q", "k", "v"))
            if stack is spec.decoder:
                assign_attention(layer.attention, f"{name}.encoder_attn", ("q",), ("k", "v"))
            assign_linear(layer.ffn.linear_0, f"{name}.fc1")
            assign_linear(layer.ffn.linear_1, f"{name}.fc2")
            assign_norm(layer.ffn.layer_norm, f"{name}.final_layer_norm")
