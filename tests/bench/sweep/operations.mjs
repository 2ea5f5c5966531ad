// The request of a REST operation, from the example in its OpenAPI document.
import assert from "node:assert/strict";
import { hash } from "node:crypto";
import { hidden, json, ok, send, Visitor } from "../support/http.mjs";
import { withoutVariant } from "./script.mjs";

const GUEST_SCOPE = "openid email reservations:read reservations:write payments:read payments:write profile documents";

export const exampleOf = (operation) => Object.values(operation.requestBody?.content ?? {})[0]?.example;

// The access token of the examples' guest, who signs in to a new app.
async function signInToApp(scene) {
  const { server } = scene;
  const [redirect_uri, code_verifier] = [`${server.url}/back`, "v".repeat(43)];
  const app = { name: "An app", scope: GUEST_SCOPE, kind: "public", redirect_uris: [redirect_uri], hotel_ids: ["*"] };
  const grant_types = ["authorization_code", "refresh_token"];
  const { client_id } = await server.api("POST", "/v1/clients", { ...app, grant_types });
  const challenge = { code_challenge: hash("sha256", code_verifier, "base64url"), code_challenge_method: "S256" };
  const query = new URLSearchParams({
    client_id,
    redirect_uri,
    response_type: "code",
    scope: GUEST_SCOPE,
    ...challenge,
  });
  const visitor = new Visitor(server.url);
  const page = ok(await visitor.get(`/oauth/authorize?${query}`));
  const form = { ...exampleOf(scene.hotel.operations.decideAuthorization), csrf: hidden(page, "csrf") };
  Object.assign(form, { request: hidden(page, "request"), email: await scene.fill("<verified>lukasz@example.org") });
  const code = new URL(ok(await visitor.post("/oauth/authorize", form), "code=").headers.location).searchParams.get(
    "code",
  );
  const grant = { grant_type: "authorization_code", client_id, redirect_uri, code, code_verifier };
  return json(await visitor.post("/oauth/token", grant)).access_token;
}

async function authorization(scene, sender) {
  if (sender === "anyone") return {};
  if (sender === "client") return { Authorization: `Basic ${btoa(await scene.fill("<cli>:<client_secret>"))}` };
  if (sender !== "person") return { Authorization: await scene.server.authorization() };
  scene.values.access_token ??= await signInToApp(scene);
  return { Authorization: `Bearer ${scene.values.access_token}` };
}

export async function operationRequest(scene, { like, with: given = {}, query = "", by }, name) {
  const operation = scene.hotel.operations[like ?? withoutVariant(name)];
  assert(operation, `the sweep cannot take the step "${name}"`);
  let [path, pairs] = [operation.path, []];
  for (const { name, in: place, schema } of operation.parameters?.filter(({ required }) => required) ?? []) {
    const value = await scene.fill(given[name] ?? schema.example);
    if (place === "path") path = path.replace(`{${name}}`, value);
    else pairs.push(`${name}=${value}`);
  }
  if (query) pairs.push(await scene.fill(query));
  const example = structuredClone(exampleOf(operation));
  for (const [pointer, value] of Object.entries(given).filter(([pointer]) => pointer.startsWith("/"))) {
    const keys = pointer.split("/").slice(1);
    keys.slice(0, -1).reduce((parent, key) => parent[key], example)[keys.at(-1)] = value;
  }
  const body = await scene.fill(example);
  const isForm = operation.requestBody?.content["application/x-www-form-urlencoded"];
  const headers = { ...(await authorization(scene, by)), Cookie: scene.cookies.api ?? "" };
  const url = scene.server.url + path + (pairs.length ? `?${pairs.join("&")}` : "");
  return {
    send: () => send(operation.method, url, isForm ? new URLSearchParams(body) : body, headers),
    check(response) {
      const id = ok(response).status === 201 && JSON.parse(response.body).id;
      if (id) scene.created.push(`${path}/${id}`);
      scene.cookies.api = response.headers["set-cookie"]?.[0].split(";")[0] ?? scene.cookies.api;
    },
  };
}
