"""Background workers: the projector, the scheduler and its tasks, webhooks and room hosts."""
