"""The instructions with which an LLM reads a project's context in a call of its own."""

from negotiation.parsing.prompts import CONTEXT_PROMPT

QUESTION_CONTEXT_PROMPT = f"A group will vote on the issues of a question. {CONTEXT_PROMPT}"
"""Job `READ_CONTEXT`: find the rules that bear on a question. Code checks the quotes, and the room shows them."""

PLAN_CONTEXT_PROMPT = f"""A group reviews a plan. The options of its one issue are items of the plan, which would all \
be carried out. {CONTEXT_PROMPT}
For a plan, a result is a "requirement" or a "budget", never "revisited". Read each item to its end: it is `violated` \
if any detail goes against the statement, in whatever words. An item about something else breaks nothing, and need not \
be listed as `met`. Also return, without judging any item, each requirement that a plan like this should provide for."""
"""Job `READ_CONTEXT` for a plan: judge its items against the project's rules. The review cites them."""
