/**
 * Flags of `service create` and `service update`: names, shorthands, value words and defaults are docker's.
 * Those of both commands come first. The flags of regular fields are derived in `field-flags.ts`.
 * Source: `cli: cli/command/service/opts.go` (`addServiceFlags`), `create.go`, `update.go`.
 */

import { type Flag, type FlagOptions, listFlag, type Parse, parsed, valueFlag } from '../../flags/flag.ts';
import { boolFlag, optionalUintFlag, stringFlag, stringListFlag } from '../../flags/flag-types.ts';
import { parseCredentialSpec } from '../../opts/credential-spec.ts';
import { type FileReference, parseFileReference } from '../../opts/file-reference.ts';
import { checkGenericResource } from '../../opts/generic-resource.ts';
import { parseExtraHost } from '../../opts/host-entry.ts';
import { parseEnv, parseLabel } from '../../opts/key-value.ts';
import { parseMount } from '../../opts/mount.ts';
import { parseNetworkAttachment } from '../../opts/network-attachment.ts';
import { parsePlacementPreference } from '../../opts/placement-preference.ts';
import { parsePorts } from '../../opts/port.ts';
import { splitWords } from '../../opts/shell-words.ts';
import { parseUlimit } from '../../opts/ulimit.ts';
import { fieldCreateFlags, fieldUpdateFlags } from './field-flags.ts';
import { newerServiceFlags } from './newer-flags.ts';

type Named = Pick<FlagOptions<never>, 'name' | 'description' | 'shorthand' | 'values'>;

function wordsFlag(options: Named): Flag<string[]> {
  return valueFlag<string[]>({ ...options, valueWord: 'command', default: [], parse: splitWords });
}

function parsedListFlag<T>(valueWord: string, parse: Parse<T>, options: Named): Flag<readonly T[]> {
  return listFlag<T>({ ...options, valueWord, parse });
}

/** One occurrence of `--publish` can stand for several ports. */
function portFlag(options: Named): Flag<readonly Port[]> {
  return {
    ...options,
    valueWord: 'port',
    defaultText: '',
    default: [],
    accept(text, previous) {
      const ports = parsePorts(text);
      return ports.ok ? parsed([...(previous ?? []), ...ports.value]) : ports;
    },
  };
}

type Port = Extract<ReturnType<typeof parsePorts>, { ok: true }>['value'][number];

function ulimitFlag(options: Named): Flag<readonly Ulimit[]> {
  return {
    ...options,
    valueWord: 'ulimit',
    defaultText: '[]',
    default: [],
    accept(text, previous) {
      const limit = parseUlimit(text);
      if (!limit.ok) return limit;
      return parsed([...(previous ?? []).filter(({ Name }) => Name !== limit.value.Name), limit.value]);
    },
  };
}

type Ulimit = Extract<ReturnType<typeof parseUlimit>, { ok: true }>['value'];

function fileFlag(kind: 'secret' | 'config', options: Named): Flag<readonly FileReference[]> {
  return parsedListFlag(kind, (text) => parseFileReference(text, kind), options);
}

/** Leaves at once, or waits for the service to converge. */
export const detachFlag = boolFlag({
  name: 'detach',
  shorthand: 'd',
  description: 'Return at once instead of waiting until the service has converged',
});

/** Waits without showing anything. */
export const quietFlag = boolFlag({ name: 'quiet', shorthand: 'q', description: 'Show no progress' });

/** Flags that `create` and `update` share. */
export const shared = {
  detach: detachFlag,
  quiet: quietFlag,
  credentialSpec: valueFlag({
    name: 'credential-spec',
    description: 'Credential spec of a managed service account (Windows only)',
    valueWord: 'credential-spec',
    default: { Config: '', File: '', Registry: '' },
    parse: parseCredentialSpec,
  }),
  entrypoint: wordsFlag({ name: 'entrypoint', description: "Run this instead of the image's ENTRYPOINT" }),
  capAdd: stringListFlag({ name: 'cap-add', description: 'Linux capabilities to add' }),
  capDrop: stringListFlag({ name: 'cap-drop', description: 'Linux capabilities to drop' }),
  replicas: optionalUintFlag({ name: 'replicas', description: 'Number of tasks' }),
  maxConcurrent: optionalUintFlag({
    name: 'max-concurrent',
    description: 'Tasks of a job that run at once (default equal to --replicas)',
  }),
  registryAuth: boolFlag({
    name: 'with-registry-auth',
    description: 'Hand the registry credentials on to the swarm agents',
  }),
  noResolveImage: boolFlag({
    name: 'no-resolve-image',
    description: 'Do not ask the registry for digest and platforms of the image',
  }),
  logDriver: stringFlag({ name: 'log-driver', description: 'Driver that keeps the logs' }),
  logOpt: parsedListFlag('list', parseEnv, { name: 'log-opt', description: 'Options of the log driver' }),
  healthCmd: stringFlag({ name: 'health-cmd', description: 'Command that checks health' }),
  noHealthcheck: boolFlag({ name: 'no-healthcheck', description: "Switch off the image's HEALTHCHECK" }),
};

/** Flags of `create` alone. */
export const createOnly = {
  mode: stringFlag({
    name: 'mode',
    description: 'Mode of the service ("replicated", "global", "replicated-job", "global-job")',
    default: 'replicated',
    values: ['replicated', 'global', 'replicated-job', 'global-job'],
  }),
  name: stringFlag({ name: 'name', description: 'Name of the service' }),
  labels: parsedListFlag('list', parseLabel, { name: 'label', shorthand: 'l', description: 'Labels of the service' }),
  containerLabels: parsedListFlag('list', parseLabel, {
    name: 'container-label',
    description: 'Labels of the containers',
  }),
  env: parsedListFlag('list', parseEnv, { name: 'env', shorthand: 'e', description: 'Environment variables' }),
  envFile: stringListFlag({ name: 'env-file', description: 'File with environment variables' }),
  mounts: parsedListFlag('mount', parseMount, {
    name: 'mount',
    description: 'Mount storage, for example type=volume,source=NAME,target=PATH',
  }),
  placementPrefs: parsedListFlag('pref', parsePlacementPreference, {
    name: 'placement-pref',
    description: 'Preference in spreading the tasks',
  }),
  networks: parsedListFlag('network', parseNetworkAttachment, {
    name: 'network',
    description: 'Networks to attach to',
  }),
  secrets: fileFlag('secret', { name: 'secret', description: 'Secrets the service gets' }),
  configs: fileFlag('config', { name: 'config', description: 'Configs the service gets' }),
  ports: portFlag({ name: 'publish', shorthand: 'p', description: 'Publish a port on the nodes' }),
  hosts: parsedListFlag('list', parseExtraHost, {
    name: 'host',
    description: 'Host names with their addresses (host:ip)',
  }),
  sysctls: stringListFlag({ name: 'sysctl', description: 'Kernel parameters' }),
  ulimits: ulimitFlag({ name: 'ulimit', description: 'Limits of processes' }),
  genericResources: parsedListFlag('list', checkGenericResource, {
    name: 'generic-resource',
    description: 'Resources of your own kinds',
  }),
};

function removal(name: string, description: string): Flag<readonly string[]> {
  return stringListFlag({ name, description });
}

/** Flags of `update` alone. */
export const updateOnly = {
  image: stringFlag({ name: 'image', description: 'Image of the service' }),
  args: wordsFlag({ name: 'args', description: 'Arguments of the command' }),
  rollback: boolFlag({ name: 'rollback', description: 'Go back to the previous specification' }),
  force: boolFlag({ name: 'force', description: 'Update even if nothing has changed' }),
  envAdd: parsedListFlag('list', parseEnv, { name: 'env-add', description: 'Add or change an environment variable' }),
  envRm: removal('env-rm', 'Remove an environment variable'),
  labelAdd: parsedListFlag('list', parseLabel, { name: 'label-add', description: 'Add or change a label' }),
  labelRm: removal('label-rm', 'Remove a label by its key'),
  containerLabelAdd: parsedListFlag('list', parseLabel, {
    name: 'container-label-add',
    description: 'Add or change a label of the containers',
  }),
  containerLabelRm: removal('container-label-rm', 'Remove a label of the containers by its key'),
  mountAdd: parsedListFlag('mount', parseMount, {
    name: 'mount-add',
    description: 'Add or change a mount, for example type=volume,source=NAME,target=PATH',
  }),
  mountRm: removal('mount-rm', 'Remove a mount by its target'),
  publishAdd: portFlag({ name: 'publish-add', description: 'Add or change a published port' }),
  publishRm: portFlag({
    name: 'publish-rm',
    description: 'Remove every mapping of a target port (with the same protocol and mode)',
  }),
  placementPrefAdd: parsedListFlag('pref', parsePlacementPreference, {
    name: 'placement-pref-add',
    description: 'Add a preference in spreading the tasks',
  }),
  placementPrefRm: parsedListFlag('pref', parsePlacementPreference, {
    name: 'placement-pref-rm',
    description: 'Remove a preference in spreading the tasks',
  }),
  networkAdd: parsedListFlag('network', parseNetworkAttachment, {
    name: 'network-add',
    description: 'Attach to a network',
  }),
  networkRm: removal('network-rm', 'Detach from a network'),
  secretAdd: fileFlag('secret', { name: 'secret-add', description: 'Give the service a secret' }),
  secretRm: removal('secret-rm', 'Take a secret away'),
  configAdd: fileFlag('config', { name: 'config-add', description: 'Give the service a config' }),
  configRm: removal('config-rm', 'Take a config away'),
  hostAdd: parsedListFlag('list', parseExtraHost, {
    name: 'host-add',
    description: 'Add a host name with its address ("host:ip")',
  }),
  hostRm: removal('host-rm', 'Remove a host name with its address ("host:ip")'),
  sysctlAdd: stringListFlag({ name: 'sysctl-add', description: 'Add or change a kernel parameter' }),
  sysctlRm: removal('sysctl-rm', 'Remove a kernel parameter'),
  ulimitAdd: ulimitFlag({ name: 'ulimit-add', description: 'Add or change a limit of processes' }),
  ulimitRm: removal('ulimit-rm', 'Remove a limit of processes'),
  genericResourceAdd: parsedListFlag('list', checkGenericResource, {
    name: 'generic-resource-add',
    description: 'Add a resource of your own kind',
  }),
  genericResourceRm: removal('generic-resource-rm', 'Remove a resource of your own kind'),
};

/** All flags of `service create`. */
export const createFlags: readonly Flag<unknown>[] = [
  ...Object.values<Flag<unknown>>(shared),
  ...fieldCreateFlags,
  ...Object.values<Flag<unknown>>(createOnly),
  ...newerServiceFlags,
];

/** All flags of `service update`. */
export const updateFlags: readonly Flag<unknown>[] = [
  ...Object.values<Flag<unknown>>(shared),
  ...fieldUpdateFlags,
  ...Object.values<Flag<unknown>>(updateOnly),
  ...newerServiceFlags,
];
