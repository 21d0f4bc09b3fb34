/** Proposes changes that could make a node eligible for a task. `make-fit.ts` tests them. */
import { plural, t } from '@lingui/core/macro';
import type { Fault } from '../../protocol/faults.ts';
import type { TriedChange } from '../../protocol/fit.ts';
import type { NodeRejection } from '../../protocol/reasons.ts';
import type { MachineView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

export type Change = Pick<TriedChange, 'words' | 'commands' | 'faults'>;

const command = (words: string, line: string): Change => ({ words, commands: [line], faults: [] });
const fault = (words: string, input: Fault): Change => ({ words, commands: [], faults: [input] });
const update = (words: string, flags: string, service: string): Change =>
  command(words, `docker service update -d ${flags} ${service}`);

const combined = (changes: Change[]): Change => ({
  words: changes.map(({ words }) => words).join(' '),
  commands: changes.flatMap(({ commands }) => commands),
  faults: changes.flatMap(({ faults }) => faults),
});

/** Returns the changes to test, smallest first. Each addresses every rejection. */
export function changesFor(
  snapshot: Snapshot,
  task: TaskView,
  host: MachineView,
  rejections: readonly NodeRejection[],
): Change[] {
  const [service, node] = [task.serviceName, host.name];
  const [first, ...rest] = rejections.map((rejection) => remedies(rejection, snapshot, task, host));
  if (!first) return [update(t`Constrain ${service} to ${node}.`, `--constraint-add node.hostname==${node}`, service)];
  const others = rest.flatMap((choices) => choices.slice(0, 1));
  return others.length < rest.length ? [] : first.map((change) => combined([change, ...others]));
}

function remedies(rejection: NodeRejection, snapshot: Snapshot, task: TaskView, host: MachineView): Change[] {
  const service = task.serviceName;
  switch (rejection.code) {
    case 'availability':
    case 'not-ready':
      return readinessRemedies(snapshot, host);
    case 'constraint':
      return constraintRemedies(rejection, host.name, service);
    case 'memory': {
      const size = Math.floor(rejection.freeBytes / 2 ** 20);
      return [update(t`Reserve ${size} MiB of memory.`, `--reserve-memory ${size}m`, service)];
    }
    case 'cpus': {
      const count = Math.floor(rejection.freeNanoCpus / 1e7) / 100;
      return [
        update(plural(count, { one: 'Reserve # CPU.', other: 'Reserve # CPUs.' }), `--reserve-cpu ${count}`, service),
      ];
    }
    case 'max-replicas': {
      const limit = rejection.limit + 1;
      return [update(t`Allow ${limit} replicas per node.`, `--replicas-max-per-node ${limit}`, service)];
    }
    case 'host-ports':
      return portRemedies(Number.parseInt(rejection.ports[0] ?? '', 10), snapshot, task);
    default:
      return [];
  }
}

function readinessRemedies({ nodes }: Snapshot, { name: node, power, cable, daemon, troubles }: MachineView): Change[] {
  const availability = nodes.find(({ machine }) => machine === node)?.availability ?? 'active';
  const steps = [
    !power && fault(t`Power on ${node}.`, { kind: 'power-on', machine: node }),
    !cable && fault(t`Reconnect ${node}.`, { kind: 'cable-mend', machine: node }),
    power &&
      daemon === 'stopped' &&
      fault(t`Start the Docker daemon on ${node}.`, { kind: 'daemon-start', machine: node }),
    troubles?.paused === true &&
      fault(t`Resume the Docker daemon on ${node}.`, { kind: 'daemon-resume', machine: node }),
    availability !== 'active' && command(t`Set ${node} to Active.`, `docker node update --availability active ${node}`),
  ].filter((step) => step !== false);
  return steps.length > 0 ? [combined(steps)] : [];
}

function constraintRemedies(
  { key, operator, value }: Extract<NodeRejection, { code: 'constraint' }>,
  node: string,
  service: string,
): Change[] {
  const constraint = `${key}${operator}${value}`;
  const removal = update(t`Remove the constraint ${constraint}.`, `--constraint-rm ${constraint}`, service);
  const label = /^node\.labels\.(.+)$/.exec(key)?.[1];
  if (!label) return [removal];
  const relabel =
    operator === '=='
      ? command(
          t`Add the label ${label}=${value} to ${node}.`,
          `docker node update --label-add ${label}=${value} ${node}`,
        )
      : command(t`Remove the label ${label} from ${node}.`, `docker node update --label-rm ${label} ${node}`);
  return [relabel, removal];
}

function portRemedies(port: number, { services }: Snapshot, { serviceId, serviceName }: TaskView): Change[] {
  const service = services.find(
    ({ id, ports }) => id !== serviceId && ports.some(({ mode, published }) => mode === 'host' && published === port),
  )?.name;
  if (service) return [command(t`Scale ${service} to 0.`, `docker service scale -d ${service}=0`)];
  const own = services.find(({ id }) => id === serviceId)?.ports.find(({ published }) => published === port);
  if (!own) return [];
  return [
    update(
      t`Publish port ${port} through the routing mesh instead of in host mode.`,
      `--publish-rm ${own.target} --publish-add published=${port},target=${own.target}`,
      serviceName,
    ),
  ];
}
