"""The settings file, variables and flags of release 0.1. Old tables are read in place and never rewritten."""
