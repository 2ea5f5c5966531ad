// The panel at the foot of the page: a plan is drawn in the map and listed here, and starts when it is confirmed.

const panel = h("section", { className: "panel", hidden: true, tabIndex: -1 });
panel.setAttribute("aria-labelledby", "panel-title");
let planned = [];
let opener = null;

function openPanel(title, ...content) {
  if (panel.hidden) opener = document.activeElement;
  panel.replaceChildren(h("div", { className: "wrap" },
    h("div", { className: "row between" }, h("h2", { id: "panel-title" }, title), button("Close", closePanel, "second")), ...content));
  panel.hidden = false;
  panel.focus({ preventScroll: true });
}

function closePanel() {
  panel.hidden = true;
  planned = [];
  draw();
  opener?.focus();
}

panel.addEventListener("keydown", (event) => event.key === "Escape" && closePanel());

/** A step as a line: `reservations/0  n1 → n4`. */
const step = ({ group, leave, take, leader_only, reason }) =>
  h("li", {}, h("b", {}, group), h("span", { className: "route" }, leave.join(", ") || (leader_only ? ofGroup(group)?.leader ?? "no leader" : "new"), h("span", { "aria-label": "to" }, " → "), take.join(", ") || "removed"),
    h("span", { className: "soft" }, leader_only ? "leadership" : "replica", reason ? ` · ${reason}` : ""));

/** Shows a plan. `start` is called with `true` if the operator accepts the risks. */
function propose(title, { text, steps, risks = [], verb, danger = false, more = null }, start) {
  planned = steps;
  draw();
  const why = h("p", { className: "wrong", role: "alert" });
  const go = async () => { await start(risks.length > 0); closePanel(); };
  const accept = h("input", { type: "checkbox", onchange: () => { confirm.disabled = !accept.checked; } });
  const confirm = button(verb, doing(go, (message) => { why.textContent = message; }), danger || risks.length ? "danger" : "");
  confirm.disabled = risks.length > 0;
  openPanel(title,
    text && h("p", {}, text),
    more,
    steps.length > 0 && h("ol", { className: "plan plain" }, steps.map(step)),
    risks.length > 0 && h("div", { className: "notice heed" },
      h("p", {}, "These groups would be one failure away from an outage, or stop:"),
      h("ul", {}, risks.map((risk) => h("li", {}, `${risk.group}: ${risk.live} of ${count(risk.voters, "voter")} left, ${risk.needed} needed`))),
      h("label", { className: "check" }, accept, "Continue anyway")),
    why, h("div", { className: "row" }, confirm));
}

async function planNode(name, action, verb) {
  const plan = await call("POST", `cluster/nodes/${name}/${action}?dry_run=true`, {});
  const stays = plan.stays.length ? ` ${count(plan.stays.length, "replica stays", "replicas stay")} on it, because no other node can take ${plan.stays.length === 1 ? "it" : "them"}.` : "";
  const text = `${sentence(plan.detail)}${stays}`;
  const last = action === "decommission" ? " The node is removed permanently." : " Its leaders move to other nodes at once.";
  propose(`${verb} ${name}`, { text: text + last, steps: plan.plan, risks: plan.at_risk, verb, danger: action === "decommission" },
    (force) => call("POST", `cluster/nodes/${name}/${action}`, { force }));
}

/** Kills a node to try out a failure, where `auberge serve --nodes` runs the cluster. */
function planKill(node) {
  // The page of a node that is killed continues on another one.
  const other = cluster.answered_by === node.name && cluster.nodes.find((one) => one.state !== "down" && one.name !== node.name);
  const effect = node.unsafe_because ? sentence(node.unsafe_because) : "The other nodes elect new leaders and continue.";
  propose(`Kill ${node.name}`, {
    text: `Its process ends at once, as in a crash. ${effect}${other ? ` This page comes from ${node.name}, and continues on ${other.name}.` : ""}`,
    steps: [], verb: "Kill", danger: true,
  }, async () => {
    const killed = call("POST", `cluster/nodes/${node.name}/kill`);
    if (!other) return killed;
    // A node that kills itself does not answer.
    await killed.catch((error) => { if (error.status) throw error; });
    location.assign(`${location.protocol}//${location.hostname}:${other.address.split(":").pop()}/operate#token=${encodeURIComponent(JSON.stringify(session))}`);
  });
}

/** Each node's load before and after a plan. */
function loadTable(nodes) {
  const columns = [["CPU cores", (load) => load.cpu_cores.toFixed(2)], ["Replicas", (load) => load.replica_count], ["Leaders", (load) => load.leader_count]];
  return h("div", { className: "table", tabIndex: 0, role: "region", ariaLabel: "Load before and after" }, h("table", {},
    h("thead", {}, h("tr", {}, ["Node", ...columns.map(([name]) => name)].map((name) => h("th", { scope: "col" }, name)))),
    h("tbody", {}, nodes.map(({ node, before, after }) => h("tr", {}, h("th", { scope: "row" }, node),
      columns.map(([, figure]) => h("td", {}, `${figure(before)} → ${figure(after)}`)))))));
}

async function planRebalance() {
  const { plan, nodes } = await call("POST", "cluster/rebalance?dry_run=true", {});
  const more = loadTable(nodes);
  if (!plan.length) return openPanel("Rebalance", h("p", {}, "No move would make the nodes more even."), more);
  propose("Rebalance", { text: `${count(plan.length, "move")} will change the load as follows. All groups stay available.`, more, steps: plan, verb: "Start" },
    () => call("POST", "cluster/rebalance", {}));
}

/** The state of automatic balancing, its switch, and the pinned groups. */
function balancingControls({ state, detail, pinned }) {
  const change = (text, path, body) => mayManage() && button(text, doing(async () => {
    const status = await call("POST", path, body);
    cluster.balancing = status;
    draw();
  }), "second");
  return [
    h("span", { className: "soft small" }, `Automatic balancing is ${state}${detail ? `: ${detail}` : ""}.`,
      pinned.length > 0 && ` It keeps operators' moves of ${countGroups(pinned.join(", "))}.`),
    change(state === "off" ? "Turn balancing on" : "Turn balancing off", "cluster/balancing", { enabled: state === "off" }),
    ...pinned.map((group) => change(`Unpin ${group}`, `cluster/groups/${group}/unpin`)),
  ].filter(Boolean);
}

function planMove(group, from, to, leaderOnly) {
  const steps = [{ group: group.group, leave: [from], take: [to], leader_only: leaderOnly }];
  const text = leaderOnly
    ? `${to} becomes the leader. Requests wait for a few milliseconds.`
    : `${to} gets a copy of ${bytes(group.bytes)}, then ${from} deletes its own. The group stays available.`;
  propose(`Move ${group.group}`, { text, steps, verb: "Start" }, () =>
    call("POST", "cluster/moves", { group: group.group, to_node: to, from_node: leaderOnly ? undefined : from, leader_only: leaderOnly }));
}

/** What a replica is, and where it or its leadership can go. */
function openReplica(group, node) {
  const replica = group.replicas.find((one) => one.node === node);
  const leads = group.leader === node;
  const others = [...cluster.nodes].filter((other) => other.state === "up" && other.name !== node);
  const free = others.filter((other) => !group.replicas.some((one) => one.node === other.name));
  const facts = [["Role", leads ? "leader" : replica.role], ["Behind the leader", count(replica.lag, "entry", "entries")],
    ["On disk", bytes(replica.bytes)], ["Restarts", String(replica.restarts)]];
  const choices = [];
  if (mayManage() && cluster.nodes.length > 1) {
    if (!leads && group.leader && replica.role === "voter" && replica.up) choices.push(button(`Let ${node} lead`, () => planMove(group, group.leader, node, true)));
    for (const other of free) choices.push(button(`Move to ${other.name}`, () => planMove(group, node, other.name, false), "second"));
  }
  planned = [];
  openPanel(`${group.group} on ${node}`,
    h("dl", { className: "figures" }, facts.map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", { className: "num" }, value)))),
    h("div", { className: "row" }, choices),
    !free.length && cluster.nodes.length > 1 && h("p", { className: "soft small" }, "Every other node that is up has a replica of this group already, so the replica cannot move."));
}
