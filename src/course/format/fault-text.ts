/**
 * Labels the faults of lessons, and fits them to a cluster. A lesson names a container by a prefix of its name
 * (`container-crash node4 web 137`), because its id differs in every cluster.
 */
import { plural, t } from '@lingui/core/macro';
import { type Fault, isRaftMove, type RaftMove } from '../../protocol/faults.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';

/** Returns the label of the button that causes the fault. */
export function faultLabel(fault: Fault): string {
  if (isRaftMove(fault)) return raftMoveLabel(fault);
  if (fault.kind === 'election-spread') return t`Change the spread of election timeouts`;
  if ('from' in fault) return linkFaultLabel(fault);
  if ('machines' in fault) {
    const nodes = fault.machines.join(', ');
    return fault.kind === 'partition' ? t`Partition ${nodes} from the other nodes` : t`Restore the links of ${nodes}`;
  }
  const node = fault.machine;
  switch (fault.kind) {
    case 'power-off':
      return t`Power off ${node}`;
    case 'power-on':
      return t`Power on ${node}`;
    case 'daemon-stop':
      return t`Stop the daemon on ${node}`;
    case 'daemon-start':
      return t`Start the daemon on ${node}`;
    case 'daemon-restart':
      return t`Restart the daemon on ${node}`;
    case 'daemon-pause':
      return t`Pause the daemon on ${node}`;
    case 'daemon-resume':
      return t`Resume the daemon on ${node}`;
    case 'disk-full':
      return t`Fill the disk of ${node}`;
    case 'disk-mend':
      return t`Repair the disk of ${node}`;
    case 'disk-slow': {
      const { syncMs } = fault;
      return t`Slow the disk of ${node} to ${syncMs} ms per write`;
    }
    case 'disk-lost':
      return fault.what === 'raft' ? t`Delete the Raft data on ${node}` : t`Wipe the disk of ${node}`;
    case 'clock-rate': {
      const { rate } = fault;
      return t`Run the clock of ${node} at ${rate}× speed`;
    }
    case 'clock-jump': {
      const seconds = Math.abs(fault.seconds);
      return fault.seconds < 0
        ? t`Set the clock of ${node} back by ${seconds} s`
        : t`Set the clock of ${node} ahead by ${seconds} s`;
    }
    case 'clock-mend':
      return t`Reset the clock of ${node}`;
    case 'cable-cut':
      return t`Disconnect ${node}`;
    case 'cable-mend':
      return t`Reconnect ${node}`;
    case 'port-close':
    case 'port-open': {
      const port = `${fault.port}/${fault.protocol}`;
      return fault.kind === 'port-close' ? t`Close port ${port} on ${node}` : t`Open port ${port} on ${node}`;
    }
    case 'address-add':
    case 'address-remove': {
      const { address } = fault;
      return fault.kind === 'address-add'
        ? t`Add the address ${address} to ${node}`
        : t`Remove the address ${address} from ${node}`;
    }
    case 'mtu': {
      const { bytes } = fault;
      return t`Set the MTU of ${node} to ${bytes}`;
    }
    case 'machine-create':
      return t`Create the host ${node}`;
    case 'machine-remove':
      return t`Delete the host ${node}`;
    case 'container-crash': {
      const { container } = fault;
      return t`Kill a ${container} container on ${node}`;
    }
  }
}

function raftMoveLabel(move: RaftMove): string {
  if ('machine' in move) {
    const node = move.machine;
    return move.kind === 'raft-write' ? t`Write an entry on ${node}` : t`Time out ${node}`;
  }
  if ('from' in move) {
    const { from, to } = move;
    return move.kind === 'raft-drop' ? t`Drop a message from ${from} to ${to}` : t`Deliver from ${from} to ${to}`;
  }
  switch (move.kind) {
    case 'raft-hold':
      return t`Hold messages`;
    case 'raft-release':
      return t`Stop holding messages`;
    case 'raft-deliver-all':
      return t`Deliver all`;
    case 'raft-drop-all':
      return t`Drop all`;
    case 'raft-batching':
      return move.state === 'off' ? t`Send one entry per message` : t`Send several entries per message`;
    case 'raft-commit-rule':
      return move.state === 'off' ? t`Switch the commit rule off` : t`Switch the commit rule on`;
    case 'raft-tick': {
      const { ticks } = move;
      return plural(ticks, { one: 'Advance the timers by # tick', other: 'Advance the timers by # ticks' });
    }
  }
}

function linkFaultLabel(fault: Extract<Fault, { kind: `link-${string}` }>): string {
  const { from, to } = fault;
  switch (fault.kind) {
    case 'link-cut':
      return t`Cut the link from ${from} to ${to}`;
    case 'link-mend':
      return t`Restore the link from ${from} to ${to}`;
    case 'link-clog':
      return t`Stall the link from ${from} to ${to}`;
    case 'link-unclog':
      return t`Resume the link from ${from} to ${to}`;
    case 'link-quality': {
      const settings = qualityLabel(fault);
      return t`Set the link between ${from} and ${to}: ${settings}`;
    }
  }
}

function qualityLabel(quality: Extract<Fault, { kind: 'link-quality' }>): string {
  const { delayMs, jitterMs } = quality;
  const [loss, duplication, reordering] = [quality.loss, quality.duplication, quality.reordering].map((share) =>
    share === undefined ? undefined : `${Math.round(share * 1000) / 10} %`,
  );
  return [
    delayMs !== undefined && t`delay ${delayMs} ms`,
    jitterMs !== undefined && t`jitter ${jitterMs} ms`,
    loss !== undefined && t`loss ${loss}`,
    duplication !== undefined && t`duplication ${duplication}`,
    reordering !== undefined && t`reordering ${reordering}`,
  ]
    .filter(Boolean)
    .join(', ');
}

/**
 * Resolves a lesson's fault for this cluster: a name prefix becomes the id of the first running container that matches.
 */
export function resolveFault(fault: Fault, { machines }: Pick<Snapshot, 'machines'>): Fault {
  if (fault.kind !== 'container-crash') return fault;
  const containers = machines.find(({ name }) => name === fault.machine)?.containers ?? [];
  const match = containers.find(({ name, state }) => state === 'running' && name.startsWith(fault.container));
  return match ? { ...fault, container: match.id } : fault;
}

/** The inverse of `resolveFault`: replaces a container's id with the name of its service, or with its own name. */
export function toLessonFault(fault: Fault, { machines, tasks }: Pick<Snapshot, 'machines' | 'tasks'>): Fault {
  if (fault.kind !== 'container-crash') return fault;
  const containers = machines.find(({ name }) => name === fault.machine)?.containers ?? [];
  const match = containers.find(({ id, name }) => id.startsWith(fault.container) || name === fault.container);
  const service = tasks.find(({ id }) => id === match?.taskId)?.serviceName;
  return { ...fault, container: service ?? match?.name ?? fault.container };
}
