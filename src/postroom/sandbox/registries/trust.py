"""Collect the authorities that the user trusts, and point the sandbox's tools at one bundle of them."""

import os
import re
import ssl
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path

from postroom.sandbox.mounts import find_certificates
from postroom.sandbox.registries.logins import read_settings

BUNDLE = "/run/postroom/certificates.pem"
VARIABLES = (
    "SSL_CERT_FILE",
    "REQUESTS_CA_BUNDLE",
    "CURL_CA_BUNDLE",
    "PIP_CERT",
    "NODE_EXTRA_CA_CERTS",
    "NPM_CONFIG_CAFILE",
    "npm_config_cafile",
    "pnpm_config_cafile",
    "GIT_SSL_CAINFO",
    "CARGO_HTTP_CAINFO",
)
_SYSTEM_BUNDLES = ("/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt")
_CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----[\w\s+/=]+-----END CERTIFICATE-----", re.ASCII)


def find_authorities(variables: Mapping[str, str]) -> list[str]:
    """Return the certificates of the system, and those that variables and settings name or contain."""
    settings = read_settings(variables).values()
    files = [ssl.get_default_verify_paths().openssl_cafile, *_SYSTEM_BUNDLES]
    files += [variables[name] for name in VARIABLES if name in variables]
    for text in settings:
        files += map(str, find_certificates(os.fsencode(text), variables).values())
    texts = [text.replace("\\n", "\n") for text in settings]  # npm's `ca`
    for file in filter(os.path.isfile, dict.fromkeys(map(os.path.realpath, files))):
        with suppress(OSError):
            texts.append(Path(file).read_text(errors="replace"))
    return list(dict.fromkeys(_CERTIFICATE.findall("\n".join(texts))))


def client_context(authorities: list[str]) -> ssl.SSLContext:
    """Return a context that verifies a registry. A damaged certificate does not spoil the others."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    if folder := ssl.get_default_verify_paths().capath:
        context.load_verify_locations(capath=folder)
    for certificate in authorities:
        with suppress(ssl.SSLError):
            context.load_verify_locations(cadata=certificate)
    return context
