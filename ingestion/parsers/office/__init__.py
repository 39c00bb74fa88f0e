"""Word processor files, presentations and spreadsheets."""
