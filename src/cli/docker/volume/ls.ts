/** `docker volume ls`. Source: `docker/cli: cli/command/volume/list.go, formatter/volume.go`. */

import type { VolumeList } from '../../../docker/engine-api.ts';
import { boolFlag, filterFlag } from '../../flags/flag-types.ts';
import { compareNaturally } from '../../table/natural-order.ts';
import { filtersQuery } from '../client.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { listFormatFlag, printListing, quietFlag } from '../format-flag.ts';
import { volumeListing } from './volume-listing.ts';

const cluster = boolFlag({ name: 'cluster', description: 'Show those of the cluster alone, as such' });
const filter = filterFlag({ description: 'Show only what meets the condition (such as "dangling=true")' });
const quiet = quietFlag('Print names alone');

export const volumeLs: Command = {
  kind: 'command',
  name: 'ls',
  aliases: ['list'],
  usage: '[OPTIONS]',
  description: 'List the volumes of this node',
  args: noArgs,
  flags: [cluster, filter, listFormatFlag, quiet],
  run: listVolumes,
};

const CLUSTER_TABLE = '{{.Name}}\t{{.Group}}\t{{.Driver}}\t{{.Availability}}\t{{.Status}}';

async function listVolumes(context: CommandContext): Promise<number> {
  const { api, flags } = context;
  const list = await api.get<VolumeList>('/volumes', { filters: filtersQuery(flags.get(filter)) });
  // Cluster volumes are not modelled.
  const shown = flags.get(cluster) ? [] : (list.Volumes ?? []);
  const listing = flags.get(cluster) ? { ...volumeListing, table: CLUSTER_TABLE } : volumeListing;
  const rows = shown.toSorted((a, b) => compareNaturally(a.Name, b.Name));
  return printListing(context, listing, rows, { format: flags.get(listFormatFlag), quiet: flags.get(quiet) });
}
