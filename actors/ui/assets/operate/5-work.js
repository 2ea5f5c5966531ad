// Moves, and what waits for an operator.

const ended = (move) => ["done", "failed", "cancelled"].includes(move.phase);
const concerns = (move) => (subject.group ?? move.group) === move.group && (!subject.node || [...move.leave, ...move.take].includes(subject.node));
const moves = h("section", { hidden: true });
const parked = h("section", { hidden: true });

function drawMoves() {
  const shown = cluster.moves.filter(concerns).sort((a, b) => b.started_at.localeCompare(a.started_at)).slice(0, 12);
  moves.hidden = !shown.length;
  fill(moves, JSON.stringify(shown), () => [h("h2", {}, "Moves"), h("ul", { className: "entries cards plain" }, shown.map(moveEntry))]);
}

function moveEntry(move) {
  const tone = { done: "good", failed: "bad", cancelled: "heed" }[move.phase] ?? "";
  const left = move.seconds_left === undefined ? "" : ` · ${move.seconds_left} s left`;
  const progress = !ended(move) && !move.leader_only && move.bytes_total > 0;
  const label = `Progress of ${move.group}`;
  return h("li", {},
    h("div", {}, h("b", {}, move.group), " ", h("span", { className: "route" }, `${move.leave.join(", ") || (move.leader_only ? "leader" : "new")} → ${move.take.join(", ") || "removed"}`), " ", pill(words(move.phase), tone),
      h("small", { className: "soft" }, `${move.leader_only ? "leadership" : "replica"} · ${move.reason}${move.detail ? ` · ${move.detail}` : ""}`),
      progress && h("progress", { max: move.bytes_total, value: move.bytes_done, ariaLabel: label }),
      progress && h("small", { className: "num" }, `${bytes(move.bytes_done)} of ${bytes(move.bytes_total)}${left}`)),
    move.cancellable && mayManage() && h("button", { type: "button", className: "button compact danger", ariaLabel: `Cancel the move of ${move.group}`, onclick: doing(() => call("POST", `cluster/moves/${move.id}/cancel`)) }, "Cancel"));
}

function drawParked() {
  const rows = cluster.groups.filter(({ group }) => (subject.group ?? group) === group).flatMap((group) => group.parked.map((row) => ({ group: group.group, ...row })));
  parked.hidden = !rows.length;
  fill(parked, JSON.stringify([rows, mayManage()]), () => [
    h("h2", {}, "Parked events and effects"),
    h("p", { className: "soft" }, "They failed permanently: mails, calls to the bank, or events for other services. Retry them once the cause is fixed."),
    h("ul", { className: "entries plain" }, rows.map(({ group, row, why }) => h("li", {},
      h("div", {}, h("b", {}, group), ` row ${row}`, h("small", {}, why)),
      mayManage() && h("span", { className: "row" }, release(group, row, "retry", "Try again"), release(group, row, "skip", "Drop"))))),
  ]);
}

function release(group, row, action, text, then = refresh) {
  const run = async () => {
    if (action === "skip" && !window.confirm(`Drop row ${row} of ${group}? It will never be processed.`)) return;
    await call("POST", `cluster/groups/${group}/parked/${row}`, { action });
    notify(action === "retry" ? `Row ${row} of ${group} will be retried.` : `Row ${row} of ${group} is dropped.`);
    await then();
  };
  return h("button", { type: "button", className: `button compact ${action === "skip" ? "danger" : ""}`, ariaLabel: `${text} row ${row} of ${group}`, onclick: doing(run) }, text);
}

let isRecovering = false;

/** The button that starts nodes again, or says how to. */
function bringBack(nodes) {
  const names = new Intl.ListFormat("en").format(nodes);
  const steps = () => openPanel(`Bring ${names} back`, h("ol", { className: "steps" },
    h("li", {}, "Check that the machine runs and can be reached, and that its data disk is mounted. Do not empty its data directory."),
    h("li", {}, "Start the node there: ", h("code", {}, "systemctl start auberge"), ". If it stops again, ", h("code", {}, "journalctl -u auberge"), " says why."),
    h("li", {}, "Wait a few seconds. The groups elect leaders by themselves, and this page shows it.")));
  const mayStart = cluster.can_kill_nodes && (mayManage() || may("cluster:recover"));
  return mayStart ? button(`Start ${names}`, doing(() => startNodes(nodes))) : button(`How to bring ${names} back`, steps);
}

/** What is lost, and the next step. Groups are recovered in the order of the API: the directory first. */
function outage({ groups, missing_nodes: missing, any_of: enough, working, not_working: stopped }) {
  const next = groups.find((group) => group.recover_on);
  const recover = () => propose(`Recover ${next.group}`, {
    text: `The replica on ${next.recover_on} becomes the only one, and the group grows again from there. Data that only the other replicas have is lost permanently. Only do this if the missing nodes will never start again with their disks.`,
    steps: [], verb: "Recover and accept the loss", danger: true,
  }, async () => {
    await call("POST", `cluster/groups/${next.group}/recover`, { on: next.recover_on, accept_data_loss: true });
    await refresh();
  });
  const names = new Intl.ListFormat("en", { type: enough.length ? "disjunction" : "conjunction" }).format(enough.length ? enough : missing);
  const mayAct = mayManage() || may("cluster:recover");
  // The step that loses nothing comes first, and the one that can lose data is folded away.
  return h("div", { className: "notice failed outage" },
    h("div", {},
      h("p", {}, h("strong", {}, stopped.length ? `Not working: ${stopped.join(", ")}.` : "Groups have no majority."), working.length ? ` Working: ${working.join(", ")}.` : ""),
      names && h("p", {}, `Start ${names} with ${enough.length || missing.length === 1 ? "its disk" : "their disks"}, and nothing is lost.`)),
    names && bringBack(missing),
    next && mayAct && h("details", { open: isRecovering, ontoggle: (event) => { isRecovering = event.target.open; } },
      h("summary", {}, "If their disks are lost for good"),
      h("p", {}, "Recover each group from its last replica. Changes that only the lost nodes had are gone. If the last good backup is newer than that replica, restore it instead."),
      button(`Recover ${next.group} …`, recover, "danger")));
}
