// The tape chart: proposes moves by pointer or keyboard, and follows changes. A proposal changes nothing: it opens the page that shows
// its price. Without this script, the page of each booking has the same links.
(() => {
  "use strict";
  const chart = document.querySelector("[data-chart]");
  if (!chart) return;
  const POLL_MILLIS = 2000;
  const EDGE_PIXELS = 14;
  const [desk, today] = [chart.dataset.chart, Number(chart.dataset.today)];
  const date = (night) => new Date(Date.parse(chart.dataset.first) + night * 86_400_000).toISOString().slice(0, 10);
  const table = () => chart.querySelector("table");
  const headings = () => [...table().tHead.rows[0].cells].slice(1);
  const ghost = Object.assign(document.createElement("div"), { className: "ghost", hidden: true });
  chart.append(ghost);

  // The proposal: `bar` is absent for a new stay. `row`, `from` and `until` begin as `start` has them.
  let plan = null;
  const begin = (start, bar) => ({ ...start, start, bar });
  const ofBar = (bar) => begin({ row: bar.closest("tr"), from: Number(bar.dataset.from), until: Number(bar.dataset.until) }, bar);
  const isChanged = () => plan && (!plan.bar || ["row", "from", "until"].some((name) => plan[name] !== plan.start[name]));
  const canMove = (bar) => bar && !bar.matches(".departed, .option");
  const shift = (nights) => {
    // Guests who have arrived keep their first night.
    if (plan.bar.classList.contains("in-house")) return;
    const from = nights === 0 ? plan.start.from : Math.max(today, plan.start.from + nights);
    [plan.from, plan.until] = [from, from + plan.until - plan.from];
  };

  function draw() {
    ghost.hidden = !isChanged();
    if (ghost.hidden) return;
    const days = headings();
    const [first, last] = [plan.from, plan.until - 1].map((night) => days[Math.min(Math.max(night, 0), days.length - 1)].getBoundingClientRect());
    const [row, frame] = [plan.row, table()].map((element) => element.getBoundingClientRect());
    Object.assign(ghost.style, { left: `${first.left - frame.left}px`, top: `${row.top - frame.top}px`, width: `${last.right - first.left}px`, height: `${row.height}px` });
  }

  function cancel() {
    plan = null;
    draw();
  }

  function propose() {
    const { bar, row, from, until, start } = plan;
    const query = new URLSearchParams();
    if (row.dataset.room && (!bar || row !== start.row)) query.set("room", row.dataset.room);
    const hasDates = !bar || from !== start.from || until !== start.until;
    // A bar is only a part of a stay that moves between rooms.
    const parts = bar ? [...chart.querySelectorAll("a.stay")].filter((other) => other.href === bar.href && other.dataset.stayNumber === bar.dataset.stayNumber) : [];
    const [first, last] = [Math.min(...parts.map((part) => Number(part.dataset.from))), Math.max(...parts.map((part) => Number(part.dataset.until)))];
    if (!bar || from !== start.from) query.set("check_in", date(bar ? first + from - start.from : from));
    if (!bar || until !== start.until) query.set("check_out", date(bar ? last + until - start.until : until));
    if (bar) {
      query.set("stay", bar.dataset.stayNumber);
      query.set("back", `${chart.dataset.first}_${headings().length}`);
      if (!hasDates) query.set("from", date(from));
    }
    cancel();
    location.assign(`${bar ? `${bar.href}/${hasDates ? "change" : "move"}` : `${desk}/new`}?${query}`);
  }

  let drag = null;
  let hasDragged = false;
  const nightAt = (x) => {
    const days = headings();
    const { left, width } = days[0].getBoundingClientRect();
    return Math.min(Math.max(Math.floor((x - left) / width), 0), days.length - 1);
  };
  chart.addEventListener("pointerdown", (event) => {
    const [cell, bar] = [event.target.closest("tr[data-room] td"), event.target.closest("a.stay")];
    hasDragged = false;
    // A finger scrolls the chart.
    if (!cell || event.button !== 0 || event.pointerType === "touch") return;
    const night = nightAt(event.clientX);
    if (canMove(bar)) {
      plan = ofBar(bar);
      const isAtEnd = bar.getBoundingClientRect().right - event.clientX < EDGE_PIXELS && plan.until <= headings().length;
      drag = { night, mode: isAtEnd ? "extend" : "move" };
    } else if (!cell.firstElementChild && night >= today) {
      plan = begin({ row: cell.parentElement, from: night, until: night + 1 });
      drag = { night, mode: "create" };
      draw();
    }
  });
  document.addEventListener("pointermove", (event) => {
    if (!drag || !plan) return;
    const night = nightAt(event.clientX);
    if (drag.mode === "move") {
      const row = document.elementFromPoint(event.clientX, event.clientY)?.closest("tr[data-room]");
      if (row?.dataset.room || row === plan.start.row) plan.row = row;
      shift(night - drag.night);
    } else if (drag.mode === "extend") {
      plan.until = Math.max(plan.from, night) + 1;
    } else {
      [plan.from, plan.until] = [Math.max(today, Math.min(night, drag.night)), Math.max(night, drag.night) + 1];
    }
    draw();
  });
  document.addEventListener("pointerup", () => {
    if (!drag) return;
    drag = null;
    hasDragged = isChanged();
    if (hasDragged) propose(); else cancel();
  });
  chart.addEventListener("click", (event) => { if (hasDragged && event.detail > 0) event.preventDefault(); });

  document.addEventListener("keydown", (event) => { if (event.key === "Escape") cancel(); });
  chart.addEventListener("focusout", () => { if (!drag) cancel(); });
  chart.addEventListener("keydown", (event) => {
    const bar = event.target.closest("a.stay");
    if (!canMove(bar) || event.altKey || event.ctrlKey || event.metaKey) return;
    if (event.key === "Enter" && isChanged()) {
      event.preventDefault();
      return propose();
    }
    const [nights, rows] = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key] ?? [];
    if (nights === undefined) return;
    event.preventDefault();
    plan ??= ofBar(bar);
    const all = [...chart.querySelectorAll("tr[data-room]")].filter((row) => row.dataset.room || row === plan.start.row);
    plan.row = all[all.indexOf(plan.row) + rows] ?? plan.row;
    if (event.shiftKey) plan.until = Math.max(plan.from + 1, plan.until + nights);
    else shift(plan.from - plan.start.from + nights);
    plan.row.scrollIntoView({ block: "nearest" });
    draw();
    document.getElementById("chart-status").textContent = `${plan.row.closest("table").rows[0].cells[0].textContent} ${plan.row.cells[0].textContent}, ${date(plan.from)} – ${date(plan.until)}`;
  });

  async function follow() {
    if (document.hidden || plan) return;
    const answer = await fetch(`${desk}/chart/revision`, { redirect: "manual" });
    if (!answer.ok || (await answer.text()) === table().dataset.revision) return;
    const page = await (await fetch(`${desk}/chart?from=${chart.dataset.first}&days=${headings().length}`)).text();
    const fresh = new DOMParser().parseFromString(page, "text/html").querySelector("[data-chart] table");
    if (!fresh || plan) return;
    const focused = chart.contains(document.activeElement) && document.activeElement.getAttribute("href");
    table().replaceWith(fresh);
    if (focused) [...fresh.querySelectorAll("a")].find((link) => link.getAttribute("href") === focused)?.focus({ preventScroll: true });
  }
  // After a failure, the next round tries again.
  const next = () => setTimeout(() => follow().catch(() => {}).then(next), POLL_MILLIS);
  next();
})();
