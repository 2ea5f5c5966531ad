// The page of one node or one group: its facts. The map, the moves and the plots show only what concerns it.

const subjectFacts = h("section", { className: "card details" });

const NODE_FACTS = (node) => [
  ["State", words(node.state)], ["Since", node.since && time(node.since)], ["Version", node.program_version], ["Address", node.address],
  ["Address for nodes", node.link_address], ["Zone", node.zone], ["Labels", node.labels.join(", ")], ["Replicas", String(node.replica_count)],
  ["Leads", count(cluster.groups.filter((group) => group.leader === node.name).length, "group")], ["Stored", bytes(node.bytes)],
  ["Free disk", node.disk_free_bytes !== undefined && bytes(node.disk_free_bytes)], ["Not connected to", node.unconnected.join(", ")],
  ["If it stops", node.state !== "down" && sentence(node.unsafe_because ?? node.quorum)],
];

const GROUP_FACTS = (group) => [
  ["State", group.state], ["Leader", group.leader ?? "none"], ["Term", String(group.term)], ["Voters up", `${group.voters_up} of ${group.voters}`],
  ["Replicas wanted", String(group.replicas_wanted)], ["Stored", bytes(group.bytes)], ["Calls", rate(group.calls_per_second)],
  ["Waiting in its outbox", String(group.outbox)], ["Parked", String(group.parked.length)], ["Quarantined", group.quarantined],
  ["Emails and payments", group.effects_held && "held back"],
  ["Last check", group.last_check ? time(group.last_check.at) : "none yet"],
  ["Its result", group.last_check && count(group.last_check.violations.length, "violation")],
  ["Next check", group.last_check && time(group.last_check.next_at)],
];

function drawSubject() {
  const node = cluster.nodes.find((one) => one.name === subject.node);
  const found = node ?? ofGroup(subject.group);
  fill(subjectFacts, JSON.stringify(found ?? null), () => !found ? [h("p", {}, "The cluster has nothing of this name.")] : [
    h("dl", { className: "figures" }, (node ? NODE_FACTS : GROUP_FACTS)(found).filter(([, value]) => value)
      .map(([name, value]) => h("div", {}, h("dt", {}, name), h("dd", { className: "num" }, value)))),
  ]);
}
