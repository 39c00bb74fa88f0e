"""Live calendars: iCal subscriptions and CalDAV."""
