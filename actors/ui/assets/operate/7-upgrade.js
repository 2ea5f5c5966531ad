// The upgrade in progress, or the last one.

const upgradeNotice = h("div", { className: "backup", hidden: true });
/** A completed upgrade is shown for this long, in milliseconds. */
const UPGRADE_SHOWN = 30 * 24 * 3600 * 1000;
const upgradeStates = {
  setting_barriers: "Services are being paused. Do not restart a node yet.",
  waiting_for_restarts: "Services are paused until their nodes run the new program.",
  migrating: "Services are paused while the nodes migrate their data.",
  failed: "A migration has failed, and no data was changed.",
};

const lineList = (lines) => (lines.length ? h("ul", {}, lines.map((line) => h("li", {}, line))) : "");

function upgradeInProgress({ state, release, nodes_to_restart: nodes, obstacles }) {
  return h("div", { className: `notice ${state === "failed" ? "failed" : "heed"}` }, h("div", {},
    h("p", {}, h("strong", {}, `Upgrading to ${release}.`), " ", upgradeStates[state], state === "waiting_for_restarts" && ` Restart ${nodes.join(", ")}.`),
    state === "migrating" || state === "failed" ? lineList(obstacles) : ""));
}

function completedUpgrade({ last, single_node: isSingle }) {
  const wayBack = isSingle ? ["To go back, stop the server and run ", h("code", {}, "auberge upgrade --undo"), ". It first shows what would be lost."]
    : [`To go back, restore the backup with ${last.from_release}. All changes since that backup would be lost.`];
  return h("div", { className: "notice" }, h("div", {},
    h("p", {}, h("strong", {}, `Upgraded from ${last.from_release} to ${last.to_release}: `), time(last.completed_at), "."),
    lineList(last.steps),
    last.backup ? h("p", {}, "The backup from before it is ", h("span", { className: "code" }, last.backup), ". ", wayBack) : h("p", {}, "No backup was recorded for it.")));
}

async function readUpgrade() {
  const upgrade = await call("GET", "cluster/upgrade");
  const isRecent = upgrade.last && Date.now() - new Date(upgrade.last.completed_at) < UPGRADE_SHOWN;
  fill(upgradeNotice, JSON.stringify(upgrade), () => [upgrade.state !== "none" ? upgradeInProgress(upgrade) : isRecent ? completedUpgrade(upgrade) : ""]);
  upgradeNotice.hidden = upgrade.state === "none" && !isRecent;
}
