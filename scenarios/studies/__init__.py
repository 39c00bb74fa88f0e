"""`parley simulate`: run many rooms over a population and compare variants."""
