"""What the machine provides: processes, downloads, local models, logging and concurrency."""
