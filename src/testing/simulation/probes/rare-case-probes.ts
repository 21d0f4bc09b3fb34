/**
 * Scripts situations that random runs rarely reach, on a converged swarm: a machine with GPUs and engine labels, one
 * port for both TCP and UDP, a job with failures, a scale-down while a replica is down, and a node that is paused while
 * its tasks end or are updated. The checkers verify the outcomes; these probes assert only that nothing waits forever.
 */
import type { Node } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { changeNode, isRunning, tasksOf } from './lookups.ts';

const SECOND = 1_000_000;
const NANOS = 1_000_000_000;
const CARDS = ['GPU-1', 'GPU-2'];

export function probeRareCases(run: RunContext): void {
  const leader = run.leader()?.swarm.state.identity?.nodeId;
  const node = eligible(run.history).find(({ id }) => id !== leader);
  const machine = run.cluster.machines.find(({ swarm }) => swarm.state.identity?.nodeId === node?.id)?.name;
  if (!node || !machine) return;
  const resources = CARDS.map((value) => ({ kind: 'gpu', value }));
  run.driver.fault({ kind: 'daemon-restart', machine, engine: { labels: { cards: 'yes' }, resources } });
  const isEquipped = (): boolean => {
    const { status, description } = run.history.tables.node.get(node.id)!;
    return status.state === 'ready' && description?.engineLabels.cards === 'yes';
  };
  for (let waited = 0; !isEquipped(); waited++) {
    if (waited > 60)
      throw new Violation('nodes come to rest', `${machine} was started with a new label a minute ago, and has none`);
    run.advance(run.cluster.now + SECOND);
  }
  createAll(run, node);
  run.advance(run.cluster.now + 3 * SECOND);
  crash(run, machine, 'falters');
  run.advance(run.cluster.now + 7 * SECOND);
  const learning = tasksOf(run, 'learns').filter(isRunning).length;
  if (learning !== CARDS.length)
    throw new Violation('S7 tasks fit their node', `${learning} tasks run with ${CARDS.length} cards, each has one`);
  loseOneAndScale(run, machine, 2);
  changeNode(run, node, { availability: 'pause' });
  loseOneAndScale(run, machine, 1);
  crash(run, machine, 'ends-there');
  create(run, 'once', { GlobalJob: {} }, { command: 'exit 0' });
  run.onManager({ op: 'service update', service: 'everywhere', change: { kind: 'env', value: 'V=2' } });
  run.advance(run.cluster.now + 6 * SECOND);
  changeNode(run, node, { availability: 'active' });
  run.advance(run.cluster.now + 8 * SECOND);
  // The history of the last removed slot stays until the service changes again.
  const slots = new Set(tasksOf(run, 'shrinks').map(({ slot }) => slot)).size;
  if (slots > 2) throw new Violation('S10 history', `shrinks was scaled down twice, and has tasks in ${slots} slots`);
  // The next leader has to wait out this task's restart delay.
  crash(run, machine, 'patient');
}

function createAll(run: RunContext, { id }: Node): void {
  const here = [`node.id==${id}`];
  const port = (Protocol: string): object => ({ Protocol, TargetPort: 80, PublishedPort: 9998, PublishMode: 'host' });
  const gpu = [{ DiscreteResourceSpec: { Kind: 'gpu', Value: 1 } }];
  create(run, 'learns', { Replicated: { Replicas: 3 } }, { constraints: ['engine.labels.cards==yes'], generic: gpu });
  create(run, 'on-tcp', { Replicated: { Replicas: 1 } }, { constraints: here, ports: [port('tcp')] });
  create(run, 'on-udp', { Replicated: { Replicas: 1 } }, { constraints: here, ports: [port('udp')] });
  create(
    run,
    'falters',
    { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 2 } },
    { constraints: here, command: 'sleep 5' },
  );
  create(run, 'shrinks', { Replicated: { Replicas: 3 } }, { constraints: here });
  create(run, 'patient', { Replicated: { Replicas: 1 } }, { constraints: here, delay: 30 });
  create(run, 'everywhere', { Global: {} }, {});
  create(run, 'ends-there', { Global: {} }, {});
}

interface ServiceOptions {
  constraints?: string[];
  generic?: object[];
  ports?: object[];
  command?: string;
  /** The restart delay in seconds. */
  delay?: number;
}

function create(
  run: RunContext,
  Name: string,
  Mode: object,
  { constraints, generic, ports, command, delay = 5 }: ServiceOptions,
): void {
  const ContainerSpec = command
    ? { Image: 'alpine:3.20', Command: ['sh', '-c', command] }
    : { Image: 'traefik/whoami:v1.10' };
  const spec = {
    Name,
    TaskTemplate: {
      ContainerSpec,
      RestartPolicy: command ? { Condition: 'on-failure', Delay: NANOS } : { Condition: 'any', Delay: delay * NANOS },
      Placement: { Constraints: constraints ?? [] },
      ...(generic && { Resources: { Reservations: { GenericResources: generic } } }),
    },
    Mode,
    // Jobs must not have an update config.
    ...(!command && { UpdateConfig: { Parallelism: 0, Monitor: NANOS } }),
    EndpointSpec: { Mode: 'vip', Ports: ports ?? [] },
  };
  run.onManager({ op: 'service create', wish: { spec } });
}

/** Crashes the service's lowest slot on a machine. */
function crash(run: RunContext, machine: string, service: string): void {
  const containers = [...run.cluster.machine(machine)!.runtime.state.containers.values()];
  const container = tasksOf(run, service)
    .filter(isRunning)
    .toSorted((a, b) => a.slot - b.slot)
    .map((task) => containers.find(({ taskId }) => taskId === task.id))
    .find((one) => one !== undefined);
  if (container) run.driver.fault({ kind: 'container-crash', machine, container: container.id, exitCode: 1 });
}

/** Crashes one replica, and scales the service down by one before it restarts. */
function loseOneAndScale(run: RunContext, machine: string, replicas: number): void {
  crash(run, machine, 'shrinks');
  run.advance(run.cluster.now + 2 * SECOND);
  run.onManager({ op: 'service update', service: 'shrinks', change: { kind: 'replicas', replicas } });
  run.advance(run.cluster.now + SECOND);
}
