-- name: llm_connection
SELECT encrypted FROM llm_connection;

-- name: save_llm_connection
INSERT INTO llm_connection (encrypted, transaction_id) VALUES (%(encrypted)s, %(transaction_id)s)
ON CONFLICT (is_only_row) DO UPDATE SET encrypted = excluded.encrypted, transaction_id = excluded.transaction_id;

-- name: delete_llm_connection
DELETE FROM llm_connection;
