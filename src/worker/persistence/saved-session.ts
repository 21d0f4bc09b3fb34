/**
 * One moment of a session as text, to be handed on: where the world began, what was put into it, and where the playhead stands. As a file
 * it is JSON; as a link it is the same with its inputs in columns, deflated, in letters that a URL fragment may have: `2.` (the form) and
 * base64url. Links of the first form, without columns, are read as well.
 * What comes from outside is read with mistrust: sizes are bounded, and whatever is not as expected is refused in words.
 */
import { t } from '@lingui/core/macro';
import type { SavedBookmark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import { type Decisions, MAX_DECISIONS, MAX_DRAW_POSITION, type Outcome } from '../../protocol/replay.ts';
import type { Start } from '../../protocol/start.ts';
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import type { Position, RecordedInput } from '../history/recording.ts';
import { shortened } from './outcome.ts';

/** Inputs and the moment that they led to. */
export interface SavedRun {
  inputs: RecordedInput[];
  at: Micros;
  executed: number;
  /** The event hash. A replay that reaches it is exact. */
  hash: string;
  /** Since format 2. */
  outcome?: Outcome;
  /** Bookmarks. */
  marks?: readonly SavedBookmark[];
}

/** A branch up to its newest moment. Its inputs are the first `shared` inputs of the session, followed by its own. */
export interface SavedBranch extends SavedRun {
  id: number;
  /** The branch and position at which it forked. Null for the first one. */
  from: (Position & { branch: number }) | null;
  shared: number;
}

/** A session up to the moment that was shown. */
export interface SavedSession extends SavedRun {
  /** The format. */
  swarmscope: 1 | 2;
  start: Start;
  /** How the page looked at it. */
  lens?: string;
  /** Format 2: the shells' files by host. They never depend on the replay. */
  files?: Record<string, MemoryFilesData>;
  /** Format 2: all branches in order of their ids, if there are several. */
  branches?: SavedBranch[];
  /** With `branches`: the id of the one that was shown. */
  branch?: number;
}

/** A text that holds no session, in words for whoever opened it. */
export class InvalidSessionError extends Error {
  /** The `files` of a damaged session, unchecked. */
  files: unknown;
}

const form = '2.';
/** Links that were made before there were columns. */
const firstForm = '1.';

/** Characters of a link or file, and bytes of what they hold. */
const MAX_TEXT = 20_000_000;
const MAX_UNPACKED = 40_000_000;
const MAX_INPUTS = 50_000;
/** Each makes up to 1000 requests a second. */
const MAX_LOADS = 50;
const MAX_MARKS = 1000;
const MAX_BRANCHES = 1000;
const MAX_HOSTS = 1000;
const MAX_REPLICAS = 20_000;
/** A week. */
const MAX_TIME: Micros = 7 * 24 * 3600 * 1_000_000;

/** What goes behind `#s=`. */
export async function encodeLink(session: SavedSession): Promise<string> {
  const bytes = new TextEncoder().encode(
    JSON.stringify({ ...forLink(session), branches: session.branches?.map(forLink) }),
  );
  const packed = await allOf(streamOf(bytes).pipeThrough(new CompressionStream('deflate-raw')), MAX_UNPACKED);
  return form + base64url(packed);
}

function forLink(run: SavedRun): object {
  return { ...run, inputs: inColumns(run.inputs), outcome: run.outcome && shortened(run.outcome) };
}

/** Reads what stood behind `#s=`. Throws `BadSession`. */
export async function decodeLink(link: string): Promise<SavedSession> {
  if (link.length > MAX_TEXT) throw new InvalidSessionError(t`This link is too long to be read.`);
  const isFirst = link.startsWith(firstForm);
  if (!isFirst && !link.startsWith(form)) {
    const isOther = /^\d+\./.test(link);
    throw new InvalidSessionError(
      isOther
        ? t`This link was made by another version of Swarmscope, in a format that this version does not know.`
        : t`This link contains no session: it was truncated or changed.`,
    );
  }
  let text: string;
  try {
    const bytes = fromBase64url(link.slice(form.length));
    const unpacked = streamOf(bytes).pipeThrough(new DecompressionStream('deflate-raw'));
    text = new TextDecoder('utf-8', { fatal: true }).decode(await allOf(unpacked, MAX_UNPACKED));
  } catch (error) {
    if (error instanceof InvalidSessionError) throw error;
    // Whatever the decoders say, the reader is told the same: the letters are not those that were sent.
    throw new InvalidSessionError(t`This link is broken: it was truncated or changed.`);
  }
  return isFirst ? readSessionFile(text) : momentOf(fromLink(parsed(text)));
}

function fromLink(value: unknown): unknown {
  const session = fromColumns(value);
  const { branches } = session;
  if (!Array.isArray(branches) || branches.length > MAX_BRANCHES) return session;
  return { ...session, branches: branches.map(fromColumns) };
}

/** Reads a session file. Throws `BadSession`. */
export function readSessionFile(text: string): SavedSession {
  if (text.length > MAX_UNPACKED) throw new InvalidSessionError(t`This session is too long to be read.`);
  return momentOf(parsed(text));
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidSessionError(t`This is not a session file: it cannot be read as JSON.`);
  }
}

function momentOf(value: unknown): SavedSession {
  try {
    return checkedMoment(value);
  } catch (error) {
    if (error instanceof InvalidSessionError && isRecord(value)) error.files = value.files;
    throw error;
  }
}

function checkedMoment(value: unknown): SavedSession {
  if (!isRecord(value) || !('swarmscope' in value))
    throw new InvalidSessionError(t`This is not a Swarmscope session file.`);
  if (value.swarmscope !== 1 && value.swarmscope !== 2)
    throw new InvalidSessionError(
      t`This session was made by another version of Swarmscope, in a format that this version does not know.`,
    );
  if (!isStart(value.start) || !isRun(value)) throw incomplete();
  checkInputs(value.inputs, value.at);
  if (value.branches !== undefined) checkBranches(value.branches, value.branch, value.inputs);
  else if (value.branch !== undefined) throw incomplete();
  return value as unknown as SavedSession;
}

function incomplete(): InvalidSessionError {
  return new InvalidSessionError(t`This session is incomplete: parts of it are missing.`);
}

function checkInputs(inputs: readonly unknown[], end: Micros): void {
  if (inputs.length > MAX_INPUTS) throw new InvalidSessionError(t`This session has more than ${MAX_INPUTS} inputs.`);
  if (inputs.filter(addsLoad).length > MAX_LOADS)
    throw new InvalidSessionError(t`This session starts more than ${MAX_LOADS} load generators.`);
  let before = 0;
  for (const input of inputs) {
    if (!isInput(input) || input.at < before || input.at > end)
      throw new InvalidSessionError(t`This session is broken: one of its inputs is invalid.`);
    before = input.at;
  }
}

/** Branches are numbered from 1, and each but the first forks from an earlier one at a place that both have. */
function checkBranches(branches: unknown, shown: unknown, inputs: readonly unknown[]): void {
  if (!Array.isArray(branches) || branches.length > MAX_BRANCHES) throw incomplete();
  if (!isCount(shown, branches.length) || shown < 1) throw incomplete();
  const lengths: number[] = [];
  for (const branch of branches as unknown[]) {
    if (!isRun(branch) || branch.id !== lengths.length + 1 || !isCount(branch.shared, inputs.length))
      throw incomplete();
    const all = [...inputs.slice(0, branch.shared), ...branch.inputs];
    checkInputs(all, branch.at);
    const { from } = branch;
    const forksWell =
      isRecord(from) &&
      isCount(from.branch, lengths.length) &&
      isNumber(from.at, branch.at) &&
      isNumber(from.executed) &&
      isCount(from.inputs, Math.min(all.length, lengths[from.branch - 1] ?? -1));
    if (lengths.length === 0 ? from !== null : !forksWell) throw incomplete();
    lengths.push(all.length);
  }
}

/** An ambient load does not count, because it replaces the one before it. */
function addsLoad(input: unknown): boolean {
  return isRecord(input) && input.kind === 'load-start' && !(isRecord(input.order) && input.order.ambient === true);
}

/** The playhead of a moment. */
export function positionOf({ at, executed, inputs }: SavedRun): Position {
  return { at, executed, inputs: inputs.length };
}

// --- columns ----------------------------------------------------------------------------------------------------------------

/**
 * Inputs by column. A command that waits asks the same three questions five times a second: in columns they cost next to nothing, and a link
 * stays short enough for a chat or a QR code.
 */
interface Columns {
  /** All of an input but its time and number, each once. */
  what: Record<string, unknown>[];
  /** For each input its place in `what`. */
  of: number[];
  /** Of each input, against the one before it. `id`: null where it has none. */
  at: number[];
  after: number[];
  id: (number | null)[];
}

function inColumns(inputs: readonly RecordedInput[]): Columns {
  const columns: Columns = { what: [], of: [], at: [], after: [], id: [] };
  const places = new Map<string, number>();
  let last = { at: 0, after: 0, id: 0 };
  for (const input of inputs) {
    const { at, after, id, ...what } = input as RecordedInput & { id?: number };
    const key = JSON.stringify(what);
    const place = places.get(key) ?? columns.what.push(what) - 1;
    places.set(key, place);
    columns.of.push(place);
    columns.at.push(at - last.at);
    columns.after.push(after - last.after);
    columns.id.push(id === undefined ? null : id - last.id);
    last = { at, after, id: id ?? last.id };
  }
  return columns;
}

/** The session with its inputs one by one; what is in them is looked at afterwards. */
function fromColumns(value: unknown): Record<string, unknown> {
  const columns = isRecord(value) ? value.inputs : null;
  const broken = new InvalidSessionError(t`This session is broken: its inputs cannot be read.`);
  if (!isRecord(value) || !isRecord(columns)) throw broken;
  const { what, of, at, after, id } = columns;
  const lists = [what, of, at, after, id];
  if (!lists.every(Array.isArray)) throw broken;
  const [whats, places, ats, afters, ids] = lists as [unknown[], number[], number[], number[], (number | null)[]];
  if (places.length > MAX_INPUTS) throw new InvalidSessionError(t`This session has more than ${MAX_INPUTS} inputs.`);
  // A large input may be named often.
  const sizes = whats.map((one) => JSON.stringify(one).length);
  if (places.reduce((sum, place) => sum + (sizes[place] ?? 0), 0) > MAX_UNPACKED)
    throw new InvalidSessionError(t`This session is too long to be read.`);
  let last = { at: 0, after: 0, id: 0 };
  const inputs = places.map((place, index) => {
    const one = whats[place];
    const own = ids[index];
    if (!isRecord(one) || own === undefined) throw broken;
    last = { at: last.at + ats[index]!, after: last.after + afters[index]!, id: last.id + (own ?? 0) };
    return { ...one, at: last.at, after: last.after, ...(own !== null && { id: last.id }) };
  });
  return { ...value, inputs };
}

// --- mistrust ---------------------------------------------------------------------------------------------------------------

function isRun(value: unknown): value is Record<string, unknown> & { at: Micros; inputs: unknown[] } {
  return (
    isRecord(value) &&
    isNumber(value.at, MAX_TIME) &&
    isNumber(value.executed) &&
    typeof value.hash === 'string' &&
    (value.marks === undefined || areMarks(value.marks)) &&
    (value.outcome === undefined || isOutcome(value.outcome)) &&
    Array.isArray(value.inputs)
  );
}

function isOutcome(value: unknown): value is Outcome {
  if (!isRecord(value) || !isRecord(value.summary)) return false;
  const { leader, nodes, services, tasks, digest } = value.summary;
  const isTable = (table: unknown): boolean =>
    isRecord(table) && Object.values(table).every((row) => isText(row, 2000));
  return (
    isNumber(value.engine) &&
    areDecisions(value.decisions) &&
    Array.isArray(value.rejected) &&
    (leader === null || isText(leader, 63)) &&
    [nodes, services, tasks].every(isTable) &&
    isText(digest, 64)
  );
}

function areDecisions(value: unknown): value is Decisions {
  if (!isRecord(value) || Object.keys(value).length > 2 * MAX_HOSTS) return false;
  return Object.entries(value).every(([topic, subjects]) => {
    if (topic in Object.prototype || !isRecord(subjects) || !Object.values(subjects).every(Array.isArray)) return false;
    const values = Object.values(subjects).flat();
    // The values of `leader` are times, not positions.
    const most = topic === 'leader' ? MAX_TIME : MAX_DRAW_POSITION;
    return values.length <= MAX_DECISIONS && values.every((one) => isCount(one, most) || isText(one, 63));
  });
}

function isCount(value: unknown, most: number): value is number {
  return isNumber(value, most) && Number.isInteger(value);
}

function areMarks(value: unknown): value is SavedBookmark[] {
  if (!Array.isArray(value) || value.length > MAX_MARKS) return false;
  return value.every((mark) => isRecord(mark) && isNumber(mark.at, MAX_TIME) && isText(mark.name, 200));
}

function isStart(value: unknown): value is Start {
  if (!isRecord(value)) return false;
  const { hosts, managers, workers, services, seed, profile, name, title, files, requests, watched } = value;
  if (watched !== undefined || (value.decisions !== undefined && !areDecisions(value.decisions))) return false;
  if (requests !== undefined && !(Array.isArray(requests) && requests.length <= 1000 && requests.every(isStartRequest)))
    return false;
  if (!Array.isArray(hosts) || hosts.length < 1 || hosts.length > MAX_HOSTS) return false;
  if (!hosts.every((host) => isRecord(host) && isText(host.name, 63) && /^\d+(\.\d+){3}$/.test(String(host.address))))
    return false;
  if (!isNumber(managers, hosts.length) || !isNumber(workers, hosts.length)) return false;
  if (managers + workers > hosts.length || (managers === 0 && workers > 0)) return false;
  if (!Array.isArray(services) || services.length > 200) return false;
  if (files !== undefined && !(isRecord(files) && Object.values(files).every((text) => isText(text, 1_000_000))))
    return false;
  return (
    isText(name, 200) &&
    isText(title, 200) &&
    Number.isSafeInteger(seed) &&
    (profile === 'docker' || profile === 'paper') &&
    services.every(isService)
  );
}

/** What is in the body the daemon judges. */
function isStartRequest(value: unknown): boolean {
  return isRecord(value) && value.method === 'POST' && isText(value.path, 200) && isRecord(value.body);
}

function isService(value: unknown): boolean {
  if (!isRecord(value) || !isText(value.name, 63) || !isText(value.image, 1000)) return false;
  const { replicas, publish } = value;
  return (
    (replicas === undefined || isNumber(replicas, MAX_REPLICAS)) &&
    (publish === undefined ||
      (Array.isArray(publish) &&
        publish.every((port) => isRecord(port) && isNumber(port.published, 65_535) && isNumber(port.target, 65_535))))
  );
}

/** Each kind of input, and whether it has what it needs; what is in a request's body the daemon judges. */
const inputForms: Readonly<Record<string, (input: Record<string, unknown>) => boolean>> = {
  request: ({ host, request }) =>
    isText(host, 63) && isRecord(request) && isText(request.method, 10) && isText(request.path, 10_000),
  cancel: ({ id }) => isNumber(id),
  input: ({ id, text }) => isNumber(id) && (text === null || isText(text, 1_000_000)),
  connect: ({ origin, call }) => (origin === 'outside' || isRecord(origin)) && isRecord(call),
  disconnect: ({ id }) => isNumber(id),
  fault: ({ fault }) => isRecord(fault) && isText(fault.kind, 40),
  'load-start': ({ order }) =>
    isRecord(order) &&
    isNumber(order.perSecond, 1000) &&
    order.perSecond >= 1 &&
    isNumber(order.timeoutMs, 3_600_000) &&
    Array.isArray(order.targets) &&
    (order.targets.length > 0 || order.ambient === true),
  'load-stop': ({ id }) => isNumber(id),
  abandon: () => true,
  steer: ({ decisions }) => decisions === null || areDecisions(decisions),
};

function isInput(value: unknown): value is RecordedInput {
  if (!isRecord(value) || !isNumber(value.at, MAX_TIME) || !isNumber(value.after)) return false;
  return inputForms[String(value.kind)]?.(value) ?? false;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isNumber(value: unknown, most = Number.MAX_SAFE_INTEGER): value is number {
  return typeof value === 'number' && Number.isFinite(value) && value >= 0 && value <= most;
}

function isText(value: unknown, longest: number): value is string {
  return typeof value === 'string' && value.length <= longest;
}

// --- bytes ------------------------------------------------------------------------------------------------------------------

function streamOf(bytes: Uint8Array<ArrayBuffer>): ReadableStream<Uint8Array<ArrayBuffer>> {
  return new ReadableStream({
    start(controller) {
      controller.enqueue(bytes);
      controller.close();
    },
  });
}

/** All bytes of a stream; a small link could unpack to more than the memory there is. */
async function allOf(stream: ReadableStream<Uint8Array>, most: number): Promise<Uint8Array<ArrayBuffer>> {
  const parts: Uint8Array[] = [];
  let length = 0;
  const reader = stream.getReader();
  for (;;) {
    const { value, done } = await reader.read();
    if (done) break;
    length += value.length;
    if (length > most) {
      await reader.cancel();
      throw new InvalidSessionError(t`This session is too long to be read.`);
    }
    parts.push(value);
  }
  const all = new Uint8Array(length);
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** `String.fromCharCode` takes so many at a time. */
const CHUNK = 8192;

function base64url(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK) text += String.fromCharCode(...bytes.subarray(at, at + CHUNK));
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64url(text: string): Uint8Array<ArrayBuffer> {
  const letters = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  return Uint8Array.from(letters, (letter) => letter.charCodeAt(0));
}
