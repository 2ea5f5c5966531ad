// Errors that calls throw.

import type { ProblemCode } from "./generated/resources.js";
import type { FieldProblem, Problem } from "./generated/types.gen.js";

/** The superclass of all errors of this package. */
export class AubergeError extends Error {
  override name = "AubergeError";
}

/** No response: the server could not be reached, or did not respond in time. The `cause` says why. */
export class ConnectionError extends AubergeError {
  override name = "ConnectionError";
}

/** A page of a list lacks the items of shards that did not answer. List again later, or use `allowPartial()`. */
export class UnreachableError extends AubergeError {
  override name = "UnreachableError";
  /** The shards, such as `reservations/3`. */
  readonly shards: readonly string[];

  constructor(shards: readonly string[]) {
    super(`the list is incomplete: no answer from ${shards.join(", ")}`);
    this.shards = shards;
  }
}

/** An error response of the server (RFC 9457). */
export class ProblemError extends AubergeError {
  override name = "ProblemError";
  /** What went wrong: the last part of the problem type, such as `sold-out`. */
  readonly code: ProblemCode;
  /** The HTTP status. */
  readonly status: number;
  /** The problem type, such as `/problems/sold-out`. */
  readonly type: string;
  /** A short summary of the problem type. */
  readonly title: string;
  /** An explanation of this occurrence. */
  readonly detail: string | undefined;
  /** The invalid fields of the request. */
  readonly errors: readonly FieldProblem[];
  /** The id of the request, which the operator of the server can look up. */
  readonly requestId: string | undefined;
  /** How long to wait before a repeat, in seconds, if the server said so. */
  readonly retryAfter: number | undefined;
  /** The whole problem. Some types have further members, such as the `alternatives` of `sold-out`. */
  readonly problem: Readonly<Problem>;

  constructor(problem: Problem, requestId?: string, retryAfter?: number) {
    const fields = (problem.errors ?? []).map((error) => `; ${error.pointer}: ${error.detail}`).join("");
    super(`${problem.detail ?? problem.title}${fields} (${problem.status} ${codeOf(problem.type)})`);
    this.code = codeOf(problem.type);
    this.status = problem.status;
    this.type = problem.type;
    this.title = problem.title;
    this.detail = problem.detail;
    this.errors = problem.errors ?? [];
    this.requestId = requestId ?? problem.instance;
    this.retryAfter = retryAfter;
    this.problem = problem;
  }
}

function codeOf(type: string): string {
  return type.slice(type.lastIndexOf("/") + 1);
}

/** Reads an error response. The token endpoint has errors of its own form (RFC 6749), and proxies may send anything. */
export async function problemOf(response: Response): Promise<ProblemError> {
  const text = await response.text();
  let body: Record<string, unknown> = {};
  try {
    const parsed: unknown = JSON.parse(text);
    if (typeof parsed === "object" && parsed !== null) body = parsed as Record<string, unknown>;
  } catch {
    // Not JSON: the status says enough.
  }
  const { error, error_description } = body;
  const problem = {
    type: typeof error === "string" ? error : `http-${response.status}`,
    title: response.statusText || `HTTP status ${response.status}`,
    ...(typeof error_description === "string" && { detail: error_description }),
    ...body,
    status: response.status,
  } as Problem;
  return new ProblemError(problem, response.headers.get("X-Request-Id") ?? undefined, retryAfterOf(response));
}

/** The seconds of `Retry-After`, which has a number of seconds or a date. */
export function retryAfterOf(response: Response): number | undefined {
  const value = response.headers.get("Retry-After");
  if (value === null) return undefined;
  const seconds = /^\d+$/.test(value) ? Number(value) : (Date.parse(value) - Date.now()) / 1000;
  return Number.isNaN(seconds) ? undefined : Math.max(0, seconds);
}
