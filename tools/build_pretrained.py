"""Builds `memory/encoders/pretrained/` from the Hugging Face Hub: the publishers' models, not trained further, smaller.

    python -m tools.build_pretrained [NAME ...]

The reader's folder is made by tools/train_reader.py. Each holds what `memory.encoders.transformer.Transformer` reads:
    graph.onnx          the layers, without weights
    lower.onnx          of the multilingual one: the first six of them
    depths.onnx         of the same: all of them, telling the states after each of `DEPTHS`
    layers.npz          their matrices in 7 bits with a scale a column, and the head as it is
    pieces.npz          a vector for each piece of a word, in 4 bits
    tokenizer.json.gz   the publisher's; of a multilingual one, the pieces in `SCRIPTS`
    manifest.json       where it came from, and the hashes of the others
"""

import argparse
import gzip
import json
import re
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import safetensors.numpy
from huggingface_hub import snapshot_download
from onnx import TensorProto, helper

from memory.encoders.transformer import DEPTHS, GROUP, LOWER_LAYERS, PRETRAINED, Floats, ModelOrigin, is_lower
from tools.build_embedder import Graph, digest, external, serialised

MODELS = {
    "multilingual": (
        "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2",
        "e8f8c211226b894fcb81acc59f3b34ba3efd5f42",
    ),
}
SCRIPTS = re.compile(r"[\x00-\u036f\u1e00-\u1eff\u2000-\u20cf\u2581]+")
"""Latin letters, digits and signs: half of the pieces."""

LARGEST = 63
"""Of a matrix's numbers. With 127, sums overflow on processors without VNNI, and results depend on the machine."""


class Layers(Graph):
    """BERT's layers of any size, every linear map in whole numbers."""

    def __init__(self, config: dict[str, Any]) -> None:
        super().__init__()
        self._config = config

    def normalise(self, x: str, weight: str) -> str:
        epsilon = self._config["layer_norm_eps"]
        return self.node("LayerNormalization", x, f"{weight}.weight", f"{weight}.bias", axis=-1, epsilon=epsilon)

    def written(self, tensors: dict[str, Any], depths: tuple[int, ...] = ()) -> bytes:
        """(vectors (batch, pieces, width), mask (batch, pieces)) -> states (batch, pieces, width), a width a depth."""
        width, whole, floats = self._config["hidden_size"], TensorProto.INT64, TensorProto.FLOAT
        head_width = width // self._config["num_attention_heads"]
        count = self.node("Shape", "mask", start=1, end=2)
        places = self.node("Slice", "positions", self.constant("zero", whole, [0]), count, "zero")
        x = self.normalise(self.node("Add", "vectors", self.node("Cast", places, to=floats)), "embeddings.LayerNorm")
        mask, after = self.node("Cast", "mask", to=TensorProto.INT32), [x]
        for at in (f"encoder.layer.{layer}" for layer in range(self._config["num_hidden_layers"])):
            heads = len(tensors[f"{at}.attention.self.query.bias"]) // head_width  # some may be pruned
            after.append(self.layer(after[-1], at, mask, heads))
        x = self.node("Concat", *(after[depth] for depth in depths), axis=-1) if depths else after[-1]
        self.node("Identity", x, output="states")
        told, shape = helper.make_tensor_value_info, ["batch", "pieces", width]
        handed = [external(name, t.shape, helper.np_dtype_to_tensor_dtype(t.dtype)) for name, t in tensors.items()]
        inputs = [told("vectors", floats, shape), told("mask", floats, shape[:2])]
        states = told("states", floats, [*shape[:2], width * (len(depths) or 1)])
        return serialised(helper.make_graph(self.nodes, "bert", inputs, [states], self.constants + handed))


def layer_tensors(source: dict[str, Floats], config: dict[str, Any]) -> dict[str, Any]:
    first = 2 if "roberta" in config["model_type"] else 0  # RoBERTa counts places from after its padding's id
    places = source["embeddings.position_embeddings.weight"][first:]
    tensors = {"positions": (places + source["embeddings.token_type_embeddings.weight"][0]).astype(np.float16)}
    for name, tensor in sorted(source.items()):
        if name.startswith("encoder.") and tensor.ndim == 2:
            scales = np.abs(tensor).max(axis=1) / LARGEST
            tensors[f"{name}.bytes"] = np.ascontiguousarray(np.rint(tensor.T / scales).astype(np.int8))
            tensors[f"{name}.scales"] = scales
        elif name.startswith(("encoder.", "embeddings.LayerNorm")):
            tensors[name] = tensor
    return tensors


def piece_table(vectors: Floats) -> dict[str, Any]:
    """Sixteen levels around the mean vector, two numbers a byte."""
    mean = vectors.mean(axis=0)
    groups = (vectors - mean).reshape(len(vectors), -1, GROUP)
    scales = (np.abs(groups).max(axis=-1, keepdims=True) / 7.5).astype(np.float16)
    levels = np.clip(np.rint(groups / scales + 7.5), 0, 15).astype(np.uint8).reshape(len(vectors), -1)
    return {"nibbles": levels[:, ::2] << 4 | levels[:, 1::2], "scales": scales, "mean": mean}


def cut_to_scripts(tokenizer: dict[str, Any]) -> list[int]:
    """Leaves the pieces of other scripts out of it, and returns the former ids of those that stay."""
    pieces = tokenizer["model"]["vocab"]
    tokenizer |= {"truncation": None, "padding": None, "added_tokens": []}
    if tokenizer["model"]["type"] != "Unigram":
        return list(range(len(pieces)))
    kept = [place for place, (piece, _) in enumerate(pieces) if SCRIPTS.fullmatch(piece)]
    tokenizer["model"]["vocab"] = [pieces[place] for place in kept]
    return kept


class Checkpoint(NamedTuple):
    """A model as the hub has it."""

    model: str
    revision: str
    config: dict[str, Any]
    tokenizer: dict[str, Any]
    tensors: dict[str, Floats]


def published(model: str, revision: str) -> Checkpoint:
    wanted = ["config.json", "tokenizer.json", "model.safetensors"]
    fetched = Path(snapshot_download(model, revision=revision, allow_patterns=wanted))
    config, tokenizer = (json.loads((fetched / name).read_bytes()) for name in wanted[:2])
    source = {name.removeprefix("roberta."): t for name, t in safetensors.numpy.load_file(fetched / wanted[2]).items()}
    return Checkpoint(model, revision, config, tokenizer, source)


def build(checkpoint: Checkpoint, into: Path) -> None:
    model, revision, config, tokenizer, source = checkpoint
    kept = cut_to_scripts(tokenizer)
    tensors = layer_tensors(source, config)
    head = {f"head.{name}": source[name] for name in sorted(source) if name.startswith("qa_outputs.")}
    into.mkdir(parents=True, exist_ok=True)
    (into / "graph.onnx").write_bytes(Layers(config).written(tensors))
    (into / "tokenizer.json.gz").write_bytes(gzip.compress(json.dumps(tokenizer).encode(), mtime=0))
    np.savez(into / "layers.npz", **tensors, **head)
    np.savez(into / "pieces.npz", **piece_table(source["embeddings.word_embeddings.weight"][kept]))
    names = ("graph.onnx", "layers.npz", "pieces.npz", "tokenizer.json.gz")
    if into.name == "multilingual":
        lower = {name: tensor for name, tensor in tensors.items() if is_lower(name)}
        (into / "lower.onnx").write_bytes(Layers(config | {"num_hidden_layers": LOWER_LAYERS}).written(lower))
        (into / "depths.onnx").write_bytes(Layers(config).written(tensors, DEPTHS))
        names += ("lower.onnx", "depths.onnx")
    made = ModelOrigin(model=model, revision=revision, files={n: digest((into / n).read_bytes()) for n in names})
    (into / "manifest.json").write_text(made.model_dump_json(indent=1) + "\n")
    print(f"{into.name}: {len(kept):,} pieces, {sum((into / name).stat().st_size for name in names) / 1e6:.0f} MB")


def main() -> None:
    parser = argparse.ArgumentParser(description="Build memory/encoders/pretrained/ from the Hugging Face Hub.")
    parser.add_argument("names", nargs="*", help=f"of {', '.join(MODELS)}; all unless told")
    for name in parser.parse_args().names or MODELS:
        build(published(*MODELS[name]), PRETRAINED / name)


if __name__ == "__main__":
    main()
