// The upgrade in progress, or the last one.

const upgradeNotice = h("div", { className: "backup", hidden: true });
/** A completed upgrade is shown for this long, in milliseconds. */
const UPGRADE_SHOWN = 30 * 24 * 3600 * 1000;

const lineList = (lines) => (lines.length ? h("ul", {}, lines.map((line) => h("li", {}, line))) : "");

/** The cluster's own notice says what to do. This adds the progress of each group. */
function upgradeInProgress({ state, obstacles }) {
  return h("div", { className: `notice ${state === "failed" ? "failed" : "heed"}` }, lineList(obstacles));
}

function completedUpgrade({ last, single_node: isSingle }) {
  const wayBack = isSingle ? ["To go back, stop the server and run ", h("code", {}, "auberge upgrade --undo --data DIR"), ". It first shows what would be lost."]
    : [`To go back, restore the backup with ${last.from_release}. All changes since that backup would be lost.`];
  return h("div", { className: "notice" }, h("div", {},
    h("p", {}, h("strong", {}, `Upgraded from ${last.from_release} to ${last.to_release}: `), time(last.completed_at), "."),
    lineList(last.step_descriptions),
    last.backup_name ? h("p", {}, "The backup from before it is ", h("span", { className: "code" }, last.backup_name), ". ", wayBack) : h("p", {}, "No backup was recorded for it.")));
}

async function readUpgrade() {
  const upgrade = await call("GET", "cluster/upgrade");
  const isRecent = upgrade.state === "none" && upgrade.last && Date.now() - new Date(upgrade.last.completed_at) < UPGRADE_SHOWN;
  const hasProgress = ["migrating", "failed"].includes(upgrade.state) && upgrade.obstacles.length > 0;
  fill(upgradeNotice, JSON.stringify(upgrade), () => [hasProgress ? upgradeInProgress(upgrade) : isRecent ? completedUpgrade(upgrade) : ""]);
  upgradeNotice.hidden = !hasProgress && !isRecent;
}
