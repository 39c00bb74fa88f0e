-- An import finds the messages just before and after its own, which a request for secrecy may cover.
CREATE INDEX event_item_time ON event (stream, occurred_at) WHERE kind = 'item_imported';
