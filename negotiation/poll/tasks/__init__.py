"""Who does which task, and when. Start at `split`."""
