"""A question taken apart without a language model: a small network marks its words, code makes asks of them."""
