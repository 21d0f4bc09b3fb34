/**
 * V2: a named volume and its data stay on their machine regardless of tasks. Anonymous volumes, tmpfs and the
 * container's writable layer start empty with each task and are removed with it. Needs an empty swarm. `moby:
 * daemon/cluster/executor/container`
 */
import type { Node } from '../../../engine/store/objects.ts';
import { eligible } from '../../invariants/convergence-checker.ts';
import { Violation } from '../../invariants/violation.ts';
import type { RunContext } from '../run-context.ts';
import { containerOf, create, isRunning, nodeIdOf, pass, tasksOf, where } from './lookups.ts';
import { tearDown } from './teardown.ts';

const RULE = 'V2 volumes belong to machines';
const REJECTED = 768;

const MOUNTS = [
  { Type: 'volume', Source: 'kept', Target: '/named' },
  { Type: 'volume', Source: 'kept', Target: '/frozen', ReadOnly: true },
  { Type: 'volume', Source: 'slot-{{.Task.Slot}}', Target: '/slot' },
  { Type: 'volume', Target: '/anonymous' },
  { Type: 'tmpfs', Target: '/memory' },
];
/** Each task writes a marker in each location and prints how many it finds. */
const COUNTS =
  'for d in /named /frozen /slot /anonymous /memory /tmp; do echo x >> $d/n; cat $d/n | wc -l; done; sleep 1000';

/** Throws `Violation`. */
export function probeVolumes(run: RunContext): void {
  const [first, second] = eligible(run.history);
  if (!first) return;
  const counter = { Image: 'alpine:3.20', Command: ['sh', '-c', COUNTS], Mounts: MOUNTS, StopGracePeriod: 1e9 };
  const Mounts = [{ Type: 'bind', Source: '/no/such/folder', Target: '/data' }];
  create(run, 'counts', counter, { ...where(`node.id==${first.id}`), RestartPolicy: { Condition: 'any', Delay: 1e9 } });
  create(run, 'unbound', { Image: 'nginx:1.26', Mounts });
  expectMarks(run, 1);
  if (tasksOf(run, 'unbound')[0]?.status.state !== REJECTED)
    throw new Violation(RULE, 'a task is not rejected, and what it is to bind is not there');
  run.onManager({ op: 'service update', service: 'counts', change: { kind: 'force' } });
  expectMarks(run, 2);
  if (second) {
    moveTo(run, second);
    expectMarks(run, 1);
    moveTo(run, first);
    expectMarks(run, 3);
  }
  tearDown(run);
  for (const machine of run.cluster.machines) {
    const names = [...machine.runtime.state.volumes.keys()].toSorted().join(' ');
    const isUsed = nodeIdOf(machine) === first.id || nodeIdOf(machine) === second?.id;
    if (names !== (isUsed ? 'kept slot-1' : ''))
      throw new Violation(RULE, `all tasks are gone, and ${machine.name} has the volumes [${names}]`);
  }
}

function moveTo(run: RunContext, { id }: Node): void {
  const change = { kind: 'constraints', constraints: [`node.id==${id}`] } as const;
  run.onManager({ op: 'service update', service: 'counts', change });
}

/**
 * Asserts that the next running task finds `marks` markers on the named volumes, including its own, and only its own
 * elsewhere.
 */
function expectMarks(run: RunContext, marks: number): void {
  pass(run, 10);
  const task = tasksOf(run, 'counts').find(isRunning);
  const lines = containerOf(run, task?.id)?.logs ?? [];
  const said = lines.flatMap(({ stream, text }) => (stream === 'stdout' ? text.trim() : [])).join(' ');
  const wanted = [marks, marks, marks, 1, 1, 1].join(' ');
  if (said !== wanted) throw new Violation(RULE, `a task counts [${said}] marks, not [${wanted}]`);
}
