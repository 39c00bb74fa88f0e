-- No query uses it.
DROP INDEX event_answer;
