#!/usr/bin/env bash
# onnxruntime 1.32.0 on a processor: the fusion of Add and LayerNormalization, which it does by itself, is slower than the two.
#
# Every transformer has this pair twice a layer; it is fused wherever the shapes are known. In an 8-bit DeBERTa of width 384
# SkipLayerNormalization took a fifth of all the time. `disabled_optimizers=["SkipLayerNormFusion"]` gives that back.
# Seen on an x86-64: the same numbers, and 4.6 times the CPU time when fused. Fails below 1.5 times. Needs Python 3.12.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
python3.12 -m venv "$folder/venv"
"$folder/venv/bin/pip" install --quiet --disable-pip-version-check onnxruntime==1.32.0 onnx==1.24.0
cd "$folder"
ORT_DISABLE_TELEMETRY=1 "$folder/venv/bin/python" - <<'PYTHON'
import time
import timeit

import numpy as np
import onnx
import onnxruntime

MODEL = onnx.parser.parse_model("""
    <ir_version: 9, opset_import: ["" : 20]>
    residual (float[1, 128, 384] x, float[1, 128, 384] skip, float[384] scale, float[384] bias) => (float[1, 128, 384] y) {
        sum = Add(x, skip)
        y = LayerNormalization<axis = -1>(sum, scale, bias)
    }
""")
lots = np.random.default_rng(0)
FED = {name: lots.random((1, 128, 384) if name in ("x", "skip") else 384, np.float32) for name in ("x", "skip", "scale", "bias")}


def measured(disabled):
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads, options.optimized_model_filepath, options.log_severity_level = 1, "run.onnx", 3
    session = onnxruntime.InferenceSession(MODEL.SerializeToString(), options, disabled_optimizers=disabled)
    operators = [node.op_type for node in onnx.load("run.onnx").graph.node]
    seconds = min(timeit.repeat(lambda: session.run(None, FED), timer=time.process_time, number=500, repeat=5))
    print(f"{operators}: {seconds / 500 * 1e6:.0f} microseconds")
    return operators, seconds, session.run(None, FED)[0]


(operators, fused, one), (_, apart, other) = measured([]), measured(["SkipLayerNormFusion"])
assert operators == ["SkipLayerNormalization"] and np.allclose(one, other, atol=1e-4) and fused > 1.5 * apart, "it has changed"
PYTHON
