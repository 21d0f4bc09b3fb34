/** Groups the nodes into zones by the value of a label: with the key `rack`, all nodes with `rack=a` form one. */

import { plural, t } from '@lingui/core/macro';
import { countsOf } from '../../../diagnosis/assessment/assess.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { runEffects } from '../../actions/effects.ts';
import { nodeOfMachine } from '../../state/rows.ts';

export interface Zone {
  /** `name` is the whole label, such as `rack=a`, and `value` is `a` alone. */
  name: string;
  value: string;
  hosts: string[];
  /** Those of `hosts` that have power. */
  powered: string[];
  /** Alternative texts for its counts of nodes and tasks, longest first. */
  totals: string[];
}

export const labelKeys = ({ nodes }: Snapshot): string[] =>
  [...new Set(nodes.flatMap(({ labels }) => Object.keys(labels)))].sort();

/** `selector` is `[LABEL_KEY][ SERVICE]`, by default the first key and all tasks. Unlabelled nodes are in no zone. */
export function zonesOf(snapshot: Snapshot, selector: string): Zone[] {
  const [requestedKey, service] = selector.split(' ');
  const key = requestedKey || labelKeys(snapshot)[0];
  if (key === undefined) return [];
  const counted = snapshot.services.flatMap((one) => (!service || one.name === service ? countsOf(snapshot, one) : []));

  const groups = new Map<string, Pick<Zone, 'hosts' | 'powered'> & { up: number; tasks: number }>();
  for (const { name, power, daemon } of snapshot.machines) {
    const node = nodeOfMachine(snapshot, name);
    if (!node || !Object.hasOwn(node.labels, key)) continue;
    const group = groups.get(node.labels[key]!) ?? { hosts: [], powered: [], up: 0, tasks: 0 };
    groups.set(node.labels[key]!, group);
    group.hosts.push(name);
    if (power) group.powered.push(name);
    if (power && daemon === 'running' && node.state !== 'down') group.up++;
    for (const { hosts } of counted) group.tasks += hosts.get(name) ?? 0;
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
  runEffects(machines.map((machine) => ({ type: 'fault', fault: { kind, machine } })));
}
