"""What a reader is shown of rooms, profiles and calendars."""
