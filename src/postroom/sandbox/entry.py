"""`entry.py CONTROL COMMAND…`: the first program inside a sandbox. It imports little, since every step starts it.

It provisions the home, listens on ports and socket files, passes those sockets and the network's counters out through
the control socket, and becomes the command. The home is written from inside, because a link that an agent has left
there must not lead anywhere else.
"""

import _socket
import marshal
import os
import sys


def main() -> None:
    control = _socket.socket(fileno=int(sys.argv[1]))
    with open(control.fileno(), "rb", closefd=False) as request:
        addresses, files, links = marshal.load(request)
    _provision_home(files, links)
    numbers = [*map(_listen, addresses), os.open("/proc/net/snmp", os.O_RDONLY)]
    descriptors = b"".join(number.to_bytes(4, sys.byteorder) for number in numbers)
    control.sendmsg([b"."], [(_socket.SOL_SOCKET, _socket.SCM_RIGHTS, descriptors)])
    os.set_inheritable(control.fileno(), False)
    _restore_signals()
    try:
        os.execvp(sys.argv[2], sys.argv[2:])
    except OSError as error:
        print(f"{sys.argv[2]}: {error.strerror} inside the sandbox", file=sys.stderr)
        sys.exit(127)


def _listen(address: int | str) -> int:
    """Return the descriptor of a socket that listens on a port of the loopback interface, or at a path."""
    if isinstance(address, int):
        listener = _socket.socket()
        listener.bind(("127.0.0.1", address))
    else:
        os.makedirs(os.path.dirname(address), exist_ok=True)
        if os.path.lexists(address):  # an earlier command's
            os.unlink(address)
        listener = _socket.socket(_socket.AF_UNIX)
        listener.bind(address)
    listener.listen(512)
    return listener.detach()


def _provision_home(files: dict[str, bytes], links: dict[str, str]) -> None:
    for name, target in links.items():
        path = os.path.expanduser(f"~/{name}")
        if os.path.islink(path):
            if os.readlink(path) == target:
                continue
        elif os.path.exists(path):
            os.rename(path, _unused_path(name))
        draft = _unused_path(name)
        os.symlink(target, draft)
        os.replace(draft, path)
    for name, content in files.items():
        draft = _unused_path(name)
        with open(draft, "xb") as file:
            file.write(content)
        os.replace(draft, os.path.expanduser(f"~/{name}"))


def _unused_path(name: str) -> str:
    """Return an unused path beside a file of the home. Other runs of the runner write there too."""
    path = os.path.expanduser(f"~/{name}")
    os.makedirs(os.path.dirname(path), exist_ok=True)
    return f"{path}.{os.urandom(6).hex()}"


def _restore_signals() -> None:
    """Stop ignoring the two signals that Python ignores, since a command would inherit that."""
    import _signal  # type: ignore[import-not-found]

    for number in (_signal.SIGPIPE, _signal.SIGXFSZ):
        _signal.signal(number, _signal.SIG_DFL)


if __name__ == "__main__":
    main()
