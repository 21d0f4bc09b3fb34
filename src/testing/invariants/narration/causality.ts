/** E4: the cause of a finding precedes it, and can produce it. In particular, a worker never costs the quorum. */

import type { TraceEvent } from '../../../protocol/events.ts';
import type { Finding, FindingCode, FindingFigures } from '../../../protocol/finding.ts';
import { isBehind } from '../../../protocol/finding.ts';
import { concernsHost, idIn } from './full-trace.ts';
import { type Claims, type Observation, requireClaims } from './observation.ts';

const ABSENCES: readonly FindingCode[] = ['node-silent', 'node-down', 'node-left', 'node-rejoining'];
const SILENCERS: readonly FindingCode[] = [
  'partition',
  'link-degraded',
  'port-blocked',
  'manager-stopped',
  'disk-full',
  'clock-wrong',
];
const FAILURES: readonly FindingCode[] = ['task-rejected', 'crash-loop', 'unhealthy', 'not-restarted', 'task-failed'];

/** The findings that can bring about another one. A code that is not listed may have any cause. */
const POSSIBLE_CAUSES: Partial<Record<FindingCode, readonly FindingCode[]>> = {
  'quorum-lost': [...ABSENCES, ...SILENCERS],
  'no-leader': [...ABSENCES, ...SILENCERS, 'disk-slow'],
  'manager-stopped': ['disk-full'],
  'join-pending': ['port-blocked', 'address-unreachable'],
  'rotation-blocked': ['node-down', 'node-left'],
  'long-wait': ABSENCES,
  'node-silent': SILENCERS,
  'node-down': [...SILENCERS, 'several-swarms'],
  'tasks-missing': [...ABSENCES, 'node-drained'],
  unschedulable: [...ABSENCES, 'node-drained'],
  overloaded: [...ABSENCES, 'node-drained'],
  'catching-up': [...ABSENCES, 'node-drained'],
  'update-paused': FAILURES,
};

export function checkCauses(observation: Observation): void {
  const { findings, trace, story } = observation;
  for (const finding of findings) {
    const { cause } = finding;
    const event = cause && 'event' in cause ? trace.get(cause.event) : undefined;
    const parent = parentOf(finding, findings);
    const claims = {
      'its cause exists': cause === null || event !== undefined || parent !== undefined,
      'its chain of causes began before it': originOf(finding, observation) <= finding.since,
      ...(event && eventClaims(finding, event, observation)),
      ...(parent && findingClaims(finding, parent, observation)),
      ...(finding.code === 'quorum-lost' &&
        quorumClaims(
          finding.figures.missing.map(({ node }) => node),
          observation,
        )),
    };
    requireClaims('E4 causes are possible', finding.code, claims, { finding, cause: event ?? parent });
  }
  if (story?.phase.is === 'quorum-lost')
    requireClaims('E4 causes are possible', 'its story', quorumClaims(story.phase.nodes, observation), story);
}

function parentOf({ cause }: Finding, findings: readonly Finding[]): Finding | undefined {
  return cause && 'finding' in cause ? findings.find(({ id }) => id === cause.finding) : undefined;
}

/** Returns infinity for a cycle. */
function originOf(finding: Finding, { findings, trace }: Observation): number {
  let root = finding;
  for (let links = 0; links <= findings.length; links++) {
    const parent = parentOf(root, findings);
    if (!parent) return (root.cause && 'event' in root.cause ? trace.get(root.cause.event)?.at : null) ?? root.since;
    root = parent;
  }
  return Number.POSITIVE_INFINITY;
}

function quorumClaims(blamed: readonly string[], { truth }: Observation): Claims {
  return { 'only managers cost the quorum': blamed.every((host) => truth.isManager(host)) };
}

function eventClaims({ code, subject }: Finding, event: TraceEvent, { truth }: Observation): Claims {
  if (code === 'quorum-lost')
    return {
      'its cause struck a manager': truth.cluster.machines.some(
        ({ name }) => truth.isManager(name) && concernsHost(event, name),
      ),
    };
  // A command is an event of the host that received it, and does not name its object.
  if (event.kind === 'input.request') return {};
  // A link between managers decides which of them are the majority that a node has to reach.
  if (
    event.kind === 'input.fault' &&
    'from' in event.data &&
    truth.isManager(event.data.from) &&
    truth.isManager(event.data.to)
  )
    return {};
  // The cable of the only manager is the way of all other nodes.
  if (
    code === 'node-rejoining' &&
    event.kind === 'input.fault' &&
    event.data.kind === 'cable-mend' &&
    truth.isManager(event.data.machine)
  )
    return {};
  if (subject.kind === 'node')
    return { 'its cause struck that node': concernsHost(event, subject.name) || idIn(event, 'node') === subject.id };
  return {
    'its cause is about that service':
      subject.kind !== 'service' || (idIn(event, 'service') ?? subject.id) === subject.id,
  };
}

/** A paused task refuses nothing, and no finding makes a program listen on another port. */
function requestClaims({ reason, refusal }: FindingFigures['requests-failing'], cause: Finding): Claims {
  return {
    'a paused task only keeps silent':
      cause.code !== 'task-paused' || reason === 'does not answer' || reason === 'timed out',
    'only load explains a long queue': reason !== 'overloaded' || isBehind(cause),
    'a program that has started is not made to refuse': refusal?.is !== 'other-port' && refusal?.is !== 'idle',
  };
}

function findingClaims(finding: Finding, cause: Finding, { truth, trace }: Observation): Claims {
  const { code, subject } = finding;
  const hadTaskThere = (): boolean =>
    trace.last(
      'task.state',
      (event) => idIn(event, 'service') === subject.id && idIn(event, 'node') === cause.subject.id,
    ) !== undefined ||
    truth.tasks.some(({ serviceId, nodeId }) => serviceId === subject.id && nodeId === cause.subject.id);
  const isOfManagers = code === 'no-leader' || code === 'quorum-lost';
  const isNodeCause = cause.subject.kind === 'node';
  return {
    [`${cause.code} can cause it`]: POSSIBLE_CAUSES[code]?.includes(cause.code) ?? true,
    'its cause struck a manager': !isOfManagers || !isNodeCause || truth.isManager(cause.subject.name),
    'the service had a task on that node': code !== 'tasks-missing' || hadTaskThere(),
    'its cause is of the same service': code !== 'update-paused' || cause.subject.id === subject.id,
    ...(finding.code === 'requests-failing' && requestClaims(finding.figures, cause)),
  };
}
