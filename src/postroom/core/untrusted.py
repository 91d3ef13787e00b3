"""Read, write and delete files in a folder that untrusted code can change, even while that code runs."""

import errno
import os
import shutil
import stat
from collections import defaultdict, deque
from collections.abc import Callable, Container, Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from io import BufferedReader
from pathlib import Path
from typing import IO

_LISTABLE = stat.S_IRUSR | stat.S_IXUSR
_SAFE_FLAGS = os.O_NOFOLLOW | os.O_NONBLOCK | os.O_NOCTTY
_FOLDER_FLAGS = os.O_RDONLY | os.O_DIRECTORY | _SAFE_FLAGS
_PARENT_FLAGS = _FOLDER_FLAGS | getattr(os, "O_PATH", 0)
"""Passing through a folder must not need the permission to list it."""
_MAX_PATH_LENGTH = 4096
_MISSING = (errno.ENOENT, errno.ENOTDIR, errno.ELOOP)


@dataclass(frozen=True)
class UntrustedFolder:
    """A folder in which no link is followed, and no FIFO is waited for.

    The parents of `root` are trusted, but `root` itself is not. Paths are relative to it, and "" is the root.
    Methods that write create missing parents, and raise OSError if a parent is a link or a file.
    Except for `resolve`, all methods raise OSError for an absolute path, or one with `..`.
    """

    root: Path
    trusts_parents: bool = True
    """False if `root` may lie in another untrusted folder. Its path must then be absolute, and without links."""

    def stat(self, path: str) -> os.stat_result | None:
        """Return the status of the entry itself, or None if it is missing, inaccessible or behind a link."""
        _split(path)  # an invalid path is an error, and not a missing file
        try:
            with self._parent(path) as (parent, name):
                return os.lstat(name, dir_fd=parent)
        except OSError:
            return None

    def stat_all(self, paths: Iterable[str]) -> dict[str, os.stat_result]:
        """Return the `stat` of those paths that have one. Each folder is opened once, and none is listed."""
        by_folder = defaultdict(list)
        statuses = {}
        for path in paths:
            folder, slash, name = path.rpartition("/")
            if name not in ("", ".", ".."):
                by_folder[folder + slash].append(name)
            elif status := self.stat(path):
                statuses[path] = status
        for folder, names in by_folder.items():
            with suppress(PermissionError), _ignore_missing(), self._parent(folder + names[0]) as (parent, _):
                for name in names:
                    with suppress(FileNotFoundError):
                        statuses[folder + name] = os.lstat(name, dir_fd=parent)
        return statuses

    def is_dir(self, path: str) -> bool:
        status = self.stat(path)
        return status is not None and stat.S_ISDIR(status.st_mode)

    def is_file(self, path: str) -> bool:
        status = self.stat(path)
        return status is not None and stat.S_ISREG(status.st_mode)

    def is_link(self, path: str) -> bool:
        status = self.stat(path)
        return status is not None and stat.S_ISLNK(status.st_mode)

    def entries(self, path: str) -> dict[str, os.stat_result]:
        """Return the status of a folder's entries, sorted by name. What is missing or not a folder has none."""
        entries = {}
        with _ignore_missing(), self._parent(path) as (parent, name):
            folder = _open_folder(parent, name)
            try:
                for child in sorted(os.listdir(folder)):
                    with suppress(FileNotFoundError):
                        entries[child] = os.lstat(child, dir_fd=folder)
            finally:
                os.close(folder)
        return entries

    def walk(
        self, path: str = "", *, skip: Callable[[str], bool] | None = None
    ) -> Iterator[tuple[str, os.stat_result]]:
        """Yield the path and status of everything below a folder, level by level.

        A subfolder is yielded but not entered if it cannot be read, or if `skip` is true for its path.
        """
        waiting = deque([path])
        while waiting:
            folder = waiting.popleft()
            try:
                entries = self.entries(folder)
            except PermissionError:
                continue
            for name, status in entries.items():
                child = os.path.join(folder, name)
                yield child, status
                if stat.S_ISDIR(status.st_mode) and len(child) < _MAX_PATH_LENGTH and not (skip and skip(child)):
                    waiting.append(child)

    def find(self, names: Container[str]) -> list[str]:
        """Return the paths of all entries with one of these names.

        Unlike `walk`, this reads no file's status, and makes an unreadable folder readable if it can.
        """
        paths = []
        root_status = self.stat("")
        pending = [("", root_status)] if root_status else []
        while pending:
            folder, status = pending.pop()
            with suppress(PermissionError), _ignore_missing():
                if stat.S_ISDIR(status.st_mode) and status.st_mode & _LISTABLE != _LISTABLE:
                    self.grant_access(folder, _LISTABLE)
                for entry in self._scan(folder, status):
                    if entry.name in names:
                        paths.append(os.path.join(folder, entry.name))
                    if entry.is_dir(follow_symlinks=False) and len(folder) < _MAX_PATH_LENGTH:
                        with suppress(FileNotFoundError):
                            pending.append((os.path.join(folder, entry.name), entry.stat(follow_symlinks=False)))
        return paths

    def resolve(self, path: str) -> str:
        """Return the path that links and `..` lead to, for the other methods. Raise OSError if it is outside."""
        root = self.root.parent.resolve() / self.root.name
        try:
            return "/".join(Path(os.path.realpath(root / path)).relative_to(root).parts)
        except (ValueError, RecursionError):
            raise OSError(errno.EINVAL, "Not a path inside the folder", path) from None

    def open(self, path: str) -> BufferedReader:
        """Open a regular file for reading. Raise OSError for anything else."""
        with self._parent(path) as (parent, name):
            return os.fdopen(_open_regular(parent, name, os.O_RDONLY), "rb")

    def read(self, path: str, limit: int) -> bytes:
        """Return the first `limit` bytes of a regular file. Raise OSError for anything else."""
        with self.open(path) as file:
            return file.read(limit)

    def read_link(self, path: str) -> str:
        with self._parent(path) as (parent, name):
            return os.readlink(name, dir_fd=parent)

    def write(self, path: str, content: bytes, mode: int = 0o666, *, mtime_ns: int | None = None) -> None:
        """Replace whatever is at `path` with a new file, which has `mode` less the umask."""
        with self._new_file(path, mode) as file:
            file.write(content)
            if mtime_ns is not None:
                file.flush()
                os.utime(file.fileno(), ns=(mtime_ns, mtime_ns))

    def rewrite(self, path: str, content: bytes) -> None:
        """Replace a regular file with a new one of the same mode. Do nothing if there is no such file."""
        status = self.stat(path)
        if status is not None and stat.S_ISREG(status.st_mode):
            with self._new_file(path, 0o600) as file:
                file.write(content)
                os.fchmod(file.fileno(), status.st_mode & 0o777)

    def append(self, path: str, content: bytes) -> None:
        """Append to a regular file, and replace anything else. Other hard links keep the old content."""
        if not self.is_file(path):
            self.write(path, content)
            return
        with self._parent(path) as (parent, name):
            descriptor = _open_regular(parent, name, os.O_WRONLY | os.O_APPEND)
        with os.fdopen(descriptor, "ab") as file:
            status = os.fstat(descriptor)
            if status.st_nlink == 1:
                file.write(content)
                return
        with self.open(path) as original, self._new_file(path, status.st_mode & 0o777) as copy:
            shutil.copyfileobj(original, copy)
            copy.write(content)

    def make_folder(self, path: str) -> None:
        """Create a folder unless it exists. Raise OSError if something else is there."""
        with self._parent(path, create=True) as (parent, name):
            os.close(_open_parent(parent, name, create=True))

    def grant_access(self, path: str, permissions: int) -> None:
        """Add permissions to the mode of a file or folder."""
        with self._parent(path) as (parent, name):
            _grant_access(parent, name, permissions)

    def open_fifo(self, path: str, flags: int) -> int:
        """Return a descriptor of a FIFO, without waiting for its other end. Raise OSError for anything else."""
        with self._parent(path) as (parent, name):
            descriptor = os.open(name, flags | _SAFE_FLAGS, dir_fd=parent)
            if not stat.S_ISFIFO(os.fstat(descriptor).st_mode):
                os.close(descriptor)
                raise OSError(errno.EINVAL, "Not a FIFO", name)
            return descriptor

    def delete(self, path: str) -> None:
        """Delete a file, a link or a whole folder. Do nothing if it is missing or behind a link."""
        with _ignore_missing(), self._parent(path) as (parent, name):
            _delete(parent, name)

    def copy_to(self, other: "UntrustedFolder", path: str) -> None:
        """Copy a regular file with its mode and times, or a link as a link, replacing what `other` has there."""
        if self.is_link(path):
            target = self.read_link(path)
            with other._parent(path, create=True) as (parent, name):
                _delete(parent, name)
                os.symlink(target, name, dir_fd=parent)
            return
        with self.open(path) as original, other._new_file(path, 0o600) as copy:
            _copy_content(original, copy)

    def copy_new_files(self, other: "UntrustedFolder", paths: Iterable[str]) -> None:
        """Copy regular files that `other` lacks. Unlike `copy_to`, this opens each folder once, and is not atomic."""
        by_folder = defaultdict(list)
        for path in paths:
            by_folder[os.path.dirname(path)].append(path)
        for files in by_folder.values():
            with self._parent(files[0]) as (source, _), other._parent(files[0], create=True) as (target, _):
                for name in map(os.path.basename, files):
                    with os.fdopen(_open_regular(source, name, os.O_RDONLY), "rb", buffering=0) as original:
                        descriptor = os.open(name, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=target)
                        with os.fdopen(descriptor, "wb") as copy:
                            _copy_content(original, copy)

    def move_to(self, other: "UntrustedFolder", path: str) -> None:
        """Rename an entry of any kind within one file system, replacing what `other` has there."""
        with self._parent(path) as (source_parent, source_name):
            os.lstat(source_name, dir_fd=source_parent)  # a missing source must not delete the target
            with other._parent(path, create=True) as (parent, name):
                _rename(source_parent, source_name, parent, name)

    def _scan(self, folder: str, status: os.stat_result) -> Iterator[os.DirEntry[str]]:
        """Yield the entries of the folder that has this status, or none if another has taken its place.

        The comparison saves opening each parent by itself, which would take most of the time of a search.
        """
        try:
            descriptor = os.open(f"{self.root}/{folder}", _FOLDER_FLAGS)
        except OSError:  # the path may be too long for one call
            with self._parent(folder) as (parent, name):
                descriptor = _open_folder(parent, name)
        try:
            if os.path.samestat(os.fstat(descriptor), status):
                yield from list(os.scandir(descriptor))
        finally:
            os.close(descriptor)

    def _steps_to_root(self) -> tuple[str, ...]:
        if self.trusts_parents:
            return (str(self.root),)
        if not self.root.is_absolute() or ".." in self.root.parts:
            raise OSError(errno.EINVAL, "Not a real path", str(self.root))
        return self.root.parts

    @contextmanager
    def _parent(self, path: str, *, create: bool = False) -> Iterator[tuple[int | None, str]]:
        """Yield the `dir_fd` and the name with which system calls reach an entry."""
        *folders, name = [*self._steps_to_root(), *_split(path)]
        if create and self.trusts_parents:
            self.root.parent.mkdir(parents=True, exist_ok=True)
        parent = None
        try:
            for folder in folders:
                child = _open_parent(parent, folder, create=create)
                if parent is not None:
                    os.close(parent)
                parent = child
            yield parent, name
        except OSError as error:
            if error.filename in (*folders, name):
                error.filename = str(self.root / path)
            raise
        finally:
            if parent is not None:
                os.close(parent)

    @contextmanager
    def _new_file(self, path: str, mode: int) -> Iterator[IO[bytes]]:
        """Yield a temporary file, which replaces `path` once it is complete."""
        with self._parent(path, create=True) as (parent, name):
            draft = os.path.join(os.path.dirname(name), f".postroom-{os.urandom(8).hex()}")
            descriptor = os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, mode, dir_fd=parent)
            try:
                with os.fdopen(descriptor, "wb") as file:
                    yield file
                _rename(parent, draft, parent, name)
            except BaseException:
                _delete(parent, draft)
                raise


def _split(path: str) -> list[str]:
    names = [name for name in path.split("/") if name not in ("", ".")]
    if path.startswith("/") or ".." in names or "\0" in path:
        raise OSError(errno.EINVAL, "Not a path inside the folder", path)
    return names


@contextmanager
def _ignore_missing() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        if error.errno not in _MISSING:
            raise


def _open_parent(parent: int | None, name: str, *, create: bool) -> int:
    try:
        return os.open(name, _PARENT_FLAGS, dir_fd=parent)
    except FileNotFoundError:
        if not create:
            raise
    with suppress(FileExistsError):
        os.mkdir(name, dir_fd=parent)
    return os.open(name, _PARENT_FLAGS, dir_fd=parent)


def _open_folder(parent: int | None, name: str) -> int:
    return os.open(name, _FOLDER_FLAGS, dir_fd=parent)


def _open_regular(parent: int | None, name: str, flags: int) -> int:
    descriptor = os.open(name, flags | _SAFE_FLAGS, dir_fd=parent)
    if not stat.S_ISREG(os.fstat(descriptor).st_mode):
        os.close(descriptor)
        raise OSError(errno.EINVAL, "Not a regular file", name)
    return descriptor


def _copy_content(original: IO[bytes], copy: IO[bytes]) -> None:
    """Copy an open file's bytes, mode and times."""
    status = os.fstat(original.fileno())
    shutil.copyfileobj(original, copy)
    copy.flush()
    os.fchmod(copy.fileno(), status.st_mode & 0o777)
    os.utime(copy.fileno(), ns=(status.st_atime_ns, status.st_mtime_ns))


def _rename(source_parent: int | None, source_name: str, parent: int | None, name: str) -> None:
    try:
        os.replace(source_name, name, src_dir_fd=source_parent, dst_dir_fd=parent)
    except OSError as error:
        if error.errno not in (errno.EISDIR, errno.ENOTDIR, errno.ENOTEMPTY, errno.EEXIST):
            raise
        _delete(parent, name)
        os.replace(source_name, name, src_dir_fd=source_parent, dst_dir_fd=parent)


def _grant_access(parent: int | None, name: str, permissions: int) -> None:
    """Add permissions to a file or folder that lacks them."""
    mode = os.lstat(name, dir_fd=parent).st_mode
    if mode & permissions == permissions:
        return
    try:
        os.chmod(name, stat.S_IMODE(mode) | permissions, dir_fd=parent, follow_symlinks=False)
    except (NotImplementedError, ValueError):  # it has become a link, or glibc is older than 2.32
        descriptor = os.open(name, os.O_RDONLY | _SAFE_FLAGS, dir_fd=parent)
        try:
            os.fchmod(descriptor, stat.S_IMODE(mode) | permissions)
        finally:
            os.close(descriptor)


def _delete(parent: int | None, name: str) -> None:
    try:
        status = os.lstat(name, dir_fd=parent)
    except FileNotFoundError:
        return
    if stat.S_ISDIR(status.st_mode):
        _empty_folder(parent, name)
        os.rmdir(name, dir_fd=parent)
    else:
        os.unlink(name, dir_fd=parent)


def _empty_folder(parent: int | None, name: str) -> None:
    """Delete all that is in a folder. Trees may be of any depth, so this neither recurses nor keeps parents open."""
    _grant_access(parent, name, stat.S_IRWXU)
    folder = _open_folder(parent, name)
    try:
        ancestors: list[tuple[os.stat_result, list[str]]] = []
        subfolders = _delete_files(folder)
        while subfolders or ancestors:
            if subfolders:
                ancestors.append((os.fstat(folder), subfolders))
                _grant_access(folder, subfolders[-1], stat.S_IRWXU)
                folder = _change_folder(folder, subfolders[-1])
                subfolders = _delete_files(folder)
            else:
                expected, subfolders = ancestors.pop()
                folder = _change_folder(folder, "..")
                if not os.path.samestat(os.fstat(folder), expected):
                    raise OSError(errno.EBUSY, "A folder was moved during its deletion", name)
                os.rmdir(subfolders.pop(), dir_fd=folder)
    finally:
        os.close(folder)


def _change_folder(folder: int, name: str) -> int:
    """Open another folder, and close this one."""
    descriptor = _open_folder(folder, name)
    os.close(folder)
    return descriptor


def _delete_files(folder: int) -> list[str]:
    """Delete a folder's entries, except for its subfolders, whose names are returned."""
    subfolders = []
    for entry in list(os.scandir(folder)):
        if entry.is_dir(follow_symlinks=False):
            subfolders.append(entry.name)
        else:
            with suppress(FileNotFoundError):
                os.unlink(entry.name, dir_fd=folder)
    return subfolders
