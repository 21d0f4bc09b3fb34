/** The figures that were read from the real timelines, each with the tolerance within which the simulator must agree. */
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Outcome, Timeline } from './experiment.ts';

export interface Figure {
  name: string;
  /** The time of something that never happened is not finite. */
  of(timeline: Timeline): number;
  /** How far it may lie outside the range of the real runs. A figure that was 0 in all of them must be 0. */
  tolerance: number;
}

const TOLERANCE = {
  /** A dead task of four receives about this many while gossip varies by a probe round. */
  requests: 4,
  /** A probe round, or the CPU time that four real containers need to start. */
  seconds: 3,
  /** A fault falls anywhere in a heartbeat period, and election timeouts are random. */
  heartbeatSeconds: 5,
};

/** `failed` stands for every failure, and `affected` also for `late`. */
type Selection = Outcome | 'failed' | 'affected';

function timesOf({ requests }: Timeline, selection: Selection, node: string): number[] {
  const isSelected = (outcome: Outcome): boolean => {
    if (selection === 'affected') return outcome !== 'answered';
    return selection === 'failed' ? outcome !== 'answered' && outcome !== 'late' : outcome === selection;
  };
  return requests.filter(({ entry, outcome }) => entry === node && isSelected(outcome)).map(({ at }) => at);
}

export const requests = (selection: Selection, node = 'node2'): Figure => ({
  name: `requests at ${node}: ${selection}`,
  of: (timeline) => timesOf(timeline, selection, node).length,
  tolerance: TOLERANCE.requests,
});

export const lastAffected: Figure = {
  name: 'the last affected request',
  of: (timeline) => timesOf(timeline, 'affected', 'node2').sort((a, b) => b - a)[0] ?? Number.NaN,
  tolerance: TOLERANCE.seconds,
};

export const staysDown: Figure = {
  name: 'all further requests fail',
  of: (timeline) => {
    const lastAnswered = Math.max(...timesOf(timeline, 'answered', 'node2'));
    return Math.min(...timesOf(timeline, 'failed', 'node2').filter((at) => at > lastAnswered));
  },
  tolerance: TOLERANCE.seconds,
};

function timeWhen(name: string, tolerance: number, holds: (now: Snapshot, first: Snapshot) => boolean): Figure {
  const of = ({ samples }: Timeline): number =>
    samples.find(({ snapshot }) => holds(snapshot, samples[0]!.snapshot))?.at ?? Number.NaN;
  return { name, of, tolerance };
}

const backends = ({ network }: Snapshot, node: string): number =>
  network!.balancers.find(({ machine }) => machine === node)?.destinations.length ?? 0;

export const dropsBackend = (node = 'node2'): Figure =>
  timeWhen(`${node} drops a backend`, TOLERANCE.seconds, (now, first) => backends(now, node) < backends(first, node));

export const fewestBackends = (node: string): Figure => ({
  name: `the fewest backends at ${node}`,
  of: ({ samples }) => Math.min(...samples.map(({ snapshot }) => backends(snapshot, node))),
  tolerance: 0,
});

export const nodeDown: Figure = timeWhen('a node is Down', TOLERANCE.heartbeatSeconds, ({ nodes }) =>
  nodes.some(({ state }) => state === 'down'),
);

export const newLeader: Figure = timeWhen('another manager leads', TOLERANCE.heartbeatSeconds, ({ machines }) =>
  machines.some(({ name, isLeader }) => isLeader && name !== 'node1'),
);

export const replaced: Figure = timeWhen('a new task runs', TOLERANCE.seconds, (now, first) =>
  now.tasks.some(({ id, state }) => state === 'running' && !first.tasks.some((task) => task.id === id)),
);

export const replacedAfterDown: Figure = { ...replaced, tolerance: TOLERANCE.heartbeatSeconds };

export const updated: Figure = timeWhen('the update is completed', TOLERANCE.seconds, ({ services }) =>
  services.some(({ updateStatus }) => updateStatus?.state === 'completed'),
);
