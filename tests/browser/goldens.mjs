// Compares the main pages with the pictures in `goldens`. The server has the demo hotels and a clock that always starts at the same time, so the
// pages are always the same; what is random in them is hidden. Texts are drawn with the fonts that the pages bring along.
//
// The browser reads, writes and compares the pictures, so that no library is needed for it.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import assert from "node:assert/strict";
import { arrive, browser } from "./browser.mjs";
import { card, confirmed } from "./steps.mjs";

const here = dirname(fileURLToPath(import.meta.url)), root = join(here, "../..");
const { REWRITE_GOLDENS, SCREENSHOTS, SERVER_URL } = process.env;
// When the server has started, by its own clock, in milliseconds since 1970.
const CLOCK = Number(process.env.CLOCK);

// Squares of this many pixels are compared by their mean colour, which blurred edges of letters hardly change.
const SQUARE = 4;
// The largest difference of a colour value (0 to 255) between equal squares.
const DIFFERENCE_MAX = 20;
// The largest part of a picture that may differ: a word of ten letters is three times as much.
const PART_MAX = 0.0005;

const PHONE = { width: 390, height: 844 }, DESKTOP = { width: 1440, height: 900 };
// What each run has anew: numbers of bookings, times, codes.
const RANDOM = ".countdown, .timeline, .qr, .number";

const day = (after) => new Date(CLOCK + after * 86_400_000).toISOString().slice(0, 10);

// Runs in an empty page: the share of squares that differ, and a picture with these squares in red.
async function compare({ expected, found, SQUARE, DIFFERENCE_MAX }) {
  const read = async (url) => {
    const image = await createImageBitmap(await (await fetch(url)).blob());
    const canvas = new OffscreenCanvas(image.width, image.height), context = canvas.getContext("2d", { willReadFrequently: true });
    context.drawImage(image, 0, 0);
    return { canvas, context, width: image.width, height: image.height, data: context.getImageData(0, 0, image.width, image.height).data };
  };
  const [one, two] = await Promise.all([read(expected), read(found)]);
  if (one.width !== two.width || one.height !== two.height) return { part: 1, picture: null };
  const mean = ({ data, width }, left, top, value) => {
    let sum = 0;
    for (let y = top; y < top + SQUARE; y++) for (let x = left; x < left + SQUARE; x++) sum += data[(y * width + x) * 4 + value];
    return sum / SQUARE ** 2;
  };
  let different = 0, all = 0;
  two.context.fillStyle = "rgb(255 0 0 / 60%)";
  for (let y = 0; y + SQUARE <= one.height; y += SQUARE) {
    for (let x = 0; x + SQUARE <= one.width; x += SQUARE) {
      all++;
      if ([0, 1, 2].some((value) => Math.abs(mean(one, x, y, value) - mean(two, x, y, value)) > DIFFERENCE_MAX)) {
        different++;
        two.context.fillRect(x, y, SQUARE, SQUARE);
      }
    }
  }
  const bytes = new Uint8Array(await (await two.canvas.convertToBlob({ type: "image/png" })).arrayBuffer());
  return { part: different / all, picture: bytes.toBase64() };
}

async function toWebp(url) {
  const image = await createImageBitmap(await (await fetch(url)).blob());
  const canvas = new OffscreenCanvas(image.width, image.height);
  canvas.getContext("2d").drawImage(image, 0, 0);
  return new Uint8Array(await (await canvas.convertToBlob({ type: "image/webp", quality: 0.85 })).arrayBuffer()).toBase64();
}

export async function goldens() {
  const { context, page } = await browser({
    // The same letters on all machines.
    args: ["--headless", "--no-sandbox", "--disable-gpu", "--disable-quic", "--font-render-hinting=none", "--disable-lcd-text",
      "--force-color-profile=srgb", "--hide-scrollbars"],
    reducedMotion: "reduce",
    locale: "en-GB",
    timezoneId: "UTC",
  });
  await page.clock.setFixedTime(CLOCK);
  const editor = await context.newPage();
  const wrong = [];

  // Arabic letters, which are in no font of the pages.
  const arabic = ["Regular", "Bold"].map((weight) => readFileSync(join(root, `actors/pdf/fonts/NotoSansArabic-${weight}.ttf`), "base64"));
  const addArabic = () => page.evaluate(async ([regular, bold]) => {
    for (const family of ["Noto Sans Arabic", "Noto Naskh Arabic"]) {
      for (const [source, weight] of [[regular, "100 500"], [bold, "501 900"]]) {
        document.fonts.add(await new FontFace(family, Uint8Array.fromBase64(source), { weight }).load());
      }
    }
  }, arabic);

  const look = async (name, size, colorScheme = "light") => {
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.evaluate(async (random) => {
      for (const element of document.querySelectorAll(random)) element.style.visibility = "hidden";
      // The names of the languages have letters that only the fonts of the machine have.
      document.querySelector(".languages")?.remove();
      scrollTo(0, 0);
      document.activeElement?.blur();
      await document.fonts.ready;
      const seen = [...document.images].filter((image) => image.getBoundingClientRect().top < innerHeight);
      await Promise.all(seen.map((image) => image.decode().catch(() => {})));
    }, RANDOM);
    const shot = await page.screenshot({ animations: "disabled" });
    const found = `data:image/png;base64,${shot.toString("base64")}`, golden = join(here, "goldens", `${name}.webp`);
    if (REWRITE_GOLDENS) {
      mkdirSync(dirname(golden), { recursive: true });
      writeFileSync(golden, Buffer.from(await editor.evaluate(toWebp, found), "base64"));
      return console.log(`  written: ${name}`);
    }
    if (!existsSync(golden)) return wrong.push(`${name}: there is no golden`);
    const expected = `data:image/webp;base64,${readFileSync(golden, "base64")}`;
    const { part, picture } = await editor.evaluate(compare, { expected, found, SQUARE, DIFFERENCE_MAX });
    console.log(`  ${name}: ${(part * 100).toFixed(3)} % differ`);
    if (part <= PART_MAX) return;
    const files = { found: shot, difference: picture && Buffer.from(picture, "base64") };
    for (const [kind, bytes] of Object.entries(files)) if (bytes) writeFileSync(join(SCREENSHOTS, `golden-${name}-${kind}.png`), bytes);
    const place = relative(root, join(SCREENSHOTS, `golden-${name}`));
    wrong.push(`${name}: ${(part * 100).toFixed(2)} % of the picture differ. See ${place}-found.png, and ${place}-difference.png with the difference in red.`);
  };
  const open = async (path, size) => {
    await page.setViewportSize(size);
    await page.goto(`${SERVER_URL}${path}`);
  };

  await open("/", PHONE);
  await look("home-phone", PHONE);
  await look("home-desktop", DESKTOP);
  await look("home-desktop-dark", DESKTOP, "dark");
  const results = `/search?city=Munich&check_in=${day(35)}&check_out=${day(37)}&guests=2&rooms=1`;
  await open(`${results}&lang=ar`, PHONE);
  await addArabic();
  await look("results-phone-arabic", PHONE);
  await open(`${results}&lang=en`, PHONE);
  await look("results-phone", PHONE);
  // The filters are open on wide screens.
  await open(results, DESKTOP);
  await look("results-desktop", DESKTOP);
  await page.locator(".hotel-card h2 a").first().click();
  await arrive(page, /\/hotels\//);
  await look("hotel-phone", PHONE);
  await look("hotel-desktop", DESKTOP);
  await page.locator("button[name=offer]").first().click();
  await arrive(page, /\/checkout/);
  await look("checkout-phone", PHONE);
  await look("checkout-desktop", DESKTOP);
  await page.locator("#f-name").fill("Łucja Żółć");
  await page.locator("#f-email").fill("golden@guest.example");
  await card(page, "4242 4242 4242 4242");
  await confirmed(page);
  await look("booking-phone", PHONE);
  await look("booking-desktop", DESKTOP);
  await open(`${new URL(page.url()).pathname}/change`, PHONE);
  await look("change-phone-dark", PHONE, "dark");
  await open("/sign-in", PHONE);
  await look("sign-in-phone", PHONE);
  await open("/oauth/device", PHONE);
  await look("device-phone-dark", PHONE, "dark");
  await context.close();
  assert.deepEqual(wrong, [], `${wrong.length} pages do not look as before. If they should, write them anew with REWRITE_GOLDENS=1:\n${wrong.join("\n")}`);
}
