"""All that Postroom knows about test runners: how to ask for a report, and how to read it.

Every supervisor loads this package, so it needs nothing but the standard library.
"""
