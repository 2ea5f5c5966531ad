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
