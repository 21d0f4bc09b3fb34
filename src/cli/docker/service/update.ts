/**
 * `docker service update` reads the service, applies the flags to its spec, and sends it back with the version it read.
 * Source: `cli: cli/command/service/update.go` (`runUpdate`).
 */

import type {
  ConfigReference,
  ContainerSpec,
  NetworkAttachmentConfig,
  Service,
  ServiceSpec,
} from '../../../docker/engine-api.ts';
import { encode } from '../../../docker/go-types/encode.ts';
import { containerSpec } from '../../../docker/go-types/swarm.ts';
import { isNoCredentialSpec } from '../../opts/credential-spec.ts';
import { privilegesWith } from '../../spec/privileges.ts';
import { CommandFailure, checkName, orFail } from '../client.ts';
import { type Command, type CommandContext, exactArgs } from '../command.ts';
import { completeServices } from '../completion.ts';
import { converge } from './create.ts';
import { byTarget, findConfigs, findNetworkId, findSecrets } from './named-object.ts';
import { updateService } from './send-service.ts';
import { shared, updateFlags, updateOnly } from './service-flags.ts';
import { updateSpec } from './update-spec.ts';

export const updateCommand: Command = {
  kind: 'command',
  name: 'update',
  usage: '[OPTIONS] SERVICE',
  description: 'Update a service',
  args: exactArgs(1),
  flags: updateFlags,
  run: runUpdate,
  complete: completeServices,
};

async function runUpdate(context: CommandContext): Promise<number> {
  const { flags, api } = context;
  const name = context.args[0]!;
  checkName('service', name);
  const service = await api.get<Service>(`/services/${name}`, { insertDefaults: 'false' });
  const spec = await changedSpec(context, service.Spec);
  const registryAuth = flags.get(shared.registryAuth) && context.process;
  const query = {
    ...(!registryAuth && { registryAuthFrom: 'spec' }),
    ...(flags.get(updateOnly.rollback) && { rollback: 'previous' }),
  };
  const queryRegistry = flags.changed(updateOnly.image) && !flags.get(shared.noResolveImage);
  const warnings = await updateService(api, service, spec, query, { queryRegistry, registryAuth });
  for (const warning of warnings) context.err(`${warning}\n`);
  context.out(`${name}\n`);
  return flags.get(shared.detach) ? 0 : converge(context, name);
}

async function changedSpec(context: CommandContext, before: ServiceSpec): Promise<ServiceSpec> {
  const { flags, process } = context;
  if (flags.get(updateOnly.rollback) && isAnyOtherChanged(context)) {
    throw new CommandFailure('other flags may not be combined with --rollback');
  }
  const networks = await changedNetworks(context, before.TaskTemplate.Networks ?? []);
  const spec = updateSpec(before, flags, process);
  const container = await withFiles(context, spec.TaskTemplate.ContainerSpec ?? {});
  const { Networks: _before, ...task } = spec.TaskTemplate;
  const attached = networks.length === 0 ? {} : { Networks: networks };
  return {
    ...spec,
    TaskTemplate: { ...task, ...attached, ContainerSpec: encode(containerSpec, container) },
  };
}

function isAnyOtherChanged({ flags }: CommandContext): boolean {
  const allowed: readonly string[] = [updateOnly.rollback.name, shared.detach.name, shared.quiet.name];
  return updateFlags.some(({ name }) => !allowed.includes(name) && flags.changed(name));
}

async function changedNetworks(
  { flags, api }: CommandContext,
  before: NetworkAttachmentConfig[],
): Promise<NetworkAttachmentConfig[]> {
  const removed = new Set<string>();
  for (const name of flags.get(updateOnly.networkRm)) {
    const id = await findNetworkId(api, name);
    removed.add(id);
  }
  const networks = before.filter(({ Target }) => !removed.has(Target ?? ''));
  for (const attachment of flags.get(updateOnly.networkAdd)) {
    const id = await findNetworkId(api, attachment.Target ?? '');
    if (networks.some(({ Target }) => Target === id)) {
      throw new CommandFailure(`service is already attached to network ${attachment.Target}`);
    }
    networks.push({ ...attachment, Target: id });
  }
  return flags.changed(updateOnly.networkRm) || flags.changed(updateOnly.networkAdd) ? byTarget(networks) : networks;
}

/** Applies the flags for secrets, configs and the credential spec, which may be stored in a config. */
async function withFiles({ flags, api }: CommandContext, spec: ContainerSpec): Promise<ContainerSpec> {
  const addedSecrets = orFail(await findSecrets(api, flags.get(updateOnly.secretAdd)));
  const removedSecrets = flags.get(updateOnly.secretRm);
  const keptSecrets = (spec.Secrets ?? []).filter(({ SecretName }) => !removedSecrets.includes(SecretName));
  // `--credential-spec config://NAME` names a config, which is attached without a file. Null keeps the current spec.
  const credentials = flags.changed(shared.credentialSpec) ? flags.get(shared.credentialSpec) : null;
  const credentialConfig = credentials?.Config || null;
  const addedConfigs = orFail(await findConfigs(api, flags.get(updateOnly.configAdd), credentialConfig));
  const configs = [
    ...keptConfigs(spec, flags.get(updateOnly.configRm), credentialConfig, credentials !== null),
    ...addedConfigs,
  ];
  const next = { ...spec, Secrets: [...keptSecrets, ...addedSecrets], Configs: configs };
  if (credentials === null) return next;
  if (isNoCredentialSpec(credentials)) {
    return next.Privileges ? { ...next, Privileges: privilegesWith(null, next.Privileges) } : next;
  }
  const id = configs.find(({ ConfigName }) => ConfigName === credentialConfig)?.ConfigID;
  const credentialSpec = id === undefined ? credentials : { ...credentials, Config: id };
  return { ...next, Privileges: privilegesWith(credentialSpec, next.Privileges) };
}

/** Returns the configs to keep. A runtime config (no file) is kept while the credential spec refers to it. */
function keptConfigs(
  spec: ContainerSpec,
  removed: readonly string[],
  newName: string | null,
  isReplaced: boolean,
): ConfigReference[] {
  const oldId = isReplaced ? '' : (spec.Privileges?.CredentialSpec?.Config ?? '');
  return (spec.Configs ?? []).filter((config) =>
    config.Runtime ? config.ConfigName === newName || config.ConfigID === oldId : !removed.includes(config.ConfigName),
  );
}
