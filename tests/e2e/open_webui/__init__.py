"""`/v1` with the real Open WebUI. No file is named `test_*`, so only `make test-open-webui` runs these."""
