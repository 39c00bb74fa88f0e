"""A twin knows its person: it folds their journal into a profile, and finds the entries that bear on a question."""
