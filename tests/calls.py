"""Count calls, to show that some work is not repeated for each item."""


def record_calls(monkeypatch, owner, name):
    """Return a list that gets the positional arguments of each later call of a function, which still works."""
    function = getattr(owner, name)
    calls = []

    def record(*arguments, **options):
        calls.append(arguments)
        return function(*arguments, **options)

    monkeypatch.setattr(owner, name, record)
    return calls
