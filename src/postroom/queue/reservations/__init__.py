"""Advisory reservations of files, so that agents keep out of each other's work."""
