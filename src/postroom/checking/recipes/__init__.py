"""What to run: setup and checks as one value, and where its settings come from."""
