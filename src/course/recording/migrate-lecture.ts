/**
 * Gives a lecture of 2.0.0 today's shape. No other code knows the earlier one. It ran on the student's clock, so it has
 * waits and no times, and its `decisions` list the leaders only in order. Playing the waits gives the times of its lines
 * and of its elections, and with these the decisions become the steering of saved work.
 */
import { deepEqual } from '../../lib/deep-equal.ts';
import { type Decisions, LEADER, PLACEMENT } from '../../protocol/replay.ts';
import { decodeLink } from '../../sandbox/saved/decode-link.ts';
import { electionsOf, FORMER_LEADERS, winsOf } from '../format/markdown/decisions.ts';
import type { Recording } from '../format/recording.ts';
import { endingDifferences, type TimedRecording, type TrialRun } from './trial-run.ts';

type Placement = Decisions[string];

/** Another winner shifts the later elections, so each run can bring the steering closer. */
const MAX_RUNS = 4;

export async function migrateLecture(
  { moment, formerDecisions }: Recording,
  play: (steering: Decisions | null) => Promise<TrialRun>,
): Promise<TimedRecording> {
  const former = formerDecisions ?? (moment === undefined ? undefined : (await decodeLink(moment)).start.decisions);
  const { [FORMER_LEADERS]: succession, [PLACEMENT]: courses = {}, ...ids } = former ?? {};
  if (!succession) return { lines: (await play(null)).lines, steering: null, differences: [] };

  const leaders = (succession.leaders ?? []).map(String);
  const placement = placementOf(courses);
  const wanted = { [LEADER]: winsOf(leaders.map((host, at) => ({ host, at }))), [PLACEMENT]: placement };
  const tried: TimedRecording[] = [];
  let steering: Decisions = { ...ids, [PLACEMENT]: placement };
  while (tried.length < MAX_RUNS && !tried.some((earlier) => deepEqual(earlier.steering, steering))) {
    const { lines, decisions } = await play(steering);
    const elections = electionsOf(decisions).slice(0, leaders.length);
    const run = { lines, steering, differences: endingDifferences(wanted, decisions) };
    const hasLeaders = elections.every(({ host }, index) => host === leaders[index]);
    if (hasLeaders && run.differences.length === 0) return run;
    tried.push(run);
    steering = {
      ...steering,
      ...(hasLeaders
        ? { [PLACEMENT]: fitted(placement, decisions[PLACEMENT] ?? {}) }
        : { [LEADER]: winsOf(elections.map(({ at }, index) => ({ host: leaders[index]!, at }))) }),
    };
  }
  return tried.reduce((best, run) => (run.differences.length <= best.differences.length ? run : best));
}

/** A former course marks a restart with `!` and a removal with `-`. `web+1` is the service `web` after one removal. */
function placementOf(courses: Placement): Placement {
  const placement: Placement = {};
  const generationOf = (name: string): number => Number(/\+(\d+)\./.exec(name)?.[1] ?? 0);
  for (const name of Object.keys(courses).sort((a, b) => generationOf(a) - generationOf(b))) {
    const slot = name.replace(/\+\d+\./, '.');
    const hosts = courses[name]!.flatMap((entry) => (entry === '-' ? [] : String(entry).replace(/^!/, '')));
    if (hosts.length > 0) placement[slot] = [...(placement[slot] ?? []), ...hosts];
  }
  return placement;
}

/** The waits are shorter than the class's pauses, so a slot can have more or fewer tasks. Its last one counts most. */
function fitted(placement: Placement, played: Placement): Placement {
  const slots = Object.entries(placement).map(([slot, hosts]) => {
    const { length } = played[slot] ?? hosts;
    return [slot, Array.from({ length }, (_, index) => (index < length - 1 && hosts[index]) || hosts.at(-1)!)];
  });
  return Object.fromEntries(slots);
}
