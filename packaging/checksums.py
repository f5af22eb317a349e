# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Writes SHA256SUMS and its OpenSSH signature. docs/operate/install.md has the commands that verify them."""
import hashlib
import pathlib
import subprocess

SUMS, SIGNATURE = "SHA256SUMS", "SHA256SUMS.sig"
NAMESPACE = "hanse-release"   # `hanse deploy` accepts no other (src/apps/deploy/run/release_signature.cpp).


def sha256_of(path: pathlib.Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def write(directory: pathlib.Path, files: list[pathlib.Path]) -> pathlib.Path:
    """Lists files of the directory as sha256sum does, and removes the signature of an earlier list."""
    (directory / SIGNATURE).unlink(missing_ok=True)
    (directory / SUMS).write_text("".join(f"{sha256_of(file)}  {file.name}\n" for file in sorted(files)))
    return directory / SUMS


def sign(sums: pathlib.Path, key: pathlib.Path) -> pathlib.Path:
    """`key` is a private key, or the public key of one in ssh-agent. ssh-keygen prompts for a passphrase itself."""
    subprocess.run(["ssh-keygen", "-q", "-Y", "sign", "-f", key, "-n", NAMESPACE, sums], check=True)
    return sums.with_name(SIGNATURE)
