// The booking widget. The server appends the call with its settings. A shadow root keeps the site's styles and ours apart.
(({ action, name, lang, dir, today, colour, labels }) => {
  const element = (tag, properties, ...children) => {
    const made = Object.assign(document.createElement(tag), properties);
    made.append(...children);
    return made;
  };
  const dayAfter = (day) => new Date(Date.parse(day) + 864e5).toISOString().slice(0, 10);
  const arrival = element("input", { name: "check_in", type: "date", required: true, min: today, value: today });
  const departure = element("input", { name: "check_out", type: "date", required: true, min: dayAfter(today), value: dayAfter(today) });
  const guests = element("input", { name: "guests", type: "number", required: true, min: 1, max: 20, value: 2 });
  arrival.addEventListener("change", () => {
    if (!arrival.validity.valid) return;
    departure.min = dayAfter(arrival.value);
    if (departure.value < departure.min) departure.value = departure.min;
  });
  const form = element("form", { action, lang, dir, ariaLabel: name, target: "_top" },
    ...[arrival, departure, guests].map((input) => element("label", {}, labels[input.name], input)),
    element("input", { type: "hidden", name: "lang", value: lang }), element("button", {}, labels.submit));
  // Unlike a style element, this passes a strict content security policy.
  const styles = new CSSStyleSheet();
  styles.replaceSync(`
    form { display: flex; flex-wrap: wrap; align-items: end; gap: 12px; box-sizing: border-box; max-width: 720px; padding: 16px;
      border: 1px solid #d8d8d8; border-radius: 12px; background: #fff; color: #222; color-scheme: light; font-size: 16px; }
    label { flex: 1 1 140px; display: grid; gap: 4px; font-size: 13px; font-weight: 600; }
    input, button { box-sizing: border-box; width: 100%; min-height: 44px; padding: 0 10px; border-radius: 8px; font: inherit; font-size: 16px; }
    input { border: 1px solid #767676; font-weight: 400; }
    button { flex: 1 1 160px; border: 0; background: ${colour}; color: #fff; font-weight: 600; cursor: pointer; }`);
  const host = element("div", { className: "auberge-widget" });
  const root = host.attachShadow({ mode: "open" });
  root.adoptedStyleSheets = [styles];
  root.append(form);
  document.currentScript.after(host);
})
