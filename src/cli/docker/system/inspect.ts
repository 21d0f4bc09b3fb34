/**
 * `docker inspect`: any kind of object by name. Kinds are tried in docker's order, those of the swarm only on a manager.
 * Source: `docker/cli: cli/command/system/inspect.go`.
 */

import type { Info } from '../../../docker/engine-api.ts';
import { containerType } from '../../../docker/go-types/container.ts';
import { imageType } from '../../../docker/go-types/image.ts';
import {
  configType,
  networkType,
  nodeType,
  secretType,
  serviceType,
  taskType,
  volumeType,
} from '../../../docker/go-types/swarm.ts';
import { quote } from '../../../lib/go-template/go-strconv.ts';
import type { GoType } from '../../../lib/go-template/go-value.ts';
import { boolFlag, stringFlag } from '../../flags/flag-types.ts';
import { ApiError, type DockerClient, describeOrRethrow, isNotFound } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import {
  completeAllContainers,
  completeAnyOf,
  completeConfigs,
  completeImages,
  completeNetworks,
  completeNodes,
  completeSecrets,
  completeServices,
  completeTasks,
  completeVolumes,
} from '../completion.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { type Inspected, inspectObjects } from '../inspect.ts';

/** A kind of object. */
interface Kind {
  name: string;
  path(reference: string): string;
  query?: Record<string, string>;
  type?: GoType;
  isSwarmObject?: boolean;
}

/** In the order they are tried. */
const kinds: readonly Kind[] = [
  { name: 'container', path: (reference) => `/containers/${reference}/json`, type: containerType },
  { name: 'image', path: (reference) => `/images/${reference}/json`, type: imageType },
  { name: 'network', path: (reference) => `/networks/${reference}`, type: networkType },
  { name: 'volume', path: (reference) => `/volumes/${reference}`, type: volumeType },
  {
    name: 'service',
    path: (reference) => `/services/${reference}`,
    query: { insertDefaults: 'true' },
    type: serviceType,
    isSwarmObject: true,
  },
  { name: 'task', path: (reference) => `/tasks/${reference}`, type: taskType, isSwarmObject: true },
  { name: 'node', path: (reference) => `/nodes/${reference}`, type: nodeType, isSwarmObject: true },
  { name: 'plugin', path: (reference) => `/plugins/${reference}/json` },
  { name: 'secret', path: (reference) => `/secrets/${reference}`, type: secretType, isSwarmObject: true },
  { name: 'config', path: (reference) => `/configs/${reference}`, type: configType, isSwarmObject: true },
];

const kindNames = kinds.map((kind) => kind.name).sort();
const kindList = `must be one of "${kindNames.join('", "')}"`;

const size = boolFlag({ name: 'size', shorthand: 's', description: 'Also show sizes of files, for containers' });
const type = stringFlag({ name: 'type', description: 'Look for this kind of object only', values: kindNames });

export const inspectCommand: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] NAME|ID [NAME|ID...]',
  description: 'Show objects in detail',
  args: requiresMinArgs(1),
  flags: [inspectFormatFlag, size, type],
  run: inspectAny,
  complete: completeAnyOf(
    completeAllContainers,
    completeServices,
    completeNodes,
    completeNetworks,
    completeVolumes,
    completeImages,
    completeSecrets,
    completeConfigs,
    completeTasks,
  ),
};

async function inspectAny(context: CommandContext): Promise<number> {
  const wanted = context.flags.get(type);
  if (context.flags.changed(type) && wanted === '') return context.fail(`type is empty: ${kindList}`);
  if (wanted !== '' && !kindNames.includes(wanted)) return context.fail(`unknown type: ${quote(wanted)}: ${kindList}`);
  const candidates = kinds.filter((kind) => wanted === '' || kind.name === wanted);
  const findObject = (reference: string) => findAny(context, candidates, reference);
  return inspectObjects(context, context.args, context.flags.get(inspectFormatFlag), findObject, { oneByOne: true });
}

async function findAny(
  context: CommandContext,
  candidates: readonly Kind[],
  reference: string,
): Promise<Inspected | { error: string }> {
  const isOnlyKind = candidates.length === 1;
  let isManager: boolean | null = null;
  for (const kind of candidates) {
    if (kind.isSwarmObject && !isOnlyKind) {
      isManager ??= await isDaemonManager(context);
      if (!isManager) continue;
    }
    const withSize = context.flags.get(size);
    const found = await find(context.api, kind, reference, withSize, isOnlyKind);
    if (found && withSize && kind.name !== 'container') context.err(`WARNING: --size ignored for ${kind.name}\n`);
    if (found) return found;
  }
  return { error: `Error: No such object: ${reference}` };
}

/** Returns the object, or null if there is none of this kind. Throws the API error if no other kind is left to try. */
async function find(
  api: DockerClient,
  kind: Kind,
  reference: string,
  withSize: boolean,
  isOnlyKind: boolean,
): Promise<Inspected | null> {
  const query = kind.name === 'container' && withSize ? { size: '1' } : kind.query;
  try {
    return { raw: await api.get(kind.path(reference), query), type: kind.type };
  } catch (error) {
    if (isOnlyKind || !isSkippable(error)) throw error;
    return null;
  }
}

function isSkippable(error: unknown): boolean {
  return (
    isNotFound(error) || (error instanceof ApiError && /not supported|invalid reference format/.test(error.message))
  );
}

async function isDaemonManager({ api, err }: CommandContext): Promise<boolean> {
  try {
    return (await api.get<Info>('/info')).Swarm.ControlAvailable;
  } catch (error) {
    err(`${describeOrRethrow(error)}\n`);
    return false;
  }
}
