#!/usr/bin/env bash
# onnxruntime 1.32.0 on a processor: an 8-bit linear map with a scale for each token gives wrong numbers, without a warning.
#
# MatMulInteger, Cast, Mul by (token's scale x column's scale), Add of the bias: standard operators, and the usual way to
# quantise a transformer by token. By default they are fused into MatMulIntegerToFloat, which adds the bias *before* it
# multiplies by a scale that is not one number: (A B c + bias) s instead of A B c s + bias. With one scale for the whole
# batch the fusion is right, so a model breaks only when it is made more exact.
# Seen: a first row of about [104, 200, 304] by onnx's reference and without optimisation, and [8, 8, 15] by default.
# `disabled_optimizers=["MatMulIntegerToFloatFusion"]` gives the right ones. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check onnxruntime==1.32.0 onnx==1.24.0
ORT_DISABLE_TELEMETRY=1 "$folder/venv/bin/python" - <<'PYTHON'
import numpy as np
import onnx
import onnxruntime
from onnx.reference import ReferenceEvaluator

MODEL = onnx.parser.parse_model("""
    <ir_version: 9, opset_import: ["" : 20]>
    linear (uint8[4, 8] tokens, float[] token_scales) => (float[4, 3] y) {
        whole = MatMulInteger(tokens, matrix, half, zero)
        product = Cast<to = 1>(whole)
        scales = Mul(token_scales, column_scales)
        scaled = Mul(product, scales)
        y = Add(scaled, bias)
    }
""")
lots = np.random.default_rng(0)
WEIGHTS = {
    "matrix": lots.integers(-60, 60, (8, 3)).astype(np.int8),
    "column_scales": (lots.random(3) / 100).astype(np.float32),
    "bias": np.array([100, 200, 300], np.float32),
    "half": np.array(128, np.uint8),
    "zero": np.array(0, np.int8),
}
MODEL.graph.initializer.extend(onnx.numpy_helper.from_array(tensor, name) for name, tensor in WEIGHTS.items())
tokens, scales = lots.integers(0, 255, (4, 8)).astype(np.uint8), (lots.random((4, 1)) / 10).astype(np.float32)


def computed(token_scales, disabled=()):
    """By the reference, and by onnxruntime."""
    fed = {"tokens": tokens, "token_scales": token_scales}
    session = onnxruntime.InferenceSession(MODEL.SerializeToString(), disabled_optimizers=list(disabled))
    return ReferenceEvaluator(MODEL).run(None, fed)[0], session.run(None, fed)[0]


right, fused = computed(scales)
print(f"reference: {right[0]}\nonnxruntime: {fused[0]}")
assert np.allclose(*computed(scales[0])), "one scale for all is wrong too"
assert np.allclose(*computed(scales, ["MatMulIntegerToFloatFusion"])), "it is not the fusion"
assert np.allclose(fused, right - WEIGHTS["bias"] * (1 - scales), atol=1e-3), "it has changed"
PYTHON
