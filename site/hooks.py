"""MkDocs hooks that build the site from the pages as they are written for a code hosting site.

The navigation is the outline of docs/README.md: its headings, and the list items that start with a link.

Pages may link to the rest of the repository. Markdown files outside docs/ become pages under project/.
Other files are linked in the repository if KELP_SOURCE_URL is set, and are copied to project/ otherwise.
"""
import logging
import os
import posixpath
import re
from pathlib import Path

from mkdocs.structure.files import File, InclusionLevel

ROOT = Path(__file__).resolve().parent.parent
SOURCE_URL = os.environ.get("KELP_SOURCE_URL", "").rstrip("/")
OUTSIDE = "project/"
# Matches a fenced code block, which is left alone, or the target of a relative link or image.
LINK = re.compile(r'^```.*?^```|(?P<start>\]\(|<img src=")(?![a-z]+:)(?P<path>[^)"#\s]+)', re.S | re.M)
IMAGES = (".png", ".svg")
log = logging.getLogger("mkdocs.hooks")


def repository_path(uri):
    return uri[len(OUTSIDE):] if uri.startswith(OUTSIDE) else "docs/" + uri


def site_uri(path):
    if path.startswith("docs/"):
        return path[len("docs/"):]
    # Browsers show text files, and download most others.
    return OUTSIDE + path + ("" if path.endswith((".md", *IMAGES)) else ".txt")


def target(page_uri, link):
    return posixpath.normpath(posixpath.join(posixpath.dirname(repository_path(page_uri)), link))


def is_in_repository(path):
    return bool(SOURCE_URL) and not path.startswith("docs/") and not path.endswith((".md", *IMAGES))


def on_config(config):
    config.nav = [{"Home": "README.md"}]
    levels = [config.nav]
    for line in (ROOT / "docs/README.md").read_text(encoding="utf-8").splitlines():
        if heading := re.match(r"#(#+) (.+)", line):
            del levels[len(heading[1]):]
            levels.append([])
            levels[-2].append({heading[2]: levels[-1]})
        elif item := re.match(r"- \[(.+?)\]\(([^)#]+\.md)\)", line):
            levels[-1].append({item[1]: site_uri(target("README.md", item[2]))})


def on_files(files, config):
    pending = list(files.documentation_pages())
    while pending:
        page = pending.pop()
        for link in LINK.finditer(page.content_string):
            path = link["path"] and target(page.src_uri, link["path"])
            if not path or site_uri(path) in files.src_uris or is_in_repository(path) or not (ROOT / path).is_file():
                continue
            added = File.generated(
                config, site_uri(path), abs_src_path=str(ROOT / path), inclusion=InclusionLevel.NOT_IN_NAV)
            files.append(added)
            if added.is_documentation_page():
                pending.append(added)
    return files


def on_page_markdown(markdown, page, config, files):
    def rewrite(link):
        if not link["path"]:
            return link[0]
        path = target(page.file.src_uri, link["path"])
        if not (ROOT / path).exists():
            log.warning("%s links to %s, which does not exist", page.file.src_uri, path)
        elif is_in_repository(path):
            return f'{link["start"]}{SOURCE_URL}/{path}'
        elif (ROOT / path).is_dir():
            log.warning("%s links to the directory %s; link to a file in it", page.file.src_uri, path)
        return link["start"] + posixpath.relpath(site_uri(path), posixpath.dirname(page.file.src_uri) or ".")

    return indent_list_items(LINK.sub(rewrite, markdown))


def indent_list_items(markdown):
    """CommonMark continues a list item at the width of its marker, whereas MkDocs needs four spaces."""
    lines, extra, is_fenced, has_paragraphs = [], 0, False, False
    for line in markdown.split("\n"):
        is_fenced ^= line.startswith("```")
        if line and not line.startswith(" "):
            marker = not is_fenced and re.match(r"- |\d\. ", line)
            extra = 4 - len(marker[0]) if marker else 0
            # An item that follows a later paragraph of the previous one must start a new block.
            if marker and has_paragraphs:
                lines.append("")
            has_paragraphs = False
            lines.append(line)
        else:
            has_paragraphs |= bool(extra and line and not lines[-1])
            lines.append(line and " " * extra + line)
    return "\n".join(lines)
