"""The stores in Postgres: events, leases, the outbox, uploads, people, projects and connections."""
