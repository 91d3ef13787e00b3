"""`--show-completion` and `--install-completion` of release 0.1."""

import os
from pathlib import Path

import click

from postroom.cli.v0_1.differences import COMPLETION

PROFILES = {"bash": ".bashrc", "zsh": ".zshrc", "fish": ".config/fish/completions/postroom.fish"}


def handle(context: click.Context, option: click.Parameter, is_given: bool) -> None:
    """Print the completion script for the user's shell, or load it from the shell's profile."""
    if not is_given:
        return
    from postroom.cli.completion import completion

    shell = Path(os.environ.get("SHELL", "")).name
    if shell not in PROFILES:
        raise COMPLETION.error()
    if option.name == "show_completion":
        context.invoke(completion, shell=shell)
    else:
        profile = Path.home() / PROFILES[shell]
        load = "postroom completion fish | source" if shell == "fish" else f'eval "$(postroom completion {shell})"'
        profile.parent.mkdir(parents=True, exist_ok=True)
        with profile.open("ab") as file:
            if load.encode() not in profile.read_bytes():
                file.write(f"\n{load}\n".encode())
        click.echo(f"{shell} completion installed in {profile}")
    context.exit()
