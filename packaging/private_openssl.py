# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""Gives the bundled OpenSSL private names, so that the system's libraries load the system's OpenSSL alongside it.

A system's PostgreSQL, LDAP, Kafka or PKCS#11 library may need functions that Debian 12's OpenSSL lacks. The loader
reuses a library with the same soname, and binds a symbol to the first library that has the same symbol version, so both
are renamed. Each name keeps its length, so nothing in a file moves.
"""
import struct
from collections.abc import Iterator

SONAMES = {"libcrypto.so.3": "hnscrypto.so.3", "libssl.so.3": "hnsssl.so.3"}
VERSION_PREFIX, PRIVATE_VERSION_PREFIX = "OPENSSL_3.", "HANSSSL_3."
SHT_DYNAMIC, SHT_GNU_VERDEF, SHT_GNU_VERNEED = 6, 0x6ffffffd, 0x6ffffffe
DT_NEEDED, DT_SONAME = 1, 14


def private_name(name: str) -> str:
    """Returns the new name of a library or a symbol version. Names that are not OpenSSL's are unchanged."""
    if name.startswith(VERSION_PREFIX):
        return PRIVATE_VERSION_PREFIX + name.removeprefix(VERSION_PREFIX)
    return SONAMES.get(name, name)


def elf_hash(name: str) -> int:
    value = 0
    for byte in name.encode():
        value = (value << 4) + byte
        value = (value ^ ((value >> 24) & 0xf0)) & 0x0fffffff
    return value


def word_at(elf: bytes, offset: int) -> int:
    return int.from_bytes(elf[offset:offset + 4], "little")


def linked_entries(elf: bytes, offset: int, next_field: int) -> Iterator[int]:
    """Yields the offsets in a list whose entries each have the distance to the next, or 0."""
    yield offset
    while distance := word_at(elf, offset + next_field):
        offset += distance
        yield offset


def names(elf: bytes) -> Iterator[tuple[int, int | None]]:
    """Yields the offset of each soname and symbol version, and the offset of its hash if it has one."""
    [table] = struct.unpack_from("<Q", elf, 0x28)
    entry_size, count = struct.unpack_from("<HH", elf, 0x3a)
    sections = [struct.unpack_from("<4xI16xQQI", elf, table + index * entry_size) for index in range(count)]
    for kind, start, size, link in sections:
        strings = sections[link][1]
        if kind == SHT_DYNAMIC:
            for tag, value in struct.iter_unpack("<qQ", elf[start:start + size]):
                if tag in (DT_NEEDED, DT_SONAME):
                    yield strings + value, None
        elif kind == SHT_GNU_VERDEF:
            for version in linked_entries(elf, start, 16):
                yield strings + word_at(elf, version + word_at(elf, version + 12)), version + 8
        elif kind == SHT_GNU_VERNEED:
            for library in linked_entries(elf, start, 12):
                yield strings + word_at(elf, library + 4), None
                for version in linked_entries(elf, library + word_at(elf, library + 8), 12):
                    yield strings + word_at(elf, version + 8), version


def rename(elf: bytes) -> bytes:
    """Returns the program or library with private names wherever it defines or needs OpenSSL."""
    if not elf.startswith(b"\x7fELF\x02\x01"):
        raise RuntimeError("only 64-bit little-endian ELF files can be bundled")
    renamed = bytearray(elf)
    for offset, hash_offset in names(elf):
        name = private_name(elf[offset:elf.index(0, offset)].decode())
        if not name.startswith((PRIVATE_VERSION_PREFIX, *SONAMES.values())):
            continue
        renamed[offset:offset + len(name)] = name.encode()
        if hash_offset is not None:
            struct.pack_into("<I", renamed, hash_offset, elf_hash(name))
    return bytes(renamed)
