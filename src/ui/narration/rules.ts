/** The rule behind each kind of event: what Swarm does, where its source says so, and how the simulation differs. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';

export interface Rule {
  /** Prefixes of the event kinds that it explains. */
  kinds: readonly string[];
  rule: string;
  /** The name and address of the source. Both are absent for the simulated hardware. */
  source?: string;
  url?: string;
  /** How the simulation differs from real Docker here. Absent if users cannot tell. */
  simplified?: string;
}

const swarmkit = (path: string) => ({
  source: `swarmkit ${path}`,
  url: `https://github.com/moby/swarmkit/blob/master/${path}`,
});
const moby = (path: string) => ({ source: `moby ${path}`, url: `https://github.com/moby/moby/blob/master/${path}` });
const paper = (section: string) => ({ source: `Raft ${section}`, url: 'https://raft.github.io/raft.pdf' });

/** The first rule that matches applies. */
export const rules: readonly Rule[] = [
  {
    kinds: ['raft.election'],
    rule: t`A follower that hears from no leader within its election timeout (random, 10 to 19 s by default) becomes a candidate and requests votes.`,
    ...paper('5.2'),
  },
  {
    kinds: ['raft.vote'],
    rule: t`A manager votes once per term, and only for a candidate whose log is at least as up to date as its own.`,
    ...paper('5.2, 5.4.1'),
  },
  {
    kinds: ['raft.stepped-down'],
    rule: t`A leader steps down when it sees a newer term, or when it hears from no majority within an election timeout (CheckQuorum).`,
    source: 'etcd raft raft.go',
    url: 'https://github.com/etcd-io/raft/blob/main/raft.go',
  },
  {
    kinds: ['raft.leader', 'manager.leader'],
    rule: t`The candidate with the votes of a majority becomes the leader. Only the leader runs the scheduler, the orchestrators and the dispatcher.`,
    ...swarmkit('manager/manager.go'),
  },
  {
    kinds: ['raft.experiment'],
    rule: t`A leader commits by counting copies only for entries of its own term.`,
    ...paper('5.4.2'),
    simplified: t`A real swarm cannot switch this rule off.`,
  },
  {
    kinds: ['raft.snapshot'],
    rule: t`Every 10,000 entries by default, a manager takes a snapshot and keeps only the last 500 entries. A follower that needs older ones receives the snapshot.`,
    ...swarmkit('manager/state/raft/storage.go'),
  },
  {
    kinds: ['raft.', 'store.commit'],
    rule: t`A change is committed once a majority of the managers have it in their logs.`,
    ...paper('5.3'),
    simplified: t`AppendEntries is limited by its number of entries, not to 64 KiB.`,
  },
  {
    kinds: ['scheduler.'],
    rule: t`The scheduler filters the nodes, then ranks them by placement preferences, recent failures, tasks of this service and total tasks. Ties are broken at random.`,
    ...swarmkit('manager/scheduler/scheduler.go'),
    simplified: t`Cluster (CSI) volumes are not simulated.`,
  },
  {
    kinds: ['node.silent', 'node.state'],
    rule: t`The leader marks a node Down after 3 heartbeat periods without a heartbeat (about 15 s by default). After an election, the new leader waits 6 periods (about 30 s). The node's tasks are then ordered to shut down.`,
    ...swarmkit('manager/dispatcher/dispatcher.go'),
    simplified: t`An agent receives its assignments over its session, not over a second stream.`,
  },
  {
    kinds: ['swarm.locked', 'swarm.unlock', 'manager.unlock-key'],
    rule: t`With autolock, a manager's keys are encrypted with an unlock key that is not stored on disk. You must enter it after every restart.`,
    ...swarmkit('manager/encryption/encryption.go'),
    simplified: t`Nothing is encrypted; a locked manager just does not read its disk.`,
  },
  {
    kinds: ['ca.', 'certificate.', 'node.certificate', 'swarm.expired'],
    rule: t`A node renews its certificate after 50 to 80 percent of its validity period. A root CA rotation completes once every node has a certificate from the new root.`,
    ...swarmkit('ca/reconciler.go'),
    simplified: t`Certificates have an issuer, a role and dates, but no signature.`,
  },
  {
    kinds: ['cluster.'],
    rule: t`The swarm's settings are one replicated object that every manager follows.`,
    ...swarmkit('manager/controlapi/cluster.go'),
  },
  {
    kinds: ['secret.', 'config.'],
    rule: t`Every manager stores all secrets and configs. A worker gets one only with a task that uses it, and discards it with the last such task.`,
    ...swarmkit('manager/dispatcher/assignments.go'),
  },
  {
    kinds: ['manager.failed'],
    rule: t`A manager that cannot write its Raft log stops, and is restarted later.`,
    ...swarmkit('node/node.go'),
  },
  {
    kinds: ['container.health'],
    rule: t`A task with a health check stays Starting until the check passes. After too many consecutive failures, its container is stopped.`,
    ...moby('daemon/health.go'),
  },
  {
    kinds: ['node.role', 'manager.'],
    rule: t`A role change takes effect with a new certificate. A demoted manager first leaves the Raft group.`,
    ...swarmkit('manager/role_manager.go'),
    simplified: t`Certificates have an issuer, a role and dates, but no signature.`,
  },
  {
    kinds: ['task.allocated', 'network.allocated', 'node.attached', 'service.allocated', 'allocator.'],
    rule: t`Each service, task and node takes the next free address of a network's subnet. A task stays New until it has all its addresses.`,
    ...swarmkit('manager/allocator/network.go'),
    simplified: t`Only IPv4 is simulated.`,
  },
  {
    kinds: ['node.availability', 'node.updated'],
    rule: t`A drained node gets no new tasks and loses those it has, except those of jobs. A paused node keeps its tasks.`,
    ...swarmkit('manager/orchestrator/replicated/tasks.go'),
  },
  {
    kinds: ['service.update.', 'service.update-status', 'service.rolled'],
    rule: t`A rolling update replaces a few tasks at a time and monitors each new one. On failure it pauses, continues or rolls back, as configured.`,
    ...swarmkit('manager/orchestrator/update/updater.go'),
  },
  {
    kinds: ['task.created', 'task.desired', 'service.'],
    rule: t`The orchestrator keeps one task for each replica, or on each eligible node for a global service. If the restart policy allows, it replaces a failed task.`,
    ...swarmkit('manager/orchestrator/replicated/slot.go'),
  },
  {
    kinds: ['task.reaped', 'task.removed'],
    rule: t`Each slot keeps a limited task history (5 tasks by default). Older tasks are deleted, and so are those of a removed slot or service.`,
    ...swarmkit('manager/orchestrator/taskreaper/task_reaper.go'),
  },
  {
    kinds: ['container.', 'image.'],
    rule: t`A container is a process on one host. The managers learn its state only if it belongs to a task.`,
    ...moby('daemon/start.go'),
    simplified: t`Apart from your own Node.js code, containers run small models of their programs. Their use of CPU and memory is not real.`,
  },
  {
    kinds: ['task.', 'agent.'],
    rule: t`A task's state only moves forward. The agent reports each state to the dispatcher.`,
    ...swarmkit('design/task_model.md'),
    simplified: t`Apart from your own Node.js code, containers run small models of their programs. Their use of CPU and memory is not real.`,
  },
  {
    kinds: ['dns.'],
    rule: t`Docker's DNS server on each node resolves a service's name for containers that share a network with it, while it knows a running task.`,
    ...moby('daemon/libnetwork/resolver.go'),
  },
  {
    kinds: ['packet.', 'input.connection', 'endpoint.', 'load.'],
    rule: t`Routing mesh: every node accepts a port that is published in ingress mode, and its IPVS load balancer sends each connection to the next task.`,
    ...moby('daemon/libnetwork/service_linux.go'),
    simplified: t`A TCP exchange is one request packet and one response packet, without a separate handshake.`,
  },
  {
    kinds: ['gossip.', 'network.'],
    rule: t`Nodes exchange membership and endpoints by gossip. A node that answers no probe is marked suspect, then failed.`,
    source: 'memberlist state.go',
    url: 'https://github.com/hashicorp/memberlist/blob/master/state.go',
    simplified: t`There is no awareness score, and memberlist and NetworkDB share their node events.`,
  },
  {
    kinds: ['net.dropped'],
    rule: t`A message on a broken link is lost. TCP retransmits it until it gives up.`,
    simplified: t`TCP is simulated as ordered messages with retransmission, without segments or windows.`,
  },
  {
    kinds: ['input.firewall'],
    rule: t`Swarm does not know about firewall rules. It notices one only if its own messages stop arriving.`,
  },
  {
    kinds: ['input.fault', 'machine.', 'daemon.', 'disk.'],
    rule: t`A host that fails or is cut off cannot announce it. The other nodes notice only that its messages stop arriving.`,
  },
  {
    kinds: ['input.request', 'request.refused'],
    rule: t`A docker command sends Engine API requests to one daemon. A manager forwards changes to the leader.`,
    ...moby('daemon/server/router/swarm/cluster_routes.go'),
  },
];

/** Returns the rule that an event follows, or null if there is none. */
export function ruleOf(event: TraceEvent): Rule | null {
  const kind = ruleKeyOf(event);
  return rules.find(({ kinds }) => kinds.some((prefix) => kind.startsWith(prefix))) ?? null;
}

/**
 * Returns the key to look up in `rules`, which is usually the event's kind. Some payloads need another kind's rule (a
 * blocked port is a firewall matter), and some fit no rule and give an empty string.
 */
function ruleKeyOf({ kind, data }: TraceEvent): string {
  if (kind === 'packet.failed' && data.reason === 'name not found') return 'dns.';
  if (kind === 'node.updated') return '';
  if (kind === 'node.state') return data.state === 'down' ? kind : '';
  if (kind !== 'input.fault') return kind;
  if (data.kind.startsWith('port-')) return 'input.firewall';
  if (data.kind.startsWith('container-')) return 'container.';
  return /^(power|daemon|cable|link|partition|machine-remove|disk-lost)/.test(data.kind) ? kind : '';
}
