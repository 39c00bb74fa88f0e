"""Meeting transcripts and captions."""
