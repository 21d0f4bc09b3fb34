/**
 * The rule behind an event: what Swarm does and why, in a sentence; where that stands in its source; and what is simplified here. Also what a
 * beginner is told in place of numbers.
 */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';

export interface Rule {
  /** Kinds of events it is about, by how they begin. */
  kinds: readonly string[];
  /** The rule, as it is followed. */
  rule: string;
  /** Where it is followed from: a name, and where to read it. */
  source: string;
  url: string;
  /** What is not as there; empty: nothing that one could see. */
  simplified: string;
  /** What it means, for who meets it for the first time. */
  plain: string;
}

const swarmkit = (path: string) => ({
  source: `swarmkit ${path}`,
  url: `https://github.com/moby/swarmkit/blob/master/${path}`,
});
const moby = (path: string) => ({ source: `moby ${path}`, url: `https://github.com/moby/moby/blob/master/${path}` });
const paper = (section: string) => ({ source: `Raft ${section}`, url: 'https://raft.github.io/raft.pdf' });

/** In the order in which they are asked: the first that fits. */
export const rules: readonly Rule[] = [
  {
    kinds: ['raft.election', 'raft.state'],
    rule: t`A manager that has heard no leader for 10 to 19 ticks of a second asks the others for their votes.`,
    ...paper('5.2'),
    simplified: '',
    plain: t`Managers choose one of them to lead. Who hears nothing of a leader for long enough asks for votes.`,
  },
  {
    kinds: ['raft.vote'],
    rule: t`A manager votes once per term, and only for one whose log is at least as new as its own.`,
    ...paper('5.2, 5.4.1'),
    simplified: '',
    plain: t`Each manager has one vote, and gives it to nobody who knows less than itself.`,
  },
  {
    kinds: ['raft.stepped-down'],
    rule: t`A leader that has not heard of a majority within an election timeout steps down (CheckQuorum).`,
    source: 'etcd raft raft.go',
    url: 'https://github.com/etcd-io/raft/blob/main/raft.go',
    simplified: '',
    plain: t`A leader that can no longer reach most managers stops leading, so that there are never two.`,
  },
  {
    kinds: ['raft.leader', 'manager.leader'],
    rule: t`Who has the votes of a majority leads; the scheduler, the orchestrators and the dispatcher run there only.`,
    ...swarmkit('manager/manager.go'),
    simplified: '',
    plain: t`The leader alone decides what runs where. The others copy what it writes down.`,
  },
  {
    kinds: ['raft.snapshot'],
    rule: t`After so many entries (10,000) a manager puts its state into a snapshot and keeps only the last 500 of them; who lacks older ones gets the snapshot.`,
    ...swarmkit('manager/state/raft/storage.go'),
    simplified: '',
    plain: t`The list of changes would grow for ever. Now and then its sum is written down, and the old part is dropped.`,
  },
  {
    kinds: ['raft.', 'store.commit'],
    rule: t`A change counts when a majority of the managers have it in their logs.`,
    ...paper('5.3'),
    simplified: t`An append is bounded by its number of entries, not by 64 KiB.`,
    plain: t`Every change is written down by most managers before it counts.`,
  },
  {
    kinds: ['scheduler.'],
    rule: t`Nodes that pass all filters are ordered by recent failures, tasks of the service, tasks in all; chance decides the rest.`,
    ...swarmkit('manager/scheduler/scheduler.go'),
    simplified: t`No cluster volumes exist, so their filter refuses all nodes.`,
    plain: t`Swarm puts a task where it fits and where the fewest of its kind are.`,
  },
  {
    kinds: ['node.silent', 'node.state'],
    rule: t`A node that has missed three heartbeats of five seconds is Down; its tasks are replaced.`,
    ...swarmkit('manager/dispatcher/dispatcher.go'),
    simplified: t`An agent gets its assignments with its session, not by a second stream.`,
    plain: t`Every machine says every few seconds that it is alive. One that is silent for too long counts as dead.`,
  },
  {
    kinds: ['swarm.locked', 'swarm.unlock', 'manager.unlock-key'],
    rule: t`With autolock, what a manager has on its disk is encrypted with a key that lies in no file: after a restart somebody must give it.`,
    ...swarmkit('manager/encryption/encryption.go'),
    simplified: t`Nothing is encrypted; a locked disk is not read.`,
    plain: t`A stolen disk is of no use without the key. So is a manager that has been restarted.`,
  },
  {
    kinds: ['ca.', 'certificate.', 'node.certificate', 'swarm.expired'],
    rule: t`A node renews its certificate between half and four fifths of its life. A new root is in force once every node has a certificate by it.`,
    ...swarmkit('ca/reconciler.go'),
    simplified: t`Certificates have their issuer, role and dates; nothing is signed.`,
    plain: t`Each machine has a passport that says who it is and what it may do. Passports run out and are renewed.`,
  },
  {
    kinds: ['cluster.'],
    rule: t`The settings of the swarm are one replicated object; each manager follows it.`,
    ...swarmkit('manager/controlapi/cluster.go'),
    simplified: '',
    plain: t`The swarm has a few settings of its own, the same for all.`,
  },
  {
    kinds: ['secret.', 'config.'],
    rule: t`A secret or config is sent only to nodes that have a task which refers to it, and is dropped there with the last one.`,
    ...swarmkit('manager/dispatcher/assignments.go'),
    simplified: '',
    plain: t`Passwords and settings are kept by the managers. A machine gets them only while it needs them.`,
  },
  {
    kinds: ['manager.failed'],
    rule: t`A manager that cannot write to its log can promise nothing: it stops, and is started again later.`,
    ...swarmkit('node/node.go'),
    simplified: '',
    plain: t`A manager must write down what it agrees to. When its disk is full, it stops taking part.`,
  },
  {
    kinds: ['container.health'],
    rule: t`A task with a health check is Starting until the check has passed; after so many failures in a row its container is stopped.`,
    ...moby('daemon/health.go'),
    simplified: '',
    plain: t`A program that runs may still not work. A check asks it now and then, and it is replaced when it does not answer.`,
  },
  {
    kinds: ['node.role', 'manager.'],
    rule: t`A role is changed by a new certificate; a manager leaves Raft before it becomes a worker.`,
    ...swarmkit('manager/role_manager.go'),
    simplified: t`A certificate is its role and its dates; nothing is signed.`,
    plain: t`Managers decide, workers only run tasks. A machine can be made one or the other.`,
  },
  {
    kinds: ['node.availability', 'node.'],
    rule: t`A drained node gets no tasks and loses those it has; a paused one keeps them.`,
    ...swarmkit('manager/orchestrator/replicated/tasks.go'),
    simplified: '',
    plain: t`A machine can be emptied before it is worked on: its tasks move elsewhere.`,
  },
  {
    kinds: ['service.update', 'service.rolled'],
    rule: t`An update replaces so many tasks at a time, watches each for the monitor period, and pauses or rolls back on failure.`,
    ...swarmkit('manager/orchestrator/update/updater.go'),
    simplified: '',
    plain: t`New tasks take the place of old ones a few at a time, so that the service goes on.`,
  },
  {
    kinds: ['task.created', 'task.desired', 'service.'],
    rule: t`A slot that has no task wanted to run gets a new one; a failed task is replaced after the restart delay.`,
    ...swarmkit('manager/orchestrator/replicated/slot.go'),
    simplified: '',
    plain: t`Swarm compares what is wanted with what is, and makes what is missing.`,
  },
  {
    kinds: ['task.reaped', 'task.removed'],
    rule: t`Each slot keeps its last five ended tasks; older ones are removed.`,
    ...swarmkit('manager/orchestrator/taskreaper/task_reaper.go'),
    simplified: '',
    plain: t`Tasks that ended long ago are removed from the list.`,
  },
  {
    kinds: ['task.allocated', 'network.allocated', 'node.attached', 'service.allocated'],
    rule: t`Each network has a pool of addresses; services, tasks and nodes get the next that is free.`,
    ...swarmkit('manager/allocator/network.go'),
    simplified: t`IPv4 only.`,
    plain: t`Everything that talks in a network gets an address of its own.`,
  },
  {
    kinds: ['container.', 'image.'],
    rule: t`A container is a process of one machine. What becomes of it is reported to the managers only if it belongs to a task.`,
    ...moby('daemon/start.go'),
    simplified: t`Containers run small programs; they take no processor time and no memory.`,
    plain: t`A container is a program that runs on one machine, shut off from the others there.`,
  },
  {
    kinds: ['task.', 'agent.'],
    rule: t`States of a task only go forward; the agent reports each to the dispatcher.`,
    source: 'swarmkit design/task_model.md',
    url: 'https://github.com/moby/swarmkit/blob/master/design/task_model.md',
    simplified: t`Containers run small programs; they take no processor time and no memory.`,
    plain: t`A task is one container that is to run somewhere. It is made, prepared, started, and ends for good.`,
  },
  {
    kinds: ['packet.', 'input.connection', 'endpoint.', 'load.'],
    rule: t`A published port is open on every node; IPVS there gives each connection to the next task in turn.`,
    ...moby('daemon/libnetwork/service_linux.go'),
    simplified: t`TCP is one packet for a question and one for the answer; handshake and question are one.`,
    plain: t`Any machine takes a request and hands it to a task, wherever that runs.`,
  },
  {
    kinds: ['gossip.', 'network.'],
    rule: t`Nodes tell each other of members and endpoints by gossip; who answers no probe is suspected, then failed.`,
    source: 'memberlist state.go',
    url: 'https://github.com/hashicorp/memberlist/blob/master/state.go',
    simplified: t`There is no awareness score; node events of memberlist and NetworkDB are one.`,
    plain: t`Machines pass on news about each other, each to a few others, until all know.`,
  },
  {
    kinds: ['net.dropped'],
    rule: t`What is sent over a cut is lost; TCP sends it again until it gives up.`,
    source: t`simulated network`,
    url: '',
    simplified: t`TCP is a message that keeps its order and is sent again when lost; there are no segments or windows.`,
    plain: t`A message was lost on its way. Whoever sent it tries again, or gives up.`,
  },
  {
    kinds: ['input.fault', 'machine.', 'daemon.', 'disk.'],
    rule: t`A machine without power loses what is not on its disk; the others notice only that it is silent.`,
    source: t`simulated machine`,
    url: '',
    simplified: '',
    plain: t`You have made something go wrong. Nobody is told: they find out.`,
  },
  {
    kinds: ['input.request', 'request.refused'],
    rule: t`A command is requests of the Engine API to one daemon; a change goes on to the leader.`,
    ...moby('daemon/server/router/swarm/cluster_routes.go'),
    simplified: '',
    plain: t`A command asks one machine; if it changes the swarm, the leader does it.`,
  },
];

const found = new Map<string, Rule | null>();

/** The rule that an event follows; null where none is written down. */
export function ruleOf({ kind }: Pick<TraceEvent, 'kind'>): Rule | null {
  let rule = found.get(kind);
  if (rule === undefined) {
    rule = rules.find(({ kinds }) => kinds.some((begin) => kind === begin || kind.startsWith(begin))) ?? null;
    found.set(kind, rule);
  }
  return rule;
}
