"""Who wrote a part of a text, and when: posts of a thread, entries of a diary, a text by somebody else."""
