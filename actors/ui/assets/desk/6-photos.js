// Reduces large photos before they are sent, so that many fit into one upload on a slow line. The server accepts the originals too.
(() => {
  "use strict";
  const input = document.querySelector("input[data-photos]");
  if (!input) return;
  const BYTES_MIN = 1 << 20, SIDE = 1600;
  async function reduced(file) {
    const photo = await createImageBitmap(file), scale = Math.min(1, SIDE / Math.min(photo.width, photo.height));
    const canvas = new OffscreenCanvas(Math.round(photo.width * scale), Math.round(photo.height * scale));
    const pen = Object.assign(canvas.getContext("2d"), { fillStyle: "white", imageSmoothingQuality: "high" });
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.drawImage(photo, 0, 0, canvas.width, canvas.height);
    photo.close();
    return new File([await canvas.convertToBlob({ type: "image/jpeg", quality: 0.92 })], file.name, { type: "image/jpeg" });
  }
  const button = input.form.querySelector("button");
  input.form.addEventListener("submit", async (event) => {
    if ([...input.files].every((file) => file.size < BYTES_MIN)) return;
    event.preventDefault();
    button.disabled = true;
    const chosen = new DataTransfer();
    // One at a time: a phone has no memory for more.
    for (const file of [...input.files]) chosen.items.add(file.size < BYTES_MIN ? file : await reduced(file).catch(() => file));
    input.files = chosen.files;
    input.form.submit();
  });
  addEventListener("pageshow", () => { button.disabled = false; });
})();
