/**
 * Probes nodes that lose what their tasks were placed for: GPUs, licences, capacity or a label. The checkers verify
 * that misplaced tasks are rejected for a reason. These probes assert that no more are rejected than necessary.
 */
import type { Node } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { changeNode, create, isRunning, machineOf, pass, restartLeaderWhen, tasksOf, where } from './lookups.ts';

const WEB = { Image: 'nginx:1.26' };
const TWO = { Mode: { Replicated: { Replicas: 2 } } };

/** Needs an empty swarm. Throws `Violation`. The caller removes the services that it leaves. */
export function probeEnforcement(run: RunContext): void {
  const leader = run.leader()?.swarm.state.identity?.nodeId;
  const node = eligible(run.history).find(({ id }) => id !== leader);
  if (!node) return;
  loseEquipment(run, node);
  overbook(run, node);
  lendLabel(run, node);
}

/** The daemon restarts with one of its two GPUs and one of its two licences. */
function loseEquipment(run: RunContext, node: Node): void {
  const equip = (...cards: string[]): void => {
    const resources = [...cards.map((value) => ({ kind: 'card', value })), { kind: 'licence', value: cards.length }];
    run.driver.fault({
      kind: 'daemon-restart',
      machine: machineOf(run, node.id).name,
      engine: { labels: {}, resources },
    });
  };
  equip('A', 'B');
  pass(run, 20);
  // Running tasks end with their daemon, but tasks that it has not received yet do not.
  for (const Kind of ['card', 'licence']) {
    const Reservations = { GenericResources: [{ DiscreteResourceSpec: { Kind, Value: 1 } }] };
    create(run, `needs-${Kind}`, WEB, { ...where(`node.id==${node.id}`), Resources: { Reservations } }, TWO);
  }
  const { name: machine } = machineOf(run, node.id);
  run.driver.fault({ kind: 'cable-cut', machine });
  pass(run, 1);
  equip('B');
  run.driver.fault({ kind: 'cable-mend', machine });
  pass(run, 20);
  expectRunning(run, 1, 'needs-card');
  expectRunning(run, 1, 'needs-licence');
}

/**
 * Tasks of global services get their node before their resources. The excess is rejected when the node is next written.
 */
function overbook(run: RunContext, node: Node): void {
  const { nanoCpus, memoryBytes } = node.description!.resources;
  const halves = { cpu: { NanoCPUs: nanoCpus / 2 }, memory: { MemoryBytes: memoryBytes / 2 } };
  const namesOf = (what: string): string[] => [1, 2, 3].map((number) => `half-${what}-${number}`);
  for (const [what, Reservations] of Object.entries(halves))
    for (const name of namesOf(what)) {
      create(
        run,
        name,
        WEB,
        { ...where(`node.id==${node.id}`), Resources: { Reservations } },
        { Mode: { Global: {} } },
      );
      pass(run, 1);
    }
  changeNode(run, node, { labels: { kept: 'yes' } });
  pass(run, 8);
  for (const what of Object.keys(halves)) expectRunning(run, 2, ...namesOf(what));
}

/** A job waits for a label under one leader, gets it under the next, and loses it. */
function lendLabel(run: RunContext, node: Node): void {
  const job = { Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } } };
  create(run, 'long-job', WEB, where('node.labels.lent==yes'), job);
  pass(run, 1);
  restartLeaderWhen(run, () => true);
  for (const lent of ['yes', 'no']) {
    changeNode(run, node, { labels: { lent } });
    pass(run, 7);
  }
}

function expectRunning(run: RunContext, wanted: number, ...services: string[]): void {
  const running = services.flatMap((name) => tasksOf(run, name)).filter(isRunning).length;
  if (running !== wanted)
    throw new Violation('S7 tasks fit their node', `${running} tasks of ${services} run, there is room for ${wanted}`);
}
