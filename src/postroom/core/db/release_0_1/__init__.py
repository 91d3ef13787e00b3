"""Imports the databases of release 0.1."""


def import_database(url: str) -> None:
    """The `importer` of `db.connect`: convert a database of 0.1 in place, and leave any other untouched."""
    from postroom.core.db.release_0_1.in_place import convert_in_place  # loads the drivers of both engines

    convert_in_place(url)
