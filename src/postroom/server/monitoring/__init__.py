"""Read-only views of all parts: traces, status, health, the change stream and metrics."""
