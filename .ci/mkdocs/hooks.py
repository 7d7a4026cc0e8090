"""Makes a site of Markdown that is written for GitHub. See "The site" in CONTRIBUTING.md."""
import logging
import os
import re
from pathlib import Path
from urllib.parse import urlsplit

from markdown import Extension, Markdown
from markdown.treeprocessors import Treeprocessor

ROOT = Path(__file__).resolve().parents[2]
DOCS = ROOT / "docs"
log = logging.getLogger("mkdocs.hooks")


def navigation():
    """Returns a section for each heading of the index, and an entry for each list item that starts with a link."""
    top = [{"Home": "README.md"}]
    sections = [top]
    index = (DOCS / "README.md").read_text(encoding="utf-8")
    for line in index.splitlines():
        if heading := re.match(r"#(#+) (.+)", line):
            sections[len(heading[1]):] = [[]]
            sections[-2].append({heading[2]: sections[-1]})
        elif item := re.match(r"- \[(.+?)]\(([\w/.-]+\.md)\)", line):
            sections[-1].append({item[1]: with_subpages(item[2], index)})
    return top


def with_subpages(page, index):
    """The pages in the directory NAME follow NAME.md or NAME/README.md, in the order in which that links to them.

    A page that the index lists appears only there.
    """
    folder = DOCS / page.removesuffix(".md").removesuffix("/README")
    linked = re.findall(r"]\(([\w/.-]+\.md)", (DOCS / page).read_text(encoding="utf-8")) if folder.is_dir() else []
    paths = dict.fromkeys((DOCS / page).parent / link for link in linked)
    subpages = [path.relative_to(DOCS).as_posix() for path in paths if path.parent == folder and path != DOCS / page]
    subpages = [subpage for subpage in subpages if f"]({subpage})" not in index]
    return [{"Overview": page}, *subpages] if subpages else page


class RepositoryLinks(Extension, Treeprocessor):
    """Points the links to files that are not on the site at the repository, or without SUNDER_URL at the checkout."""

    def extendMarkdown(self, md):
        md.treeprocessors.register(self, "repository-links", 1)  # just before MkDocs checks the links

    def run(self, root):
        for link in root.iter("a"):
            url = urlsplit(link.get("href", ""))
            target = Path(os.path.normpath(DOCS / self.page / ".." / url.path))
            # MkDocs reports a target that does not exist.
            if url.scheme or not url.path or target in self.published or not target.exists():
                continue
            if url.fragment and target.suffix == ".md" and url.fragment not in self.anchors(target):
                log.warning(f"Doc file '{self.page}' contains a link '{url.geturl()}', but there is no such anchor.")
            link.set("href", self.address(target) + (f"#{url.fragment}" if url.fragment else ""))

    def anchors(self, page):
        markdown = Markdown(extensions=["fenced_code", "toc"], extension_configs={"toc": self.site.mdx_configs["toc"]})
        return re.findall(r'<h\d id="(.*?)"', markdown.convert(page.read_text(encoding="utf-8")))

    def address(self, target):
        if not self.site.repo_url:
            return target.as_uri()
        view = "tree" if target.is_dir() else "blob"
        commit = os.environ.get("GITHUB_SHA", "HEAD")
        return f"{self.site.repo_url.rstrip('/')}/{view}/{commit}/{target.relative_to(ROOT).as_posix()}"


links = RepositoryLinks()


def on_config(config):
    config.nav = navigation()
    config.markdown_extensions.append(links)
    links.site = config


def on_files(files, config):
    links.published = {DOCS / file.src_uri for file in files if file.inclusion.is_included()}


def on_page_markdown(markdown, page, config, files):
    links.page = page.file.src_uri
    # A search for a term should find its definition before the bug reports that use it.
    if links.page == "reference/concepts.md":
        page.meta["search"] = {"boost": 3}
    elif links.page.startswith("findings/kafka"):
        page.meta["search"] = {"boost": 0.3}
    # MkDocs takes a page's title from its heading only if no comment precedes that.
    markdown = re.sub(r"(?m)^<!-- (generated|end|output)\b.*-->$", "", markdown)
    # In a table, GitHub removes the backslash of \| even within code.
    return re.sub(r"(?m)^\|.*", lambda row: re.sub(r"`.*?`", unescape_pipes, row[0]), markdown)


def unescape_pipes(code):
    return code[0].replace(r"\|", "|")
