/** Writes the requests that create inspected services again, with the networks, secrets and configs that they use. */
import { t } from '@lingui/core/macro';
import { encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import type { Fields } from '../../protocol/fields-of.ts';
import type { StartRequest } from '../../protocol/start.ts';
import { flag, inner, labels, list, text } from '../../protocol/untrusted.ts';
import { type ImportedUpdate, withoutDigest } from './imported-update.ts';

/** Every host has these networks. */
const PREDEFINED = ['host', 'bridge', 'none', 'ingress', 'docker_gwbridge'];

export function importedObjects(
  { services, networks, configs }: Record<'services' | 'networks' | 'configs', readonly Fields[]>,
  updates: readonly (ImportedUpdate | null)[],
  rewriteConstraint: (constraint: string) => string,
  notes: string[],
): StartRequest[] {
  const overlays = networks.filter(
    (network) =>
      text(network, 'Driver') === 'overlay' && !flag(network, 'Ingress') && text(network, 'Name') !== 'ingress',
  );
  const existing = new Set([...PREDEFINED, ...overlays.map((network) => text(network, 'Name'))]);
  const missing = new Set<string>();
  const networkName = (target: string): string => {
    // `docker network ls` shortens ids.
    const described = networks.find((network) => {
      const id = text(network, 'Id') || text(network, 'ID');
      return id === target || (id.length >= 12 && target.startsWith(id));
    });
    const unnamed = /^[a-z0-9]{25}$/.test(target) ? `network-${target.slice(0, 12)}` : target;
    const name = described ? text(described, 'Name') : unnamed;
    if (!existing.has(name)) missing.add(name);
    return name;
  };
  const specs: Fields[] = [];
  const creations = services.map((service, index): StartRequest => {
    const update = updates[index];
    const { previousSpec, outdated } = update ?? {};
    const current = inner(service, 'Spec');
    const keepsDigests = differOnlyInDigest([current, previousSpec ?? current, outdated?.spec ?? current]);
    const rewritten = (spec: Fields): Fields => {
      specs.push(specOf(spec, keepsDigests, networkName, rewriteConstraint));
      return specs.at(-1)!;
    };
    const request = post('/services/create', rewritten(current));
    const earlier = {
      ...(previousSpec && { previousSpec: rewritten(previousSpec) }),
      ...(outdated && { outdated: { ...outdated, spec: rewritten(outdated.spec) } }),
    };
    return update ? { ...request, update: { ...update, ...earlier } } : request;
  });
  const used = (kind: 'Secret' | 'Config'): string[] => [
    ...new Set(specs.flatMap((spec) => list(containerOf(spec), `${kind}s`).map((one) => text(one, `${kind}Name`)))),
  ];
  const described = configs.map((config) => inner(config, 'Spec'));
  const unknownConfigs = used('Config').filter((name) => !described.some((spec) => spec.Name === name));
  return [
    ...overlays.map((network) => post('/networks/create', overlayOf(network))),
    ...described.map((spec) => post('/configs/create', spec)),
    ...placeholders({ networks: [...missing], secrets: used('Secret'), configs: unknownConfigs }, notes),
    ...creations,
  ];
}

/** Creates objects that are needed but known only by name, and notes them. */
export function placeholders(
  names: Record<'networks' | 'secrets' | 'configs', readonly string[]>,
  notes: string[],
  contentOf: (kind: 'secret' | 'config', name: string) => string = (_, name) => `contents of ${name}`,
): StartRequest[] {
  const [networkNames, secretNames, configNames] = [names.networks, names.secrets, names.configs].map((all) =>
    all.join(', '),
  );
  if (networkNames)
    notes.push(
      t`These networks were not described as overlays, so they are created with default settings: ${networkNames}.`,
    );
  if (secretNames) notes.push(t`Docker does not reveal secrets, so these get placeholder values: ${secretNames}.`);
  if (configNames) notes.push(t`These configs were not described, so they get placeholder contents: ${configNames}.`);
  const file = (kind: 'secret' | 'config', name: string): Fields => ({
    Name: name,
    Data: encodeBase64(utf8Bytes(contentOf(kind, name))),
    Labels: {},
  });
  return [
    ...names.networks.map((name) => post('/networks/create', { Name: name, Driver: 'overlay', Attachable: true })),
    ...names.secrets.map((name) => post('/secrets/create', file('secret', name))),
    ...names.configs.map((name) => post('/configs/create', file('config', name))),
  ];
}

const post = (path: string, body: Fields): StartRequest => ({ method: 'POST', path, body });

const containerOf = (spec: Fields): Fields => inner(inner(spec, 'TaskTemplate'), 'ContainerSpec');

function overlayOf(network: Fields): Fields {
  const subnets = list(inner(network, 'IPAM'), 'Config');
  return {
    Name: text(network, 'Name'),
    Driver: 'overlay',
    Attachable: flag(network, 'Attachable'),
    Internal: flag(network, 'Internal'),
    Labels: labels(network, 'Labels'),
    Options: labels(network, 'Options'),
    ...(subnets.length > 0 && { IPAM: { Driver: 'default', Config: subnets } }),
  };
}

/** Returns true if two of the specs have the same tag with different digests, as after an update to a newer `latest`. */
function differOnlyInDigest(specs: readonly Fields[]): boolean {
  const images = specs.map((spec) => text(containerOf(spec), 'Image'));
  return new Set(images).size > new Set(images.map(withoutDigest)).size;
}

/** Rewrites a spec for the simulator: networks and nodes by name, and images without digests. */
function specOf(
  spec: Fields,
  keepsDigest: boolean,
  networkName: (target: string) => string,
  rewriteConstraint: (constraint: string) => string,
): Fields {
  const template = inner(spec, 'TaskTemplate');
  const container = inner(template, 'ContainerSpec');
  const image = text(container, 'Image');
  const placement = inner(template, 'Placement');
  const constraints = placement.Constraints;
  // Old clients put the networks into the service's spec.
  const networks = list(template, 'Networks').length > 0 ? list(template, 'Networks') : list(spec, 'Networks');
  const attached = networks.map((network) => ({ ...network, Target: networkName(text(network, 'Target')) }));
  const { Networks: _, ...rest } = spec;
  return {
    ...rest,
    TaskTemplate: {
      ...template,
      ContainerSpec: { ...container, Image: keepsDigest ? image : withoutDigest(image) },
      ...(attached.length > 0 && { Networks: attached }),
      ...(Array.isArray(constraints) && {
        Placement: {
          ...placement,
          Constraints: constraints.filter((one) => typeof one === 'string').map(rewriteConstraint),
        },
      }),
    },
  };
}
