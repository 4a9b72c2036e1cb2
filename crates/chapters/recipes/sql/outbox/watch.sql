SELECT count(*), min(due_at), max(attempts) FROM outbox;
