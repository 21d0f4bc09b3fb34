/**
 * Follows each HTTP request through the user's code. QuickJS has no asynchronous context, so the probes carry the request
 * across an `await` or a callback, and find it again by a handler's arguments after a package has held it.
 */

import type { CodeLine, RequestLines } from '../../../../protocol/code-lines.ts';
import { call, native } from './host.ts';
import { lineOf, runningSite, type Site, siteAmong } from './sites.ts';

/** An `await`, or a callback that has been handed over. */
export interface Wait {
  readonly request: Watched;
  readonly site: Site;
  /** Tells apart the calls of one line. Null for an `await`. */
  readonly call: number | null;
  readonly isAwait: boolean;
  /** The request's round when it began. */
  readonly round: number;
}

interface Thrown {
  readonly site: Site;
  readonly error: unknown;
}

export interface Watched {
  readonly connection: number;
  isOpen: boolean;
  /** Counts how often the user's code has taken it up. */
  round: number;
  waits: Wait[];
  last: Site | undefined;
  threw: Thrown | undefined;
  /** An error that may never be thrown, since some packages make one for each call. */
  made: Thrown | undefined;
}

const MOST_WAITS = 64;
const ERROR_LENGTH = 200;

const { apply, getOwnPropertyDescriptor } = Reflect;
const { isError } = Error;
const { then } = Promise.prototype;

/** By the objects that a handler gets. */
const owners = new WeakMap<object, Watched>();
const changed = new Set<Watched>();
/** The request that the code last worked for in this event. */
let current: Watched | null = null;

/** An event or a timer begins without a request. */
export function leaveRequest(): void {
  current = null;
}

export function beginRequest(connection: number, incoming: object, response: object): Watched {
  const request: Watched = {
    connection,
    isOpen: true,
    round: 0,
    waits: [],
    last: undefined,
    threw: undefined,
    made: undefined,
  };
  owners.set(incoming, request).set(response, request);
  current = request;
  return request;
}

export function endRequest(request: Watched): void {
  request.isOpen = false;
  request.waits = [];
  changed.delete(request);
}

function takeUp(request: Watched, site: Site): void {
  current = request;
  if (!request.isOpen) return;
  request.round++;
  request.last = site;
  changed.add(request);
}

function beginWait(request: Watched, site: Site, call: number | null, holdsUp: boolean): Wait {
  const wait = { request, site, call, isAwait: call === null, round: request.round };
  if (!holdsUp || !request.isOpen) return wait;
  // Callbacks that never run would pile up.
  if (request.waits.push(wait) > MOST_WAITS) request.waits.shift();
  changed.add(request);
  return wait;
}

/** An inner `await` begins before the one that waits for its function, or else in a later round. */
function waitingSite({ waits }: Watched): Site | undefined {
  let found: Wait | undefined;
  for (const wait of waits)
    if (!found || (wait.isAwait === found.isAwait ? wait.round > found.round : wait.isAwait)) found = wait;
  return found?.site;
}

/** An error keeps the line at which it first appeared. */
function noteThrown(request: Watched, error: unknown, site: Site): void {
  const { threw, made } = request;
  if (!threw || threw.error !== error) request.threw = made && made.error === error ? made : { site, error };
  request.made = undefined;
  if (request.isOpen) changed.add(request);
}

/** Its reaction runs just before that of the `await`, so no other job changes its place. */
export function watchAwait(promise: Promise<unknown>, site: Site): void {
  const request = current;
  if (!request) return void apply(then, promise, [leaveRequest, leaveRequest]);
  const wait = beginWait(request, site, null, true);
  const resume = (isRejected: boolean, error: unknown): void => {
    // The callbacks of that line have served the promise, or never will.
    request.waits = request.waits.filter((other) => other !== wait && (other.isAwait || other.round !== wait.round));
    takeUp(request, site);
    if (isRejected) noteThrown(request, error, site);
    else request.made = undefined;
  };
  apply(then, promise, [
    () => native.unmetered(() => resume(false, undefined)),
    (error: unknown) => native.unmetered(() => resume(true, error)),
  ]);
}

export const watchCallback = (site: Site, call: number, holdsUp: boolean): Wait | null =>
  current?.isOpen ? native.unmetered(() => beginWait(current!, site, call, holdsUp)) : null;

/** `read` returns the function's wait, if it is a callback, and its first arguments. */
export function enterFunction(site: Site, read: () => [wait: Wait | null, first?: unknown, second?: unknown]): void {
  native.unmetered(() => {
    const { 0: wait, 1: first, 2: second } = read();
    const own = wait?.request.isOpen ? wait.request : null;
    const request = owners.get(first as object) ?? owners.get(second as object) ?? own ?? current;
    if (!request) return;
    if (isError(first)) {
      const isOwn = request === own && own.waits.includes(wait!);
      noteThrown(request, first, isOwn ? wait!.site : (waitingSite(request) ?? request.last ?? site));
      // A rejection has passed the callbacks before this one.
      if (own && !isOwn) own.waits = own.waits.filter((other) => other.isAwait || other.round !== wait!.round);
    }
    if (own) own.waits = own.waits.filter((other) => other.call !== wait!.call || other.site !== wait!.site);
    takeUp(request, site);
  });
}

export function watchThrow(error: unknown, site: Site): void {
  if (current) native.unmetered(() => noteThrown(current!, error, site));
}

/** `isThrown` is true for the errors that the language itself throws. */
export function watchNewError(error: Error, frames: readonly NodeJS.CallSite[], isThrown: boolean): void {
  const request = current;
  if (!request?.isOpen) return;
  native.unmetered(() => {
    const site = siteAmong(frames);
    if (site === undefined) return;
    if (isThrown) noteThrown(request, error, site);
    else request.made = { site, error };
  });
}

function messageOf(error: unknown): string {
  const own = (key: string): unknown => getOwnPropertyDescriptor(error as Error, key)?.value;
  const message = isError(error) ? own('message') || own('code') : error;
  return typeof message === 'string' ? message.slice(0, ERROR_LENGTH) : '';
}

function report(request: Watched, place: 'waits' | 'answered', site: Site | undefined, hasFailed: boolean): void {
  const { connection, last } = request;
  const thrown = hasFailed ? (request.threw ?? request.made) : undefined;
  if (site === undefined && last === undefined && !thrown) return;
  const lines: RequestLines = {
    ...(site !== undefined && { [place]: lineOf(site) }),
    ...(last !== undefined && { last: lineOf(last) }),
    ...(thrown && { threw: { ...lineOf(thrown.site), error: messageOf(thrown.error) } }),
  };
  call('reportLines', connection, lines);
}

/** Reports the requests that this event has moved and not answered. */
export function reportRequests(): void {
  if (changed.size === 0) return;
  native.unmetered(() => {
    for (const request of changed) {
      const site = waitingSite(request);
      report(request, 'waits', site, site === undefined);
    }
    changed.clear();
  });
}

export function reportAnswer(request: Watched, status: number): void {
  if (!request.isOpen) return;
  native.unmetered(() => {
    const site = runningSite();
    report(request, 'answered', site, status >= (site === undefined ? 400 : 500));
  });
}

/** Finds the line that makes each call on one connection. */
export class Caller {
  readonly #id: number;
  #request: Watched | null = null;
  #site: Site | undefined;

  constructor(id: number) {
    this.#id = id;
  }

  /** A package often sends later, when the user's code is off the stack and waits for it. */
  report(): void {
    native.unmetered(() => {
      const request = (this.#request = current ?? this.#request);
      const site = runningSite() ?? (request ? waitingSite(request) : undefined);
      if (site === this.#site) return;
      this.#site = site;
      const line: CodeLine | null = site === undefined ? null : lineOf(site);
      call('reportCaller', this.#id, line);
    });
  }
}
