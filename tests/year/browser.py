"""A browser without scripts, for the website and the front desk."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from html.parser import HTMLParser

import httpx

from waiting import Failure

VOID_TAGS = {"area", "base", "br", "col", "embed", "hr", "img", "input", "link", "meta", "source", "track", "wbr"}


@dataclass
class Element:
    tag: str
    attributes: dict[str, str]
    children: list["Element | str"] = field(default_factory=list)

    def find(self, tag: str) -> Iterator["Element"]:
        for child in self.children:
            if isinstance(child, Element):
                if child.tag == tag:
                    yield child
                yield from child.find(tag)

    def having(self, tag: str, attribute: str, value: str) -> list["Element"]:
        return [element for element in self.find(tag) if value in element.attributes.get(attribute, "").split()]

    @property
    def text(self) -> str:
        return " ".join(" ".join(part if isinstance(part, str) else part.text for part in self.children).split())


class Page(HTMLParser):
    def __init__(self, response: httpx.Response) -> None:
        super().__init__()
        self.path = response.url.path
        self.root = Element("", {})
        self._open = [self.root]
        self.feed(response.text)
        if not response.is_success:
            raise Failure(f"{response.status_code} at {self}")

    def __str__(self) -> str:
        return f"{self.path}: {next(self.root.find('main'), self.root).text[:400]}"

    def form(self, action: str, *texts: str) -> Element:
        """The form that posts to this path and contains the texts."""
        for form in self.root.having("form", "action", action):
            if form.attributes.get("method") == "post" and all(text in form.text for text in texts):
                return form
        raise Failure(f"no form for {action} {texts} at {self}")

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        element = Element(tag, {name: value or "" for name, value in attrs})
        self._open[-1].children.append(element)
        if tag not in VOID_TAGS:
            self._open.append(element)

    def handle_endtag(self, tag: str) -> None:
        if any(element.tag == tag for element in self._open):
            while self._open.pop().tag != tag:
                pass

    def handle_data(self, data: str) -> None:
        self._open[-1].children.append(data)


class Browser:
    """One person's cookies."""

    def __init__(self, url: str, transport: httpx.BaseTransport) -> None:
        self._http = httpx.Client(base_url=url, transport=transport, follow_redirects=True, timeout=60)

    def open(self, path: str, query: Mapping[str, str] | None = None) -> Page:
        return Page(self._http.get(path, params=query))

    def submit(self, form: Element, **typed: str) -> Page:
        hidden = form.having("input", "type", "hidden")
        fields = {one.attributes["name"]: one.attributes.get("value", "") for one in hidden}
        return Page(self._http.post(form.attributes["action"], data=fields | typed))
