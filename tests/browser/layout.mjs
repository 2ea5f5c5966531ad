// Finds text that is clipped, that overlaps other text, or that is broken within a word. Runs in the page.
//
// Three things are no faults: text that can be scrolled to, an ellipsis whose whole text is in a `title` or one click away, and a
// break in an address or a code.
export async function layoutFaults() {
  // Parts that are drawn only when they are scrolled to have an estimated size until then.
  const drawn = new CSSStyleSheet();
  drawn.replaceSync("* { content-visibility: visible !important; }");
  document.adoptedStyleSheets.push(drawn);
  await document.fonts.ready;
  const SLACK = 1.5, faults = new Set(), layers = new Map(), range = document.createRange();
  const quote = (node) => `“${(node.data ?? node.value).trim().replace(/\s+/g, " ").slice(0, 50)}”`;
  const place = (element) => `${element.localName} in .${element.closest("[class]:not([class=''])")?.classList[0] ?? ""}`;
  const isPainted = (style) => style.backgroundColor !== "rgba(0, 0, 0, 0)";
  const scrolls = (overflow) => overflow === "auto" || overflow === "scroll";
  const linesOf = (node, start = 0, end = node.length) => {
    range.setStart(node, start);
    range.setEnd(node, end);
    // Fonts have space above and below their letters, which neighbours may share.
    return [...range.getClientRects()].filter(({ width }) => width > 1)
      .map(({ left, right, top, bottom, height }) => ({ left, right, top: top + height / 4, bottom: bottom - height / 4, node }));
  };

  // The visible parts of a text, and the box that they scroll or float with. Nothing for a text that only screen readers get.
  function shown(node) {
    let lines = linesOf(node), fault, layer, isFloating = false;
    for (let element = node.parentElement; element && !layer; element = element.parentElement) {
      const style = getComputedStyle(element), box = element.getBoundingClientRect();
      if (style.display === "contents" || (isFloating && style.position === "static")) continue;
      isFloating = style.position === "absolute";
      const isAway = box.bottom + scrollY <= 0 || box.right + scrollX <= 0;
      if ((isFloating && (isAway || box.width <= 1)) || (style.overflowY === "hidden" && style.display !== "inline" && element.clientHeight <= 1)) return {};
      const isShortened = (style.textOverflow === "ellipsis" || style.webkitLineClamp !== "none")
        && node.parentElement.closest("[title], a[href], summary");
      for (const [overflow, from, to] of [[style.overflowX, "left", "right"], [style.overflowY, "top", "bottom"]]) {
        if (scrolls(overflow) || lines.every((line) => line[from] > box[from] - SLACK && line[to] < box[to] + SLACK)) continue;
        if (overflow !== "visible") {
          if (!isShortened) fault ??= "is clipped";
          lines = lines.map((line) => ({ ...line, [from]: Math.max(line[from], box[from]), [to]: Math.min(line[to], box[to]) }))
            .filter((line) => line[from] < line[to]);
        } else if (from === "left" && (isPainted(style) || !element.parentElement)) fault ??= "leaves its box";
      }
      if (scrolls(style.overflowX) || scrolls(style.overflowY) || ["fixed", "sticky"].includes(style.position) || (isFloating && isPainted(style))) layer = element;
    }
    return { lines, fault, layer };
  }

  const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    const node = texts.currentNode, element = node.parentElement;
    if (!node.data.trim() || element.matches("details:not([open])")) continue;
    if (!element.checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    const { lines = [], fault, layer } = shown(node);
    if (fault) faults.add(`${quote(node)} ${fault} (${place(element)})`);
    if (!layers.has(layer)) layers.set(layer, []);
    layers.get(layer).push(...lines);
    if (lines.length < 2 || element.closest("code, pre, .code, .copyable")) continue;
    const prose = node.data.replace(/\S*(@|_|:\/\/)\S*/g, (address) => " ".repeat(address.length));
    for (const { 0: word, index } of prose.matchAll(/(?<!\u00ad)\p{Script=Latin}{2,}|\d[\d.,]*\d/gu)) {
      const parts = linesOf(node, index, index + word.length);
      if (parts.some(({ top }) => top > parts[0].bottom)) faults.add(`“${word}” is broken (${place(element)})`);
    }
  }
  for (const lines of layers.values()) {
    lines.sort((one, other) => one.top - other.top);
    for (const [index, one] of lines.entries()) {
      for (let next = index + 1; lines[next]?.top < one.bottom - SLACK; next++) {
        const other = lines[next], shared = Math.min(one.right, other.right) - Math.max(one.left, other.left);
        if (other.node !== one.node && shared > SLACK) faults.add(`${quote(one.node)} overlaps ${quote(other.node)} (${place(one.node.parentElement)})`);
      }
    }
  }
  // A long text scrolls in its field, but a part of a number is another number.
  for (const field of document.querySelectorAll("input[type=number], input[inputmode=decimal]")) {
    if (field.checkVisibility() && field.scrollWidth > field.clientWidth + SLACK) faults.add(`${quote(field)} is clipped (${place(field)})`);
  }
  document.adoptedStyleSheets.pop();
  return [...faults];
}
