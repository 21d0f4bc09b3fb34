/** Proposes changes that could make a node eligible for a task. `make-fit.ts` tests them. */
import { plural, t } from '@lingui/core/macro';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import type { Fault } from '../../protocol/faults.ts';
import type { TriedChange } from '../../protocol/fit.ts';
import type { NodeRejection } from '../../protocol/reasons.ts';
import type { MachineView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

export type Change = Pick<TriedChange, 'words' | 'commands' | 'faults'>;

/** `flags` are for an update of the task's own service. Two updates in a row would race, so all go into one command. */
type Step = Change & { flags: readonly string[] };

const command = (words: string, line: string): Step => ({ words, commands: [line], faults: [], flags: [] });
const fault = (words: string, input: Fault): Step => ({ words, commands: [], faults: [input], flags: [] });
const update = (words: string, flags: string): Step => ({ words, commands: [], faults: [], flags: [flags] });

const combined = (steps: Step[]): Step => ({
  words: steps.map(({ words }) => words).join(' '),
  commands: steps.flatMap(({ commands }) => commands),
  faults: steps.flatMap(({ faults }) => faults),
  flags: steps.flatMap(({ flags }) => flags),
});

/** Returns the changes to test, smallest first. Each addresses every rejection. */
export function changesFor(
  snapshot: Snapshot,
  task: TaskView,
  host: MachineView,
  rejections: readonly NodeRejection[],
): Change[] {
  const [service, node] = [task.serviceName, host.name];
  const changeOf = ({ words, commands, faults, flags }: Step): Change => ({
    words,
    faults,
    commands: flags.length > 0 ? [...commands, `docker service update -d ${flags.join(' ')} ${service}`] : commands,
  });
  const [first, ...rest] = rejections.map((rejection) => remedies(rejection, snapshot, task, host));
  if (!first) return [changeOf(update(t`Constrain ${service} to ${node}.`, `--constraint-add node.hostname==${node}`))];
  const others = rest.flatMap((choices) => choices.slice(0, 1));
  return others.length < rest.length ? [] : first.map((step) => changeOf(combined([step, ...others])));
}

function remedies(rejection: NodeRejection, snapshot: Snapshot, task: TaskView, host: MachineView): Step[] {
  switch (rejection.code) {
    case 'availability':
    case 'not-ready':
      return readinessRemedies(snapshot, host);
    case 'constraint':
      return constraintRemedies(rejection, host.name);
    case 'memory': {
      const size = Math.floor(rejection.freeBytes / 2 ** 20);
      return [update(t`Reserve ${size} MiB of memory.`, `--reserve-memory ${size}m`)];
    }
    case 'cpus': {
      const count = Math.floor(rejection.freeNanoCpus / 1e7) / 100;
      return [update(plural(count, { one: 'Reserve # CPU.', other: 'Reserve # CPUs.' }), `--reserve-cpu ${count}`)];
    }
    case 'max-replicas': {
      const limit = rejection.limit + 1;
      return [update(t`Allow ${limit} replicas per node.`, `--replicas-max-per-node ${limit}`)];
    }
    case 'host-ports':
      return portRemedies(Number.parseInt(rejection.ports[0] ?? '', 10), snapshot, task, host.name);
    default:
      return [];
  }
}

function readinessRemedies({ nodes }: Snapshot, { name: node, power, cable, daemon, troubles }: MachineView): Step[] {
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
  { key, operator, value, expression }: Extract<NodeRejection, { code: 'constraint' }>,
  node: string,
): Step[] {
  // Docker removes only a constraint that is spelled exactly as in the spec.
  const constraint = expression ?? `${key}${operator}${value}`;
  const removal = update(t`Remove the constraint ${constraint}.`, `--constraint-rm ${quoteForTrace(constraint)}`);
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

function portRemedies(port: number, { services }: Snapshot, { serviceId }: TaskView, node: string): Step[] {
  const rival = services.find(
    ({ id, ports }) => id !== serviceId && ports.some(({ mode, published }) => mode === 'host' && published === port),
  );
  if (rival) {
    const service = rival.name;
    return rival.mode.startsWith('global')
      ? [
          command(
            t`Keep ${service} off ${node}.`,
            `docker service update -d --constraint-add 'node.hostname!=${node}' ${service}`,
          ),
        ]
      : [command(t`Scale ${service} to 0.`, `docker service scale -d ${service}=0`)];
  }
  const own = services.find(({ id }) => id === serviceId)?.ports.find(({ published }) => published === port);
  if (!own) return [];
  const mapping = `published=${port},target=${own.target}${own.protocol === 'tcp' ? '' : `,protocol=${own.protocol}`}`;
  return [
    update(
      t`Publish port ${port} through the routing mesh instead of in host mode.`,
      `--publish-rm mode=host,${mapping} --publish-add ${mapping}`,
    ),
  ];
}
