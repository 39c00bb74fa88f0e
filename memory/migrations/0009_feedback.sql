-- Feedback is read across streams, without activating a twin.
CREATE INDEX event_feedback ON event (kind, stream, version) WHERE kind IN ('recommendation', 'choice', 'correction', 'rating');
CREATE INDEX event_recommendation ON event (key) WHERE kind = 'recommendation';
CREATE INDEX event_shared_vote ON event ((payload ->> 'shared_in')) WHERE kind = 'choice';
CREATE INDEX event_unsealed ON event (recorded_at) WHERE key = 'unsealed';
