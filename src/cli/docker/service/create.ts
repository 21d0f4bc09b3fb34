/** `docker service create`. Source: `cli: cli/command/service/create.go`. */

import type { ServiceSpec } from '../../../docker/engine-api.ts';
import { privilegesWith } from '../../spec/privileges.ts';
import { orFail } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { waitOnService } from '../progress/service-progress.ts';
import { createSpec } from './create-spec.ts';
import { findConfigs, findSecrets } from './named-object.ts';
import { createService } from './send-service.ts';
import { createFlags, createOnly, shared } from './service-flags.ts';

export const createCommand: Command = {
  kind: 'command',
  name: 'create',
  usage: '[OPTIONS] IMAGE [COMMAND] [ARG...]',
  description: 'Create a new service',
  args: requiresMinArgs(1),
  flags: createFlags,
  interspersed: false,
  run: runCreate,
};

async function runCreate(context: CommandContext): Promise<number> {
  const { flags, api } = context;
  const bare = await createSpec(context);
  const spec = await withFiles(context, bare);
  const { id, warnings } = await createService(api, spec, {
    queryRegistry: !flags.get(shared.noResolveImage),
    registryAuth: flags.get(shared.registryAuth) && context.process,
  });
  for (const warning of warnings) context.err(`${warning}\n`);
  context.out(`${id}\n`);
  return flags.get(shared.detach) ? 0 : converge(context, id);
}

/** Waits for `service` and returns the command's exit status. */
export async function converge(context: CommandContext, service: string): Promise<number> {
  const error = await waitOnService(context, service, context.flags.get(shared.quiet));
  return error === null ? 0 : context.fail(error);
}

/** The spec with its secrets and configs; a credential spec in a config needs that config's ID. */
async function withFiles({ api, flags }: CommandContext, spec: ServiceSpec): Promise<ServiceSpec> {
  const secrets = orFail(await findSecrets(api, flags.get(createOnly.secrets)));
  const credentials = flags.get(shared.credentialSpec);
  const runtime = credentials.Config || null;
  const configs = orFail(await findConfigs(api, flags.get(createOnly.configs), runtime));
  const container = { ...spec.TaskTemplate.ContainerSpec };
  if (secrets.length > 0) container.Secrets = secrets;
  if (configs.length > 0) container.Configs = configs;
  const config = configs.find(({ ConfigName }) => ConfigName === runtime);
  if (config) container.Privileges = privilegesWith({ ...credentials, Config: config.ConfigID });
  return { ...spec, TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: container } };
}
