/**
 * Reads a message from the page's WebSocket. The session trusts its messages and stops the simulation for everyone on an error, so the
 * type of each required field is checked here. The contents of nested objects are not.
 */
import type { PageCall, PageMessage } from '../protocol/worker-messages.ts';

/** The JSON types that each field may have, separated by `|`. */
type Shape = Readonly<Record<string, string>>;

const TERMINAL_SIZE: Shape = { host: 'string', columns: 'number', rows: 'number' };

const MESSAGES: Readonly<Record<PageMessage['type'], Shape>> = {
  call: { id: 'number', call: 'object' },
  'terminal-open': TERMINAL_SIZE,
  'terminal-resize': TERMINAL_SIZE,
  'terminal-input': { host: 'string', data: 'string' },
  'terminal-type': { host: 'string', command: 'string' },
  'terminal-note': { host: 'string', text: 'string' },
  'terminal-drop': { host: 'string', files: 'array' },
  'terminal-move': { host: 'string', from: 'string', note: 'string' },
  'editor-close': { editor: 'number', exit: 'number' },
  'channel-close': { channel: 'number' },
  time: { playing: 'boolean|undefined', speed: 'number|undefined' },
  view: { view: 'object' },
  'open-stop': {},
  drawn: { sequence: 'number' },
};

const CALLS: Readonly<Record<PageCall['call'], Shape>> = {
  load: { start: 'object|string' },
  button: { request: 'object' },
  run: { host: 'string', command: 'string' },
  request: { host: 'string', request: 'object' },
  fault: { fault: 'object' },
  browse: { channel: 'number', connect: 'object' },
  'load-start': { order: 'object' },
  'load-stop': { id: 'number' },
  editor: { editor: 'number', question: 'object' },
  snapshot: {},
  advance: { seconds: 'number' },
  step: {},
  look: { target: 'object|string' },
  branch: { id: 'number' },
  compare: { with: 'object' },
  'compare-end': {},
  'compare-both': { on: 'boolean' },
  'stop-at': { conditions: 'array' },
  events: {},
  'make-fit': { task: 'string', machine: 'string' },
  share: { lens: 'string' },
  open: { moment: 'object' },
  keep: { view: 'object' },
  kept: { ask: 'object|string' },
};

/** Null: the text is not a message of the page. */
export function readMessage(text: string): PageMessage | null {
  try {
    const value: unknown = JSON.parse(text);
    return hasShape(value, 'type', MESSAGES) ? (value as PageMessage) : null;
  } catch (error) {
    if (error instanceof SyntaxError) return null;
    throw error;
  }
}

/** A script in the page can make a call with wrong arguments. */
export function isWellFormed(call: PageCall): boolean {
  return hasShape(call, 'call', CALLS);
}

/** Whether `value` has the shape that its field `tag` names. */
function hasShape(value: unknown, tag: string, shapes: Readonly<Record<string, Shape>>): boolean {
  if (jsonType(value) !== 'object') return false;
  const fields = value as Record<string, unknown>;
  const name = fields[tag];
  if (typeof name !== 'string' || !Object.hasOwn(shapes, name)) return false;
  return Object.entries(shapes[name]!).every(([field, types]) => types.split('|').includes(jsonType(fields[field])));
}

function jsonType(value: unknown): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}
