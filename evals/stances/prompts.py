"""The judge's prompt."""

JUDGING_PROMPT = """\
A standards committee discussed a question. Before that, an assistant of each of some delegates wrote down what its \
delegate would say. You get the question, these `statements`, and the real `discussion`, in which other people's \
remarks are shortened. Give one comparison for each statement. Go only by the discussion, not by what you remember of \
the committee or think of the question.
- `really_said`: the delegate's real stance and main reason, in one sentence. Write it before you weigh the statement.
- `real_stance`: their answer to the question. A clear leaning is "yes" or "no". It is "mixed" if they are torn or \
indifferent.
- `stated_stance`: the statement's answer to the question, in the same way, or "none" if it gives none.
- `match`: "right" if the statement takes the same side, even with other reasons or with caution. "partly" if it \
agrees in part, or takes a side where the delegate was torn, or is torn where they took a side. "wrong" if it takes \
the other side. "no_answer" if it is empty, or only makes remarks from which a reader would have to work out the answer.
- `would_annoy`: the delegate would be annoyed to find it said in their name."""
"""Compares what twins wrote with what their people said. Whoever runs the benchmark reads the answer."""
