// Starts Scalar. Options: https://github.com/scalar/scalar/blob/main/documentation/configuration.md
"use strict";

// Scalar's validator would try `eval`, which the content security policy forbids. This must be set before Scalar runs.
globalThis.__zod_globalConfig = { jitless: true };

document.addEventListener("DOMContentLoaded", () => {
  Scalar.createApiReference("#viewer", {
    url: "/openapi.json",
    documentDownloadType: "direct",
    showOperationId: true,
    // The links of operations.rs rely on these anchors.
    generateOperationSlug: ({ operationId }) => operationId,
    // No forms that send requests: an access token does not belong in a page.
    hideClientButton: true,
    hideTestRequestButton: true,
    // These would use other hosts.
    withDefaultFonts: false,
    telemetry: false,
    agent: { disabled: true },
    mcp: { disabled: true },
    showDeveloperTools: "never",
  });

  // Scalar makes each card of example responses a landmark named by its statuses, which many operations share. The operation around
  // it is a landmark already. Cards are added as the page scrolls.
  new MutationObserver(() => {
    for (const card of document.querySelectorAll(".response-card[role=region]")) card.setAttribute("role", "group");
  }).observe(document.body, { childList: true, subtree: true });
});

// Scalar scrolls to a linked operation once, and draws the sections above it later. On a slow machine they push it out of the window.
// So it is kept at the top until the reader scrolls, clicks or types.
document.addEventListener("DOMContentLoaded", () => {
  let anchor = location.hash.slice(1);
  new ResizeObserver(() => {
    if (anchor) document.querySelector(`#viewer [id$="/${CSS.escape(anchor)}"]`)?.scrollIntoView({ behavior: "instant" });
  }).observe(document.getElementById("viewer"));
  for (const type of ["wheel", "pointerdown", "keydown"]) {
    addEventListener(type, () => (anchor = ""), { capture: true, passive: true });
  }
  // Scalar's menu and search, and the Back button, lead to a new anchor. Scrolling only replaces it in the address.
  globalThis.navigation?.addEventListener("navigate", ({ navigationType, destination }) => {
    if (navigationType !== "replace") anchor = new URL(destination.url).hash.slice(1);
  });
});
