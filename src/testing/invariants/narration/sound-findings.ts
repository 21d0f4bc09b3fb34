/**
 * Checks invariant E1: every statement and figure of a finding, an entry in the page's problem list, is true.
 * `CLAIMS` maps each finding code to named statements, tested against the engine's state (`truth`) and its events
 * (`trace`). A false one throws, as in "node-down: untrue that it is marked Down". `!flag || test` checks a statement
 * only if the finding makes it.
 */

import { hasAddress, isOnLink } from '../../../engine/hardware/host-interfaces.ts';
import { TaskState } from '../../../engine/store/objects.ts';
import { subnetsOverlap } from '../../../lib/subnets.ts';
import type { DeployedService } from '../../../protocol/command-report.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { ExitFigures, Finding, FindingCode, FindingOf, NodeOutage } from '../../../protocol/finding.ts';
import { idIn } from './full-trace.ts';
import { loadClaims } from './load-claims.ts';
import { type Claims, type Observation, requireClaims, SECOND } from './observation.ts';
import { decisionClaims, waitClaims } from './reason-claims.ts';
import { isWanted, raftOf } from './true-state.ts';

type ClaimsOf<Code extends FindingCode> = (finding: FindingOf<Code>, observation: Observation) => Claims;

/** A failed request is news for this long. */
const RECENT_FAILURE = 15 * SECOND;
/** Votes that were on their way can elect a leader this long after the quorum has gone. */
const ELECTION_ECHO = 5 * SECOND;
/** A daemon boots within this time. */
const BOOT = SECOND;

export function checkFindings(observation: Observation): void {
  for (const finding of observation.findings) {
    const claimsOfCode = CLAIMS[finding.code] as ClaimsOf<FindingCode>;
    const claims = { ...commonClaims(finding, observation), ...claimsOfCode(finding, observation) };
    requireClaims('E1 findings are true', finding.code, claims, finding);
  }
}

function commonClaims({ since, subject, event }: Finding, { truth, trace }: Observation): Claims {
  const { kind, id, name } = subject;
  return {
    'it began in the past': since <= truth.now,
    'it began after the swarm was formed': since >= (trace.get(truth.cluster.formedAt)?.at ?? 0),
    'its event has happened': event === 0 || trace.get(event) !== undefined,
    'its service exists': kind !== 'service' || truth.service(id)?.spec.annotations.name === name,
    'its node exists': kind !== 'node' || truth.machine(name) !== undefined || truth.node(id) !== undefined,
  };
}

/** Returns true if a host has this outage now, or for a departure, if it has had one. */
export function isOutage(host: string, outage: NodeOutage | null, { truth, trace }: Observation): boolean {
  const isOwn = ({ machine }: { machine?: string }): boolean => machine === host;
  if (outage === 'left') return trace.has(0, 'swarm.leave', isOwn);
  if (outage === 'state-lost') return trace.has(0, 'disk.lost', isOwn) || trace.has(0, 'disk.swarm-deleted', isOwn);
  return truth.hasOutage(host, outage);
}

function beganWith({ since, subject }: Finding, kind: Fault['kind'], { trace }: Observation): boolean {
  return trace.has(
    since,
    'input.fault',
    ({ at, machine, data }) => at === since && data.kind === kind && machine === subject.name,
  );
}

function exitClaims({ taskId, node, exitCode, reason }: ExitFigures, { truth, trace }: Observation): Claims {
  const exit = trace.ofTask(taskId, 'container.exited');
  const report = trace.ofTask(taskId, 'task.state', ({ data }) =>
    ['failed', 'complete', 'rejected'].includes(data.state),
  );
  const cause = exit && trace.get(exit.cause);
  const isKilled = cause?.kind === 'input.fault' || cause?.kind === 'input.request';
  return {
    'its container has ended': !truth.isAlive({ id: taskId }),
    'it exited with that code, or never started':
      exitCode === null ? !trace.ofTask(taskId, 'container.started') : exitCode === (exit ?? report)?.data.exitCode,
    'it ran on that node': node === (exit?.machine ?? report?.data.hostname),
    'it was killed exactly if it says so': (reason.is === 'killed') === isKilled,
    'it finished without an error': reason.is !== 'finished' || exitCode === 0,
  };
}

/** Lists the slot's tasks whose containers have exited, or that were reported as failed, since the finding began. */
function endsOfSlot({ subject, since }: Finding, taskId: string, { trace }: Observation): string[] {
  const ends = trace
    .endsBeside(taskId)
    .filter(
      ({ event }) => event.at >= since && (event.kind !== 'container.exited' || event.data.serviceId === subject.id),
    );
  return [...new Set(ends.map(({ task }) => task))];
}

/** Returns true if the last of these tasks ran for minutes, and all the others only for seconds. */
function isLoneExit(last: string, tasks: readonly string[], { trace }: Observation): boolean {
  const lifetime = (id: string): number =>
    (trace.ofTask(id, 'container.exited')?.at ?? 0) - (trace.ofTask(id, 'container.started')?.at ?? 0);
  return lifetime(last) > 90 * SECOND && tasks.every((id) => id === last || lifetime(id) < 15 * SECOND);
}

/** Only the client sees a stack file, so its report is the truth about it. */
const deployedAs = ({ subject }: Finding, { truth }: Observation): DeployedService | undefined =>
  truth.cluster.commands.deployed.find(({ id }) => id === subject.id);

const CLAIMS: { [Code in FindingCode]: ClaimsOf<Code> } = {
  'swarm-unreadable': () => ({ 'the swarm is watched, not simulated': false }),
  'several-swarms': ({ figures: { leaders, isLeaderless, forced } }, { truth, trace }) => {
    const machines = leaders.map((host) => truth.machine(host));
    const groups = machines.map((one) => [...(raftOf(one)?.configuration.members.keys() ?? [])].sort().join());
    const firstElection = trace.events.find(({ kind }) => kind === 'raft.leader')?.id ?? 0;
    return {
      'a second swarm was founded or forced':
        trace.has(0, 'swarm.init', ({ id }) => id > firstElection) || trace.has(0, 'swarm.force-new-cluster'),
      'their Raft groups differ': new Set(groups).size > 1,
      'they lead, except for one if it says so':
        machines.filter((one) => raftOf(one)?.role !== 'leader').length <= (isLeaderless ? 1 : 0),
      'a new cluster was forced there':
        !forced || trace.has(0, 'swarm.force-new-cluster', ({ machine }) => machine === forced),
    };
  },
  'quorum-lost': ({ since, figures: { quorum, missing, containers } }, observation) => {
    const { truth, trace } = observation;
    return {
      'no leader has been elected since': !trace.has(since + ELECTION_ECHO, 'raft.leader', () => true),
      'no majority is in contact': !truth.hasQuorum,
      'the managers are counted rightly': quorum !== null && truth.isQuorum(quorum),
      'every manager out of contact is named': quorum !== null && missing.length === quorum.total - quorum.reachable,
      'each has that outage': missing.every(({ node, outage }) => isOutage(node, outage, observation)),
      'a cable matters only between managers': quorum?.total !== 1 || missing.every(({ outage }) => outage !== 'cable'),
      'those firewalls drop the port': missing.every(
        ({ node, obstacle }) => obstacle !== 'firewall' || truth.isClosed(node, 2377, 'tcp'),
      ),
      'those logs are gone': missing.every(
        ({ node, obstacle }) => obstacle !== 'no-log' || !raftOf(truth.machine(node)),
      ),
      'that many containers run': containers === truth.containerCount,
    };
  },
  'no-manager': (_, { truth }) => ({
    'no host is a manager':
      !truth.manager && !truth.machines.some(({ swarm }) => swarm.state.identity?.role === 'manager'),
  }),
  'raft-held': (_, { truth, findings, story }) => ({
    'messages are held': truth.cluster.hardware.state.raftHold !== undefined,
    'nothing else is said': findings.length === 1 && story === null,
  }),
  'no-leader': ({ figures: { quorum, containers, staleLeader } }, { truth }) => ({
    'that manager acts as leader': !staleLeader || raftOf(truth.machine(staleLeader))?.role === 'leader',
    'nobody leads a majority': !truth.leader,
    'a majority is in contact': truth.hasQuorum && truth.isQuorum(quorum),
    'that many containers run': containers === truth.containerCount,
  }),
  'manager-stopped': ({ subject: { name }, figures }, { truth, trace }) => {
    const isOwn = ({ machine }: { machine?: string }): boolean => machine === name;
    return {
      'its daemon runs without a manager': truth.machine(name)?.answers === true && !raftOf(truth.machine(name)),
      'it stopped with that error': trace.last('manager.failed', isOwn)?.data.error === figures.error,
    };
  },

  'join-pending': ({ subject: { name }, since, figures }, { truth, trace }) => {
    const { localState, identity } = truth.machine(name)?.swarm.state ?? {};
    const join = trace.last('swarm.join', ({ machine }) => machine === name);
    return {
      'it is still joining': localState === 'pending' && join?.at === since,
      'it was given those addresses': join?.data.remotes.join() === figures.remotes.join(),
      'it has a certificate exactly if it says so': (identity?.role ?? null) === (figures.isManager ? 'manager' : null),
      'it is not in Raft': !raftOf(truth.machine(name)),
      'no other host is a manager': !figures.isAlone || truth.machines.every((other) => !raftOf(other)),
    };
  },
  'node-silent': ({ subject: { id, name }, figures: { outage, tasks, hasLeader } }, observation) => {
    const { truth } = observation;
    const member = truth.leader?.swarm.manager?.raftNode.members().find(({ nodeId }) => nodeId === id);
    const counted = truth.tasks.filter((task) => task.nodeId === id && task.status.state === TaskState.running);
    return {
      'it is not marked Down': truth.node(id)?.status.state !== 'down',
      'it has that outage': isOutage(name, outage, observation),
      'the leader does not hear it': outage !== null || !truth.isHeard(id) || member?.reachable === false,
      'there is a leader exactly if it says so': hasLeader === (truth.leader !== undefined),
      'the managers count that many tasks on it': tasks === counted.length,
    };
  },
  'node-down': ({ subject: { id, name }, event, figures: { role, outage, stillRunning, agent } }, observation) => {
    const { truth, trace } = observation;
    return {
      'it began with a decision, not with a fault': trace.get(event)?.kind !== 'input.fault',
      'it counts as a manager only in Raft': role !== 'manager' || truth.isManager(name),
      'it is marked Down': truth.node(id)?.status.state === 'down',
      'it has that outage': isOutage(name, outage, observation),
      'its link to that leader is cut':
        !agent?.cutFrom || (truth.leader?.name === agent.cutFrom && truth.isCut(name, agent.cutFrom)),
      'that many old containers run on it': stillRunning === truth.oldContainers([truth.machineOf(id)]),
    };
  },
  'node-left': (
    { subject: { id, name }, figures: { role, outage, isDown, hasRejoined, isBeingDemoted } },
    observation,
  ) => {
    const { truth } = observation;
    // A host without power remembers its identity until it boots, although its disk is gone.
    const holder = truth.machineOf(id);
    return {
      'no running daemon is that node': !holder?.answers,
      'its demotion is stored exactly if it says so':
        role !== 'manager' || (isBeingDemoted ?? false) === (truth.node(id)?.spec.desiredRole === 'worker'),
      'it departed in that way': isOutage(name, outage, observation),
      'it is Down exactly if it says so': isDown === (truth.node(id)?.status.state === 'down'),
      'its host is another node of this swarm now':
        !hasRejoined || (!holder && Boolean(truth.node(truth.machine(name)?.swarm.state.identity?.nodeId ?? ''))),
    };
  },
  'node-removed': ({ subject: { id, name }, figures }, { truth }) => ({
    'that many containers run on it, unless another swarm has it':
      figures.stillRunning ===
      (truth.machineOf(id)?.swarm.agent?.sessionWith ? 0 : truth.containers([truth.machineOf(id)]).length),
    'the swarm has no such node': !truth.node(id),
    'its host still is that node': truth.machineOf(id) !== undefined,
    'it leads alone': !figures.isOnlyManager || (truth.leader?.name === name && truth.members.length === 1),
    'its cable is out': !figures.isDisconnected || truth.hasOutage(name, 'cable'),
  }),
  'node-orphaned': ({ subject: { id } }, { truth }) => ({
    'its host still is that worker': truth.machineOf(id)?.swarm.state.identity?.role === 'worker',
    'the swarm has no such node': !truth.node(id),
    'it has no session': !truth.machineOf(id)?.swarm.agent?.sessionWith,
  }),
  'node-rejoining': ({ subject: { id }, since }, { truth }) => {
    const machine = truth.machineOf(id);
    const [nodeRaft, leaderRaft] = [raftOf(machine), raftOf(truth.leader)];
    const follows = !nodeRaft || (nodeRaft.leader !== null && nodeRaft.term === leaderRaft?.term);
    return {
      'its host is back': truth.isUp(machine),
      'it has not rejoined': truth.now - since <= BOOT || !truth.isHeard(id) || !follows,
    };
  },
  'node-drained': ({ subject: { id }, figures }, { truth }) => {
    const left = truth.tasks.filter(({ nodeId, status }) => nodeId === id && status.state <= TaskState.running);
    return {
      'it is drained': truth.node(id)?.spec.availability === 'drain',
      'that many tasks have yet to stop': figures.tasks <= left.length,
    };
  },
  'node-paused': ({ subject: { id }, figures: { lacks } }, { truth }) => ({
    'it is paused': truth.node(id)?.spec.availability === 'pause',
    'those services run no task there': lacks.every(
      (name) => !truth.tasksOf(truth.serviceNamed(name)).some((task) => task.nodeId === id && truth.runs(task)),
    ),
  }),
  'node-idle': ({ subject: { id } }, { truth }) => ({
    'it is available': truth.node(id)?.status.state === 'ready' && truth.node(id)?.spec.availability === 'active',
    'it runs no task': !truth.tasks.some((task) => task.nodeId === id && truth.runs(task)),
  }),
  'disk-full': (finding, observation) => ({
    'the disk is full': observation.truth.machine(finding.subject.name)?.hardwareState.disk.full === true,
    'its manager has failed since':
      !finding.figures.hasStoppedManager ||
      observation.trace.has(finding.since, 'manager.failed', ({ machine }) => machine === finding.subject.name),
    'it filled up then': beganWith(finding, 'disk-full', observation),
  }),
  'disk-slow': (finding, observation) => ({
    'a write takes that long':
      observation.truth.machine(finding.subject.name)?.hardwareState.disk.syncTime === finding.figures.syncMs * 1000,
    'it became slow then': beganWith(finding, 'disk-slow', observation),
  }),
  'clock-wrong': (finding, observation) => ({
    'it runs at that rate':
      observation.truth.machine(finding.subject.name)?.hardwareState.clock.rate === finding.figures.rate,
    'a fault changed the clock then':
      beganWith(finding, 'clock-rate', observation) || beganWith(finding, 'clock-jump', observation),
  }),

  partition: ({ figures: { link, pairs, cutOff, disconnected } }, { truth }): Claims =>
    disconnected
      ? {
          'the only manager is disconnected':
            truth.hasOutage(disconnected, 'cable') && truth.members.length === 1 && truth.isManager(disconnected),
        }
      : {
          'that link is cut': truth.isCut(...link),
          'that many links are cut': pairs === truth.cutPairs,
          'those nodes are cut off': cutOff.every((host) => truth.hasOutage(host, 'partition')),
        },
  'link-degraded': ({ figures: { link, isClogged, loss, delayMs } }, { truth }) => {
    const actual = truth.cluster.hardware.link(...link);
    return {
      'the link is so': actual.clogged === isClogged && actual.loss === loss && actual.delay / 1000 === delayMs,
    };
  },
  'vxlan-blocked': (finding, observation) => ({
    'the port is closed': observation.truth.isClosed(finding.subject.name, finding.figures.port, 'udp'),
    'it was closed then': beganWith(finding, 'port-close', observation),
  }),
  'port-blocked': (finding, observation) => ({
    'the port is closed': observation.truth.isClosed(
      finding.subject.name,
      finding.figures.port,
      finding.figures.protocol,
    ),
    'it was closed then': beganWith(finding, 'port-close', observation),
  }),
  'mtu-mismatch': ({ subject, figures: { mtu, network, needed } }, { truth }) => {
    const machine = truth.machine(subject.name);
    const overlays = [...(machine?.network.state.present.values() ?? [])];
    return {
      'the host has that MTU': machine?.hardwareState.mtu === mtu,
      // VXLAN adds 50 bytes to a packet, and encryption another 26.
      'that overlay on it needs that much': overlays.some(
        (one) => one.name === network && one.mtu + (one.encrypted ? 76 : 50) === needed,
      ),
      'that does not fit': needed > mtu,
    };
  },
  'subnet-overlap': ({ subject, figures: { subnet, host, address, isIngress } }, { truth }) => {
    const network = truth.manager?.store.get('network', subject.id);
    const configs = (network?.allocated ?? network?.spec.ipam)?.configs ?? [];
    return {
      'the network has that subnet': configs.some((config) => config.subnet === subnet),
      'it is the ingress network exactly if it says so': network?.spec.ingress === isIngress,
      'the host has that address': truth.machine(host)?.hardwareState.address === address,
      'the subnet contains it': subnetsOverlap(subnet, address),
    };
  },
  'address-unreachable': ({ subject, figures: { address } }, { truth }) => {
    const machine = truth.machine(subject.name);
    const isOwn = machine !== undefined && hasAddress(machine.hardwareState, address);
    return {
      'it advertises that address': machine?.swarm.state.identity?.advertise.split(':')[0] === address,
      'no other host reaches it there':
        !isOwn || !truth.machines.some((other) => other !== machine && isOnLink(other.hardwareState, address)),
    };
  },
  'idle-timeout': ({ subject, figures: { target, idleSeconds } }, { truth }) => ({
    'its connection was dropped after that long': truth.connections.some(
      ({ from, failures }) =>
        from?.id === subject.id &&
        failures?.some(
          ({ detail }) =>
            detail?.code === 'idle-timeout' && detail.service === target && detail.idleSeconds === idleSeconds,
        ),
    ),
  }),
  overloaded: loadClaims,
  'catching-up': loadClaims,
  'caught-up': loadClaims,
  'server-errors': ({ subject, figures: { port, status } }, { truth }) => ({
    'its latest reply to a client has that status': truth.connections.some(
      ({ from, to, target, lastStatus }) =>
        !from && to?.id === subject.id && target.port === port && lastStatus === status,
    ),
    'that is a server error': status >= 500,
  }),
  'requests-failing': ({ figures: { from, port, count } }, { truth, trace }) => ({
    'such requests have just failed, or in a task that is being restarted': truth.connections.some(
      ({ from: caller, target, failed, lastFailure, lastSuccessAt }) =>
        (caller?.name ?? null) === from &&
        target.port === port &&
        failed >= count &&
        (truth.now - (lastFailure?.at ?? 0) <= RECENT_FAILURE ||
          trace.has(0, 'container.exited', (exit) => {
            const created = trace.ofTask(idIn(exit, 'task') ?? '', 'task.created')?.at ?? 0;
            return (
              exit.data.serviceId === caller?.id && created > (lastSuccessAt ?? -1) && created <= (lastFailure?.at ?? 0)
            );
          })),
    ),
  }),

  'tasks-missing': ({ subject, figures: { running, counted, desired, waitsFor, limit } }, { truth }) => {
    const service = truth.service(subject.id);
    const tasks = truth.tasksOf(service);
    const isStarting = tasks.some((task) => isWanted(task) && task.status.state < TaskState.running);
    return {
      'it wants that many tasks': service !== undefined && desired === truth.desiredOf(service),
      'the managers count that many': counted === tasks.filter(truth.isCounted).length,
      'that many run': service !== undefined && truth.isRunningCount(service, running) && running < desired,
      'it waits for a leader exactly if there is none': (waitsFor === 'leader') === !truth.leader,
      'lost tasks are replaced unless it says otherwise':
        limit !== undefined ||
        (service?.spec.mode.kind === 'replicated' &&
          service.spec.task.restart.condition !== 'none' &&
          service.spec.task.restart.maxAttempts === 0),
      'new tasks are starting': (waitsFor !== 'start' && waitsFor !== 'health') || isStarting,
    };
  },
  unschedulable: ({ subject, figures: { taskId, task: name, count, recent = 0, error, unavailable } }, { truth }) => {
    const pending = truth.tasks.filter(
      (task) =>
        task.serviceId === subject.id &&
        isWanted(task) &&
        task.status.state === TaskState.pending &&
        task.status.err !== '',
    );
    return {
      'the task is Pending with that error': pending.some(
        (task) => task.id === taskId && truth.nameOf(task) === name && task.status.err === error,
      ),
      'that many tasks are Pending': count + recent === pending.length,
      'those nodes are unavailable': unavailable.every(({ node, is }) =>
        truth.nodesOn(node).some(({ spec, status }) => spec.availability === is || status.state === is),
      ),
    };
  },
  unallocated: ({ subject, figures: { taskId, count, isOfNode } }, { truth }) => {
    const waiting = truth.tasks.filter(
      ({ serviceId, status, nodeId, networks }) =>
        serviceId === subject.id &&
        (isOfNode
          ? status.state === TaskState.preparing &&
            networks.some(({ networkId }) => !truth.node(nodeId)?.attachments[networkId])
          : status.state === TaskState.new),
    );
    return {
      'that many tasks wait for an address': waiting.some(({ id }) => id === taskId) && count <= waiting.length,
    };
  },
  'task-rejected': ({ figures: { taskId, task, node, error } }, { truth, trace }) => ({
    'that node reported that error':
      trace.ofTask(taskId, 'task.state', ({ data }) => data.err === error && data.hostname === node) !== undefined,
    'its container never started': !trace.ofTask(taskId, 'container.started'),
    'its slot runs no task': truth.tasksNamed(task).some((one) => isWanted(one) && !truth.runs(one)),
    'no later task has found its image':
      !error.includes('No such image') ||
      truth
        .tasksNamed(task)
        .some(
          (one) => one.status.state === TaskState.failed || (isWanted(one) && one.status.state !== TaskState.ready),
        ),
  }),
  'task-failed': ({ figures }, observation) => ({
    ...exitClaims(figures, observation),
    'its slot still wants a task': observation.truth.tasksNamed(figures.task).some(isWanted),
  }),
  'crash-loop': (finding, observation) => {
    const { figures } = finding;
    const ended = endsOfSlot(finding, figures.taskId, observation);
    return {
      ...exitClaims(figures, observation),
      'its slot still wants a task': observation.truth.tasksNamed(figures.task).some(isWanted),
      'that many tasks have ended since': figures.count >= 2 && figures.count <= ended.length,
      'its last exit continues the earlier ones': !isLoneExit(figures.taskId, ended, observation),
    };
  },
  'task-paused': ({ subject, figures: { task, node, others } }, { truth }) => {
    const ids = truth.containers(truth.machines, ['paused']).map(({ taskId }) => taskId);
    const paused = truth.tasks.filter((one) => one.serviceId === subject.id && ids.includes(one.id));
    return {
      'its container on that node is paused': truth.tasksNamed(task, node).some((one) => paused.includes(one)),
      'that many others are paused': others < paused.length,
    };
  },
  unhealthy: ({ figures: { taskId, stopped } }, { truth, trace }) => ({
    'its health check has failed':
      stopped > 0
        ? trace.ofTask(taskId, 'container.health', ({ data }) => data.status === 'unhealthy') !== undefined
        : truth.containers().some((container) => container.taskId === taskId && container.health.failingStreak > 0),
  }),
  'not-restarted': ({ subject, figures: { task, policy, exit } }, observation) => {
    const { truth } = observation;
    const slot = truth.tasksNamed(task);
    const isGlobal = truth.service(subject.id)?.spec.mode.kind.startsWith('global') === true;
    return {
      ...(exit && exitClaims(exit, observation)),
      'its slot wants no task': slot.length > 0 && (isGlobal || !slot.some(isWanted)),
      'it has that restart policy': slot.some(
        ({ spec: { restart } }) =>
          restart.condition === policy?.condition && restart.maxAttempts === policy.maxAttempts,
      ),
    };
  },
  'service-finished': ({ subject, figures }, { truth }) => ({
    'that many tasks have completed':
      figures.count <=
      truth.tasksOf(truth.service(subject.id)).filter(({ status }) => status.state === TaskState.complete).length,
  }),
  'scaled-to-zero': ({ subject }, { truth }) => {
    const mode = truth.service(subject.id)?.spec.mode;
    return { 'it wants no replica': mode?.kind === 'replicated' && mode.replicas === 0 };
  },
  'no-eligible-node': ({ subject, figures: { unavailable } }, { truth }) => ({
    'that node is unavailable':
      !unavailable ||
      truth.nodesOn(unavailable).some(({ spec, status }) => spec.availability !== 'active' || status.state !== 'ready'),
    'it wants no task': !truth.tasksOf(truth.service(subject.id)).some(isWanted),
  }),
  'update-running': ({ subject, figures: { isRollback, hasLeader, awaits, isUnreported } }, { truth }) => ({
    'there is a leader exactly if it says so': hasLeader === (truth.leader !== undefined),
    'that task has not started':
      !awaits || truth.tasksNamed(awaits.task, awaits.node).some(({ status }) => status.state < TaskState.running),
    'it is under way, or its status was cleared':
      truth.service(subject.id)?.updateStatus?.state ===
      (isUnreported ? undefined : isRollback ? 'rollback_started' : 'updating'),
  }),
  'update-paused': ({ subject, figures: { isRollback } }, { truth }) => ({
    'it is paused': truth.service(subject.id)?.updateStatus?.state === (isRollback ? 'rollback_paused' : 'paused'),
  }),
  'update-rolled-back': ({ subject }, { truth, trace }) => ({
    'its rollback has completed': truth.service(subject.id)?.updateStatus?.state === 'rollback_completed',
    'the updater began one': trace.has(
      0,
      'service.update.rolled-back',
      (event) => idIn(event, 'service') === subject.id,
    ),
  }),
  'rollback-limited': ({ subject, figures: { undoesRollback } }, { trace }) => {
    const count = (kind: 'service.updated' | 'service.rolled-back'): number =>
      trace.since(0, kind, (event) => idIn(event, 'service') === subject.id).length;
    return {
      'it was rolled back': count('service.rolled-back') >= (undoesRollback ? 2 : 1),
      'two changes came before': undoesRollback || count('service.updated') >= 2,
    };
  },
  'change-uncommitted': ({ event, figures: { state, host, leader } }, { truth, trace }) => {
    const proposedAt = trace.get(event)?.at ?? 0;
    const isWaiting = state === 'replicating' || state === 'no-majority';
    return {
      'that host proposed it': trace.get(event)?.machine === host,
      'it leads if it waits': !isWaiting || raftOf(truth.machine(host))?.role === 'leader',
      'it has committed nothing since':
        leader !== undefined || !trace.has(proposedAt, 'store.commit', (one) => one.id > event && one.machine === host),
      'a later leader has inherited it if, and only if, it is committed':
        trace.has(proposedAt, 'manager.leader.started', ({ data }) => data.inherited?.includes(event) === true) ===
        (state === 'committed'),
    };
  },
  'job-running': ({ subject, figures }, observation) => ({
    ...jobClaims(subject.name, figures, observation),
    'it is stuck only if no task can end':
      !figures.awaits ||
      observation.truth
        .tasksOf(observation.truth.service(subject.id))
        .every(
          (task) =>
            !isWanted(task) ||
            task.status.state > TaskState.running ||
            (task.nodeId && (observation.truth.node(task.nodeId)?.status.state ?? 'down') === 'down'),
        ),
    'tasks are left': figures.completed < figures.total,
  }),
  'volume-left-behind': ({ figures: { task, volume, from, to, isLost = false } }, { truth, trace }) => ({
    'the slot ran there after the volume was created': trace.has(
      trace.since(0, 'volume.created', ({ machine, data }) => machine === from && data.volume === volume)[0]?.at ?? 0,
      'container.started',
      ({ machine, data }) => machine === from && data.name.startsWith(`${task}.`),
    ),
    'the second node has such a volume': from !== to && truth.machine(to)?.runtime.state.volumes.has(volume) === true,
    'the first has one unless it is lost': isLost === !truth.machine(from)?.runtime.state.volumes.has(volume),
    'the task is on the second': truth.tasksNamed(task, to).some(isWanted),
  }),
  'separate-databases': ({ subject, figures: { count } }, { truth }) => ({
    'at least that many tasks run':
      truth.tasksOf(truth.service(subject.id)).filter(truth.runs).length >= Math.max(2, count),
  }),
  'name-shared': ({ figures: { name, services } }, { truth }) => {
    const [first = [], ...others] = services.map((service) =>
      (truth.serviceNamed(service)?.spec.task.networks ?? [])
        .filter(({ aliases }) => service === name || aliases.includes(name))
        .map(({ target }) => target),
    );
    return {
      'they have that name on one network':
        others.length > 0 && first.some((id) => others.every((ids) => ids.includes(id))),
    };
  },
  'drain-leaves-containers': ({ subject, figures }, { truth }) => {
    const containers = [...(truth.machine(subject.name)?.runtime.state.containers.values() ?? [])];
    return {
      'the node is drained': truth.node(subject.id)?.spec.availability === 'drain',
      'they run there, outside any task': figures.containers.every((name) =>
        containers.some((one) => one.config.name === name && one.state === 'running' && !one.taskId),
      ),
    };
  },
  'manager-still-counts': ({ figures: { added, quorum } }, { truth }) => ({
    'the managers are counted rightly': truth.isQuorum(quorum),
    'a member is out of contact': truth.inContact < truth.members.length,
    'the new one is a member': truth.isManager(added),
  }),
  'internal-but-published': ({ subject, figures: { port } }, { truth }) => {
    const service = truth.service(subject.id);
    return {
      'all its networks are internal':
        service?.spec.task.networks.every(
          ({ target }) => truth.manager?.store.get('network', target)?.spec.internal,
        ) === true,
      'the routing mesh publishes the port': [
        ...(service?.endpoint?.ports ?? []),
        ...(service?.spec.endpoint?.ports ?? []),
      ].some((one) => one.publishedPort === port && one.publishMode === 'ingress'),
    };
  },
  'container-unmanaged': ({ subject, figures: { container } }, { truth }) => ({
    'the container runs there again': truth
      .containers([truth.machine(subject.name)])
      .some(({ id, isRerun }) => id === container && isRerun),
  }),
  'volume-not-reused': ({ figures: { task, volume, from, to } }, { truth, trace }) => {
    const createdOn = (host: string): number | undefined =>
      trace.last('volume.created', ({ machine, data }) => machine === host && data.volume === volume)?.id;
    return {
      'both nodes have such a volume': [from, to].every((host) =>
        truth.machine(host)?.runtime.state.volumes.has(volume),
      ),
      'that of the first is older': (createdOn(from) ?? 0) < (createdOn(to) ?? 0),
      'the task runs on the second': truth.tasksNamed(task, to).some(truth.runs),
    };
  },

  'command-refused': ({ subject, since, figures: { command } }, { truth }) => {
    const { failed } = truth.cluster.commands;
    return {
      'that command was the latest, and failed': failed?.command === command,
      'it failed there and then': failed?.host === subject.name && failed.at === since,
    };
  },
  'command-failed': ({ subject, since, figures: { command, exit } }, { truth }) => {
    const { failed } = truth.cluster.commands;
    return {
      'that command was the latest, and failed so': failed?.command === command && (failed.exit ?? null) === exit,
      'it failed there and then': failed?.host === subject.name && failed.at === since,
    };
  },
  'request-failed': ({ event, since, figures: { result, address } }, { trace, truth }) => {
    const end = trace.get(event);
    // A lookup has no event of its own.
    const isLookup =
      result === 'name not found' && truth.cluster.snapshot().network?.failedRequest?.target.host === address;
    const traced = end?.kind === 'packet.failed' ? end.data.reason : end?.kind === 'packet.answered' && end.data.status;
    return { 'a request ended so, and then': isLookup || (traced === result && end?.at === since) };
  },
  'program-failing': ({ figures: { task, symptom, explains } }, { truth, findings }) => ({
    'that container has failed so': (truth.cluster.snapshot().network?.programs?.failures ?? []).some(
      (one) => one.server.container === task.container && one.symptom.is === symptom.is,
    ),
    'what it explains is listed': explains.every((id) => findings.some((one) => one.id === id)),
  }),
  'replicas-disagree': ({ figures: { task, other, about } }, { truth }) => ({
    'they are two containers': task.container !== other.container,
    'their answers differed so': truth.cluster.snapshot().network?.programs?.disagreement?.about === about,
  }),
  'login-refused': ({ figures: { mismatch, by, explains } }, { truth, findings }) => ({
    'that server has refused that client': (truth.cluster.snapshot().network?.refusedLogins ?? []).some(
      (one) =>
        one.by === by && one.server.name === mismatch.wanted.owner && one.mismatch.given.owner === mismatch.given.owner,
    ),
    'what it explains is listed': explains.every((id) => findings.some((one) => one.id === id)),
  }),
  'stack-differs': ({ figures: { is, stack, services } }, { truth }) => {
    const inFile = truth.cluster.commands.file?.services.map(({ name }) => `${stack}_${name}`) ?? [];
    return {
      'those services exist': services.every((name) =>
        truth.services.some(({ spec }) => spec.annotations.name === name),
      ),
      'the file lacks only those left behind': services.every(
        (name) => inFile.includes(name) !== (is === 'left-behind'),
      ),
    };
  },
  'name-as-image': ({ subject, figures: { image, argument } }, { truth }) => {
    const container = truth.service(subject.id)?.spec.task.container;
    return {
      'they are its image and its argument': container?.args.join() === argument && container.image.startsWith(image),
    };
  },
  'command-waiting': ({ subject, figures: { command, obstacle } }, { truth }) => ({
    'that command waits there': truth.cluster.commands.waiting.some(
      (one) => one.host === subject.name && one.command === command,
    ),
    'the quorum is lost if it says so': obstacle.is !== 'quorum' || !truth.hasQuorum,
    'that service exists': !('service' in obstacle) || truth.serviceNamed(obstacle.service) !== undefined,
  }),
  'check-needs-own-name': ({ subject, figures: { name } }, { truth }) => ({
    'its lookup of that name has failed': truth.connections.some(
      ({ from, target, lastFailure }) =>
        from?.id === subject.id && target.host === name && lastFailure?.reason === 'name not found',
    ),
    'it runs no task': !truth.tasksOf(truth.service(subject.id)).some(truth.runs),
  }),
  'env-not-read': (finding, observation) => ({
    'only .env set those variables':
      deployedAs(finding, observation)?.variables.join() === finding.figures.variables.join(),
  }),
  'port-open-to-all': (finding, observation) => {
    const { address, port } = finding.figures;
    const bound = deployedAs(finding, observation)?.addresses ?? [];
    const published = observation.truth.service(finding.subject.id)?.endpoint?.ports ?? [];
    return {
      'the file binds the port to that address': bound.some((one) => one.address === address && one.port === port),
      'the routing mesh publishes it': published.some(
        (one) => one.publishedPort === port && one.publishMode === 'ingress',
      ),
    };
  },
  'no-shared-network': (finding, observation) => {
    const { dependency } = finding.figures;
    const { truth } = observation;
    const serviceSpec = truth.service(finding.subject.id)?.spec;
    const name = `${serviceSpec?.annotations.labels['com.docker.stack.namespace']}_${dependency}`;
    const other = truth.services.find(({ spec }) => spec.annotations.name === name)?.spec;
    const isShared = serviceSpec?.task.networks.some(({ target }) =>
      other?.task.networks.some((one) => one.target === target),
    );
    return {
      'the file names that dependency': deployedAs(finding, observation)?.dependsOn.includes(dependency) === true,
      'they have no common network': isShared === false,
    };
  },
  'depends-on-ignored': (finding, observation) => ({
    'the file names those dependencies':
      deployedAs(finding, observation)?.dependsOn.join() === finding.figures.dependencies.join(),
  }),
  'option-after-image': ({ subject, figures: { option, container } }, { truth }) => {
    const args = container
      ? [...(truth.machine(subject.name)?.containers() ?? [])].find(({ config }) => config.name === container)?.config
          .command
      : truth.service(subject.id)?.spec.task.container.args;
    return { 'it is among the arguments': args?.some((word) => word.split('=')[0] === option) === true };
  },
  'port-not-published': ({ subject, since, figures: { port, outside } }, { truth, trace }) => ({
    'that host is in no swarm': !outside || truth.machine(subject.name)?.swarm.state.localState === 'inactive',
    'that port was dialled, and the routing mesh does not publish it there for that protocol': trace.has(
      since - 60 * SECOND,
      'input.connection',
      ({ data }) =>
        data.target.endsWith(`:${port}`) &&
        (outside !== undefined ||
          !truth.services.some(({ endpoint }) =>
            endpoint?.ports.some(
              ({ publishedPort, publishMode, protocol }) =>
                publishedPort === port && publishMode === 'ingress' && protocol === data.protocol,
            ),
          )),
    ),
  }),
  'image-not-shared': ({ subject, figures: { holder, lacking } }, { trace }) => {
    const reached = (node: string, state: string): boolean =>
      trace.has(
        0,
        'task.state',
        ({ data }) => data.service === subject.name && data.hostname === node && data.state === state,
      );
    return {
      'a task has run on the holder': reached(holder, 'running'),
      'the others have rejected one': lacking.every((node) => reached(node, 'rejected')),
    };
  },
  'image-rebuilt': ({ subject, figures: { image, node } }, { truth }) => {
    const builds = truth.cluster.commands.rebuilt.filter((one) => one.image === image && one.host === node);
    return {
      'that image was built there': builds.length > 0,
      'a task from before is still Running': truth
        .tasksOf(truth.service(subject.id))
        .some(({ id, status }) => status.state === TaskState.running && builds.some(({ tasks }) => tasks.includes(id))),
    };
  },
  'long-wait': waitClaims,
  'stop-waiting': waitClaims,
  'rotation-blocked': waitClaims,
  'demotion-blocked': waitClaims,
  'setting-decided': decisionClaims,
  'update-drops-requests': ({ subject, since }, { truth }) => ({
    'its spec has no health check':
      (truth.service(subject.id)?.spec.task.container.health?.test[0] ?? 'NONE') === 'NONE',
    'a starting task has refused a connection since': truth.connections.some(({ failures }) =>
      failures?.some(({ refusal, at }) => refusal?.is === 'starting' && at >= since),
    ),
  }),
};

export function jobClaims(
  name: string,
  figures: { completed: number; running?: number; total: number },
  { truth }: Observation,
): Claims {
  const job = truth.serviceNamed(name);
  const completed = truth.tasksOf(job).filter(({ status }) => status.state === TaskState.complete);
  const open = truth.tasksOf(job).filter((task) => isWanted(task) && task.status.state !== TaskState.complete);
  return {
    'that many tasks have completed': figures.completed === completed.length,
    'that many run': figures.running === undefined || (job !== undefined && truth.isRunningCount(job, figures.running)),
    'the job has that many':
      job !== undefined &&
      figures.total ===
        Math.max(truth.desiredOf(job), job.spec.mode.kind === 'global-job' ? completed.length + open.length : 0),
  };
}
