/**
 * Client of the API of Auberge: search, book, pay, change and cancel.
 *
 * ```ts
 * const auberge = new Auberge({ url, clientId, clientSecret });
 * const hotel = await auberge.search.listHotels({ city: "Munich", check_in: "2027-06-01", check_out: "2027-06-03" }).first();
 * ```
 *
 * @packageDocumentation
 */

import { Resources } from "./generated/resources.js";
import type { AubergeOptions } from "./options.js";
import { Transport } from "./transport.js";

/** A client of a server. Make one and share it: its calls share an access token. */
export class Auberge extends Resources {
  constructor(options: AubergeOptions) {
    super(new Transport(options));
  }
}

export { AubergeError, ConnectionError, ProblemError, UnreachableError } from "./errors.js";
export type * from "./generated/resources.js";
export type * from "./generated/types.gen.js";
export type { AubergeOptions, CallOptions, KeyOption, MatchOption } from "./options.js";
export type { Page, Pages } from "./pages.js";
export { etagOf } from "./transport.js";
export { SignatureError, verifyWebhook } from "./webhooks.js";
