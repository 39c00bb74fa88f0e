"""Histories of planners that propose, ask for approval and ask again, in a project with several rooms."""
