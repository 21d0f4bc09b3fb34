/** Sentences for the faults that the user injects. */
import { plural, t } from '@lingui/core/macro';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { type CaptionText, captionLines, shortList } from '../../../diagnosis/words/wording.ts';
import { type Fault, isRaftMove, type RaftMove } from '../../../protocol/faults.ts';
import type { NameLookup } from '../event-subjects.ts';

export function faultSentence(fault: Fault, names: NameLookup): CaptionText {
  if (isRaftMove(fault)) return captionLines(raftMoveSentence(fault));
  if (fault.kind === 'election-spread')
    return captionLines(t`You changed the spread of election timeouts.`, t`Only the simulator has this setting.`);
  if ('machines' in fault) return groupSentence(fault);
  if ('from' in fault) return linkSentence(fault);
  const node = fault.machine;
  switch (fault.kind) {
    case 'power-off':
      return captionLines(t`You powered off ${node}.`);
    case 'power-on':
      return captionLines(t`You powered on ${node}.`);
    case 'machine-create':
      return captionLines(t`You created the host ${node}.`, t`It is not in a swarm yet.`);
    case 'machine-remove':
      return captionLines(t`You deleted the host ${node}.`);
    case 'daemon-stop':
      return captionLines(t`You stopped the Docker daemon on ${node}.`);
    case 'daemon-start':
      return captionLines(t`You started the Docker daemon on ${node}.`);
    case 'daemon-restart':
      return captionLines(t`You restarted the Docker daemon on ${node}.`);
    case 'daemon-pause':
      return captionLines(t`You froze the Docker daemon on ${node}.`, t`Its containers keep running.`);
    case 'daemon-resume':
      return captionLines(t`You resumed the Docker daemon on ${node}.`);
    case 'cable-cut':
      return captionLines(t`You disconnected ${node} from the network.`);
    case 'cable-mend':
      return captionLines(t`You reconnected ${node} to the network.`);
    case 'port-close':
    case 'port-open': {
      const port = `${fault.port}/${fault.protocol}`;
      return fault.kind === 'port-open'
        ? captionLines(t`You unblocked port ${port} on ${node}.`)
        : captionLines(t`You blocked port ${port} on ${node}.`, blockedPorts[port] ?? '');
    }
    case 'address-add':
    case 'address-remove': {
      const { address } = fault;
      return captionLines(
        fault.kind === 'address-add'
          ? t`You added the address ${address} to ${node}.`
          : t`You removed the address ${address} from ${node}.`,
      );
    }
    case 'mtu': {
      const { bytes } = fault;
      return captionLines(
        t`You set the MTU of ${node} to ${bytes} bytes.`,
        t`Larger packets do not fit through its network card.`,
      );
    }
    case 'clock-rate': {
      const { rate } = fault;
      return captionLines(
        t`You set the clock of ${node} to ${rate}× speed.`,
        t`Its heartbeats, election timeouts and delays follow that clock.`,
      );
    }
    case 'clock-jump': {
      const span = spanText(Math.abs(fault.seconds) * 1e6);
      return captionLines(
        fault.seconds < 0
          ? t`You set the clock of ${node} back by ${span}.`
          : t`You set the clock of ${node} ahead by ${span}.`,
        t`This changes its timestamps, but not its timers.`,
      );
    }
    case 'clock-mend':
      return captionLines(t`You corrected the clock of ${node}.`);
    case 'disk-slow': {
      const { syncMs } = fault;
      return captionLines(
        t`You slowed the disk of ${node} to ${syncMs} ms per write.`,
        t`A manager acknowledges a log entry only after writing it to disk.`,
      );
    }
    case 'disk-full':
      return captionLines(
        t`You filled the disk of ${node}.`,
        t`Containers keep running. A manager stops at its next log write.`,
      );
    case 'disk-mend':
      return captionLines(t`You repaired the disk of ${node}.`);
    case 'disk-lost':
      return captionLines(
        fault.what === 'raft' ? t`You deleted the Raft data of ${node}.` : t`You wiped the disk of ${node}.`,
      );
    case 'container-crash': {
      const task = names.container?.(fault.container);
      return captionLines(task ? t`You crashed the container of ${task}.` : t`You crashed a container on ${node}.`);
    }
  }
}

const blockedPorts: Readonly<Record<string, string>> = {
  '4789/udp': t`That is the default port of overlay traffic (VXLAN).`,
  '7946/udp': t`Gossip probes over UDP can no longer reach it.`,
  '7946/tcp': t`Other nodes can no longer sync their gossip state with it.`,
  '2377/tcp': t`Other nodes can no longer reach it as a manager.`,
};

function raftMoveSentence(move: RaftMove): string {
  if ('machine' in move) {
    const node = move.machine;
    return move.kind === 'raft-write'
      ? t`You asked ${node} to write an entry.`
      : t`You let the election timer of ${node} run out.`;
  }
  if ('from' in move) {
    const { from, to } = move;
    return move.kind === 'raft-drop'
      ? t`You dropped a message from ${from} to ${to}.`
      : t`You delivered a message from ${from} to ${to}.`;
  }
  switch (move.kind) {
    case 'raft-hold':
      return t`You began to hold the Raft messages.`;
    case 'raft-release':
      return t`You stopped holding the Raft messages.`;
    case 'raft-deliver-all':
      return t`You delivered all waiting messages.`;
    case 'raft-drop-all':
      return t`You dropped all waiting messages.`;
    case 'raft-batching':
      return move.state === 'off'
        ? t`You limited each message to one entry.`
        : t`You allowed several entries per message.`;
    case 'raft-commit-rule':
      return move.state === 'off'
        ? t`You switched Raft's commit rule off, as an experiment.`
        : t`You switched Raft's commit rule on.`;
    case 'raft-tick': {
      const { ticks } = move;
      return plural(ticks, {
        one: 'You advanced the Raft timers by # tick.',
        other: 'You advanced the Raft timers by # ticks.',
      });
    }
  }
}

function linkSentence(fault: Extract<Fault, { kind: `link-${string}` }>): CaptionText {
  const { from, to } = fault;
  switch (fault.kind) {
    case 'link-cut':
      return captionLines(t`You cut the link from ${from} to ${to}.`);
    case 'link-mend':
      return captionLines(t`You restored the link from ${from} to ${to}.`);
    case 'link-quality':
      return captionLines(
        fault.oneWay
          ? t`You changed the link quality from ${from} to ${to}.`
          : t`You changed the link quality between ${from} and ${to}.`,
      );
    case 'link-clog':
      return captionLines(t`You congested the link from ${from} to ${to}.`);
    case 'link-unclog':
      return captionLines(t`You cleared the congestion from ${from} to ${to}.`);
  }
}

function groupSentence({ kind, machines }: Extract<Fault, { machines: string[] }>): CaptionText {
  const nodes = shortList(machines);
  return captionLines(
    kind === 'partition' ? t`You partitioned ${nodes} from the rest.` : t`You restored all links of ${nodes}.`,
  );
}
