/**
 * Reads and writes a lecture's `recording`: the elections and placements by which another engine is steered, as it is for
 * any saved work. `leaders` has each winner with its second, as in `node2@312`. `tasks` has each service's hosts by slot,
 * with `/` between a slot's successive tasks, and `-` where it has none. `ids` has the ids that commands mention, by
 * random stream and subject.
 */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { cached } from '../../../lib/cached.ts';
import type { RecordedDecisions } from '../../../protocol/kept-lecture.ts';
import { type Decisions, LEADER, MAX_DECISIONS, MAX_DRAW_POSITION, PLACEMENT } from '../../../protocol/replay.ts';
import { list, name, text } from '../lesson-schema.ts';

/** The topic under which 2.0.0 listed a lecture's `leaders`, in order and without times. */
export const FORMER_LEADERS = 'succession';

export interface Election {
  host: string;
  /** In milliseconds. */
  at: number;
}

/** Oldest first. */
export const electionsOf = ({ [LEADER]: wins = {} }: Decisions): Election[] =>
  Object.entries(wins)
    .flatMap(([host, times]) => times.map((at) => ({ host, at: Number(at) })))
    .sort((a, b) => a.at - b.at);

/** The inverse of `electionsOf`. */
export const winsOf = (elections: readonly Election[]): Decisions[string] =>
  Object.fromEntries(
    [...Map.groupBy(elections, ({ host }) => host)].map(([host, wins]) => [host, wins.map(({ at }) => at)]),
  );

const ID_STREAMS = ['ids', 'container-ids', 'tokens', 'certificates'] as const;

const words = v.pipe(
  text(100_000),
  v.transform((all) => all.split(/\s+/).filter(Boolean)),
  v.check((all) => all.length <= MAX_DECISIONS),
);
const positions = list(v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(MAX_DRAW_POSITION)), MAX_DECISIONS);
const tasksAndIds = {
  tasks: v.optional(v.record(name, words), {}),
  ids: v.optional(v.record(v.picklist(ID_STREAMS), v.record(name, positions)), {}),
};

const WIN = /^([\w-]+)@(\d{1,6})$/;

function placementOf(tasks: Readonly<Record<string, readonly string[]>>): Decisions[string] {
  const slots = Object.entries(tasks).flatMap(([service, hosts]) =>
    hosts.flatMap((slot, index) => (slot === '-' ? [] : [[`${service}.${index + 1}`, slot.split('/')]])),
  );
  return Object.fromEntries(slots);
}

/** A saved session holds no more. */
const fitsSession = (topics: Decisions): boolean =>
  Object.values(topics).every((topic) => Object.values(topic).flat().length <= MAX_DECISIONS);

export const recordedSchema = v.pipe(
  v.strictObject({
    engine: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1))),
    leaders: v.optional(
      v.pipe(
        words,
        v.check(
          (wins) => wins.every((win) => WIN.test(win)),
          () => t`Write each leader with the second of its election, as in “node2@312”.`,
        ),
      ),
      '',
    ),
    ...tasksAndIds,
  }),
  v.transform(({ engine, leaders, tasks, ids }): RecordedDecisions => {
    const elections = leaders.map((win) => win.split('@')).map(([host = '', at]) => ({ host, at: Number(at) * 1000 }));
    const decisions = { ...ids, [LEADER]: winsOf(elections), [PLACEMENT]: placementOf(tasks) };
    return { ...(engine && { engine }), decisions };
  }),
  v.check(({ decisions }) => fitsSession(decisions)),
);

/** The `decisions` of 2.0.0, in the form that it also put into a saved `moment`. `migrateLecture` reads them. */
export const formerDecisionsSchema = v.pipe(
  v.strictObject({ leaders: v.optional(words, ''), down: v.optional(v.record(v.string(), words)), ...tasksAndIds }),
  v.transform(
    ({ leaders, tasks, ids }): Decisions => ({
      ...ids,
      [FORMER_LEADERS]: { leaders },
      [PLACEMENT]: placementOf(tasks),
    }),
  ),
  v.check(fitsSession),
);

export function writeRecorded({ engine, decisions }: RecordedDecisions): v.InferInput<typeof recordedSchema> {
  const { [LEADER]: _wins, [PLACEMENT]: placement = {}, ...ids } = decisions;
  const services = new Map<string, string[]>();
  for (const [task, hosts] of Object.entries(placement)) {
    const dot = task.lastIndexOf('.');
    const [service, slot] = [task.slice(0, dot), Number(task.slice(dot + 1))];
    // A job's slots begin at 0, which has no place in the list.
    if (slot > 0) cached(services, service, (): string[] => [])[slot - 1] = hosts.join('/');
  }
  const tasks = [...services].map(([service, slots]) => [service, Array.from(slots, (slot = '-') => slot).join(' ')]);
  const leaders = electionsOf(decisions).map(({ host, at }) => `${host}@${Math.floor(at / 1000)}`);
  return {
    ...(engine && { engine }),
    leaders: leaders.join(' '),
    ...(tasks.length > 0 && { tasks: Object.fromEntries(tasks) }),
    ...(Object.keys(ids).length > 0 && { ids: ids as Record<string, Record<string, number[]>> }),
  };
}
