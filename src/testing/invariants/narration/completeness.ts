/** E3: once a trouble has lasted a few seconds, a finding says so and names its subject. */

import type { Machine } from '../../../engine/machine.ts';
import type { PortConfig } from '../../../engine/store/objects.ts';
import type { ConnectionView, FailureRun } from '../../../protocol/connection-view.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Finding, FindingCode } from '../../../protocol/finding.ts';
import { Violation } from '../violation.ts';
import { type Observation, SECOND } from './observation.ts';
import { pendingTimers } from './reason-claims.ts';
import type { TrueState } from './true-state.ts';

const UNSAID_FOR = 3 * SECOND;
/** A request that failed longer ago says nothing about the present. */
const JUST_FAILED = 10 * SECOND;

/** A few requests may all have gone to hosts that are not meant to answer. */
const IN_A_ROW = 20;

const NO_LEADER: readonly FindingCode[] = ['no-leader', 'quorum-lost', 'no-manager'];
const ABSENT: readonly FindingCode[] = ['node-silent', 'node-down', 'node-left', 'node-rejoining'];
const SHORTAGE: readonly FindingCode[] = [
  'tasks-missing',
  'unschedulable',
  'unallocated',
  'task-rejected',
  'task-failed',
  'crash-loop',
  'unhealthy',
  'not-restarted',
  'service-finished',
  'update-running',
];

interface Trouble {
  what: string;
  codes: readonly FindingCode[];
  /** The id or name of the subject that the finding has to name. A list leaves the choice. */
  subject: string | readonly string[];
  /** How long it may go unsaid, if that is longer than usual. */
  within?: Micros;
}

export class CompletenessChecker {
  /** The troubles that no finding has named, and since when. */
  private unsaid = new Map<string, Micros>();

  check({ truth, findings }: Observation): void {
    const unsaid = new Map<string, Micros>();
    for (const { what, codes, subject, within = UNSAID_FOR } of troublesOf(truth)) {
      const isAbout = ({ subject: { id, name } }: Finding): boolean =>
        [subject].flat().some((one) => one === id || one === name);
      if (findings.some((finding) => codes.includes(finding.code) && isAbout(finding))) continue;
      const since = this.unsaid.get(what) ?? truth.now;
      unsaid.set(what, since);
      if (truth.now - since >= within)
        throw new Violation('E3 findings are complete', `${what}: no finding has said so since ${since / SECOND} s`);
    }
    this.unsaid = unsaid;
  }
}

function* troublesOf(truth: TrueState): Generator<Trouble> {
  if (truth.cluster.hardware.state.raftHold)
    return yield { what: 'messages are held', codes: ['raft-held'], subject: '' };
  if (!truth.leader && truth.machines.some(({ swarm }) => swarm.state.identity))
    yield { what: 'there is no leader', codes: NO_LEADER, subject: '' };
  if (truth.cutPairs > 0) yield { what: 'links are cut', codes: ['partition'], subject: '' };
  if (truth.leader && !truth.leader.hardwareState.cable)
    yield { what: 'the only manager is disconnected', codes: ['partition'], subject: '' };
  for (const { id, status, description } of truth.nodes)
    if (description && (status.state === 'down' || !isServing(truth.machineOf(id), truth)))
      yield { what: `the node ${description.hostname} is out`, codes: ABSENT, subject: id };
  for (const { name, hardwareState, swarm, network } of truth.machines) {
    if (hardwareState.disk.full) yield { what: `the disk of ${name} is full`, codes: ['disk-full'], subject: name };
    if (swarm.state.identity && truth.isClosed(name, network.state.dataPathPort, 'udp'))
      yield { what: `${name} drops VXLAN`, codes: ['vxlan-blocked'], subject: name };
  }
  for (const service of truth.services)
    if (truth.lacksTasks(service))
      yield { what: `${service.spec.annotations.name} lacks tasks`, codes: SHORTAGE, subject: service.id };
  if (truth.leader?.hardwareState.clock.since === 0) yield* longTimers(truth);
  for (const connection of truth.cluster.fabric.state.connections.values()) {
    const subject = unreachedServices(connection, truth);
    if (subject.length > 0) yield { what: `requests ${connection.key} fail`, codes: ['requests-failing'], subject };
  }
}

/** Yields the leader's delays and monitor periods that have more than a minute to go. */
function* longTimers(truth: TrueState): Generator<Trouble> {
  for (const kind of ['restart.delay', 'update.delay', 'update.monitor'])
    for (const { at, seq, data, incarnation } of pendingTimers(truth, kind)) {
      if (at - truth.now < 60 * SECOND || incarnation.group !== truth.leader?.name) continue;
      const { serviceId, taskId } = (data as { data: { serviceId?: string; taskId?: string } }).data;
      const service = truth.service(serviceId ?? truth.tasks.find(({ id }) => id === taskId)?.serviceId ?? '');
      // A paused update lets its last delay run out, and waits for nothing.
      if (service && (taskId || !service.updateStatus?.state.endsWith('paused')))
        yield { what: `the ${kind} ${seq} is long`, codes: ['long-wait'], subject: service.id, within: 8 * SECOND };
    }
}

/** The only manager of a swarm needs no cable. */
function isServing(machine: Machine | undefined, truth: TrueState): boolean {
  return truth.isUp(machine) || (machine !== undefined && machine === truth.leader);
}

/** Returns the ids of the services whose published port a client has just failed to reach, through a fault that persists or every time. */
function unreachedServices({ from, target, failures = [], lastSuccessAt }: ConnectionView, truth: TrueState): string[] {
  const isTotal = ({ at, since, via, count }: FailureRun): boolean =>
    count >= IN_A_ROW &&
    via === null &&
    truth.now - at <= SECOND &&
    at - Math.max(since, lastSuccessAt ?? 0) >= JUST_FAILED;
  const counts = (run: FailureRun): boolean =>
    isTotal(run) || (truth.now - run.at <= JUST_FAILED && persists(run, truth));
  if (from || !failures.some(counts)) return [];
  const isTarget = (port: PortConfig): boolean =>
    port.publishedPort === target.port && port.protocol === target.protocol;
  return truth.services.filter(({ endpoint }) => endpoint?.ports.some(isTarget)).map(({ id }) => id);
}

function persists({ detail, at }: FailureRun, truth: TrueState): boolean {
  const isMember = (host: string): boolean =>
    truth.node(truth.machine(host)?.swarm.state.identity?.nodeId ?? '') !== undefined;
  switch (detail?.code) {
    case 'powered-off':
      return isMember(detail.node) && (truth.machine(detail.node)?.hardwareState.downSince ?? truth.now) < at;
    case 'port-closed':
      return isMember(detail.node) && detail.port === 4789 && truth.isClosed(detail.node, detail.port, 'udp');
    default:
      return false;
  }
}
