"""Files as they were uploaded, in a folder or in S3-compatible storage."""
