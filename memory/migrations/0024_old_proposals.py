"""Mark the proposals that planners made on 0.6.0 as theirs, in the index of rooms and in the plan.

That version noted it only in a room's opening, so they were missing from a planner's list. This is in Python only to
follow `0009_plans.py`, which enters them in the plan.
"""

from memory.postgres import Connection

_MARK = """
WITH marked AS (
    UPDATE room r SET asked = jsonb_set(asked::jsonb, '{has_planner}', 'true')::text
    FROM event opened
    WHERE (opened.stream, opened.version) = (r.stream, 1) AND opened.payload #> '{config,is_plan}' = 'true'
    RETURNING r.stream, r.project)
UPDATE event e SET payload = jsonb_set(payload, '{decision,has_planner}', 'true')
FROM marked
WHERE (e.stream, e.key) = ('project/' || marked.project, 'adopted:' || split_part(marked.stream, '/', 2))
"""


async def upgrade(connection: Connection) -> None:
    """Mark each room that opened with a planner's text, and the decision that it adopted."""
    await connection.execute(_MARK)
