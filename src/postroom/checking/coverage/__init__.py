"""Find out which of the changed lines the tests run."""
