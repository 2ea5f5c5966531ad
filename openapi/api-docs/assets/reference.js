// Search results below the field while typing, and a button that copies code. The pages work without it.
"use strict";

const field = document.getElementById("find");
const found = document.getElementById("found");
let wait;

const close = () => { found.hidden = true; };

async function search() {
  const query = field.value.trim();
  if (!query) return close();
  const answer = await fetch(`/docs/search?q=${encodeURIComponent(query)}`);
  if (!answer.ok || field.value.trim() !== query) return;
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  found.replaceChildren(...page.getElementById("results").children);
  found.hidden = false;
}

field.addEventListener("input", () => {
  clearTimeout(wait);
  wait = setTimeout(search, 120);
});
found.addEventListener("click", (event) => event.target.closest("a") && close());
document.addEventListener("click", (event) => event.target.closest(".find") || close());
document.addEventListener("keydown", (event) => {
  const typing = event.target.matches("input, textarea");
  if (event.key === "/" && !typing && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    field.focus();
  } else if (event.key === "Escape") {
    close();
  } else if (["ArrowDown", "ArrowUp"].includes(event.key) && !found.hidden && event.target.closest(".find")) {
    event.preventDefault();
    const stops = [field, ...found.querySelectorAll("a")];
    const next = stops.indexOf(document.activeElement) + (event.key === "ArrowDown" ? 1 : -1);
    stops[Math.max(0, Math.min(next, stops.length - 1))].focus();
  }
});

// Browsers give access to the clipboard on secure origins only.
for (const block of navigator.clipboard ? document.querySelectorAll("pre") : []) {
  const button = document.createElement("button");
  button.className = "copy";
  button.textContent = "Copy";
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(block.querySelector("code").textContent);
    button.textContent = "Copied";
    setTimeout(() => { button.textContent = "Copy"; }, 1500);
  });
  block.append(button);
}
