/** `docker stack services`. Source: `cli: cli/command/stack/services.go, swarm/services.go`. */

import type { Service } from '../../../docker/engine-api.ts';
import { filterFlag } from '../../flags/flag-types.ts';
import { compareNaturally } from '../../table/natural-order.ts';
import { type Command, type CommandContext, exactArgs } from '../command.ts';
import { listFormatFlag, printListing, quietFlag } from '../format-flag.ts';
import { printEmptyStack } from '../no-effect.ts';
import { serviceListing } from '../service/service-listing.ts';
import { checkStackName, completeStacks, stackFilters } from './stack-objects.ts';

const filter = filterFlag();
const quiet = quietFlag('Print IDs alone');

export const stackServices: Command = {
  kind: 'command',
  name: 'services',
  usage: '[OPTIONS] STACK',
  description: 'List the services of a stack',
  args: exactArgs(1),
  flags: [filter, listFormatFlag, quiet],
  run: listServices,
  complete: completeStacks,
};

async function listServices(context: CommandContext): Promise<number> {
  const { api, args, flags } = context;
  const [stack = ''] = args;
  checkStackName(stack);
  const services = await api.get<Service[]>('/services', {
    filters: stackFilters(stack, flags.get(filter)),
    status: flags.get(quiet) ? undefined : 'true',
  });
  if (services.length === 0) {
    printEmptyStack(context, stack);
    return 0;
  }
  const rows = services.toSorted((a, b) => compareNaturally(a.Spec.Name ?? '', b.Spec.Name ?? ''));
  return printListing(context, serviceListing, rows, { format: flags.get(listFormatFlag), quiet: flags.get(quiet) });
}
