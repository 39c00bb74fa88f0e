"""States that released versions wrote, which every later version must open. Never edit one: add a migration.

`python -m tests.releases VERSION` saves `VERSION.tar.gz`. It holds the database, the graph and the uploads of an
invented project, and `release.json`, which is a `Release`.

`0.5.0+rooms` is the project of `0.5.0` with a recommendation and many more rooms, as a server of 0.5.0 wrote them with
a scripted LLM: `tests/e2e/test_upgrade.py` says what is in each. `export-0.5.0.zip` is Ana's export from that server,
and `ana-0.5.0.twin` is a twin that the library saved.
"""
