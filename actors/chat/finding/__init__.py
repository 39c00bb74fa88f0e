"""The place in what was recalled that answers a question: cut into sentences, ranked by a cascade, told."""
