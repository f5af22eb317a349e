# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
"""For each input line ["parquet" or "csv", DIRECTORY, TABLE], prints the exported rows as one line of JSON."""

import datetime
import json
import sqlite3
import sys
from pathlib import Path

import duckdb  # type: ignore[import-not-found]

Row = list[str | None]

QUERIES = {
    "parquet": "FROM read_parquet(?)",
    "csv": """FROM read_csv(?, header = true, delim = ',', quote = '"', escape = '"', all_varchar = true,
              allow_quoted_nulls = false, max_line_size = 30000000, buffer_size = 64000000, parallel = false)""",
}


def as_text(value: object) -> str | None:
    if value is None:
        return None
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, bytes):
        return "0x" + value.hex()
    if isinstance(value, datetime.datetime):
        return value.isoformat(timespec="milliseconds").replace("+00:00", "Z")
    return str(value)


def remove_formula_guard(value: str | None, column_type: str) -> str | None:
    if value is None or column_type not in ("text", "json"):
        return value
    assert not value.startswith(("=", "+", "@")), f"a spreadsheet would run {value[:80]}"
    return value.removeprefix("'")


def check_decimals(row: Row, types: list[str]) -> None:
    """The decimal columns come last, in the order of the big integers."""
    exact = [row[i] for i, column_type in enumerate(types) if column_type == "big_integer"]
    expected = [text if text and len(text.lstrip("-")) <= 38 else None for text in exact]
    assert row[len(row) - len(exact) :] == expected, f"wrong decimals for {exact}"


def apply_changes(rows: list[Row], width: int, key_size: int) -> list[Row]:
    """The revision, the sequence number and the deletion flag follow the table's own columns."""
    ordered = sorted(rows, key=lambda row: (int(str(row[width])), int(str(row[width + 1]))))
    latest = {tuple(row[:key_size]): row for row in ordered}
    return [row for row in latest.values() if row[width + 2] == "false"]


def read_table(file_format: str, directory: Path, table: str) -> list[dict[str, str | None]]:
    manifest = sqlite3.connect((directory / ".hanse/manifest.sqlite").as_uri() + "?mode=rw", uri=True)
    stored = dict(manifest.execute("SELECT key, value FROM entries WHERE section = 'tables'"))
    definition = json.loads(stored[table])
    types = [column["type"] for column in definition["columns"]]
    pattern = f"{table}/*.{file_format}"
    if not any(directory.glob(pattern)):
        return []
    result = database.execute(QUERIES[file_format], [str(directory / pattern)])
    names = [column[0] for column in result.description[: len(types)]]
    rows = [[as_text(value) for value in row] for row in result.fetchall()]
    for row in rows:
        if file_format == "parquet":
            check_decimals(row, types)
        else:
            row[: len(types)] = [remove_formula_guard(row[i], column_type) for i, column_type in enumerate(types)]
    if definition["kind"] == "mirror":
        rows = apply_changes(rows, len(types), definition["key_size"])
    return [dict(zip(names, row, strict=False)) for row in rows]


database = duckdb.connect(config={"threads": 1, "autoinstall_known_extensions": False})
database.execute("SET TimeZone = 'UTC'; SET enable_progress_bar = false; SET enable_external_file_cache = false")
for request in map(json.loads, sys.stdin):
    print(json.dumps(read_table(request[0], Path(request[1]).resolve(), request[2])), flush=True)
