/** Lets the grader replay a result from an old release: goals and events get the meaning that they had then. */
import type { TraceEvent } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { TrialCheck } from '../format/check.ts';
import { SeparateConnections } from './separate-connections.ts';

/** The engine of release a6967708, which had no `failureTest: survives`, and whose `curl` kept no connection. */
const LAST_LENIENT_VERSION = 7;

interface ReleaseAdapter {
  check(check: TrialCheck): TrialCheck;
  event(event: TraceEvent, snapshot: Snapshot): TraceEvent;
}

/** Returns the adapter for this engine version. It has state, so each replay needs a new one. */
export function adapterForEngine(engine: number): ReleaseAdapter {
  if (engine > LAST_LENIENT_VERSION) return { check: (check) => check, event: (event) => event };
  const connections = new SeparateConnections();
  return {
    // An assignment may only name its lesson, whose goal has become stricter since the student met it.
    check: (check) => ('failureTest' in check ? { failureTest: 'passes' } : check),
    event: (event, snapshot) => connections.asRecorded(event, snapshot),
  };
}
