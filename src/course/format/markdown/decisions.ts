/**
 * Reads and writes a lesson's `decisions`, which make it elect the leaders and place the tasks as a class's cluster did.
 * `leaders` lists the winners in order. `down` has, by the number of a winner, the nodes that an earlier leader had marked
 * Down without a majority. `tasks` has each service's hosts by slot, with `/` between a slot's successive tasks,
 * `-` where it has none, and `!` before a restart (`protocol/slot-course.ts`). `web+1` is the service `web` after one removal.
 * `ids` repeats the ids that commands mention, by random stream and subject.
 */
import * as v from 'valibot';
import {
  type Decisions,
  DOWN_AT,
  MAX_DECISIONS,
  MAX_DRAW_POSITION,
  PLACEMENT,
  SUCCESSION,
} from '../../../protocol/replay.ts';
import { list, name, text } from '../lesson-schema.ts';

const ID_STREAMS = ['ids', 'container-ids', 'tokens', 'certificates'] as const;

const hostList = v.pipe(
  text(100_000),
  v.transform((hosts) => hosts.split(/\s+/).filter(Boolean)),
  v.check((hosts) => hosts.length <= MAX_DECISIONS),
);
const positions = list(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_DRAW_POSITION)), MAX_DECISIONS);

export const decisionsSchema = v.pipe(
  v.strictObject({
    leaders: v.optional(hostList, ''),
    down: v.optional(v.record(v.pipe(v.string(), v.digits()), hostList), {}),
    tasks: v.optional(v.record(name, hostList), {}),
    ids: v.optional(v.record(v.picklist(ID_STREAMS), v.record(name, positions)), {}),
  }),
  v.transform(({ leaders, down, tasks, ids }): Decisions => {
    const slots = Object.entries(tasks).flatMap(([service, hosts]) =>
      hosts.flatMap((slot, index) => (slot === '-' ? [] : [[`${service}.${index + 1}`, slot.split('/')]])),
    );
    const marked = Object.fromEntries(Object.entries(down).map(([number, hosts]) => [DOWN_AT + number, hosts]));
    return { ...ids, [SUCCESSION]: { leaders, ...marked }, [PLACEMENT]: Object.fromEntries(slots) };
  }),
  // A saved session holds no more.
  v.check((topics) => Object.values(topics).every((topic) => Object.values(topic).flat().length <= MAX_DECISIONS)),
);

export function writeDecisions(decisions: Decisions): v.InferInput<typeof decisionsSchema> {
  const { [SUCCESSION]: succession, [PLACEMENT]: placement = {}, ...ids } = decisions;
  const services = new Map<string, string[]>();
  for (const [task, hosts] of Object.entries(placement)) {
    const dot = task.lastIndexOf('.');
    const slots = services.get(task.slice(0, dot)) ?? [];
    slots[Number(task.slice(dot + 1)) - 1] = hosts.join('/');
    services.set(task.slice(0, dot), slots);
  }
  const tasks = [...services].map(([service, slots]) => [service, Array.from(slots, (slot = '-') => slot).join(' ')]);
  const { leaders = [], ...marked } = succession ?? {};
  const down = Object.entries(marked).map(([key, hosts]) => [key.slice(DOWN_AT.length), hosts.join(' ')]);
  return {
    leaders: leaders.join(' '),
    ...(down.length > 0 && { down: Object.fromEntries(down) }),
    ...(tasks.length > 0 && { tasks: Object.fromEntries(tasks) }),
    ...(Object.keys(ids).length > 0 && { ids: ids as Record<string, Record<string, number[]>> }),
  };
}
