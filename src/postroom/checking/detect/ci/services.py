"""Turn the containers that CI or a Compose file starts into services."""

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from dataclasses import replace
from posixpath import dirname, join
from typing import Any

from postroom.checking.detect.candidates.folder import Folder, table
from postroom.checking.detect.ci import documents
from postroom.checking.detect.ci.model import Unusable
from postroom.core.checks import MAX_SERVICES, SERVICE_PORTS, Service, port_of
from postroom.core.dotenv import parse_values

_KINDS = {"postgresql": "postgres|postgis|pgvector|timescale", "redis": "redis|valkey", "mysql": "mysql|maria"}
_OTHER_TOOL = re.compile(r"admin|exporter|commander|insight|backup|postgrest|bouncer")
_COMPOSE_FILES = ("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")
_VARIABLE = re.compile(r"\$(?:(\w+)|\{(\w+)(?::?-([^{}]*)|:?\?[^{}]*)?\})")


def kind_of(name: str) -> str:
    """Return the service that an image, an action or a system's unit stands for, or ""."""
    name = name.lower()
    if _OTHER_TOOL.search(name):
        return ""
    return next((kind for kind, pattern in _KINDS.items() if re.search(pattern, name)), "")


def from_container(image: str, environment: Mapping[str, str], ports: Iterable[str], host: str = "") -> Service | None:
    """Return the service for a known image. `ports` are as Docker takes them, such as `5433:5432`."""
    kind = kind_of(image)
    if not kind:
        return None
    reads_variables = kind != "redis" or "bitnami" in image
    known = {name: value for name, value in environment.items() if reads_variables and "${{" not in value}

    def find(ending: str) -> str:
        names = re.compile(rf"(POSTGRES(QL)?|MYSQL|MARIADB|REDIS)_({ending})")
        return next((value for name, value in known.items() if names.fullmatch(name) and kind_of(name) == kind), "")

    port = _published_port(ports)
    return Service(
        name=kind,
        port=0 if port == SERVICE_PORTS[kind] else port,
        host=host if re.fullmatch(r"\w[\w.-]{0,99}", host, re.ASCII) else "",
        user=find("USER|USERNAME"),
        password=find("PASSWORD") or find("ROOT_PASSWORD"),
        database=find("DB|DATABASE"),
    )


def _published_port(ports: Iterable[str]) -> int:
    """Return the first unprivileged port on the host's side, or 0."""
    for mapping in ports:
        match = re.search(r"(?<![\d.])(\d{4,5}):\d+(/tcp)?$", mapping)
        if match and 1024 <= int(match[1]) <= 65535:
            return int(match[1])
    return 0


def distinct(services: Iterable[Service]) -> list[Service]:
    """Return the first service for each port."""
    by_port: dict[int, Service] = {}
    for service in services:
        by_port.setdefault(port_of(service), service)
    return [*by_port.values()][:MAX_SERVICES]


def from_compose(root: Folder, directory: str, files: Iterable[str] = ()) -> dict[str, Service]:
    """Return the known services by their names. Without `files`, read those that Compose would find."""
    paths = [join(directory, file) for file in files] or _default_compose_files(root, directory)
    dotenv = root.first(*(join(dirname(paths[0]), name) for name in (".env", ".env.example", ".env.sample")))
    values = read_variables(root, dotenv)
    services = {name: _read_container(name, container, values) for name, container in _load(root, paths).items()}
    return {name: service for name, service in services.items() if service}


def describe_not_started(root: Folder, directories: Iterable[str], *, has_services: bool) -> str:
    """Name the images of the folders' Compose files that no guess gets, except the project's own. Or return ""."""
    images = set()
    for directory in directories:
        for container in _load(root, _default_compose_files(root, directory)).values():
            image = expand(documents.text(container.get("image")), {})
            if image and not ("build" in container or _OTHER_TOOL.search(image) or (has_services and kind_of(image))):
                images.add(image)
    advice = "If the tests need one, add it to the check's `services`, or start it yourself and use no sandbox."
    return f"Postroom does not start these Compose services: {', '.join(sorted(images))}. {advice}" if images else ""


def _load(root: Folder, paths: Iterable[str]) -> dict[str, dict[str, Any]]:
    containers: dict[str, dict[str, Any]] = {}
    for path in paths:
        with suppress(Unusable):
            for name, container in table(documents.load(root, path), "services").items():
                containers[name] = containers.get(name, {}) | table(container)
    return containers


def _default_compose_files(root: Folder, directory: str) -> list[str]:
    """Return the nearest Compose file in or above a folder, and its override file."""
    folders = [directory]
    while folders[-1]:
        folders.append(dirname(folders[-1].rstrip("/")))
    file = root.first(*(join(folder, name) for folder in folders for name in _COMPOSE_FILES))
    return [file, re.sub(r"(?=\.ya?ml$)", ".override", file)]


def _read_container(name: str, container: dict[str, Any], values: dict[str, str]) -> Service | None:
    environment = dict(values) if "env_file" in container else {}
    for variable, value in documents.variables(container.get("environment")).items():
        environment[variable] = expand(value, values)
    ports = []
    for port in documents.listed(container.get("ports")):
        mapping = documents.text(port) or f"{table(port).get('published')}:0"
        ports.append(expand(mapping, values))
    image = expand(documents.text(container.get("image")), values)
    return from_container(image, environment, ports, name)


def read_variables(folder: Folder, file: str) -> dict[str, str]:
    """Read a file such as `.env`."""
    return dict(parse_values(folder.text(file)))


def without_host(service: Service) -> Service:
    return replace(service, host="")


def expand(text: str, values: Mapping[str, str]) -> str:
    """Fill in `$NAME` and `${NAME:-default}`."""
    return _VARIABLE.sub(lambda match: values.get(match[1] or match[2]) or match[3] or "", text)
