"""Stores work and hands it out."""
