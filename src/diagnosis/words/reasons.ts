/** Turns the engine's reason codes into text: whole sentences for reasons, and labels for filters and requirements. */

import { plural, t } from '@lingui/core/macro';
import type { DropDetail } from '../../protocol/hop-rules.ts';
import type { LoadFailure } from '../../protocol/network-view.ts';
import type {
  AllocationFailure,
  LinkFailure,
  NodeRejection,
  SchedulerFilter,
  SessionEnd,
  TaskReason,
  TaskRequirement,
  VoteRefusal,
} from '../../protocol/reasons.ts';
import { errorText, nodeStateText } from './docker-terms.ts';
import { comparedMemorySizes, memorySize } from './wording.ts';

/** Quotes one of Docker's own error messages in full. */
export function dockerErrorText(message: string): string {
  const error = errorText(message);
  return error && t`Error: ${error}`;
}

const NODE_DELETED = 'Task belonged to a node that has been deleted';

export function taskReasonText(reason: TaskReason): string {
  switch (reason.code) {
    case 'replica-missing':
      return t`The service has fewer replicas than desired.`;
    case 'scaled-down':
      return t`The service was scaled down.`;
    case 'slot-unused':
      return t`Its slot is no longer in use.`;
    case 'service-gone':
    case 'service-removed':
      return t`Its service was removed.`;
    case 'marked-for-removal':
      return t`Its desired state was Remove.`;
    case 'node-unavailable':
      return t`Its node is Down, drained or removed.`;
    case 'node-ineligible':
    case 'constraints-unmet':
      return t`Its node no longer satisfies the constraints.`;
    case 'stopped-on-paused-node':
      return t`It stopped on a paused node.`;
    case 'global-task-missing':
      return t`A global service runs one task on every eligible node.`;
    case 'global-task-outdated':
      return t`The node has no task with the current spec.`;
    case 'global-task-superseded':
      return t`The node has a newer task of this service.`;
    case 'job-incomplete':
      return t`The job needs more completions.`;
    case 'job-rerun':
      return t`The job was started again.`;
    case 'job-not-run-on-node':
      return t`The job has not run on this node yet.`;
    case 'failed':
      return t`The task failed.`;
    case 'failed-during-delay':
      return t`The task failed during its restart delay.`;
    case 'delay-over':
      return t`It no longer has to wait for a restart delay or an older task.`;
    case 'update':
      return t`The service is being updated.`;
    case 'rollback':
      return t`The service is being rolled back.`;
    case 'node-down':
    case 'node-drained':
    case 'node-removed':
      return lostNodeText(reason.code, reason.node);
    case 'task-error':
      return dockerErrorText(reason.error);
    case 'task-stopped':
      // The tasks of a removed node become Orphaned, although their containers may still run.
      return reason.message === NODE_DELETED ? lostNodeText('node-removed', undefined) : t`The task stopped.`;
    case 'history-limit': {
      const { limit } = reason;
      return plural(limit, {
        one: 'The task history keeps # task per slot.',
        other: 'The task history keeps # tasks per slot.',
      });
    }
    case 'replaces':
      return `${t`It replaces the previous task.`} ${taskReasonText(reason.because)}`;
    case 'replaced-by':
      return `${t`A new task replaces it.`} ${taskReasonText(reason.because)}`;
    case 'successor-running':
      return t`Its replacement is running.`;
    case 'successor-exists':
      return t`Another task in its slot already has the new spec.`;
  }
}

function lostNodeText(code: 'node-down' | 'node-drained' | 'node-removed', node: string | undefined): string {
  if (code === 'node-down') return node ? t`${node} is Down.` : t`Its node is Down.`;
  if (code === 'node-drained') return node ? t`${node} is being drained.` : t`Its node is being drained.`;
  return node ? t`${node} was removed from the swarm.` : t`Its node was removed from the swarm.`;
}

export function allocationFailureText(failure: AllocationFailure): string {
  switch (failure.code) {
    case 'subnet-full': {
      const { network, subnet } = failure;
      return t`The subnet of ${network} (${subnet}) has no free IP address.`;
    }
    case 'network-pending': {
      const { network } = failure;
      return t`The network ${network} has no subnet yet.`;
    }
    case 'network-removed':
      return t`Its spec names a network that has been removed.`;
    case 'service-pending':
      return t`Its service is still waiting for a virtual IP or a published port.`;
    case 'port-in-use':
      return t`A published port is already in use.`;
    case 'ingress-missing':
      return t`The swarm has no ingress network.`;
    case 'ingress-exists':
      return t`The swarm already has an ingress network.`;
    case 'no-free-subnet':
      return t`The default address pools have no free subnet.`;
    case 'subnet-overlaps':
      return t`Its subnet overlaps with that of another network.`;
  }
}

export function voteRefusalText(refusal: VoteRefusal): string {
  switch (refusal.code) {
    case 'already-voted': {
      const { member, term } = refusal;
      return t`It already voted for ${member} in term ${term}.`;
    }
    case 'has-leader': {
      const { member, term } = refusal;
      return t`It already follows ${member} in term ${term}.`;
    }
    case 'log-behind': {
      const { index, term } = refusal.candidate;
      const { index: voterIndex, term: voterTerm } = refusal.voter;
      return t`The candidate's log is behind: it ends at index ${index} (term ${term}), the voter's at index ${voterIndex} (term ${voterTerm}).`;
    }
    case 'stale-term':
    case 'term-reached': {
      const { term, current } = refusal;
      return t`The request is for term ${term}, but the voter is already in term ${current}.`;
    }
  }
}

export function sessionEndText(end: SessionEnd): string {
  switch (end.code) {
    case 'no-answer':
      return t`The manager did not respond.`;
    case 'connection-lost':
      return t`The connection was lost.`;
    case 'heartbeat-unanswered':
      return t`A heartbeat got no reply.`;
    case 'connection-refused':
      return t`The connection was refused.`;
    case 'manager-changed':
      return t`The agent is switching to another manager.`;
    case 'certificate-changed':
      return t`The node has a new certificate.`;
    case 'root-changed':
      return t`The root certificate changed.`;
    case 'refused':
      return dockerErrorText(end.message);
  }
}

export function linkFailureText(failure: LinkFailure): string {
  switch (failure.code) {
    case 'disconnected':
    case 'powered-off': {
      const { node } = failure;
      return failure.code === 'disconnected'
        ? t`${node} is disconnected from the network.`
        : t`${node} is powered off.`;
    }
    case 'link-cut':
    case 'link-congested':
    case 'backoff': {
      const { from, to } = failure;
      if (failure.code === 'link-cut') return t`The link from ${from} to ${to} is cut.`;
      if (failure.code === 'link-congested') return t`The link from ${from} to ${to} is congested.`;
      return t`TCP from ${from} to ${to} is still waiting to retransmit.`;
    }
    case 'port-closed': {
      const { node, port, protocol } = failure;
      return t`A firewall blocks port ${port}/${protocol} on ${node}.`;
    }
    case 'firewall': {
      const { node, traffic } = failure;
      if (traffic === 'esp') return t`A firewall on ${node} blocks ESP, which carries encrypted overlay traffic.`;
      return traffic === 'icmp' ? t`A firewall on ${node} blocks pings.` : t`A firewall on ${node} blocks the replies.`;
    }
    case 'dropped-by-hand':
      return t`You dropped it.`;
    case 'packet-loss':
      return t`A link on the way loses packets.`;
  }
}

export function dropDetailText(detail: DropDetail): string {
  switch (detail.code) {
    case 'daemon-down': {
      const { node } = detail;
      return t`The Docker daemon on ${node} is not running.`;
    }
    case 'key-mismatch': {
      const { from, to, key } = detail;
      return t`${from} encrypts with key ${key}, which ${to} does not have.`;
    }
    case 'mtu-exceeded': {
      const { bytes, node, mtu } = detail;
      return t`A packet of ${bytes} bytes does not fit the MTU of ${node}, which is ${mtu}.`;
    }
    case 'idle-timeout': {
      const { node, idleSeconds } = detail;
      return t`The connection was idle for ${idleSeconds} s, and the load balancer on ${node} forgets it after 900 s.`;
    }
    case 'subnet-overlap': {
      const { address, network, subnet } = detail;
      return t`${address} is outside ${network} but within its subnet ${subnet}, so packets for it stay in ${network}.`;
    }
    case 'overlay-address':
      return t`Overlay addresses are reachable only from inside their network.`;
    case 'no-reply':
      return t`No reply arrived.`;
    case 'not-sent':
      return t`Nothing was sent.`;
    case 'server-closed':
      return t`The server closed the connection.`;
    case 'still-queued':
      return t`The request was still waiting for the server's CPU.`;
    case 'queue-full':
      return t`The server's queue is full.`;
    case 'server-silent':
      return t`The server received the request but did not respond.`;
    default:
      return linkFailureText(detail);
  }
}

const dropReasons: Record<LoadFailure['reason'], string> = {
  'name not found': t`Name not found`,
  'port not published': t`Port not open`,
  'no backend': t`No running task`,
  'connection refused': t`Connection refused`,
  'timed out': t`Timed out`,
  'not on this network': t`Not on this network`,
  'no such address': t`No such address`,
  'network not here': t`Network missing on the node`,
  'not decrypted': t`Decryption failed`,
  'too large': t`Packet too large`,
  'idle too long': t`Idle for too long`,
  'subnets overlap': t`Subnets overlap`,
  'node unreachable': t`Node unreachable`,
  'port closed': t`Port blocked`,
  'lost on the way': t`Packet loss`,
  overloaded: t`Overloaded`,
  'does not answer': t`No response`,
  'connection reset': t`Connection reset`,
  'host unreachable': t`Host unreachable`,
  'network unreachable': t`Network unreachable`,
  'server error': t`Server error`,
  'bad answer': t`Not the expected page`,
};

/** A label for why a packet was dropped or a request failed. */
export const dropReasonText = (reason: LoadFailure['reason']): string => dropReasons[reason];

const cpus = (nanoCpus: number): number => Number((nanoCpus / 1e9).toFixed(2));

export function rejectionText(rejection: NodeRejection): string {
  switch (rejection.code) {
    case 'availability': {
      const availability = nodeStateText(rejection.availability);
      return t`Its availability is ${availability}.`;
    }
    case 'not-ready': {
      const status = nodeStateText(rejection.state);
      return t`Its status is ${status}.`;
    }
    case 'memory': {
      const [needed, free] = comparedMemorySizes(rejection.neededBytes, rejection.freeBytes);
      return t`The task reserves ${needed} of memory, but only ${free} is unreserved.`;
    }
    case 'cpus': {
      const [needed, free] = [cpus(rejection.neededNanoCpus), cpus(rejection.freeNanoCpus)];
      return plural(needed, {
        one: `The task reserves # CPU, but the node has only ${free} unreserved.`,
        other: `The task reserves # CPUs, but the node has only ${free} unreserved.`,
      });
    }
    case 'generic-resources':
      return t`It lacks a generic resource that the task reserves.`;
    case 'constraints':
      return t`It does not satisfy the constraints.`;
    case 'constraint': {
      const { key, operator, value, actual } = rejection;
      const constraint = `${key}${operator}${value}`;
      return actual
        ? t`The task requires ${constraint}, but the node's value is ${actual}.`
        : t`The task requires ${constraint}, but the node has no such value.`;
    }
    case 'platform': {
      const { needed, actual } = rejection;
      return actual ? t`The image needs ${needed}, but the node is ${actual}.` : t`The node's platform is unknown.`;
    }
    case 'host-ports': {
      const ports = rejection.ports.join(', ');
      const count = rejection.ports.length;
      return plural(count, {
        one: `Host port ${ports} is already in use.`,
        other: `Host ports ${ports} are already in use.`,
      });
    }
    case 'max-replicas': {
      const { limit } = rejection;
      return plural(limit, {
        one: 'It has reached the limit of # replica per node.',
        other: 'It has reached the limit of # replicas per node.',
      });
    }
    case 'plugin':
      return t`It lacks a required plugin.`;
    case 'csi':
      return t`It has no CSI plugin for cluster volumes.`;
  }
}

/** A label for one thing that a task requires of a node. */
export function requirementText(requirement: TaskRequirement): string {
  switch (requirement.code) {
    case 'memory':
      return memorySize(requirement.bytes);
    case 'cpus': {
      const count = cpus(requirement.nanoCpus);
      return plural(count, { one: '# CPU', other: '# CPUs' });
    }
    case 'generic':
      return requirement.resource;
    case 'constraint':
      return requirement.expression;
    case 'host-port': {
      const { port } = requirement;
      return t`Host port ${port}`;
    }
    case 'max-replicas': {
      const { limit } = requirement;
      return t`At most ${limit} per node`;
    }
    case 'spread':
      return `spread=${requirement.descriptor}`;
  }
}

const filterNames: Record<SchedulerFilter, string> = {
  ready: t`Availability`,
  resources: t`Resources`,
  plugins: t`Plugins`,
  constraints: t`Constraints`,
  platform: t`Platform`,
  'host-ports': t`Host ports`,
  'max-replicas': t`Replicas per node`,
  volumes: t`Volumes`,
};

export const filterName = (filter: SchedulerFilter): string => filterNames[filter];
