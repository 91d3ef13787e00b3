"""Plans: todos that are created together, as a graph of steps."""
