// The tape chart: moves, extends, swaps and creates stays by pointer, finger or keyboard, and follows changes. The dialog shows the
// forms of the pages that do the same without this script.
(() => {
  "use strict";
  const chart = document.querySelector("[data-chart]");
  if (!chart) return;
  const POLL_MILLIS = 2000;
  // A finger that rests this long, within this distance, drags. Otherwise it scrolls.
  const [HOLD_MILLIS, HOLD_PIXELS] = [300, 10];
  const GRIP_PIXELS = { mouse: 14, finger: 28 };
  // A drag this near to an edge scrolls the chart.
  const SCROLL_PIXELS = 24;
  const [dialog, result] = [dialogs.frame, document.getElementById("chart-result")];
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);
  const desk = chart.dataset.chart;
  let today = Number(chart.dataset.today);
  const date = (night) => new Date(Date.parse(chart.dataset.first) + night * 86_400_000).toISOString().slice(0, 10);
  const table = () => chart.querySelector("table");
  const headings = () => [...table().tHead.rows[0].cells].slice(1);
  const ghost = make("div", { className: "ghost", hidden: true });
  chart.append(ghost);

  // The proposal: `bar` is absent for a new stay. `row`, `from` and `until` begin as `start` has them.
  let plan = null;
  const begin = (start, bar) => ({ ...start, start, bar });
  const ofBar = (bar) => begin({ row: bar.closest("tr"), from: Number(bar.dataset.from), until: Number(bar.dataset.until) }, bar);
  const isChanged = () => plan && (!plan.bar || ["row", "from", "until"].some((name) => plan[name] !== plan.start[name]));
  const hasMovedOn = (bar) => Number(bar.dataset.until) <= today && partsOf(bar).some((part) => part.dataset.from === bar.dataset.until);
  const canMove = (bar) => bar && !bar.matches(".departed, .option") && !hasMovedOn(bar);
  const shift = (nights) => {
    // Guests who have arrived keep their first night.
    if (plan.bar.classList.contains("in-house")) return;
    const from = nights === 0 ? plan.start.from : Math.max(today, plan.start.from + nights);
    [plan.from, plan.until] = [from, from + plan.until - plan.from];
  };

  // A stay that moves between rooms has several bars.
  const partsOf = (bar) => [...chart.querySelectorAll(`a.stay[href="${bar.pathname}"][data-stay-number="${bar.dataset.stayNumber}"]`)];

  function isTaken({ row, from, until, bar }) {
    let end = 0;
    return Boolean(row.dataset.room) && [...row.cells].slice(1).some((cell) => {
      end += cell.colSpan;
      return cell.firstElementChild && !cell.contains(bar ?? null) && end > Math.max(from, today) && end - cell.colSpan < until;
    });
  }

  function draw() {
    ghost.hidden = !plan || !(isChanged() || drag?.isFinger);
    plan?.bar?.classList.toggle("lifted", !ghost.hidden);
    if (ghost.hidden) return;
    ghost.classList.toggle("taken", isTaken(plan));
    const days = headings();
    const [first, last] = [plan.from, plan.until - 1].map((night) => days[Math.min(Math.max(night, 0), days.length - 1)].getBoundingClientRect());
    const [row, frame] = [plan.row, table()].map((element) => element.getBoundingClientRect());
    Object.assign(ghost.style, { left: `${first.left - frame.left}px`, top: `${row.top - frame.top}px`, width: `${last.right - first.left}px`, height: `${row.height}px` });
  }

  function cancel() {
    plan?.bar?.classList.remove("lifted");
    clearTimeout(press?.timer);
    plan = drag = press = null;
    draw();
  }

  const isBusy = () => chart.ariaBusy === "true";
  const notice = (tone, textContent) => { const box = make("div", { className: `notice ${tone}` }); box.append(make("p", { textContent })); return box; };
  const { parse } = dialogs;
  async function read(address, body) {
    const answer = await fetch(address, body && { method: "POST", body: new URLSearchParams(body) });
    return [answer, await parse(answer)];
  }

  // Opens or posts a form. The answer is a form for the dialog, or a redirect after a change, for which this returns true.
  async function ask(address, body) {
    if (isBusy()) return false;
    chart.ariaBusy = "true";
    result.replaceChildren();
    try {
      const [answer, page] = await read(address, body);
      const path = new URL(answer.url).pathname;
      if (!answer.redirected) {
        showForm(page);
      } else if (/\/bookings\/[^/]+$/.test(path)) {
        dialog.close();
        cancel();
        await update();
        if (!document.activeElement.matches(`a.stay[href="${path}"]`)) chart.querySelector(`a.stay[href="${path}"]`)?.focus({ preventScroll: true });
        report(page.querySelector("main .notice[role=status]"));
        document.body.dispatchEvent(new CustomEvent("chart-changed"));
        return true;
      } else {
        // The card form, or the sign-in.
        location.assign(path.startsWith(desk) || answer.url.includes("again=") ? answer.url : location.href);
      }
    } catch {
      if (dialog.open) dialogs.fail(dialog, result.dataset.failed); else { cancel(); report(notice("failed", result.dataset.failed)); }
    } finally {
      chart.ariaBusy = null;
    }
    return false;
  }

  function showForm(page) {
    if (!page.querySelector("main [name=once]")) throw new Error("the page has no form");
    dialogs.showPage(page, (address, form, button) => ask(address, form && new FormData(form, button)));
    // The drag has filled in the form.
    if (!dialog.querySelector("[autofocus]")) dialog.querySelector("form .button:not(.second, .quiet)")?.focus();
    document.dispatchEvent(new CustomEvent("chart-form-shown"));
  }
  dialog.addEventListener("close", cancel);

  function report(box) {
    if (!box) return;
    const next = chart.contains(document.activeElement) ? document.activeElement : chart;
    box.append(make("button", { className: "button small quiet", textContent: result.dataset.close, onclick: () => { box.remove(); (next.isConnected ? next : chart).focus({ preventScroll: true }); } }));
    result.replaceChildren(box);
    announce(box, next);
  }

  async function move({ bar, row, from, start }, link) {
    const post = ({ dataset: { version } }, fields) => ask(`${bar.href}/move`, { ...link, csrf: chart.dataset.csrf, version, from: date(Math.max(from, today)), ...fields });
    if (!(await post(bar, { room: row.dataset.room, dropped: 1 })) || !start.row.dataset.room) return;
    // With its version, so that no later change is undone.
    const moved = partsOf(bar).at(-1);
    const undo = async () => {
      moved.focus({ preventScroll: true });
      if ((await post(moved, { room: start.row.dataset.room })) && bar.matches(".expected:not(.locked)")) await post(partsOf(bar)[0], { unlock: 1 });
    };
    result.querySelector("button")?.before(make("button", { className: "button small second", textContent: result.dataset.undo, onclick: undo }));
  }

  async function propose() {
    const { bar, row, from, until, start } = plan;
    const [room, overlaps] = [row.dataset.room, isTaken(plan)];
    if (!bar) return ask(`${desk}/new?${new URLSearchParams({ room, check_in: date(from), check_out: date(until) })}`);
    const link = { stay: bar.dataset.stayNumber };
    if (from === start.from && until === start.until) return move(plan, link);
    const [query, parts] = [new URLSearchParams(link), partsOf(bar)];
    const [first, last] = [Math.min(...parts.map((part) => Number(part.dataset.from))), Math.max(...parts.map((part) => Number(part.dataset.until)))];
    if (from !== start.from) query.set("check_in", date(first + from - start.from));
    if (until !== start.until) query.set("check_out", date(last + until - start.until));
    if (room && !overlaps && (row !== start.row || (from !== start.from && parts.length === 1))) query.set("room", room);
    await ask(`${bar.href}/change?${query}`);
    if (overlaps && dialog.open) dialog.lastElementChild.prepend(notice("heed", result.dataset.overlap));
  }

  // `press` is a finger that may still turn out to tap or to scroll.
  let [drag, press, hasDragged] = [null, null, false];
  const nightAt = (x) => {
    const days = headings();
    const { left, width } = days[0].getBoundingClientRect();
    return Math.min(Math.max(Math.floor((x - left) / width), 0), days.length - 1);
  };
  function pickUp({ target, clientX: x, clientY: y, pointerType }) {
    const [cell, bar, night, isFinger] = [target.closest("td"), target.closest("a.stay"), nightAt(x), pointerType !== "mouse"];
    cancel();
    if (canMove(bar)) {
      plan = ofBar(bar);
      const { right, width } = bar.getBoundingClientRect();
      const isAtEnd = right - x < Math.min(GRIP_PIXELS[isFinger ? "finger" : "mouse"], width * 0.4) && plan.until <= headings().length;
      drag = { mode: isAtEnd ? "extend" : "move" };
    } else if (!cell.firstElementChild && night >= today) {
      plan = begin({ row: cell.parentElement, from: night, until: night + 1 });
      drag = { mode: "create" };
    } else return;
    Object.assign(drag, { night, x, y, isFinger, origin: { x: x + chart.scrollLeft, y } });
    draw();
    scrollAlong(drag);
  }
  function track() {
    const night = nightAt(drag.x);
    if (drag.mode === "move") {
      const row = document.elementFromPoint(drag.x, drag.y)?.closest("tr[data-room]");
      if (row?.dataset.room || row === plan.start.row) plan.row = row;
      // By distance, so that an unsteady move to another room keeps its dates.
      shift(Math.round((drag.x + chart.scrollLeft - drag.origin.x) / headings()[0].getBoundingClientRect().width));
    } else if (drag.mode === "extend") {
      plan.until = Math.max(plan.from, night) + 1;
    } else {
      const wanted = { ...plan, from: Math.max(today, Math.min(night, drag.night)), until: Math.max(night, drag.night) + 1 };
      if (!isTaken(wanted)) plan = wanted;
    }
    draw();
  }
  function scrollAlong(own) {
    if (drag !== own) return;
    requestAnimationFrame(() => scrollAlong(own));
    if (!drag.hasMoved) return;
    const [frame, corner] = [chart, table().rows[0].cells[0]].map((element) => element.getBoundingClientRect());
    const step = (at, low, high) => (Math.min(at - low, 0) + Math.max(at - high + SCROLL_PIXELS, 0)) / 3;
    const [left, top] = [step(drag.x, corner.right, frame.right), drag.mode === "move" ? step(drag.y, corner.bottom, Math.min(frame.bottom, innerHeight)) : 0];
    if (left || top) { chart.scrollBy(left, top); track(); }
  }
  chart.addEventListener("pointerdown", (event) => {
    hasDragged = false;
    if (!event.target.closest("tr[data-room] td") || event.button !== 0 || !event.isPrimary || isBusy()) return;
    if (event.pointerType === "mouse") pickUp(event); else press = { event, timer: setTimeout(pickUp, HOLD_MILLIS, event) };
  });
  document.addEventListener("pointermove", ({ clientX: x, clientY: y, isPrimary }) => {
    if (press && Math.hypot(x - press.event.clientX, y - press.event.clientY) > HOLD_PIXELS) cancel();
    if (!drag || !isPrimary) return;
    // A click that slips over the border of a row moves nobody.
    drag.hasMoved ||= Math.hypot(x + chart.scrollLeft - drag.origin.x, y - drag.origin.y) > HOLD_PIXELS;
    Object.assign(drag, { x, y });
    if (drag.hasMoved) track();
  });
  document.addEventListener("pointerup", ({ isPrimary }) => {
    if (press) pickUp(press.event);
    if (!drag || !isPrimary) return;
    hasDragged = drag.hasMoved;
    drag = null;
    if (isChanged()) propose(); else cancel();
  });
  document.addEventListener("pointercancel", () => { if (drag || press) cancel(); });
  for (const name of ["touchmove", "contextmenu"]) chart.addEventListener(name, (event) => { if (drag?.isFinger && event.cancelable) event.preventDefault(); }, { passive: false });
  chart.addEventListener("click", (event) => {
    if (hasDragged && event.detail > 0) { event.preventDefault(); event.stopPropagation(); }
    const door = event.target.closest("tr[data-room] th a");
    if (door && !event.ctrlKey && !event.metaKey && !event.shiftKey) { event.preventDefault(); ask(`${door.href}&check_in=${date(Math.max(today, 0))}`); }
  });

  // Escape ends only the proposal, and leaves the booking's panel open.
  document.addEventListener("keydown", (event) => { if (event.key === "Escape" && (plan || dialog.open)) { event.stopPropagation(); cancel(); } }, true);
  chart.addEventListener("focusout", () => { if (!drag && !press && !isBusy()) cancel(); });
  chart.addEventListener("keydown", (event) => {
    const bar = event.target.closest("a.stay");
    if (!canMove(bar) || isBusy() || event.altKey || event.ctrlKey || event.metaKey) return;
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

  // A room type's rows without a room: unassigned stays, options and blocks.
  const LANES = 'tr:not(.kind, [data-room]), tr[data-room=""]';
  function replaceRows(fresh) {
    for (const part of fresh.tBodies) {
      const group = table().querySelector(`[data-room-type="${part.dataset.roomType}"]`);
      if (!group) continue;
      if ("hasLanes" in part.dataset) {
        group.querySelectorAll(LANES).forEach((row) => row.remove());
        group.append(...part.querySelectorAll(LANES));
      }
      for (const row of [...part.rows]) group.querySelector(row.dataset.room ? `[data-room="${row.dataset.room}"]` : ".kind")?.replaceWith(row);
    }
    table().dataset.revision = fresh.dataset.revision;
  }

  async function readChanges() {
    const dates = `from=${chart.dataset.first}&days=${headings().length}`;
    const answer = await fetch(`${desk}/chart/changes?${dates}&revision=${table().dataset.revision}`, { redirect: "manual" });
    if (!answer.ok) return;
    const isWhole = answer.status === 205;
    const page = await parse(isWhole ? await fetch(`${desk}/chart?${dates}`) : answer);
    const fresh = page.querySelector("table[data-revision]");
    // A drag refers to its rows. The revision stays, so the next round gets these changes again.
    if (!fresh || plan || press) return;
    const focused = document.activeElement;
    if (isWhole) {
      today = Number(fresh.parentElement.dataset.today);
      table().replaceWith(fresh);
    } else replaceRows(fresh);
    if (focused.isConnected) return;
    const isSame = (link) => link.href === focused.href && link.dataset.stayNumber === focused.dataset.stayNumber;
    ([...chart.querySelectorAll("a")].find(isSame) ?? chart).focus({ preventScroll: true });
  }
  // One at a time, so that older rows never replace newer ones.
  let updating = Promise.resolve();
  const update = () => (updating = updating.then(readChanges, readChanges));
  document.body.addEventListener("booking-changed", () => update().catch(() => {}));

  // A page that is loaded during a change could take its notice.
  const follow = async () => document.hidden || plan || dialog.open || isBusy() || update();
  // After a failure, the next round tries again.
  const next = () => setTimeout(() => follow().catch(() => {}).then(next), POLL_MILLIS);
  next();
})();
