"""Turn a question into its title, its period and its lists of options."""
