"""Word tables, and the patterns that read foods, prices and times in prose."""
