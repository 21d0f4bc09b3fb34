/** Says what has happened to a node, and how to bring it back. */

import { t } from '@lingui/core/macro';
import type { NodeOutage } from '../../../protocol/finding.ts';
import { listOf } from '../wording.ts';

export function outageText(node: string, outage: NodeOutage): string {
  switch (outage) {
    case 'power':
      return t`${node} is powered off.`;
    case 'daemon':
      return t`The Docker daemon on ${node} has stopped.`;
    case 'paused':
      return t`The Docker daemon on ${node} is frozen.`;
    case 'cable':
      return t`${node} is disconnected.`;
    case 'partition':
      return t`A partition has cut off ${node}.`;
    case 'left':
      return t`${node} has left the swarm.`;
    case 'state-lost':
      return t`${node} has lost its swarm data.`;
    case 'locked':
      return t`${node} is locked.`;
    case 'error':
      return t`Swarm mode on ${node} has stopped with an error.`;
    case 'machine-removed':
      return t`The host ${node} was removed.`;
  }
}

/** The same, after a sentence that has named the node. */
export function outageReason(outage: NodeOutage): string {
  switch (outage) {
    case 'power':
      return t`It is powered off.`;
    case 'daemon':
      return t`Its Docker daemon has stopped.`;
    case 'paused':
      return t`Its Docker daemon is frozen.`;
    case 'cable':
      return t`It is disconnected.`;
    case 'partition':
      return t`A partition has cut it off.`;
    case 'left':
      return t`It has left the swarm.`;
    case 'state-lost':
      return t`It has lost its swarm data.`;
    case 'locked':
      return t`It is locked.`;
    case 'error':
      return t`Its swarm mode has stopped with an error.`;
    case 'machine-removed':
      return t`Its host was removed.`;
  }
}

export function outageRemedy(node: string, outage: NodeOutage | null): string {
  switch (outage) {
    case 'power':
      return t`Power on ${node}: docker-machine start ${node}.`;
    case 'daemon':
      return t`Start the daemon on ${node}: sudo systemctl start docker. If that fails, check /etc/docker/daemon.json.`;
    case 'paused':
      return t`Resume the daemon on ${node}: sudo pkill -CONT dockerd.`;
    case 'cable':
      return t`Reconnect ${node}.`;
    case 'partition':
      return t`Restore the links to ${node}.`;
    case 'locked':
      return t`Run docker swarm unlock on ${node}, with the key that was valid when it stopped.`;
    case 'error':
      return t`Read the error with docker info on ${node}, remove its cause, and restart the daemon.`;
    case 'left':
    case 'state-lost':
    case 'machine-removed':
      return t`Remove its entry: docker node rm ${node}.`;
    case null:
      return t`Check that ${node} is on, that its Docker daemon runs, and that it reaches port 2377 of a manager.`;
  }
}

/** Names the managers that wait for the unlock key. Returns an empty string if there are none. */
export function lockedText(names: readonly string[] = []): string {
  if (names.length === 0) return '';
  const nodes = listOf(names);
  return names.length === 1
    ? t`${nodes} is locked, and waits for the unlock key.`
    : t`${nodes} are locked, and wait for the unlock key.`;
}
