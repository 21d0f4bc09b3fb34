/** `docker service inspect`. Source: `cli: cli/command/service/inspect.go`. */

import type { Network, Service } from '../../../docker/engine-api.ts';
import { serviceType } from '../../../docker/go-types/swarm.ts';
import { ApiError, CommandFailure, checkName, type DockerClient, nullIfNotFound } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { completeServices } from '../completion.ts';
import { inspectFormatFlag } from '../format-flag.ts';
import { inspectOrPrettyPrint, prettyFlag } from '../inspect.ts';
import { prettyService } from './pretty.ts';

export const inspectCommand: Command = {
  kind: 'command',
  name: 'inspect',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  description: 'Display detailed information on one or more services',
  args: requiresMinArgs(1),
  flags: [inspectFormatFlag, prettyFlag],
  run: runInspect,
  complete: completeServices,
};

async function runInspect(context: CommandContext): Promise<number> {
  const { flags, api, process } = context;
  const format = flags.get(inspectFormatFlag);
  if (flags.get(prettyFlag) && format !== '')
    return context.fail('--format is incompatible with human friendly format');
  // Only this command writes the error with a capital.
  if (/^pretty./s.test(format)) return context.fail('Cannot supply extra formatting options to the pretty template');
  const now = process.host.clock.now();
  const text = async (service: Service): Promise<string> =>
    prettyService(service, await networkNames(api, service), now);
  return inspectOrPrettyPrint(context, (name) => findService(api, name), { type: serviceType, typedOnly: true }, text);
}

/** Returns the service, its empty fields filled with the manager's defaults. */
async function findService(api: DockerClient, name: string): Promise<Service> {
  checkName('service', name);
  const service = await api.get<Service>(`/services/${name}`, { insertDefaults: 'true' }).catch(nullIfNotFound);
  if (!service) throw new CommandFailure(`Error: no such service: ${name}`);
  return service;
}

async function networkNames(api: DockerClient, { Spec }: Service): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for (const { Target = '' } of Spec.TaskTemplate.Networks ?? []) {
    const network = await api.get<Network>(`/networks/${Target}`, { scope: 'swarm' }).catch((error: unknown) => {
      if (error instanceof ApiError) return null;
      throw error;
    });
    if (network) names.set(network.Id, network.Name);
  }
  return names;
}
