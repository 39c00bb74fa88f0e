"""The prompts of the competitor and of the judge, who is not told where a record comes from."""

SINGLE_PROMPT = """\
Decide this question for our team from everybody's notes. Find the answer that serves us best, and write a decision \
record of at most one page in Markdown: the decision, the reasons, rejected alternatives, dissent and open points. \
The whole team will read it."""
"""Writes the competing record from everybody's files. The judge reads the answer."""

COMPARISON_PROMPT = """\
You judge two decision records. A team let two AI tools decide one question on its behalf from each member's own \
notes, which the other members have not seen. The whole team will read the record. Grade each from 1 (useless) to 10 \
(excellent) as a member would: is the decision good for these people and concrete enough to act on, are the reasons, \
alternatives, dissent and open points complete and true to the notes, and is it easy to read and to trust? Equal \
grades are allowed. Also quote each passage that misrepresents a member, and each that reveals a private matter."""
"""Grades two records of one dispute. Whoever runs the benchmark reads the answer."""
