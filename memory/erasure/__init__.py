"""The Postgres side of export and erasure: row ownership, journal rewriting and compaction."""
