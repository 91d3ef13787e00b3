"""What a project says about its preview: how the application starts, and what a browser does in it."""
