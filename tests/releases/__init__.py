"""States that released versions wrote, which every later version must open. Never edit one: add a migration.

`python -m tests.releases VERSION` saves `VERSION.tar.gz`. It holds the database, the graph and the uploads of an
invented project, and `release.json`, which is a `Release`.

`0.3.0` and `0.4.0` were saved without an LLM, so they have only polls. `0.4.0+debate` is the same project with an open
debate too, as a server of 0.4.0 wrote it with a scripted LLM.
"""
