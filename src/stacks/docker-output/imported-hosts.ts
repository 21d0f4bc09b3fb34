/** Turns inspected nodes into the hosts of a scenario, and notes what could not be kept. */
import { t } from '@lingui/core/macro';
import type { Fields } from '../../protocol/fields-of.ts';
import type { StartHost } from '../../protocol/start.ts';
import { inner, labels, number, text, word } from '../../protocol/untrusted.ts';

export const hostnameOf = (node: Fields): string => text(inner(node, 'Description'), 'Hostname');

const isManager = (node: Fields): boolean => text(inner(node, 'Spec'), 'Role') === 'manager';

export const isLost = (node: Fields): boolean =>
  text(inner(node, 'Status'), 'State') === 'down' ||
  text(inner(node, 'ManagerStatus'), 'Reachability') === 'unreachable';

/** Returns the nodes whose copies start powered off. A swarm forms only with its first node and a majority of its managers. */
function poweredOffAmong(nodes: readonly Fields[]): Set<Fields> {
  const lost = nodes.slice(1).filter(isLost);
  const tolerated = Math.floor((nodes.filter(isManager).length - 1) / 2);
  return new Set([...lost.filter(isManager).slice(0, tolerated), ...lost.filter((node) => !isManager(node))]);
}

export function importedHosts(nodes: readonly Fields[], notes: string[]): StartHost[] {
  const off = poweredOffAmong(nodes);
  const taken = new Set<string>();
  const renamed: string[] = [];
  const hosts = nodes.map((node, index): StartHost => {
    const wanted = shortName(hostnameOf(node)) || `node${index + 1}`;
    let name = wanted;
    for (let twin = 2; taken.has(name); twin++) name = `${wanted}-${twin}`;
    taken.add(name);
    if (name !== hostnameOf(node)) renamed.push(`${hostnameOf(node) || text(node, 'ID')} → ${name}`);
    notes.push(...notesOn(node, name, off.has(node)));
    return { ...hostOf(node, name, `192.168.99.${101 + index}`), ...(off.has(node) && { poweredOff: true }) };
  });
  const names = renamed.join(', ');
  if (names) notes.push(t`These hosts are renamed, also in constraints: ${names}.`);
  return hosts;
}

function hostOf(node: Fields, name: string, address: string): StartHost {
  const description = inner(node, 'Description');
  const spec = inner(node, 'Spec');
  const resources = inner(description, 'Resources');
  const cpus = Math.round(number(resources, 'NanoCPUs') / 1e9);
  const memoryBytes = number(resources, 'MemoryBytes');
  const availability = word(spec, 'Availability', ['active', 'pause', 'drain']);
  const nodeLabels = labels(spec, 'Labels');
  const engineLabels = labels(inner(description, 'Engine'), 'Labels');
  const architecture = text(inner(description, 'Platform'), 'Architecture');
  return {
    name,
    address,
    ...(cpus >= 1 && { cpus }),
    ...(memoryBytes > 0 && { memoryBytes }),
    ...(availability !== 'active' && { availability }),
    ...(Object.keys(nodeLabels).length > 0 && { labels: nodeLabels }),
    ...(Object.keys(engineLabels).length > 0 && { engineLabels }),
    ...(/^\w{1,30}$/.test(architecture) && architecture !== 'x86_64' && { architecture }),
  };
}

function notesOn(node: Fields, name: string, isPoweredOff: boolean): string[] {
  const state = text(inner(node, 'Status'), 'State');
  const description = inner(node, 'Description');
  const system = text(inner(description, 'Platform'), 'OS');
  const notes: string[] = [];
  if (isPoweredOff) notes.push(t`${name} is down or unreachable, so its copy starts powered off.`);
  else if (state !== '' && state !== 'ready')
    notes.push(t`${name} has the status ${state}, but its copy starts as Ready.`);
  else if (text(inner(node, 'ManagerStatus'), 'Reachability') === 'unreachable')
    notes.push(t`${name} is an unreachable manager, but its copy starts as reachable.`);
  if (system !== '' && system !== 'linux') notes.push(t`${name} runs ${system}, but its copy runs Linux.`);
  if (Array.isArray(inner(description, 'Resources').GenericResources))
    notes.push(t`The generic resources of ${name}, such as GPUs, are not copied.`);
  return notes;
}

/** Shortens a host name for the prompt: `ip-10-0-0-1.ec2.internal` keeps its first label. */
const shortName = (name: string): string =>
  (name.split('.')[0] ?? '')
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, '-')
    .slice(0, 30)
    .replace(/^-+|-+$/g, '');

/** Returns a function that rewrites a constraint on a node's id, host name or address so that it means the node's copy. */
export function constraintRewriter(
  nodes: readonly Fields[],
  hosts: readonly StartHost[],
): (constraint: string) => string {
  const copies = new Map<string, StartHost>();
  for (const [index, node] of nodes.entries()) {
    const known = { id: text(node, 'ID'), hostname: hostnameOf(node), ip: text(inner(node, 'Status'), 'Addr') };
    for (const [key, value] of Object.entries(known)) {
      const entry = `${key} ${value}`.toLowerCase();
      if (!copies.has(entry)) copies.set(entry, hosts[index]!);
    }
  }
  return (constraint) => {
    const match = /^\s*node\.(id|hostname|ip)\s*(==|!=)\s*(\S+)\s*$/i.exec(constraint);
    const host = match && copies.get(`${match[1]} ${match[3]}`.toLowerCase());
    return host && host.name !== match[3] ? `node.hostname${match[2]}${host.name}` : constraint;
  };
}
