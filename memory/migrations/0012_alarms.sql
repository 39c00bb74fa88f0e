-- A room that waits for people has no process. A submission or its alarm reactivates it.
ALTER TABLE lease ADD COLUMN alarm text, ADD COLUMN alarm_at timestamptz;
