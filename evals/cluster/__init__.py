"""Whether Parley outgrows one machine: many debates on two Ray nodes, of which one is killed."""
