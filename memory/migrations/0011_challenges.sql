-- The week in which a decision can be challenged begins when its notice is read, by Parley's clock.
ALTER TABLE notification ADD COLUMN read_at timestamptz;
