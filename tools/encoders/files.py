"""Writes what was trained as the folder that `ingestion.tagging.sequence_tagger.Tagger` reads.

export(trained, folder, Provenance("likes", trained_on=("...",), figures={}))
"""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import numpy as np
from onnx import TensorProto, helper

from memory.encoders.embedding import FOLDER as BASE
from memory.encoders.embedding import read_manifest
from tools.build_embedder import GROUP, WIDTH, Graph, Weights, external, serialised
from tools.encoders.network import grammar, layers_of
from tools.encoders.training import Trained


@dataclass(frozen=True)
class Provenance:
    name: str
    trained_on: tuple[str, ...] = ()
    figures: dict[str, float] = field(default_factory=dict)


def decoding(trained: Trained) -> tuple[np.ndarray, np.ndarray]:
    transitions, starts = grammar(trained.labels)
    return np.asarray(trained.params["transitions"]) + transitions, np.asarray(trained.params["starts"]) + starts


def outside(tensor: dict[str, Any]) -> list[Any]:
    """What the session is handed for a tensor of the manifest."""
    name, shape = tensor["name"], tensor["shape"]
    if len(shape) != 2 or not name.startswith("encoder."):
        return [external(name, shape)]
    return [external(f"{name}.bytes", shape, TensorProto.INT8), external(f"{name}.scales", shape[1:])]


def build_graph(layout: Sequence[dict[str, Any]], labels: int) -> bytes:
    """(vectors float32 (batch, pieces, WIDTH), mask (batch, pieces)) -> emissions (batch, pieces, labels)."""
    graph = Graph()
    zero, first = graph.constant("zero", TensorProto.INT64, [0]), graph.constant("first", TensorProto.INT64, [0])
    places = graph.node("Slice", "embeddings.positions", zero, graph.node("Shape", "vectors", start=1, end=2), first)
    x = graph.normalise(graph.node("Add", "vectors", places), "embeddings.LayerNorm")
    mask = graph.node("Cast", "mask", to=TensorProto.INT32)
    for layer in range(layers_of(tensor["name"] for tensor in layout)):
        x = graph.layer(x, f"encoder.layer.{layer}", mask)
    graph.float_linear(x, "head", output="emissions")
    names = {tensor["name"] for tensor in layout if tensor["name"] != "features"}
    floats = TensorProto.FLOAT
    proto = helper.make_graph(
        graph.nodes,
        "tagger",
        [
            helper.make_tensor_value_info("vectors", floats, ["batch", "pieces", WIDTH]),
            helper.make_tensor_value_info("mask", floats, ["batch", "pieces"]),
        ],
        [helper.make_tensor_value_info("emissions", floats, ["batch", "pieces", labels])],
        graph.constants + [made for each in layout if each["name"] in names for made in outside(each)],
    )
    return serialised(proto)


def export(trained: Trained, folder: Path, origin: Provenance) -> None:
    """Write graph.onnx, weights.bin and manifest.json."""
    weights = Weights()
    trained.params["features"][0] = 0
    apart = ("transitions", "starts", "head.weight")
    for name in sorted(trained.params):
        if name not in apart:
            weights.add(name, np.asarray(trained.params[name]))
    # The head is small and decides: it stays in 32 bits, as one vector, which the packing leaves alone.
    head = np.ascontiguousarray(np.asarray(trained.params["head.weight"], np.float32))
    weights.layout.append({"name": "head.weight", "shape": list(head.shape), "quantised": False})
    weights.data += head.astype("<f4").tobytes()
    files = {"graph.onnx": build_graph(weights.layout, len(trained.labels)), "weights.bin": bytes(weights.data)}
    transitions, starts = decoding(trained)
    manifest = {
        "name": origin.name,
        "labels": list(trained.labels),
        "starts": np.round(starts, 5).tolist(),
        "transitions": np.round(transitions, 5).tolist(),
        "group": GROUP,
        "base": read_manifest(BASE).files["weights.bin"],
        "files": {name: hashlib.sha256(data).hexdigest() for name, data in files.items()},
        "tensors": weights.layout,
        "trained_on": list(origin.trained_on),
        "figures": origin.figures,
        "cutting": trained.cutting.model_dump(),
    }
    files["manifest.json"] = (json.dumps(manifest, indent=1, sort_keys=True) + "\n").encode()
    folder.mkdir(parents=True, exist_ok=True)
    for name, data in files.items():
        (folder / name).write_bytes(data)
        print(f"{len(data):>10} {name}")
