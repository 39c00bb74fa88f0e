"""The named entity recognition benchmark."""
