"""The Agent2Agent protocol: operations are skills, and a room or a plan is a task."""
