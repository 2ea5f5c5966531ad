// Lists, page by page.

import { UnreachableError } from "./errors.js";

/** A page of a list. */
export interface Page {
  readonly items: readonly unknown[];
  readonly next_cursor?: string | null;
  readonly unreachable?: readonly string[];
}

/**
 * A list. Nothing is requested until it is read, and pages are requested as they are reached:
 *
 * ```ts
 * for await (const reservation of auberge.reservations.list({ status: "confirmed" })) console.log(reservation.id);
 * ```
 */
export class Pages<P extends Page, Item = P["items"][number]> implements AsyncIterable<Item> {
  readonly #get: (cursor: string | undefined) => Promise<P>;
  readonly #partial: boolean;

  constructor(get: (cursor: string | undefined) => Promise<P>, partial = false) {
    this.#get = get;
    this.#partial = partial;
  }

  /** The same list without the items of shards that do not answer, instead of an `UnreachableError`. */
  allowPartial(): Pages<P, Item> {
    return new Pages(this.#get, true);
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Item, void, undefined> {
    for await (const page of this.pages()) yield* page.items as readonly Item[];
  }

  /** The pages, which some lists have further members in, such as `last_event_id` of events. */
  async *pages(): AsyncGenerator<P, void, undefined> {
    let cursor: string | undefined;
    do {
      const page = await this.#get(cursor);
      if (page.unreachable?.length && !this.#partial) throw new UnreachableError(page.unreachable);
      yield page;
      cursor = page.next_cursor ?? undefined;
    } while (cursor !== undefined);
  }

  /** The first item; undefined if there is none. */
  async first(): Promise<Item | undefined> {
    for await (const item of this) return item;
    return undefined;
  }

  /** The items as an array, at most `limit` of them. */
  async toArray(limit = Number.POSITIVE_INFINITY): Promise<Item[]> {
    const items: Item[] = [];
    if (limit <= 0) return items;
    for await (const item of this) {
      items.push(item);
      if (items.length >= limit) break;
    }
    return items;
  }
}
