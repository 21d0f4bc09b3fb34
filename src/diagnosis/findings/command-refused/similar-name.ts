/** Finds the existing name that a command may have meant, when Docker knows no object of the name that it gave. */

import { suggestSpellings } from '../../../lib/spelling-suggestions.ts';
import type { Refusal } from '../../../protocol/finding.ts';
import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { isLaptop } from '../../../protocol/start.ts';
import { similarImage } from '../../facts/similar-image.ts';

/** Besides a misspelling, it recognises a task's name for its service's, and a name without its stack's prefix. */
export function similarName(reason: Refusal, name: string, host: MachineView, snapshot: Snapshot): string | undefined {
  if (reason === 'no-image') return similarImage(name);
  if (reason === 'no-node' && snapshot.machines.some((machine) => machine.name === name)) return undefined;
  const names = knownNames(reason, host, snapshot).filter((known) => known !== name);
  const isMeant = (known: string): boolean =>
    known.toLowerCase() === name.toLowerCase() ||
    known.endsWith(`_${name}`) ||
    name.startsWith(`${known}.`) ||
    known.startsWith(`${name}.`);
  const meant = names.filter(isMeant);
  const [only, another] = meant.length > 0 ? meant : suggestSpellings(name, names);
  return another === undefined ? only : undefined;
}

function knownNames(reason: Refusal, host: MachineView, snapshot: Snapshot): string[] {
  const { services, nodes, machines, networks = [] } = snapshot;
  switch (reason) {
    case 'no-service':
      return services.map(({ name }) => name);
    case 'no-node':
      return nodes.map(({ machine }) => machine);
    case 'no-machine':
      return machines.filter((machine) => !isLaptop(machine)).map(({ name }) => name);
    case 'no-stack':
    case 'empty-stack':
      return [...new Set(services.flatMap(({ stack }) => stack || []))];
    case 'no-network':
    case 'unknown-network':
      return networks.map(({ name }) => name);
    case 'no-container':
      return host.containers
        .filter(({ state, taskId }) => !taskId || state === 'running' || state === 'paused')
        .map(({ name }) => name);
    case 'no-volume':
      return (host.volumes ?? []).map(({ name }) => name);
    default:
      return [];
  }
}
