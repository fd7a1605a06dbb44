#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests that the field references match the JSON schemas. QUORATE_REWRITE=1 rewrites them.

A part of a schema that has a title becomes a section. The fields of any other object are listed
under the field that contains it.
"""

import json
import os
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Schema = dict[str, Any]

ROOT = Path(__file__).resolve().parents[2]
PAGES = [
    ("definition", "systems/system", "[How a definition works](../guide/system-reference.md)"),
    ("procedure", "procedures/procedure", "[Write a procedure](../guide/procedures.md)"),
]
TYPE_NAMES = {"string": "text", "integer": "number", "object": "map", "null": "`~`"}


class Page:
    def __init__(self, root: Schema) -> None:
        self.root = root
        self.sections = [root]
        self.undescribed: list[str] = []

    def resolved(self, node: Schema) -> Schema:
        target: Schema = self.root["$defs"][node["$ref"].split("/")[-1]] if "$ref" in node else node
        return target

    def forms(self, node: Schema) -> Iterator[Schema]:
        """The alternatives for a value, without the parts that only constrain them."""
        node = self.resolved(node)
        if node.keys() & {"title", "type", "enum", "const"}:
            yield node
            return
        for keyword in ("oneOf", "anyOf", "allOf"):
            for part in node.get(keyword, []):
                yield from self.forms(part)

    def values(self, node: Schema) -> str:
        names = (name for form in self.forms(node) for name in self.names(form))
        return ", ".join(dict.fromkeys(names)) or "any"

    def names(self, form: Schema) -> Iterator[str]:
        if "title" in form:
            if form not in self.sections:
                self.sections.append(form)
            yield f"[{form['title']}](#{form['title'].lower().replace(' ', '-')})"
        elif "type" not in form:
            yield from (f"`{value}`" for value in form.get("enum") or [form["const"]])
        elif form.get("additionalProperties"):
            yield f"map of {self.values(form['additionalProperties'])}"
        elif "|min|" in form.get("pattern", ""):
            yield "duration"
        else:
            for kind in form["type"] if isinstance(form["type"], list) else [form["type"]]:
                yield f"list of {self.values(form['items'])}" if kind == "array" else TYPE_NAMES.get(kind, kind)

    def meaning(self, name: str, node: Schema) -> str:
        """A field may share the description of a definition that has the same name."""
        shared = self.resolved(node) if node.get("$ref") == f"#/$defs/{name.split('.')[-1]}" else {}
        text: str = node.get("description", shared.get("description", ""))
        if not text:
            self.undescribed.append(name)
        return text.replace("|", r"\|")

    def rows(self, node: Schema, prefix: str = "") -> Iterator[str]:
        fields = node.get("properties", {})
        for key, field in fields.items():
            name = prefix + key
            # An object with a single field is one of several choices, such as a block.
            is_required = key in node.get("required", []) and (len(fields) > 1 or not prefix)
            mark = " (required)" if is_required else ""
            yield f"| `{name}`{mark} | {self.values(field)} | {self.meaning(name, field)} |"
            yield from self.inner_rows(field, name)

    def inner_rows(self, node: Schema, name: str) -> Iterator[str]:
        for form in self.forms(node):
            if "title" not in form:
                yield from self.rows(form, f"{name}.")
                yield from self.inner_rows(form.get("items", {}), f"{name}[]")
                yield from self.inner_rows(form.get("additionalProperties") or {}, f"{name}.NAME")

    def lines(self) -> Iterator[str]:
        for section in self.sections:  # grows as the rows link to further sections
            yield f"\n## {'Top-level fields' if section is self.root else section['title']}\n"
            if "properties" in section:
                yield "| Field | Value | Meaning |\n| --- | --- | --- |"
                yield from self.rows(section)
            else:
                yield "| Value | Meaning |\n| --- | --- |"
                for choice in section["anyOf"]:
                    yield f"| `{choice['const']}` | {self.meaning(choice['const'], choice)} |"


def problems(name: str, schema: str, guide: str) -> Iterator[str]:
    source = f"resources/{schema}.schema.json"
    page = Page(json.loads((ROOT / source).read_text("utf-8")))
    head = (
        f"# Reference: {name} fields\n\n{page.root['description']} See also {guide}.\n"
        f"This page is generated from [the JSON schema](../../{source}), which your editor can use too."
    )
    wanted = "\n".join([head, *page.lines(), ""])
    yield from (f"{source}: {field} has no description" for field in page.undescribed)
    path = ROOT / f"docs/reference/{name}.md"
    if path.exists() and path.read_text("utf-8") == wanted:
        return
    if os.environ.get("QUORATE_REWRITE") == "1":
        path.write_text(wanted, "utf-8")
    else:
        yield f"{path} is out of date: run this test with QUORATE_REWRITE=1"


if __name__ == "__main__":
    sys.exit("\n".join(problem for page in PAGES for problem in problems(*page)) or None)
