/** Describes a node's outage (powered off, disconnected, locked and so on) to the user, and how to end it. */

import { t } from '@lingui/core/macro';
import type { NodeOutage } from '../../../protocol/finding.ts';
import { shortList } from '../wording.ts';
import { REMOVE_NODE, type RemedyStep, runCommand } from './remedy.ts';

export function outageText(node: string, outage: NodeOutage): string {
  return {
    power: t`${node} is powered off.`,
    daemon: t`The Docker daemon on ${node} has stopped.`,
    paused: t`The Docker daemon on ${node} is frozen.`,
    cable: t`${node} is disconnected.`,
    partition: t`A partition has cut off ${node}.`,
    left: t`${node} has left the swarm.`,
    'state-lost': t`${node} has lost its swarm data.`,
    locked: t`${node} is locked.`,
    error: t`Swarm mode on ${node} has stopped with an error.`,
    'machine-removed': t`The host ${node} was removed.`,
  }[outage];
}

/** Like `outageText`, for use after a sentence that has named the node. */
export function outageReason(outage: NodeOutage): string {
  return {
    power: t`It is powered off.`,
    daemon: t`Its Docker daemon has stopped.`,
    paused: t`Its Docker daemon is frozen.`,
    cable: t`It is disconnected.`,
    partition: t`A partition has cut it off.`,
    left: t`It has left the swarm.`,
    'state-lost': t`It has lost its swarm data.`,
    locked: t`It is locked.`,
    error: t`Its swarm mode has stopped with an error.`,
    'machine-removed': t`Its host was removed.`,
  }[outage];
}

export function outageRemedy(node: string, outage: NodeOutage | null): RemedyStep {
  switch (outage) {
    case 'power':
      return { is: 'power-on', node };
    case 'daemon':
      return { is: 'start-daemon', node };
    case 'paused':
      return { is: 'resume-daemon', node };
    case 'cable':
      return { is: 'reconnect', node };
    case 'partition':
      return { is: 'restore-links', node };
    case 'locked':
      return t`Run \`docker swarm unlock\` on ${node}, with the key that was valid when it stopped.`;
    case 'error':
      return t`Read the error with \`docker info\` on ${node}, remove its cause, and restart the daemon.`;
    case 'left':
    case 'state-lost':
    case 'machine-removed':
      return runCommand(REMOVE_NODE, { node });
    case null:
      return t`Check that ${node} is on, that its Docker daemon runs, and that it reaches port 2377 of a manager.`;
  }
}

/** Names the managers that wait for the unlock key. Returns an empty string if there are none. */
export function lockedText(names: readonly string[] = []): string {
  if (names.length === 0) return '';
  const nodes = shortList(names);
  return names.length === 1
    ? t`${nodes} is locked, and waits for the unlock key.`
    : t`${nodes} are locked, and wait for the unlock key.`;
}
