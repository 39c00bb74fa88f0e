"""`parley bench scale`: memory, latency and throughput of a server, optionally against an earlier commit."""
