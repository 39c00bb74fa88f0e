"""The journal's side of export and erasure: row ownership, journal rewriting and compaction."""
