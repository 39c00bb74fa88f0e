"""Fine-tune the stance model and export it to ONNX. Run it through `tools/stance/train.sh`."""

import argparse
import hashlib
import json
import random
import time
from collections import Counter
from collections.abc import Sequence
from itertools import batched
from pathlib import Path

import numpy as np
import onnx
import onnxruntime
import torch
from huggingface_hub import hf_hub_download
from onnx import helper, numpy_helper
from tokenizers import Tokenizer
from transformers import DebertaV2Config, DebertaV2ForSequenceClassification, get_linear_schedule_with_warmup

from parley.inference.encoding import STANCES, TOPICS, encode_input
from tools.stance.examples import DATA_FOLDER, Example, load_examples

BASE_MODEL = "cross-encoder/nli-deberta-v3-xsmall"
BASE_REVISION = "a150876415327c80daeff35ca6f68f5ed8cf5c24"
LABELS = (*STANCES, *TOPICS, "none")
SEED = 0
VOCABULARY_SIZE = 48_000  # the most frequent of 128,000 pieces; rarer words are split
MAX_DISTANCE = 48  # tokens that are further apart share one relative position
FROZEN_LAYERS = 4
BATCH_SIZE = 24
LEARNING_RATE, HEAD_LEARNING_RATE = 1.3e-4, 1e-3
_MIN_QUANTISED_SIZE = 100_000

Model = DebertaV2ForSequenceClassification


def load_tokenizer() -> Tokenizer:
    """Load the base tokenizer, cut to `VOCABULARY_SIZE` pieces."""
    spec = json.loads(Path(hf_hub_download(BASE_MODEL, "tokenizer.json", revision=BASE_REVISION)).read_text("utf-8"))
    spec["model"]["vocab"] = spec["model"]["vocab"][:VOCABULARY_SIZE]
    spec["added_tokens"] = [token for token in spec["added_tokens"] if token["id"] < VOCABULARY_SIZE]
    return Tokenizer.from_str(json.dumps(spec | {"padding": None, "truncation": None}))


def load_model() -> Model:
    """Load the base model with smaller embedding tables. The stance outputs start as its NLI outputs."""
    base = Model.from_pretrained(BASE_MODEL, revision=BASE_REVISION)
    changes = {
        "vocab_size": VOCABULARY_SIZE,
        "position_buckets": -1,
        "max_relative_positions": MAX_DISTANCE,
        "hidden_dropout_prob": 0.0,  # one epoch does not overfit
        "attention_probs_dropout_prob": 0.0,
        "id2label": dict(enumerate(LABELS)),
        "label2id": None,
    }
    model = Model(DebertaV2Config.from_dict(base.config.to_dict() | changes))
    weights, centre = base.state_dict(), base.config.position_buckets
    words, positions = "deberta.embeddings.word_embeddings.weight", "deberta.encoder.rel_embeddings.weight"
    weights[words] = weights[words][:VOCABULARY_SIZE]
    weights[positions] = weights[positions][centre - MAX_DISTANCE : centre + MAX_DISTANCE]
    nli_rows = [base.config.label2id[label] for label in ("entailment", "contradiction", "neutral")]
    for name in ("classifier.weight", "classifier.bias"):
        weights[name] = torch.cat([0.5 * weights[name][nli_rows], model.state_dict()[name][len(STANCES) :]])
    model.load_state_dict(weights)
    return model


def vary_spelling(example: Example, rng: random.Random) -> Example:
    """Vary case and final punctuation, so that neither gives away the label."""
    if rng.random() < 0.15:
        example = example._replace(text=example.text.lower().rstrip("."))
    if example.target and rng.random() < 0.4:
        example = example._replace(target=example.target[0].swapcase() + example.target[1:])
    return example


def compute_loss(model: Model, batch: Sequence[tuple[list[int], str]]) -> torch.Tensor:
    """Return the mean cross-entropy of (token IDs, label) pairs, with one softmax for stances and one for topics."""
    token_ids = torch.nn.utils.rnn.pad_sequence([torch.tensor(ids) for ids, _ in batch], batch_first=True)
    expected = torch.tensor([[float(name in label.split()) for name in LABELS] for _, label in batch])
    logits = model(token_ids, attention_mask=(token_ids != 0).long()).logits
    log_probabilities = torch.cat([part.log_softmax(1) for part in logits.tensor_split([len(STANCES)], dim=1)], dim=1)
    return -((expected * log_probabilities).sum(1) / expected.sum(1)).mean()


def train(model: Model, tokenizer: Tokenizer, examples: Sequence[Example], rng: random.Random) -> None:
    """Train the upper layers for one epoch, in batches of similar length."""
    varied = [vary_spelling(example, rng) for example in examples]
    rows = [(encode_input(tokenizer, each.text, each.target, each.question), each.label) for each in varied]
    batches = list(batched(sorted(rows, key=lambda row: len(row[0])), BATCH_SIZE))
    rng.shuffle(batches)

    model.requires_grad_(False)
    body = torch.nn.ModuleList([*model.deberta.encoder.layer[FROZEN_LAYERS:], model.pooler]).requires_grad_()
    head = model.classifier.requires_grad_()
    groups = [{"params": body.parameters()}, {"params": head.parameters(), "lr": HEAD_LEARNING_RATE}]
    optimizer = torch.optim.AdamW(groups, lr=LEARNING_RATE, fused=True)
    schedule = get_linear_schedule_with_warmup(optimizer, len(batches) // 20, len(batches))
    losses, started = [], time.monotonic()
    for step, batch in enumerate(batches, start=1):
        loss = compute_loss(model, batch)
        loss.backward()
        torch.nn.utils.clip_grad_norm_(model.parameters(), 1.0)
        optimizer.step()
        schedule.step()
        optimizer.zero_grad()
        losses.append(loss.item())
        if step % 25 == 0:
            seconds = time.monotonic() - started
            print(f"step {step}/{len(batches)}: loss {np.mean(losses[-25:]):.3f}, {seconds:.0f} s", flush=True)


def export(model: Model, path: Path) -> None:
    """Write an ONNX file that stores large matrices in 8 bits and computes in 32-bit floats.

    ONNX Runtime's own quantisation also computes in integers, with results that differ between processors.
    """
    torch.onnx.export(
        model.eval(),
        (torch.ones(1, 12, dtype=torch.long),),
        path,
        input_names=["input_ids"],
        output_names=["logits"],
        dynamic_axes={"input_ids": {1: "tokens"}},
        opset_version=17,
        dynamo=False,
    )
    exported = onnx.load(path)
    graph = exported.graph
    for tensor in list(graph.initializer):
        name, matrix = tensor.name, numpy_helper.to_array(tensor)
        if matrix.size >= _MIN_QUANTISED_SIZE:
            scale = np.abs(matrix).max(axis=int(len(matrix) == VOCABULARY_SIZE), keepdims=True).clip(1e-8) / 127
            tensor.CopyFrom(numpy_helper.from_array(np.rint(matrix / scale).astype(np.int8), f"{name}.int8"))
            graph.initializer.append(numpy_helper.from_array(scale, f"{name}.scale"))
            graph.node.insert(0, helper.make_node("Mul", [f"{name}.float", f"{name}.scale"], [name]))
            graph.node.insert(0, helper.make_node("Cast", [tensor.name], [f"{name}.float"], to=onnx.TensorProto.FLOAT))
    onnx.checker.check_model(exported)
    onnx.save(exported, path)


def evaluate(path: Path, tokenizer: Tokenizer, examples: Sequence[Example]) -> dict[str, str]:
    """Return "correct/total" per label for the exported model."""
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(path, options)
    correct, total = Counter[str](), Counter[str]()
    for label, target, question, text in examples:
        logits = session.run(None, {"input_ids": [encode_input(tokenizer, text, target, question)]})[0][0]
        outputs = slice(len(STANCES), None) if target is None else slice(len(STANCES))
        correct[label] += LABELS[outputs][logits[outputs].argmax()] in label.split()
        total[label] += 1
    return {label: f"{correct[label]}/{total[label]}" for label in sorted(total)}


def main() -> None:
    """Fine-tune the stance model and export it to the output folder."""
    parser = argparse.ArgumentParser(description=__doc__)
    for corpus in ("circa", "redial", "casino"):
        parser.add_argument(f"--{corpus}", type=Path, required=True, help="see models/stance/README.md")
    parser.add_argument("--output", type=Path, default=Path("models/stance"))
    parser.add_argument("--fraction", type=float, default=1.0, help="the share of the examples to use, for a trial")
    args = parser.parse_args()
    torch.set_num_threads(1)
    torch.set_flush_denormal(True)
    torch.manual_seed(SEED)
    rng = random.Random(SEED)

    sources = load_examples(args.circa, args.redial, args.casino, rng)
    sources = {name: rng.sample(rows, round(args.fraction * len(rows))) for name, rows in sources.items()}
    training = [example for rows in sources.values() for example in rows if not example.is_held_out]
    rng.shuffle(training)
    model, tokenizer = load_model(), load_tokenizer()
    train(model, tokenizer, training, rng)

    args.output.mkdir(parents=True, exist_ok=True)
    model_path = args.output / "model.onnx"
    export(model, model_path)
    tokenizer.save(str(args.output / "tokenizer.json"), pretty=False)
    files = [model_path, args.circa, args.redial, args.casino, *sorted(DATA_FOLDER.glob("*.tsv"))]
    report = {
        "base_model": f"{BASE_MODEL}@{BASE_REVISION}",
        "examples": len(training),
        "sha256": {file.name: hashlib.sha256(file.read_bytes()).hexdigest() for file in files},
        "held_out": {
            name: evaluate(model_path, tokenizer, [example for example in set(rows) if example.is_held_out])
            for name, rows in sources.items()
        },
    }
    (args.output / "training.json").write_text(json.dumps(report, indent=2) + "\n")


if __name__ == "__main__":
    main()
