/**
 * Keeps a branch's outage log while its time passes. Pages see only some moments of a fast run or a replay, so it is also
 * diagnosed in between: every second while things happen, and ever less often afterwards.
 */
import type { EventId, Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import { concernsStories, diagnose } from '../simulation/world-diagnosis.ts';
import type { Branch } from './time-travel.ts';

/** The least virtual time between two samples. The snapshot of a large cluster costs more. All are below `BLIND_AFTER`. */
const PERIOD = { usual: 1_000_000, large: 5_000_000, chronic: 10_000_000 } as const;
/** Tasks that have been failing for this long are taken to go on so, as in a crash loop. Their events are then no news. */
const CHRONIC_AFTER: Micros = 60_000_000;
const OF_TASKS = /^(task\.|container\.|store\.)/;
/** A change that stayed undiagnosed for longer may have brought an outage and taken it away again. */
const BLIND_AFTER: Micros = 12_000_000;

interface Changes {
  lastRead: EventId;
  /** The time of the first change since the last sample, and of the latest. */
  first: Micros | null;
  latest: Micros;
  /** A change since the last sample concerned more than tasks. */
  isWider: boolean;
}

const changesByBranch = new WeakMap<Branch, Changes>();

/** Diagnoses the branch's live end if a sample is due. */
export function sampleOutages(branch: Branch): void {
  const { world, outages } = branch;
  const waited = world.now - outages.notedAt;
  if (waited < PERIOD.usual) return;
  const { first, latest, isWider } = changesOf(branch);
  // Some findings begin or end by time alone, mostly soon after a change.
  if (first === null && waited < Math.max(2 * PERIOD.usual, (world.now - latest) / 4)) return;
  const isChronic = outages.spans.some(
    ({ kind, from, to }) => kind === 'tasks' && to === null && world.now - from > CHRONIC_AFTER,
  );
  if (waited < (world.isLarge ? PERIOD.large : isChronic && !isWider ? PERIOD.chronic : PERIOD.usual)) return;
  noteOutages(branch, diagnose(world, world.snapshot()).findings);
}

/** Takes the findings at the branch's live end. */
export function noteOutages(branch: Branch, findings: readonly Finding[]): void {
  const changes = changesOf(branch);
  const { first } = changes;
  const { now } = branch.world;
  branch.outages.note(now, findings, first !== null && now - first > BLIND_AFTER ? first : undefined);
  changes.first = null;
  changes.isWider = false;
}

function changesOf(branch: Branch): Changes {
  const { world, outages, resumedAfter } = branch;
  let changes = changesByBranch.get(branch);
  if (!changes) {
    changes = { lastRead: resumedAfter, first: null, latest: outages.notedAt, isWider: false };
    changesByBranch.set(branch, changes);
  }
  while (changes.lastRead < world.lastEventId) {
    const event = world.event(++changes.lastRead);
    if (event && !concernsStories(event, true)) continue;
    // The trace has forgotten a missing event, which may have been any.
    changes.latest = event?.at ?? outages.notedAt;
    changes.first ??= changes.latest;
    changes.isWider ||= !OF_TASKS.test(event?.kind ?? '');
  }
  return changes;
}
