"""The Python names of earlier releases. `imports` lists them, and loads each translation only when it is needed."""
