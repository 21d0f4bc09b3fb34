/**
 * Lists all actions of a branch. A link or a file holds no command lines, and the log forgets its oldest entries, so the
 * actions before the log are named after their inputs.
 */
import { deepEqual } from '../../lib/deep-equal.ts';
import type { ApiRequest } from '../../protocol/api.ts';
import { isKind, type Micros, type TraceEvent } from '../../protocol/events.ts';
import type { PastAction, UserAction } from '../../protocol/undo.ts';
import type { RecordedInput } from '../simulation/recording.ts';
import { isChange } from './action-log.ts';
import { countUserInputs } from './ambient-clients.ts';
import type { Branch } from './time-travel.ts';

/** Requests of one name that follow each other within this time belong to one command. */
const SAME_COMMAND: Micros = 1_000_000;
/** The event that says what a request has changed is among this many after it. */
const EFFECTS = 30;

const isInput = isKind('input.request', 'input.fault');

/** With the index in the recording at which its inputs begin. */
type IndexedAction = PastAction & { firstInput: number };

export const pastActions = (branch: Branch): PastAction[] =>
  indexedActions(branch).map(({ action, after, at }) => ({ action, after, at }));

export function indexedActions({ actions: { done }, recording: { inputs }, world }: Branch): IndexedAction[] {
  const first = 1 - countUserInputs(inputs.slice(0, 1));
  const unlogged = [...inputs.slice(0, done[0]?.position.inputs).entries()].filter(
    ([index, input]) => index >= first && isChange(input),
  );
  return [
    ...(unlogged.length > 0 ? inferred(unlogged, [...world.events()]) : []),
    ...done.map(({ action, after, position }) => ({ action, after, at: position.at, firstInput: position.inputs })),
  ];
}

function inferred(inputs: readonly [number, RecordedInput][], events: readonly TraceEvent[]): IndexedAction[] {
  const actions: IndexedAction[] = [];
  let [next, lastAt] = [0, 0];
  for (const [firstInput, input] of inputs) {
    const { at, kind } = input;
    const precedes = (event: TraceEvent): boolean => event.at < at || (event.at === at && !isInput(event));
    while (next < events.length && precedes(events[next]!)) next++;
    const after = events[next - 1]?.id ?? 0;
    const isTraced = events[next]?.at === at && events[next]?.kind === `input.${kind}`;
    if (isTraced) next++;
    const following = isTraced ? events.slice(next, next + EFFECTS) : [];
    const end = following.findIndex(isInput);
    const action = actionOf(input, end < 0 ? following : following.slice(0, end));
    if (!action) continue;
    const continues = at - lastAt < SAME_COMMAND && deepEqual(action, actions.at(-1)?.action);
    if (!continues) actions.push({ action, after, at, firstInput });
    lastAt = at;
  }
  return actions;
}

function actionOf(input: RecordedInput, effects: readonly TraceEvent[]): UserAction | null {
  switch (input.kind) {
    case 'fault':
      return { kind: 'fault', fault: input.fault };
    case 'load-stop':
      return { kind: 'clients', perSecond: 0 };
    case 'load-start': {
      const { perSecond, visitors, rushHour } = input.order;
      if (rushHour) return { kind: 'rush-hour', service: rushHour.service };
      return { kind: 'clients', perSecond, ...(visitors !== undefined && { visitors }) };
    }
    case 'connect': {
      const { call } = input;
      if (call.kind !== 'connect' || call.request.protocol !== 'http') return null;
      return { kind: 'request', method: call.request.method, path: call.request.path };
    }
    case 'request': {
      const words = commandOf(input.request, effects);
      return words ? { kind: 'command', host: input.host, command: `docker ${words}`.trim() } : null;
    }
    default:
      return null;
  }
}

/** Returns the command that sends such a request, without most options. Null if the request only continues a command. */
export function commandOf({ method, path, body }: ApiRequest, effects: readonly TraceEvent[]): string | null {
  const [objects = '', ...rest] = path.replace(/^\/(v[\d.]+\/)?/, '').split('/');
  const verb = method === 'DELETE' ? 'rm' : (rest.at(-1) ?? '');
  if (objects === 'exec' || ['attach', 'wait', 'resize'].includes(verb)) return null;
  if (objects === 'images' && verb === 'create') return 'pull';
  const spec = (body ?? {}) as { Name?: unknown; Labels?: Record<string, unknown> };
  const stack = spec.Labels?.['com.docker.stack.namespace'];
  if (verb === 'create' && typeof stack === 'string') return `stack deploy ${stack}`;
  for (const { kind, data } of effects) {
    if (objects === 'nodes' && kind === 'node.availability')
      return `node update --availability ${data.availability} ${data.hostname ?? ''}`;
    if (objects !== 'services') continue;
    if (kind === 'service.removed') return `service rm ${data.name}`;
    if (kind === 'service.rolled-back') return `service rollback ${data.name}`;
    if (kind === 'service.updated' && data.replicas && !data.newTemplate)
      return `service scale ${data.name}=${data.replicas.to}`;
  }
  return `${objects.replace(/s$/, '')} ${verb} ${typeof spec.Name === 'string' ? spec.Name : ''}`;
}
