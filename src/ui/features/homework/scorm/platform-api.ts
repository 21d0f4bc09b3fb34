/** Finds and calls the SCORM API of a learning platform (LMS). Source: SCORM 1.2 Run-Time Environment, 3.3. */

/** The standard has strings throughout, but some platforms return numbers and booleans. */
export interface PlatformApi {
  LMSInitialize(empty: ''): unknown;
  LMSFinish(empty: ''): unknown;
  LMSGetValue(element: string): unknown;
  LMSSetValue(element: string, value: string): unknown;
  LMSCommit(empty: ''): unknown;
  LMSGetLastError(): unknown;
  LMSGetErrorString(code: string): unknown;
}

export interface ApiWindow {
  API?: PlatformApi;
  parent: ApiWindow | null;
  opener: ApiWindow | null;
}

/** Looks in the parent frames, the nearest first, and then in the windows that opened them and their parents. */
export function findApi(ownWindow: ApiWindow): PlatformApi | null {
  // Both sets grow while they are iterated. They also end the search, since a top window is its own parent.
  const searchRoots = new Set([ownWindow]);
  for (const start of searchRoots) {
    const frames = new Set([start]);
    for (const frame of frames) {
      const api = apiOf(frame);
      if (api) return api;
      if (frame.parent) frames.add(frame.parent);
      if (frame.opener) searchRoots.add(frame.opener);
    }
  }
  return null;
}

function apiOf(frame: ApiWindow): PlatformApi | null {
  try {
    return typeof frame.API?.LMSInitialize === 'function' ? frame.API : null;
  } catch {
    // A window of another origin shows only its parent and its opener, where the search goes on.
    return null;
  }
}

/** The message names the call and gives the platform's own words. */
export class PlatformError extends Error {}

/** Matches the elements that SCORM 1.2 does not require of a platform (3.4.4). */
const OPTIONAL =
  /^cmi\.(core\.(score\.(min|max)|lesson_mode)$|comments|objectives|student_data|student_preference|interactions)/;

/**
 * Every method throws `PlatformError` if its call fails, unless it is about an optional element. Platforms refuse those
 * with various codes, or throw. Such an element then reads as empty, and is not asked for again.
 */
export class Platform {
  readonly #unsupported = new Set<string>();
  readonly #api: PlatformApi;

  constructor(api: PlatformApi) {
    this.#api = api;
  }

  initialize(): void {
    this.#command('LMSInitialize', () => this.#api.LMSInitialize(''));
  }

  get(element: string): string {
    return this.#unlessUnsupported(element, () => this.#read(element)) ?? '';
  }

  set(element: string, value: string): void {
    this.#unlessUnsupported(element, () =>
      this.#command(`LMSSetValue(${element})`, () => this.#api.LMSSetValue(element, value)),
    );
  }

  commit(): void {
    this.#command('LMSCommit', () => this.#api.LMSCommit(''));
  }

  finish(): void {
    this.#command('LMSFinish', () => this.#api.LMSFinish(''));
  }

  #unlessUnsupported<Value>(element: string, call: () => Value): Value | undefined {
    if (this.#unsupported.has(element)) return undefined;
    try {
      return call();
    } catch (error) {
      if (!(error instanceof PlatformError && OPTIONAL.test(element))) throw error;
      this.#unsupported.add(element);
      return undefined;
    }
  }

  #read(element: string): string {
    const name = `LMSGetValue(${element})`;
    const value = callApi(name, () => this.#api.LMSGetValue(element));
    const code = callApi(name, () => this.#api.LMSGetLastError());
    if (Number(code) === 0) return value;
    throw this.#failure(name, code);
  }

  #command(name: string, call: () => unknown): void {
    if (callApi(name, call) === 'true') return;
    const code = callApi(name, () => this.#api.LMSGetLastError());
    throw this.#failure(name, code);
  }

  #failure(name: string, code: string): PlatformError {
    // A platform that has lost its server may fail without setting a code.
    if (!Number(code)) return new PlatformError(`${name}: false`);
    return new PlatformError(`${name}: ${code} ${callApi(name, () => this.#api.LMSGetErrorString(code))}`);
  }
}

function callApi(name: string, call: () => unknown): string {
  try {
    return String(call() ?? '');
  } catch (cause) {
    throw new PlatformError(`${name}: ${String(cause)}`, { cause });
  }
}
