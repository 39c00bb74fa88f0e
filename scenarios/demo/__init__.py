"""`parley demo`: example scenarios ("stories") that are run over HTTP, checked and written up as a report."""
