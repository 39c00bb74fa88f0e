"""Builds `memory/encoders/pretrained/` from the Hugging Face Hub: the publishers' models, not trained further, smaller.

    python -m tools.build_pretrained [NAME ...]

tools/train_reader.py, relations/train.py and train_statements.py write theirs with it.
Each holds what a `Transformer` reads:
    graph.onnx          the layers, without weights
    lower.onnx          of the multilingual one: the first six of them
    layers.npz          their matrices in 7 bits with a scale a column, and the head as it is
    pieces.npz          a vector for each piece of a word, in 4 bits
    tokenizer.json.gz   the publisher's; of a multilingual one, the pieces in `SCRIPTS`
    manifest.json       where it came from, and the hashes of the others
"""

import argparse
import gzip
import json
import re
from collections.abc import Callable
from itertools import permutations, product
from pathlib import Path
from typing import Any, NamedTuple, Self

import numpy as np
import safetensors.numpy
from huggingface_hub import constants, snapshot_download
from onnx import TensorProto, helper
from tokenizers import ByteLevelBPETokenizer

from memory.encoders.transformer import GROUP, LOWER_LAYERS, PRETRAINED, Floats, ModelOrigin, is_lower
from tools.build_embedder import FUSED, Graph, digest, external, serialised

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

    def placed(self, vectors: str) -> str:
        """With what tells each piece's place."""
        count = self.node("Shape", "mask", start=1, end=2)
        places = self.node("Slice", "positions", self.constant("zero", TensorProto.INT64, [0]), count, "zero")
        return self.node("Add", vectors, self.node("Cast", places, to=TensorProto.FLOAT))

    def written(self, tensors: dict[str, Any]) -> bytes:
        """(vectors (batch, pieces, width), mask (batch, pieces)) -> states (batch, pieces, width)."""
        width, floats = self._config["hidden_size"], TensorProto.FLOAT
        head_width = width // self._config["num_attention_heads"]
        x = self.normalise(self.placed("vectors"), "embeddings.LayerNorm")
        mask = self.node("Cast", "mask", to=TensorProto.INT32)
        for at in (f"encoder.layer.{layer}" for layer in range(self._config["num_hidden_layers"])):
            heads = len(tensors[f"{at}.attention.self.query.bias"]) // head_width  # some may be pruned
            x = self.layer(x, at, mask, heads)
        self.node("Identity", x, output="states")
        told, shape = helper.make_tensor_value_info, ["batch", "pieces", width]
        handed = [external(name, t.shape, helper.np_dtype_to_tensor_dtype(t.dtype)) for name, t in tensors.items()]
        inputs = [told("vectors", floats, shape), told("mask", floats, shape[:2])]
        states = told("states", floats, shape)
        return serialised(helper.make_graph(self.nodes, "bert", inputs, [states], self.constants + handed))


class DisentangledLayers(Layers):
    """DeBERTa's: no vector tells its place; a query also meets a key for each distance, and a key a query for each."""

    def placed(self, vectors: str) -> str:
        """Only notes where, among a text's (pieces, distances) laid flat, each query and each key finds the other."""
        reach, whole = self._config["reach"], TensorProto.INT64
        for name, number in {"0": 0, "1": 1, "ahead": reach, "behind": -reach, "distances": 2 * reach + 1}.items():
            self.constants.append(helper.make_tensor(name, whole, [], [number]))
        self.constant("by_head", whole, [0, 0, self._config["num_attention_heads"], -1])
        self.constant("flat", whole, [0, 0, -1])
        keys = self.node("Range", "0", self.node("Gather", self.node("Shape", "mask"), "1"), "1")
        queries = self.node("Unsqueeze", keys, self.constant("second", whole, [1]))
        apart = self.node("Add", self.node("Clip", self.node("Sub", queries, keys), "behind", "ahead"), "ahead")
        for name, places in {"query": queries, "key": keys}.items():
            self.node("Add", self.node("Mul", places, "distances"), apart, output=f"{name}_meets")
        return vectors

    def attention(self, query: str, key: str, value: str, at: str, mask: str, heads: int) -> str:
        scores: list[str] = []
        for name, x in {"query": query, "key": key}.items():
            by_head = self.node("Transpose", self.node("Reshape", x, "by_head"), perm=[0, 2, 1, 3])
            met = self.node("MatMul", by_head, self.node("Cast", f"{at}.{name}_distances", to=TensorProto.FLOAT))
            scores.append(self.node("Gather", self.node("Reshape", met, "flat"), f"{name}_meets", axis=2))
        fed = (query, key, value, "", mask, self.node("Add", *scores))
        return self.node("MultiHeadAttention", *fed, num_heads=heads, scale=_scale(self._config), domain=FUSED)


def _scale(config: dict[str, Any]) -> float:
    return (3 * config["hidden_size"] / config["num_attention_heads"]) ** -0.5


def distance_tensors(source: dict[str, Floats], config: dict[str, Any]) -> dict[str, Any]:
    """What a layer's queries and keys meet, (heads, head's width, distances), already scaled."""
    tensors: dict[str, Any] = {}
    for at, (name, other) in product(range(config["num_hidden_layers"]), permutations(("query", "key"))):
        weight, bias = (source[f"encoder.layer.{at}.attention.self.{other}.{part}"] for part in ("weight", "bias"))
        met = (source["distances"] @ weight.T + bias) * _scale(config)
        by_head = met.T.reshape(config["num_attention_heads"], -1, len(met))
        tensors[f"encoder.layer.{at}.{name}_distances"] = np.ascontiguousarray(by_head, np.float16)
    return tensors


def place_tensors(source: dict[str, Floats], config: dict[str, Any]) -> dict[str, Any]:
    first = 2 if "roberta" in config["model_type"] else 0  # RoBERTa counts places from after its padding's id
    places = source["embeddings.position_embeddings.weight"][first:]
    return {"positions": (places + source["embeddings.token_type_embeddings.weight"][0]).astype(np.float16)}


def layer_tensors(source: dict[str, Floats]) -> dict[str, Any]:
    tensors: dict[str, Any] = {}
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


class Checkpoint(NamedTuple):
    """A model as the hub has it."""

    model: str
    revision: str
    config: dict[str, Any]
    tokenizer: dict[str, Any]
    tensors: dict[str, Floats]

    def with_pieces(self, is_kept: Callable[[int, str], object]) -> Self:
        """With only some pieces of a Unigram tokenizer, chosen by place and text: it spells the others in these."""
        pieces, table = self.tokenizer["model"]["vocab"], "embeddings.word_embeddings.weight"
        kept = [place for place, (piece, _) in enumerate(pieces) if is_kept(place, piece)]
        tokenizer = self.tokenizer | {"model": self.tokenizer["model"] | {"vocab": [pieces[place] for place in kept]}}
        return self._replace(tokenizer=tokenizer, tensors=self.tensors | {table: self.tensors[table][kept]})


def published(model: str, revision: str) -> Checkpoint:
    constants.HF_HUB_OFFLINE = False  # to import Parley's settings switches the hub off
    wanted = ["config.json", "model.safetensors", "tokenizer.json", "vocab.json", "merges.txt"]
    fetched = Path(snapshot_download(model, revision=revision, allow_patterns=wanted))
    config, tensors = json.loads((fetched / wanted[0]).read_bytes()), safetensors.numpy.load_file(fetched / wanted[1])
    tokenizer = json.loads(_tokenizer(fetched)) | {"truncation": None, "padding": None, "added_tokens": []}
    source = {re.sub(r"^(?:ro|de)berta\.", "", name): tensor for name, tensor in tensors.items()}
    return Checkpoint(model, revision, config, tokenizer, source)


def _tokenizer(folder: Path) -> str:
    """As JSON. Older RoBERTas have only their vocabulary and its merges."""
    if (whole := folder / "tokenizer.json").exists():
        return whole.read_text("utf-8")
    return ByteLevelBPETokenizer(str(folder / "vocab.json"), str(folder / "merges.txt")).to_str()


def shipped(name: str) -> Checkpoint:
    return published(*MODELS[name]).with_pieces(lambda _, piece: SCRIPTS.fullmatch(piece))


def build(checkpoint: Checkpoint, into: Path) -> None:
    model, revision, config, tokenizer, source = checkpoint
    layers, places = (DisentangledLayers, distance_tensors) if "distances" in source else (Layers, place_tensors)
    tensors = places(source, config) | layer_tensors(source)
    head = {f"head.{name}": source[name] for name in sorted(source) if name.startswith(("qa_outputs.", "classifier."))}
    into.mkdir(parents=True, exist_ok=True)
    (into / "graph.onnx").write_bytes(layers(config).written(tensors))
    (into / "tokenizer.json.gz").write_bytes(gzip.compress(json.dumps(tokenizer).encode(), mtime=0))
    np.savez(into / "layers.npz", **tensors, **head)
    np.savez(into / "pieces.npz", **piece_table(source["embeddings.word_embeddings.weight"]))
    names = ("graph.onnx", "layers.npz", "pieces.npz", "tokenizer.json.gz")
    if into == PRETRAINED / "multilingual":
        lower = {name: tensor for name, tensor in tensors.items() if is_lower(name)}
        (into / "lower.onnx").write_bytes(Layers(config | {"num_hidden_layers": LOWER_LAYERS}).written(lower))
        names += ("lower.onnx",)
    made = ModelOrigin(model=model, revision=revision, files={n: digest((into / n).read_bytes()) for n in names})
    (into / "manifest.json").write_text(made.model_dump_json(indent=1) + "\n")
    print(f"{into.name}: {sum((into / name).stat().st_size for name in names) / 1e6:.0f} MB")


def main() -> None:
    parser = argparse.ArgumentParser(description="Build memory/encoders/pretrained/ from the Hugging Face Hub.")
    parser.add_argument("names", nargs="*", help=f"of {', '.join(MODELS)}; all unless told")
    for name in parser.parse_args().names or MODELS:
        build(shipped(name), PRETRAINED / name)


if __name__ == "__main__":
    main()
