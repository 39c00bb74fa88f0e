"""States that released versions wrote, which this version must open. Never edit one: add a migration.

`python -m tests.releases VERSION` saves `VERSION.tar.gz`. It holds the database, the graph and the uploads of an
invented project, and `release.json`, which is a `Release`. Beside it go Ana's export from that
project, `VERSION.export.zip`, and a twin that the library saved, `VERSION.twin`.
"""
