// The form for a new booking, on its page and in the dialog of the tape chart. It works without this script.
(() => {
  "use strict";
  // A new booking begins with the dates. Enter goes on from the stay to the name, and from there on it books.
  function enhance() {
    const booking = document.getElementById("new-booking");
    if (!booking) return;
    const [priced, arrival, name, book] = ["priced", "f-check_in", "f-name", "book"].map((id) => document.getElementById(id));
    const next = booking.elements.guest_id ? book : name;
    const hasStay = booking.elements.linked_room || "posted" in document.body.dataset || /check_in|nights/.test(location.search) || booking.closest("dialog");
    (booking.querySelector("[aria-invalid]") ?? (booking.closest("dialog") ?? document).querySelector("[autofocus]") ?? (hasStay ? next : arrival)).focus();
    booking.addEventListener("keydown", (event) => {
      if (event.key !== "Enter" || event.isComposing || !event.target.matches("input, select")) return;
      event.preventDefault();
      if (priced.contains(event.target)) next.focus(); else if (!event.repeat) book.click();
    });
    // An answer to earlier values would undo what was chosen since. Another one follows.
    let isStale = false;
    priced.addEventListener("input", ({ target }) => { isStale ||= target.id !== "f-promo_code"; target.removeAttribute("aria-invalid"); });
    // An answer replaces the list of errors, and not the fields that they are about.
    priced.addEventListener("htmx:afterRequest", () => {
      for (const field of priced.querySelectorAll(".stay-form input")) {
        if (document.getElementById(`${field.id}-note`)) field.setAttribute("aria-invalid", "true"); else field.removeAttribute("aria-invalid");
      }
    });
    priced.addEventListener("htmx:beforeRequest", () => { isStale = false; });
    priced.addEventListener("htmx:beforeSwap", ({ detail }) => { if (isStale) detail.shouldSwap = false; });
  }
  enhance();
  document.addEventListener("chart-form-shown", enhance);
})();
