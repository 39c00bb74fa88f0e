"""One module for each chat service. PARLEY_BOT__SERVICE names the one whose `connect` is called."""
