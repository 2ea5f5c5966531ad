// The request of a page, as a browser sends it: see tests/conformance/rows_read/pages.rs.
import assert from "node:assert/strict";
import { ok, send } from "../support/http.mjs";

const ENTITIES = { "#x2f": "/", "#x27": "'", quot: '"', lt: "<", gt: ">", amp: "&" };
const unescaped = (text) => text?.replace(/&(#?\w+);/g, (entity, name) => ENTITIES[name] ?? entity);
const attribute = (tag, name) => unescaped(tag?.match(` ${name}="([^"]*)"`)?.[1]);
const pathOf = (url) => url.split(/[?#]/)[0];
const formsOf = ({ body }) => String(body).match(/<form[^>]* method="post".*?<\/form>/gs) ?? [];

// The local links of a page.
export const linksOf = ({ body }) =>
  (String(body).match(/<a [^>]*>/g) ?? []).map((tag) => attribute(tag, "href")).filter((href) => href?.startsWith("/"));

// The values that a browser would send.
function fieldsOf(form) {
  const fields = new URLSearchParams();
  for (const control of form.match(/<input [^>]*>|<select .*?<\/select>|<textarea .*?<\/textarea>/gs) ?? []) {
    const [, tag, content] = control.match(/^([^>]*)>(.*?)(?:<\/textarea>)?$/s);
    const options = content.match(/<option[^>]*/g) ?? [];
    const chosen = tag.startsWith("<select") ? (options.find((one) => one.includes(" selected")) ?? options[0]) : tag;
    const isLeftOut = !chosen || (/type="(checkbox|radio|file)"/.test(tag) && !tag.includes(" checked"));
    const name = attribute(tag, "name");
    if (name && !isLeftOut) fields.append(name, attribute(chosen, "value") ?? unescaped(content));
  }
  return fields;
}

// A body with its headers.
async function encoded(fields, files) {
  if (!files) return [fields];
  const parts = new FormData();
  for (const [name, value] of fields) parts.append(name, value);
  for (const [name, content] of Object.entries(files))
    parts.append(name, new Blob([Buffer.from(content, "base64")]), "file");
  const message = new Response(parts);
  return [Buffer.from(await message.arrayBuffer()), { "Content-Type": message.headers.get("content-type") }];
}

export async function pageRequest(scene, page) {
  // The member of staff stays signed in between cases.
  const cookies = page.by === "staff" ? scene.hotel.cookies : scene.cookies;
  const browse = async (path, body, headers) => {
    const all = { Cookie: cookies[page.by] ?? "", ...headers };
    const response = await send(body ? "POST" : "GET", scene.server.url + path, body, all);
    cookies[page.by] = response.headers["set-cookie"]?.[0].split(";")[0] ?? cookies[page.by];
    return response;
  };
  const url = await scene.fill(page.url);
  async function check(response) {
    const { status, headers } = response;
    const shown = headers.location?.startsWith("/") ? await browse(headers.location) : response;
    const isRefused = page.method === "POST" && !page.reads && shown.body.includes("notice failed");
    if (isRefused || status !== (page.status ?? (page.method === "GET" ? 200 : 303))) ok(shown, "success");
    assert(page.by !== "staff" || !headers.location?.startsWith("/sign-in?"), "it asks for a sign-in");
    // A refusal may be all that the conformance tests can get.
    ok(response);
  }
  if (page.method === "GET") return { send: () => browse(url), check };

  const steps = page.from?.match(/\.\./g)?.length;
  const from = steps ? pathOf(url).split("/").slice(0, -steps).join("/") : await scene.fill(page.from ?? page.url);
  const leadsThere = (form) =>
    pathOf(attribute(form.split(">")[0], "action")?.match(/^\/.*/)?.[0] ?? from) === pathOf(url);
  const form = formsOf(ok(await browse(from))).find(page.form ? (form) => form.includes(page.form) : leadsThere);
  assert(form, `no such form on ${from}`);
  let fields = fieldsOf(form);
  for (const [name, value] of Object.entries(await scene.fill(page.with ?? {}))) fields.set(name, value);
  if (page.confirm) {
    const preview = ok(await browse(url, ...(await encoded(fields, page.files))), 'name="reviewed"');
    fields = fieldsOf(formsOf(preview).find((form) => form.includes('name="reviewed"')));
    fields.set(page.confirm, "1");
  }
  const body = await encoded(fields, page.files);
  return { send: () => browse(url, ...body), check };
}
