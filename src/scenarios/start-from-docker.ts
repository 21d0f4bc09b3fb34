/**
 * A start that stands for a real swarm: made of what `docker node inspect`, `docker service inspect`, `docker network inspect` (or the lists of the Engine
 * API) say of it. Hosts keep their names, roles, labels, availability and size, services their whole specs; networks, secrets and configs
 * are made anew (secrets with other contents: nobody gives those away). What cannot be taken along is named.
 */
import { t } from '@lingui/core/macro';
import { encodeBase64, utf8Bytes } from '../protocol/base64.ts';
import type { Start, StartHost, StartRequest } from '../protocol/start.ts';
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
} from '../protocol/untrusted.ts';

/** What is known of the swarm: lists of objects as JSON; anything may be missing. */
export interface DockerObjects {
  nodes: unknown;
  services?: unknown;
  networks?: unknown;
}

export type FromDocker = { ok: true; start: Start; notes: string[] } | { ok: false; message: string };

/** A simulated world has no more hosts and services than this. */
const MOST_HOSTS = 50;
const MOST_SERVICES = 200;

export function startFromDocker(objects: DockerObjects, seed = 1): FromDocker {
  const notes: string[] = [];
  const hostnames = new Intl.Collator('en', { numeric: true });
  const hostnameOf = (node: Fields) => text(inner(node, 'Description'), 'Hostname');
  const nodes = rows(objects.nodes)
    .filter((node) => idOf(node) !== null)
    .sort((a, b) => hostnames.compare(hostnameOf(a), hostnameOf(b)));
  if (nodes.length === 0)
    return { ok: false, message: t`there is no node in it: docker node inspect $(docker node ls -q)` };
  const managers = nodes.filter((node) => word(inner(node, 'Spec'), 'Role', ['worker', 'manager']) === 'manager');
  if (managers.length === 0) return { ok: false, message: t`there is no manager among the nodes` };
  const leader = managers.find((node) => flag(inner(node, 'ManagerStatus'), 'Leader')) ?? managers[0]!;
  const ordered = [
    leader,
    ...managers.filter((node) => node !== leader),
    ...nodes.filter((node) => !managers.includes(node)),
  ];
  if (ordered.length > MOST_HOSTS)
    notes.push(t`${ordered.length - MOST_HOSTS} of ${ordered.length} nodes are left out`);
  const kept = ordered.slice(0, MOST_HOSTS);
  const hosts = hostsOf(kept);
  for (const [index, node] of kept.entries()) {
    const state = text(inner(node, 'Status'), 'State');
    if (state !== '' && state !== 'ready') notes.push(t`${hosts[index]!.name} is ${state} there; here it begins ready`);
  }
  const requests = requestsOf(
    rows(objects.services).sort(byAge),
    rows(objects.networks),
    namesById(kept, hosts),
    notes,
  );
  const managersKept = kept.filter((node) => managers.includes(node)).length;
  return {
    ok: true,
    notes,
    start: {
      name: 'taken-home',
      title: t`A swarm of ${hosts.length}, taken home`,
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

/** The oldest first, as the page that is left has coloured them. */
const byAge = (a: Fields, b: Fields): number => (time(a, 'CreatedAt') ?? 0) - (time(b, 'CreatedAt') ?? 0);

/** One object, a list, or nothing. */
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

/** A name that can stand in a prompt: `ip-10-0-0-1.ec2.internal` keeps its first part. */
const hostName = (name: string): string =>
  (name.split('.')[0] ?? '')
    .toLowerCase()
    .replace(/[^a-z0-9-]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 30);

/** Constraints may name nodes by ids, which are others here. */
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
  if (services.length > MOST_SERVICES)
    notes.push(t`${services.length - MOST_SERVICES} of ${services.length} services are left out`);
  const specs = kept.map((service) => specOf(inner(service, 'Spec'), networkNames, hosts, notes));
  const names = (kind: 'Secret' | 'Config') => [
    ...new Set(specs.flatMap((spec) => list(containerOf(spec), `${kind}s`).map((one) => text(one, `${kind}Name`)))),
  ];
  const secrets = names('Secret');
  if (secrets.length > 0) notes.push(t`the contents of ${secrets.join(', ')} are not known: they are other ones here`);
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

/** The spec as it is sent here: networks by name, images without digests, nodes by their names. */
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
  const attached = [...list(template, 'Networks'), ...list(spec, 'Networks')].flatMap((network) => {
    const target = text(network, 'Target');
    const name = networks.get(target) ?? (/^[a-z0-9]{25}$/.test(target) ? null : target);
    if (name === null) notes.push(t`${text(spec, 'Name')} loses a network that is not in the list`);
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
