"""`postroom completion`: shell completion scripts."""

import click


@click.command()
@click.argument("shell", type=click.Choice(["bash", "zsh", "fish"]), metavar="SHELL")
def completion(shell: str) -> None:
    """Print the completion script for your shell.

    For bash, add to ~/.bashrc: eval "$(postroom completion bash)"
    """
    from click.shell_completion import get_completion_class

    kind = get_completion_class(shell)
    assert kind
    click.echo(kind(click.get_current_context().find_root().command, {}, "postroom", "_POSTROOM_COMPLETE").source())
