#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Usage: age-runs.py HOME N

Copies the first finished run of a data folder until it has N runs, spread over its clusters. Each copy has
its own ID, ticket and hash chain, so it can be shown, reported and verified. All have the original's times.
Run `quoratectl --home HOME run list --local` before, which sums the run up, and afterwards, which indexes
the copies.
"""

import hashlib
import json
import re
import sqlite3
import struct
import sys
import zlib
from collections.abc import Iterator
from datetime import datetime, timezone
from pathlib import Path
from typing import NamedTuple


class Record(NamedTuple):
    sequence: int
    at: int
    kind: bytes
    payload: bytes


def compress(data: bytes) -> bytes:
    """Like qCompress, but quicker and not as small."""
    return struct.pack(">I", len(data)) + zlib.compress(data, 1)


def records_in(compressed: bytes) -> Iterator[Record]:
    data = zlib.decompress(compressed[4:])
    offset = 8
    while offset < len(data):
        sequence, at = struct.unpack_from(">qq", data, offset)
        offset += 16
        fields = []
        for _ in ("kind", "payload", "previous", "hash"):
            (size,) = struct.unpack_from(">I", data, offset)
            fields.append(data[offset + 4 : offset + 4 + size])
            offset += 4 + size
        yield Record(sequence, at, fields[0], fields[1])


def journal_of(records: list[Record], old: str, new: str) -> bytes:
    parts = [struct.pack(">q", len(records))]
    previous = bytes(32)
    for sequence, at, kind, original in records:
        payload = original.replace(old.encode(), new.encode())
        second = datetime.fromtimestamp(at // 1000, timezone.utc)
        time = f"{second:%Y-%m-%dT%H:%M:%S}.{at % 1000:03}Z".encode()
        hashed = (b"%d" % sequence, time, kind, payload, previous)
        digest = hashlib.sha256(
            b"".join(b"%d:%s" % (len(each), each) for each in hashed)
        ).digest()
        parts.append(struct.pack(">qq", sequence, at))
        parts += [
            struct.pack(">I", len(each)) + each
            for each in (kind, payload, previous, digest)
        ]
        previous = digest
    return compress(b"".join(parts))


def plan_for(plan: str, summary: dict[str, str], ticket: str) -> bytes:
    """The plan's hash covers neither the ticket nor the cluster as it is connected here."""
    local = {"id": summary["cluster"]} | {
        key: summary[key] for key in ("name", "environment", "address")
    }
    text = (
        re.sub(r"(?m)^(ticket|connected-as):.*\n( .*\n)*", "", plan)
        + f"ticket: {ticket}\nconnected-as:\n"
    )
    text += "".join(f"  {key}: {json.dumps(value)}\n" for key, value in local.items())
    return b"\0" + compress(text.encode())


def age(db: sqlite3.Connection, count: int) -> None:
    original = db.execute(
        "SELECT id, plan, summary, records, users, users_source FROM runs JOIN run_index USING (number) "
        "JOIN run_summaries USING (run) JOIN compressed_journals USING (run) "
        "WHERE length(summary) > 0 ORDER BY number"
    ).fetchone()
    if original is None:
        sys.exit(
            f"The folder has no finished run that is summed up and compressed.\n\n{__doc__}"
        )
    old, stored_plan, stored_summary, journal, users, users_source = original
    plan = zlib.decompress(stored_plan[5:]).decode()
    records = list(records_in(journal))
    clusters = db.execute("SELECT id, file FROM profiles ORDER BY position").fetchall()
    for number in range(
        db.execute("SELECT max(number) FROM runs").fetchone()[0] + 1, count + 1
    ):
        new = hashlib.sha256(b"%d" % number).hexdigest()[:8]
        cluster, file = clusters[number % len(clusters)]
        summary = json.loads(stored_summary) | {
            "id": new,
            "cluster": cluster,
            "name": json.loads(file)["name"],
        }
        db.execute(
            "INSERT INTO runs SELECT ?, ?, ?, title, ?, plan_hash, started_by, created_at, ended, outcome, "
            "plan_sources FROM runs WHERE id = ?",
            (new, number, cluster, plan_for(plan, summary, f"CHG-{number}"), old),
        )
        db.execute(
            "INSERT INTO run_summaries VALUES (?, ?)",
            (new, json.dumps(summary).encode()),
        )
        db.execute(
            "INSERT INTO compressed_journals VALUES (?, ?)",
            (new, journal_of(records, old, new)),
        )
        db.execute(
            "UPDATE run_index SET is_compressed = 1, released_lease = 1, users = ?, users_source = ? WHERE run = ?",
            (users, users_source, new),
        )


def main() -> None:
    if len(sys.argv) != 3 or not sys.argv[2].isdigit():
        sys.exit(__doc__)
    db = sqlite3.connect(
        (Path(sys.argv[1]).resolve() / "quorate.db").as_uri() + "?mode=rw", uri=True
    )
    with db:
        age(db, int(sys.argv[2]))
    db.close()


if __name__ == "__main__":
    main()
