// Backups: the state of the scheduled ones, and archives of all groups on the disks of the nodes.

const lastBackup = h("div", { className: "backup" });
/** More than this is lost in a restore, in seconds. */
const BACKUP_AGE_MAX = 60;

function drawLastBackup() {
  const { backup } = cluster;
  const age = backup?.age_seconds;
  const ago = age < 120 ? `${age} s` : age < 7200 ? `${Math.round(age / 60)} min` : `${Math.round(age / 3600)} h`;
  const tone = age === undefined || age > BACKUP_AGE_MAX ? "failed" : backup.off_site && !isInTrouble() ? "" : "heed";
  fill(lastBackup, JSON.stringify([backup, tone]), () => [
    h("div", { className: `notice ${tone}` },
      h("p", {}, h("strong", {}, age === undefined ? "No good backup is known." : `Last good backup: ${ago} ago.`), " ",
        !backup ? "Backups are turned off, or no node has reported one." : backup.off_site ? `It is in ${backup.target}.` : `It is on ${backup.node} only, and would be lost with that machine.`,
        backup?.drilled_at && h("span", {}, " Last drill passed: ", time(backup.drilled_at), ".")),
      h("a", { href: "/operate/settings/backups" }, backup && !backup.off_site ? "Set an off-site target" : "Backup settings")),
    backup?.lost_from ? h("p", { className: "notice heed" }, h("span", {}, "This site was restored. Changes from ", time(backup.lost_from), " to ", time(backup.lost_until),
      " were lost. "), subject.node || subject.group ? "" : button("Show their card payments", showAffectedGuests, "second")) : "",
  ]);
}

const backups = h("div");
const backupStates = { creating: ["being created", "heed"], created: ["complete", ""], verifying: ["being verified", "heed"], verified: ["verified", "good"], damaged: ["damaged", "bad"], failed: ["failed", "bad"] };
let readingBackups = null;

async function readBackups() {
  clearTimeout(readingBackups);
  const { items } = await call("GET", "cluster/backups");
  const create = async () => { await call("POST", "cluster/backups"); await readBackups(); };
  fill(backups, JSON.stringify([items, mayManage()]), () => [
    mayManage() ? h("p", {}, button("Create a backup", doing(create))) : "",
    items.length ? h("ul", { className: "entries plain" }, items.map(backupEntry)) : h("p", { className: "soft" }, "No node has a backup."),
  ]);
  if (items.some((one) => ["creating", "verifying"].includes(one.state))) readingBackups = setTimeout(() => readBackups().catch(() => {}), 1_000);
}

function backupEntry(backup) {
  const { id, node, created_at: at, state, error } = backup;
  const [text, tone] = backupStates[state];
  const complete = !["creating", "failed"].includes(state);
  const action = (name, run, more) => h("button", { type: "button", className: `button compact ${more}`, ariaLabel: `${name} the backup ${id}`, onclick: doing(run) }, name);
  return h("li", {},
    h("div", {}, time(at), " ", pill(text, tone), h("small", { className: "soft" }, `${bytes(backup.bytes)} on ${node} · ${id}`), error && h("small", { className: "wrong" }, sentence(error))),
    mayManage() && state !== "creating" && h("span", { className: "row" },
      complete && state !== "verifying" && action("Verify", async () => { await call("POST", `cluster/backups/${id}/verify`); await readBackups(); }, "second"),
      complete && action("Download", () => download(backup), "second"),
      action("Delete", async () => {
        if (complete && !window.confirm(`Delete the backup of ${new Date(at).toLocaleString()}?`)) return;
        await call("DELETE", `cluster/backups/${id}`);
        await readBackups();
      }, "danger")));
}

/** Saves an archive. A link cannot send the operator's token. The browser keeps large ones on its disk meanwhile. */
async function download({ id, bytes: total }) {
  await signIn();
  const response = await fetch(`/v1/cluster/backups/${id}/archive`, { headers: { authorization: `Bearer ${session.token}` }, credentials: "omit" });
  if (!response.ok) throw new Refused(response.status, await response.json().catch(() => null));
  const progress = h("progress", { max: total, value: 0, ariaLabel: `Download of ${id}` });
  notices.replaceChildren(h("div", { className: "notice" }, h("p", {}, `${id} is being downloaded.`), progress));
  const type = "application/octet-stream";
  let archive = new Blob([], { type });
  const reader = response.body.getReader();
  try {
    for (;;) {
      const { value, done } = await reader.read();
      if (done) break;
      archive = new Blob([archive, value], { type });
      progress.value = archive.size;
    }
  } catch {
    throw new Refused(0, { detail: "The download was interrupted. Please try again." });
  }
  const link = h("a", { href: URL.createObjectURL(archive), download: `${id}.backup` });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
  notify(`${id} is downloaded. It can only be opened with the cluster key.`);
}

const backupList = () => {
  const details = h("details", { className: "list" }, h("summary", {}, h("h2", {}, "Archives")),
    h("p", { className: "soft" }, "An archive of all data at one point in time, encrypted with the cluster key. It does not contain the key: keep copies of ", h("code", {}, "cluster.key"), " and of the archives on other machines."),
    backups);
  details.addEventListener("toggle", () => details.open && readBackups().catch((error) => notify(error.message, "failed")));
  return details;
};
