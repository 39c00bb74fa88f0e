"""Types shared by all packages: identifiers, records, profiles, ballots, ports, errors and settings."""
