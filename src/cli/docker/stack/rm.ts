/** `docker stack rm`. Source: `cli: cli/command/stack/remove.go, swarm/remove.go`. */

import { boolFlag } from '../../flags/flag-types.ts';
import { describeOrRethrow, Interrupted } from '../client.ts';
import { type Command, type CommandContext, requiresMinArgs } from '../command.ts';
import { printEmptyStack } from '../no-effect.ts';
import { removableServices, removeObjects } from './remove-objects.ts';
import {
  checkStackName,
  completeStacks,
  stackConfigsOf,
  stackNetworksOf,
  stackSecretsOf,
  stackServicesOf,
  stackTasksOf,
} from './stack-objects.ts';

const detach = boolFlag({
  name: 'detach',
  shorthand: 'd',
  default: true,
  description: 'Do not wait until all is gone',
});

export const stackRm: Command = {
  kind: 'command',
  name: 'rm',
  aliases: ['remove', 'down'],
  usage: '[OPTIONS] STACK [STACK...]',
  description: 'Remove stacks',
  args: requiresMinArgs(1),
  flags: [detach],
  run: removeStacks,
  complete: completeStacks,
};

async function removeStacks(context: CommandContext): Promise<number> {
  for (const stack of context.args) checkStackName(stack);
  const errors: string[] = [];
  for (const stack of context.args) {
    const error = await removeStack(context, stack);
    if (error !== null) errors.push(error);
  }
  return errors.length === 0 ? 0 : context.fail(errors.join('\n'));
}

/** Returns the error line, or null. */
async function removeStack(context: CommandContext, stack: string): Promise<string | null> {
  const { api, flags } = context;
  const services = removableServices(await stackServicesOf(api, stack));
  const networks = (await stackNetworksOf(api, stack)).map(({ Id, Name }) => ({ id: Id, name: Name }));
  const secrets = (await stackSecretsOf(api, stack)).map(({ ID, Spec }) => ({ id: ID, name: Spec.Name ?? '' }));
  const configs = (await stackConfigsOf(api, stack)).map(({ ID, Spec }) => ({ id: ID, name: Spec.Name ?? '' }));
  if (services.length + networks.length + secrets.length + configs.length === 0) {
    printEmptyStack(context, stack);
    return null;
  }
  let allRemoved = await removeObjects(context, 'service', services);
  allRemoved = (await removeObjects(context, 'secret', secrets)) && allRemoved;
  allRemoved = (await removeObjects(context, 'config', configs)) && allRemoved;
  allRemoved = (await removeObjects(context, 'network', networks)) && allRemoved;
  if (!allRemoved) return `failed to remove some resources from stack: ${stack}`;
  return flags.get(detach) ? null : waitUntilStopped(context, stack);
}

const pollMs = 100;
const endStates: ReadonlySet<string> = new Set(['complete', 'shutdown', 'failed', 'rejected']);

/**
 * Simplified: polls ten times a second until every task has ended or is gone. Docker polls without a pause and counts
 * one ended task per poll, so its wait ends by chance.
 */
async function waitUntilStopped({ api, process }: CommandContext, stack: string): Promise<string | null> {
  try {
    for (;;) {
      const tasks = await stackTasksOf(api, stack);
      if (tasks.every(({ Status }) => endStates.has(Status.State ?? ''))) return null;
      await process.host.clock.sleep(pollMs, process.signal);
      if (process.signal.aborted) throw new Interrupted('interrupted');
    }
  } catch (error) {
    return `failed to wait on tasks of stack: ${stack}: failed to get tasks: ${describeOrRethrow(error)}`;
  }
}
