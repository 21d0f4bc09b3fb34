/**
 * Parses breakpoints: conditions on events, such as `leader changes`, `node node3 down`, `task web.* failed` or `no
 * backend`. A name may contain the wildcard `*`.
 */
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Returns true for an event to stop at. */
export type StopCondition = (event: TraceEvent) => boolean;

interface Form {
  /** The syntax, as shown in error messages. */
  words: string;
  pattern: RegExp;
  make(...names: string[]): StopCondition;
  /** Only for conditions that name a state: lists the objects that are in it. */
  inState?(snapshot: Snapshot, state: string): string[];
}

const ofKind =
  (...kinds: string[]): StopCondition =>
  ({ kind }) =>
    kinds.includes(kind);

/** Matches an event in which an object with a matching name enters a state. */
function changeOf(
  kind: string,
  state: string,
  nameOf: (data: Readonly<Record<string, unknown>>) => unknown,
  pattern: string,
): StopCondition {
  const fits = like(pattern);
  return (event) =>
    event.kind === kind && 'state' in event.data && event.data.state === state && fits(String(nameOf(event.data)));
}

const taskStates =
  'new|pending|assigned|accepted|preparing|ready|starting|running|complete|shutdown|failed|rejected|orphaned';

/** The supported conditions, in the order in which they are offered. */
const forms: readonly Form[] = [
  { words: 'leader changes', pattern: /^leader (?:changes|elected)$/, make: () => ofKind('manager.leader.started') },
  { words: 'election starts', pattern: /^election starts?$/, make: () => ofKind('raft.election.started') },
  {
    words: 'node NAME down|ready|unknown',
    pattern: /^node (\S+) (down|ready|unknown|disconnected)$/,
    make: (name, state) => changeOf('node.state', state!, ({ hostname }) => hostname, name!),
    inState: ({ nodes }, state) => nodes.filter((node) => node.state === state).map(({ machine }) => machine),
  },
  {
    words: 'task NAME STATE',
    pattern: new RegExp(`^task (\\S+) (${taskStates})$`),
    make: (name, state) =>
      changeOf('task.state', state!, ({ service, slot, hostname }) => `${service}.${slot || hostname}`, name!),
    inState: ({ tasks }, state) =>
      tasks.filter((task) => task.state === state).map((task) => `${task.serviceName}.${task.slot || task.machine}`),
  },
  {
    words: 'update NAME completed|paused|rollback_started|...',
    pattern: /^update (\S+) (updating|paused|completed|rollback_started|rollback_paused|rollback_completed)$/,
    make: (name, state) => changeOf('service.update-status', state!, ({ service }) => service, name!),
    inState: ({ services }, state) =>
      services.filter(({ updateStatus }) => updateStatus?.state === state).map(({ name }) => name),
  },
  { words: 'request fails', pattern: /^request (?:fails|failed)$/, make: () => ofKind('packet.failed') },
  {
    words: 'no backend',
    pattern: /^no backend$/,
    make:
      () =>
      ({ kind, data }) =>
        kind === 'packet.failed' && data?.why === 'no backend',
  },
  { words: 'message lost', pattern: /^message lost$/, make: () => ofKind('net.dropped') },
  { words: 'container exits', pattern: /^container exits?$/, make: () => ofKind('container.exited') },
  {
    words: 'event KIND',
    pattern: /^event ([\w.*-]+)$/,
    make: (kind) => {
      const fits = like(kind!);
      return (event) => fits(event.kind);
    },
  },
];

/** The syntax of every supported condition. */
export const stopConditionForms: readonly string[] = forms.map(({ words }) => words);

function read(text: string): { form: Form; names: string[] } | null {
  const words = text.trim().replace(/\s+/g, ' ');
  const form = forms.find(({ pattern }) => pattern.test(words));
  return form ? { form, names: form.pattern.exec(words)!.slice(1) } : null;
}

/** Returns null if the text is not a condition. */
export function parseStopCondition(text: string): StopCondition | null {
  const found = read(text);
  return found?.form.make(...found.names) ?? null;
}

/** True if the condition names a state, and an object with a matching name is in it. */
export function holdsNow(text: string, snapshot: Snapshot): boolean {
  const found = read(text);
  const [name = '', state = ''] = found?.names ?? [];
  return found?.form.inState?.(snapshot, state).some(like(name)) ?? false;
}

/** Returns a predicate for names that match a pattern with `*` wildcards. */
function like(pattern: string): (name: string) => boolean {
  const parts = pattern.split('*').map((part) => part.replace(/[.+?^${}()|[\]\\]/g, '\\$&'));
  const expression = new RegExp(`^${parts.join('.*')}$`);
  return (name) => expression.test(name);
}
