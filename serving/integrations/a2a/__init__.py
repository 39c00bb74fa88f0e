"""The Agent2Agent protocol: tools are skills, and a room or a plan is a task."""
