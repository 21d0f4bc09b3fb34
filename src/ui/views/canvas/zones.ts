/** Groups the nodes by the value of a label, such as their rack or data centre. */
import { plural, t } from '@lingui/core/macro';
import { stopCause } from '../../../diagnosis/facts/actual-state.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { carryOut } from '../../actions/effects.ts';
import { machineNamed, nodeOfMachine } from '../../state/rows.ts';

export interface Zone {
  /** `rack=a`, and `a` alone. */
  name: string;
  value: string;
  hosts: string[];
  /** Those of `hosts` that have power. */
  powered: string[];
  /** Wordings of its totals, longest first. */
  totals: string[];
}

export const labelKeys = ({ nodes }: Snapshot): string[] =>
  [...new Set(nodes.flatMap(({ labels }) => Object.keys(labels)))].sort();

/** `asked` is a label's key, or empty for the first, and then optionally the service whose tasks count. Nodes without the label are in no zone. */
export function zonesOf(snapshot: Snapshot, asked: string): Zone[] {
  const [named, service] = asked.split(' ');
  const key = named || labelKeys(snapshot)[0];
  if (key === undefined) return [];
  const running = new Map<string | null, number>();
  for (const task of snapshot.tasks)
    if (
      task.state === 'running' &&
      (!service || task.serviceName === service) &&
      stopCause(task, machineNamed(snapshot, task.machine)) === null
    )
      running.set(task.machine, (running.get(task.machine) ?? 0) + 1);

  const groups = new Map<string, Pick<Zone, 'hosts' | 'powered'> & { up: number; tasks: number }>();
  for (const { name, power, daemon, known } of snapshot.machines) {
    const node = nodeOfMachine(snapshot, name);
    if (!node || !Object.hasOwn(node.labels, key)) continue;
    const group = groups.get(node.labels[key]!) ?? { hosts: [], powered: [], up: 0, tasks: 0 };
    groups.set(node.labels[key]!, group);
    group.hosts.push(name);
    if (power) group.powered.push(name);
    if (power && daemon === 'running' && node.state !== 'down') group.up++;
    if (!known || node.state !== 'down') group.tasks += running.get(name) ?? 0;
  }
  return [...groups]
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([value, { hosts, powered, up, tasks: count }]) => {
      const tasks = service ? `${count} × ${service}` : plural(count, { one: '# task', other: '# tasks' });
      const total = hosts.length;
      const nodes = up < total ? t`${up} of ${total} up` : plural(total, { one: '# node', other: '# nodes' });
      return {
        name: value ? `${key}=${value}` : key,
        value: value || key,
        hosts,
        powered,
        totals: [`${nodes}, ${tasks}`, tasks],
      };
    });
}

/** Kills the zone's nodes, or starts them if all are off. */
export function toggleZonePower({ hosts, powered }: Zone): void {
  const [kind, machines] = powered.length > 0 ? (['power-off', powered] as const) : (['power-on', hosts] as const);
  carryOut(machines.map((machine) => ({ type: 'fault', fault: { kind, machine } })));
}
