/**
 * Makes up placeholders for the files and external objects that an imported stack refers to and the user did not give.
 * Each is returned as an assumption, which the user can replace by a choice. A reader is a service that uses a file.
 */
import { t } from '@lingui/core/macro';
import { convertNetworks } from '../../cli/compose/convert-networks.ts';
import { isUserDefined } from '../../cli/compose/convert-service.ts';
import type { ServiceConfig, StackFile } from '../../cli/compose/stack-file.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { Assumption } from '../../protocol/import.ts';
import type { StartRequest } from '../../protocol/start.ts';
import { resolvePath } from '../../shell/os/paths.ts';
import { placeholders } from '../docker-output/imported-objects.ts';
import { assumed, type Choices, chosen } from './hosts/needs.ts';
import { placeholderContent, placeholderEnvironment, type Reader, serverConfiguration } from './placeholder-content.ts';
import { type Files, hasRoom, keyOf } from './project-files.ts';
import { EXAMPLE_SUFFIXES } from './supply-variables.ts';

type NamedReader = Reader & { name: string };

const KINDS = ['secret', 'config'] as const;
const VOLUME_STATES = ['separate', 'shared'] as const;

/** `folder` is the one that the stack's relative paths start from. Each assumption's name is a key for `Start.files`. */
export function supplyFiles(stack: StackFile, given: Files, folder: string, choices: Choices): Assumption[] {
  const files = new Map(given);
  const assumptions = new Map<string, Assumption>();
  const supply = (path: string, services: readonly string[], content: string): void => {
    const name = keyOf(resolvePath(folder, path));
    if (given.has(name) || !hasRoom(files, name)) return;
    const id = `file:${name}`;
    const earlier = assumptions.get(id);
    const example = EXAMPLE_SUFFIXES.map((suffix) => given.get(name + suffix)).find(Boolean);
    const value = earlier?.value ?? choices[id] ?? example ?? content;
    files.set(name, value);
    assumptions.set(id, assumed('file', name, value, [...(earlier?.services ?? []), ...services]));
  };
  // Supplies `env_file`s, then the files of secrets and configs, then bind-mounted server configurations.
  const envFiles = [...stack.services].flatMap(([name, service]) =>
    (service.env_file ?? []).map((path) => ({ name, service, path: resolvePath(folder, path) })),
  );
  for (const path of new Set(envFiles.map((reader) => reader.path))) {
    const readers = envFiles.filter((reader) => reader.path === path);
    supply(path, namesOf(readers), placeholderEnvironment(readers.map(({ service }) => service)));
  }
  for (const kind of KINDS)
    for (const [key, { external, driver, file }] of stack[`${kind}s`]) {
      const readers = readersOf(stack, kind, key);
      if (!external.external && driver === '') supply(file, namesOf(readers), placeholderContent(kind, readers));
    }
  // `hosts/supply-binds.ts` supplies all other bind mounts.
  for (const [name, service] of stack.services)
    for (const { type, source, target } of service.volumes ?? []) {
      const content = type === 'bind' ? serverConfiguration({ service, target }) : null;
      if (content !== null) supply(source, [name], content);
    }
  return [...assumptions.values()];
}

/**
 * Returns the API requests that create the stack's external networks, secrets and configs, except those that the
 * `existing` requests of a described swarm already create. External volumes need only an assumption.
 */
export function supplyExternals(
  stack: StackFile,
  existing: readonly StartRequest[],
  choices: Choices,
): { requests: StartRequest[]; assumptions: Assumption[]; sharedVolumes: string[] } {
  const created = new Set(existing.map(({ path, body }) => `${path} ${(body as { Name?: string }).Name}`));
  const assumptions = new Map<string, Assumption>();
  const names = { networks: [] as string[], secrets: [] as string[], configs: [] as string[] };
  const supply = (
    kind: 'network' | 'secret' | 'config',
    object: string,
    services: string[],
    content?: string,
  ): void => {
    const name = `${kind} ${object}`;
    const id = `external:${name}`;
    if (created.has(`/${kind}s/create ${object}`) || assumptions.has(id)) return;
    const value = choices[id] ?? content ?? '';
    if (content === undefined && value !== '') throw new CallError(t`The external ${name} has no value to choose.`);
    if (content !== undefined && value === '') throw new CallError(t`Docker does not accept an empty ${name}.`);
    names[`${kind}s`].push(object);
    assumptions.set(id, assumed('external', name, value, services, content === undefined ? [] : undefined));
  };
  const externalNetworks = (services: StackFile['services']): readonly string[] =>
    convertNetworks('', { ...stack, services }).external;
  const servicesWhere = (holds: (service: ServiceConfig, name: string) => boolean | undefined): string[] =>
    [...stack.services].flatMap(([name, service]) => (holds(service, name) ? name : []));
  for (const network of externalNetworks(stack.services).filter((name) => isUserDefined(name) && name !== 'ingress')) {
    const users = servicesWhere((service, name) => externalNetworks(new Map([[name, service]])).includes(network));
    supply('network', network, users);
  }
  for (const kind of KINDS)
    for (const [key, { external, name }] of stack[`${kind}s`]) {
      const readers = readersOf(stack, kind, key);
      if (external.external) supply(kind, name, namesOf(readers), placeholderContent(kind, readers));
    }
  const sharedVolumes = new Set<string>();
  for (const [key, { external, name }] of stack.volumes) {
    const users = servicesWhere(({ volumes }) => volumes?.some(({ source }) => source === key));
    if (!external.external || users.length === 0 || created.has(`/volumes/create ${name}`)) continue;
    // A node creates a volume that a task needs, so there is no request for it.
    const id = `external:volume ${name}`;
    // Saved work can have the empty value, which was the only one in release a6967708.
    const value = (choices[id] && chosen(choices, id, VOLUME_STATES)) || 'separate';
    if (value === 'shared') sharedVolumes.add(name);
    const all = [...(assumptions.get(id)?.services ?? []), ...users];
    assumptions.set(id, assumed('external', `volume ${name}`, value, all, VOLUME_STATES));
  }
  const requests = placeholders(names, [], (kind, name) => assumptions.get(`external:${kind} ${name}`)!.value);
  return { requests, assumptions: [...assumptions.values()], sharedVolumes: [...sharedVolumes] };
}

const namesOf = (readers: readonly { name: string }[]): string[] => readers.map(({ name }) => name);

export function readersOf({ services }: StackFile, kind: 'secret' | 'config', key: string): NamedReader[] {
  return [...services].flatMap(([name, service]) =>
    (service[`${kind}s`] ?? [])
      .filter(({ source }) => source === key)
      .map(({ target }) => ({
        name,
        service,
        target: resolvePath(kind === 'secret' ? '/run/secrets' : '/', target || key),
      })),
  );
}
