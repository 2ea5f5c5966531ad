// The operator console: one module, joined from the files of this folder in the order of their names.
// It uses the documented REST API only, with a token of the operator.

const page = document.getElementById("operate");
const KEPT = "operate-token";

/** The node or the group that this page is about; neither on the overview. */
const subject = (([, , kind, ...name]) => ({ [{ nodes: "node", groups: "group" }[kind]]: name.join("/") }))(decodeURIComponent(location.pathname).split("/"));

// The page of a node that was killed has handed its token over. Browsers send no fragment to a server.
if (location.hash.startsWith("#token=")) {
  sessionStorage.setItem(KEPT, decodeURIComponent(location.hash.slice("#token=".length)));
  window.history.replaceState(null, "", location.pathname);
}

/** The operator's token: `{ token, until, scopes }`. Client secrets are kept in memory only. */
let session = JSON.parse(sessionStorage.getItem(KEPT) ?? "null");
let credentials = null;
/** Ends the stream of changes, which then begins again. */
let stream = null;
const RENEWED = new Error("The token was renewed.");

const pause = (time) => new Promise((resolve) => setTimeout(resolve, time));

class Refused extends Error {
  constructor(status, problem) {
    super(problem?.detail ?? problem?.title ?? `The server answered with status ${status}.`);
    this.status = status;
    this.problem = problem ?? {};
  }
}

async function ask(path, options = {}, seconds = 15) {
  let response;
  try {
    response = await fetch(path, { ...options, signal: AbortSignal.timeout(seconds * 1000) });
  } catch {
    throw new Refused(0, { detail: "This node is not responding." });
  }
  const text = await response.text();
  let body = null;
  try { body = text && JSON.parse(text); } catch { /* A page, not a problem document. */ }
  if (!response.ok) throw new Refused(response.status, body);
  return body;
}

const form = (fields) => ({ method: "POST", body: new URLSearchParams(fields) });
const json = (method, body) => ({ method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) });

function keep(issued) {
  const scopes = issued.scope.split(" ");
  session = { token: issued.access_token, until: Date.now() + (issued.expires_in - 30) * 1000, scopes };
  sessionStorage.setItem(KEPT, JSON.stringify(session));
  return session;
}

/**
 * Signs in with a client. Any node issues a token for reading by itself, so that the map is there without a quorum. The token
 * of the service `auth`, which permits everything, is used as soon as it arrives.
 */
async function signInAsClient(id, secret) {
  let late = false;
  const fields = { grant_type: "client_credentials", client_id: id, client_secret: secret };
  // Without cookies, a browser does not ask for a password by itself when the secret is wrong.
  const whole = ask("/oauth/token", { ...form(fields), credentials: "omit" }).then((issued) => {
    keep(issued);
    if (late) stream?.abort(RENEWED);
    return true;
  });
  const soon = await Promise.race([whole, pause(2000)]).catch(() => false);
  if (!soon) {
    late = true;
    const local = ask("/v1/cluster/token", json("POST", { client_id: id, client_secret: secret }));
    await Promise.any([whole, local.then((issued) => session ?? keep(issued))]).catch((failed) => {
      const wrong = failed.errors.some((error) => error.status === 401);
      throw wrong ? new Refused(401, { detail: "The client id or the secret is wrong." }) : failed.errors[0];
    });
  }
  credentials = { id, secret };
}

/** Gets a token if there is none, or if it expires soon. */
async function signIn() {
  if (session && session.until > Date.now()) return;
  session = null;
  sessionStorage.removeItem(KEPT);
  if (credentials) return signInAsClient(credentials.id, credentials.secret);
  if (!page.dataset.csrf) throw new Refused(401);
  keep(await ask("/operate/token", form({ csrf: page.dataset.csrf })));
}

const may = (scope) => session?.scopes.includes(scope) ?? false;
const mayManage = () => may("cluster:manage");

async function call(method, path, body) {
  await signIn();
  const options = { ...(body === undefined ? { method, headers: {} } : json(method, body)), credentials: "omit" };
  options.headers.authorization = `Bearer ${session.token}`;
  return ask(`/v1/${path}`, options, 30);
}

/** Reads server-sent events until the stream ends. `EventSource` cannot send a token. */
async function follow(path, seen) {
  await signIn();
  const quiet = new AbortController();
  stream = quiet;
  let timer;
  // The server sends something every five seconds.
  const wait = () => { clearTimeout(timer); timer = setTimeout(() => quiet.abort(), 12_000); };
  wait();
  try {
    const response = await fetch(`/v1/${path}`, { headers: { authorization: `Bearer ${session.token}` }, signal: quiet.signal });
    if (!response.ok) throw new Refused(response.status, await response.json().catch(() => null));
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = "";
    for (;;) {
      const { value, done } = await reader.read();
      if (done) return;
      wait();
      const frames = (rest + value).split("\n\n");
      rest = frames.pop();
      for (const frame of frames) {
        const field = (name) => frame.split("\n").find((line) => line.startsWith(`${name}: `))?.slice(name.length + 2);
        if (field("data")) seen(field("event"), JSON.parse(field("data")));
      }
    }
  } finally {
    clearTimeout(timer);
  }
}
