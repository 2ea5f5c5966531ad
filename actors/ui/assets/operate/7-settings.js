// The settings of the cluster. What a change does is planned and drawn before it is made.

const settings = () => {
  const body = h("div");
  const details = h("details", { className: "list" }, h("summary", {}, h("h2", {}, "Settings")), body);
  const read = async () => body.replaceChildren(settingsForm(await call("GET", "cluster/settings"), read));
  details.addEventListener("toggle", () => details.open && read().catch((error) => body.replaceChildren(h("p", { className: "soft", role: "status" }, error.message))));
  return details;
};

const names = (text) => text.split(/[\s,]+/).filter(Boolean);

function settingsForm({ replace_after_seconds: replaceAfter, services }, again) {
  const fixed = !mayManage();
  const shown = Math.max(1, Math.round(replaceAfter / 60));
  const minutes = h("input", { id: "replace-after", type: "number", min: 1, max: 44_640, required: true, value: shown, disabled: fixed });
  const rows = services.map((one) => {
    const text = (value, what) => h("input", { value: value.join(", "), ariaLabel: `${one.service}: ${what}`, disabled: fixed, maxLength: 1000 });
    const replicas = h("select", { ariaLabel: `${one.service}: replicas`, disabled: fixed }, [1, 3, 5, 7].map((number) => h("option", { value: number, selected: number === one.replica_count }, String(number))));
    return { one, replicas, onlyOn: text(one.only_on, "only on nodes with one of these labels"), neverWith: text(one.never_with, "never beside these services") };
  });
  const changes = () => {
    const changed = rows.map(({ one, replicas, onlyOn, neverWith }) => {
      const update = { service: one.service };
      if (Number(replicas.value) !== one.replica_count) update.replica_count = Number(replicas.value);
      if (names(onlyOn.value).join() !== one.only_on.join()) update.only_on = names(onlyOn.value);
      if (names(neverWith.value).join() !== one.never_with.join()) update.never_with = names(neverWith.value);
      return update;
    });
    const update = { services: changed.filter((one) => Object.keys(one).length > 1) };
    if (minutes.valueAsNumber !== shown) update.replace_after_seconds = minutes.valueAsNumber * 60;
    return update;
  };
  return h("form", { className: "stack settings", onsubmit: (event) => { event.preventDefault(); doing(() => planSettings(changes(), again))({ currentTarget: event.submitter }); } },
    h("div", { className: "table", tabIndex: 0, role: "region", ariaLabel: "Service settings" }, h("table", {},
      h("thead", {}, h("tr", {}, ["Service", "Shards", "Replicas", "Only on nodes labelled", "Never beside"].map((heading) => h("th", { scope: "col" }, heading)))),
      h("tbody", {}, rows.map(({ one, replicas, onlyOn, neverWith }) => h("tr", {}, h("th", { scope: "row" }, one.service), [String(one.shards), replicas, onlyOn, neverWith].map((content) => h("td", {}, content))))))),
    h("p", {}, h("label", { htmlFor: "replace-after" }, "Replace the replicas of a node that is down after "), minutes, " minutes"),
    h("p", { className: "soft small" }, "The number of shards was fixed when the cluster was created."),
    !fixed && h("button", { className: "button compact" }, "Preview changes"));
}

async function planSettings(update, again) {
  const plan = await call("POST", "cluster/configure?dry_run=true", update);
  if (!plan.changes.length) return notify("The settings have these values already.");
  const broken = plan.violates_placement;
  propose("Change the settings", {
    steps: plan.plan, risks: plan.at_risk, verb: "Change",
    text: plan.plan.length ? "These moves follow, and the groups stay available." : "No replica moves.",
    more: h("div", { className: "stack" },
      h("ul", { className: "plain" }, plan.changes.map(({ setting, old_value, new_value }) => h("li", {}, h("b", {}, setting), h("span", { className: "route" }, ` ${old_value} → ${new_value}`)))),
      broken.length > 0 && h("p", { className: "notice heed" }, `No other node may take ${count(broken.length, "replica")}, which will be against the rules where they are: ${broken.map((one) => `${one.group} on ${one.node}`).join(", ")}.`)),
  }, async (force) => {
    await call("POST", "cluster/configure", { ...update, force });
    notify("The settings have been changed.");
    await again();
  });
}
