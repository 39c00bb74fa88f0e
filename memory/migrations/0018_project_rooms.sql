-- Every room looks up the earlier rooms of its project.
CREATE INDEX event_project_room ON event ((payload -> 'proposal' ->> 'project'), recorded_at) WHERE key = 'charter';
