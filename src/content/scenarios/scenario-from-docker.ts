/**
 * Builds a scenario that copies a real swarm, from the output of `docker node inspect`, `docker service inspect` and
 * `docker network inspect` (or the Engine API's lists). Hosts keep their names, roles, labels, availability and size, and services
 * keep their specs. Networks, secrets and configs are created again, the last two with placeholder contents. `notes` names the differences.
 */
import { plural, t } from '@lingui/core/macro';
import { encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import type { Start, StartHost, StartRequest } from '../../protocol/start.ts';
import {
  type Fields,
  fieldsOf,
  flag,
  idOf,
  inner,
  labels,
  list,
  number,
  text,
  time,
  word,
} from '../../protocol/untrusted.ts';

/** Untrusted JSON lists of the swarm's objects. */
export interface DockerObjects {
  nodes: unknown;
  services?: unknown;
  networks?: unknown;
}

export type FromDocker = { ok: true; start: Start; notes: string[] } | { ok: false; message: string };

/** The limits of a simulated cluster. */
const MOST_HOSTS = 50;
const MOST_SERVICES = 200;

export function scenarioFromDocker(objects: DockerObjects, seed = 1): FromDocker {
  const notes: string[] = [];
  const hostnames = new Intl.Collator('en', { numeric: true });
  const hostnameOf = (node: Fields) => text(inner(node, 'Description'), 'Hostname');
  const nodes = rows(objects.nodes)
    .filter((node) => idOf(node) !== null)
    .sort((a, b) => hostnames.compare(hostnameOf(a), hostnameOf(b)));
  if (nodes.length === 0)
    return { ok: false, message: t`No nodes were found. Include the output of docker node inspect.` };
  const managers = nodes.filter((node) => word(inner(node, 'Spec'), 'Role', ['worker', 'manager']) === 'manager');
  if (managers.length === 0) return { ok: false, message: t`None of the nodes is a manager.` };
  const leader = managers.find((node) => flag(inner(node, 'ManagerStatus'), 'Leader')) ?? managers[0]!;
  const ordered = [
    leader,
    ...managers.filter((node) => node !== leader),
    ...nodes.filter((node) => !managers.includes(node)),
  ];
  const total = ordered.length;
  if (total > MOST_HOSTS) notes.push(t`Only ${MOST_HOSTS} of the ${total} nodes are copied.`);
  const kept = ordered.slice(0, MOST_HOSTS);
  const hosts = hostsOf(kept);
  for (const [index, node] of kept.entries()) {
    const state = text(inner(node, 'Status'), 'State');
    const { name } = hosts[index]!;
    if (state !== '' && state !== 'ready')
      notes.push(t`${name} has the status ${state}, but its copy starts as Ready.`);
  }
  const requests = requestsOf(
    rows(objects.services).sort(byAge),
    rows(objects.networks),
    namesById(kept, hosts),
    notes,
  );
  const nodeCount = hosts.length;
  const managersKept = kept.filter((node) => managers.includes(node)).length;
  return {
    ok: true,
    notes,
    start: {
      name: 'taken-home',
      title: plural(nodeCount, { one: 'Imported swarm, # node', other: 'Imported swarm, # nodes' }),
      seed,
      profile: 'docker',
      hosts,
      managers: managersKept,
      workers: kept.length - managersKept,
      services: [],
      requests,
    },
  };
}

/** Sorts oldest first, so that services keep the colours that they had while the swarm was watched. */
const byAge = (a: Fields, b: Fields): number => (time(a, 'CreatedAt') ?? 0) - (time(b, 'CreatedAt') ?? 0);

/** Accepts one object, a list, or nothing. */
function rows(value: unknown): Fields[] {
  return (Array.isArray(value) ? value.slice(0, 10_000) : value === undefined || value === null ? [] : [value]).map(
    fieldsOf,
  );
}

function hostsOf(nodes: readonly Fields[]): StartHost[] {
  const taken = new Set<string>();
  return nodes.map((node, index): StartHost => {
    const description = inner(node, 'Description');
    const spec = inner(node, 'Spec');
    const resources = inner(description, 'Resources');
    const wanted = hostName(text(description, 'Hostname')) || `node${index + 1}`;
    let name = wanted;
    for (let twin = 2; taken.has(name); twin++) name = `${wanted}-${twin}`;
    taken.add(name);
    const cpus = Math.round(number(resources, 'NanoCPUs') / 1e9);
    const memoryBytes = number(resources, 'MemoryBytes');
    const availability = word(spec, 'Availability', ['active', 'pause', 'drain']);
    const nodeLabels = labels(spec, 'Labels');
    return {
      name,
      address: `192.168.99.${101 + index}`,
      ...(cpus >= 1 && { cpus }),
      ...(memoryBytes > 0 && { memoryBytes }),
      ...(availability !== 'active' && { availability }),
      ...(Object.keys(nodeLabels).length > 0 && { labels: nodeLabels }),
    };
  });
}

/** Shortens a host name for the prompt: `ip-10-0-0-1.ec2.internal` keeps its first label. */
const hostName = (name: string): string =>
  (name.split('.')[0] ?? '')
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 30);

/** Constraints may name nodes by id, and the copies get new ids. */
function namesById(nodes: readonly Fields[], hosts: readonly StartHost[]): Map<string, string> {
  return new Map(nodes.map((node, index) => [idOf(node) ?? '', hosts[index]!.name]));
}

function requestsOf(
  services: readonly Fields[],
  networks: readonly Fields[],
  hosts: ReadonlyMap<string, string>,
  notes: string[],
): StartRequest[] {
  const overlays = networks.filter(
    (network) =>
      text(network, 'Driver') === 'overlay' && !flag(network, 'Ingress') && text(network, 'Name') !== 'ingress',
  );
  const networkNames = new Map(
    networks.map((network) => [text(network, 'Id') || text(network, 'ID'), text(network, 'Name')]),
  );
  const kept = services.filter((service) => idOf(service) !== null).slice(0, MOST_SERVICES);
  const total = services.length;
  if (total > MOST_SERVICES) notes.push(t`Only ${MOST_SERVICES} of the ${total} services are copied.`);
  const specs = kept.map((service) => specOf(inner(service, 'Spec'), networkNames, hosts, notes));
  const names = (kind: 'Secret' | 'Config') => [
    ...new Set(specs.flatMap((spec) => list(containerOf(spec), `${kind}s`).map((one) => text(one, `${kind}Name`)))),
  ];
  const secrets = names('Secret');
  const secretNames = secrets.join(', ');
  if (secrets.length > 0)
    notes.push(t`Docker does not reveal secrets, so these get placeholder values: ${secretNames}.`);
  const data = (name: string) => encodeBase64(utf8Bytes(`contents of ${name}`));
  return [
    ...overlays.map((network) => ({
      method: 'POST' as const,
      path: '/networks/create',
      body: {
        Name: text(network, 'Name'),
        Driver: 'overlay',
        Attachable: flag(network, 'Attachable'),
        Internal: flag(network, 'Internal'),
        Labels: labels(network, 'Labels'),
        Options: labels(network, 'Options'),
      },
    })),
    ...secrets.map((name) => ({
      method: 'POST' as const,
      path: '/secrets/create',
      body: { Name: name, Data: data(name), Labels: {} },
    })),
    ...names('Config').map((name) => ({
      method: 'POST' as const,
      path: '/configs/create',
      body: { Name: name, Data: data(name), Labels: {} },
    })),
    ...specs.map((body) => ({ method: 'POST' as const, path: '/services/create', body })),
  ];
}

const containerOf = (spec: Fields): Fields => inner(inner(spec, 'TaskTemplate'), 'ContainerSpec');

/** Rewrites a spec for the simulator: networks and nodes by name, and images without digests. */
function specOf(
  spec: Fields,
  networks: ReadonlyMap<string, string>,
  hosts: ReadonlyMap<string, string>,
  notes: string[],
): Fields {
  const template = inner(spec, 'TaskTemplate');
  const container = inner(template, 'ContainerSpec');
  const placement = inner(template, 'Placement');
  const constraints = placement.Constraints;
  const service = text(spec, 'Name');
  const attached = [...list(template, 'Networks'), ...list(spec, 'Networks')].flatMap((network) => {
    const target = text(network, 'Target');
    const name = networks.get(target) ?? (/^[a-z0-9]{25}$/.test(target) ? null : target);
    if (name === null)
      notes.push(t`${service} uses a network that was not described, so its copy is not attached to it.`);
    return name === null ? [] : [{ ...network, Target: name }];
  });
  const { Networks: _, ...rest } = spec;
  return {
    ...rest,
    TaskTemplate: {
      ...template,
      ContainerSpec: { ...container, Image: text(container, 'Image').replace(/@sha256:.*$/, '') },
      ...(attached.length > 0 && { Networks: attached }),
      ...(Array.isArray(constraints) && {
        Placement: {
          ...placement,
          Constraints: constraints.filter((one) => typeof one === 'string').map((one) => byName(one, hosts)),
        },
      }),
    },
  };
}

/** `node.id==abc...` becomes `node.hostname==name`. */
function byName(constraint: string, hosts: ReadonlyMap<string, string>): string {
  const match = /^\s*node\.id\s*(==|!=)\s*(\w+)\s*$/.exec(constraint);
  const name = match && hosts.get(match[2]!);
  return name ? `node.hostname${match[1]}${name}` : constraint;
}
