/** Validates a message from a page's WebSocket. The session trusts its messages, and an error in it stops all pages. */
import * as v from 'valibot';
import { finite, flag, integer, taggedUnion, terminalSize, text, view } from '../../protocol/call-fields.ts';
import type { PageMessage } from '../../protocol/worker-messages.ts';
import { checkCall } from '../../scripting/check-call.ts';

/** Limits one `advance` call, because other pages wait while it runs, and nobody can cancel it. */
const MAX_ADVANCE_SECONDS = 86_400;

const terminalFields = { host: text, columns: terminalSize, rows: terminalSize };
const toggle = v.optional(flag);
const live = v.optional(v.picklist(['connections', 'all']));

const MESSAGES: Readonly<Record<PageMessage['type'], v.ObjectEntries>> = {
  call: { id: finite, call: v.unknown() },
  'terminal-open': terminalFields,
  'terminal-resize': terminalFields,
  'terminal-input': { host: text, data: text, live },
  'terminal-interrupt': { host: text },
  'terminal-type': { host: text, command: text, live },
  'terminal-note': { host: text, text, isCommand: toggle },
  'terminal-drop': { host: text, files: v.array(v.object({ name: text, text })) },
  'terminal-move': { host: text, from: text, note: text },
  'editor-close': { editor: integer(), exit: integer() },
  'channel-close': { channel: integer() },
  time: {
    playing: toggle,
    speed: v.optional(finite),
    autoSlow: toggle,
    pace: v.optional(v.record(text, flag)),
    shownMessages: v.optional(v.picklist(['sessions', 'raft', 'decisions', 'none'])),
    stepByStep: toggle,
    stepByDecision: toggle,
    endsStepPause: toggle,
    pauseAt: v.nullish(finite),
  },
  acted: { entry: v.string(), isChange: v.boolean() },
  scripted: { isOn: v.boolean() },
  'save-now': {},
  view: { entry: text, view },
  'open-stop': {},
  'failure-test-stop': {},
  'what-if-stop': {},
  drawn: { sequence: integer() },
};

const anyMessage = v.pipe(v.string(), v.parseJson(), taggedUnion('type', MESSAGES));

export type ParsedMessage =
  | { is: 'message'; message: PageMessage }
  /** A script in the page can make a call with wrong arguments; it gets an answer. */
  | { is: 'wrong-call'; id: number; reason: string }
  | { is: 'malformed' };

export function readMessage(json: string): ParsedMessage {
  const result = v.safeParse(anyMessage, json, { abortEarly: true });
  if (!result.success) return { is: 'malformed' };
  const message = result.output as PageMessage;
  if (message.type !== 'call') return { is: 'message', message };
  const { id } = message;
  const checked = checkCall(message.call);
  if (!checked.ok) return { is: 'wrong-call', id, reason: checked.message };
  if (checked.call.call === 'advance' && checked.call.seconds > MAX_ADVANCE_SECONDS)
    return { is: 'wrong-call', id, reason: `a served cluster advances at most ${MAX_ADVANCE_SECONDS} s at a time` };
  return { is: 'message', message: { type: 'call', id, call: checked.call } };
}
