/**
 * `ls` and `rm` of secrets and of configs, which differ only in the secrets' driver.
 * Source: `cli: cli/command/secret/ls.go, formatter.go, remove.go`, and the same files in `cli/command/config`.
 */

import type { Secret } from '../../../docker/engine-api.ts';
import { ownValue } from '../../../lib/go-template/own-value.ts';
import { humanDuration } from '../../../lib/text/human-duration.ts';
import { filterFlag } from '../../flags/flag-types.ts';
import { ageMilliseconds } from '../../opts/api-times.ts';
import type { Listing } from '../../table/listing.ts';
import { compareNaturally } from '../../table/natural-order.ts';
import { filtersQuery } from '../client.ts';
import type { CompleteWord } from '../command.ts';
import { type Command, noArgs, requiresMinArgs } from '../command.ts';
import { deleteEach } from '../for-each.ts';
import { listFormatFlag, printListing, quietFlag } from '../format-flag.ts';
import { labelsText } from '../labels-text.ts';

type Kind = 'secret' | 'config';

const filter = filterFlag();
const quiet = quietFlag('Print IDs alone');

export const listCommandFor = (kind: Kind): Command => ({
  kind: 'command',
  name: 'ls',
  aliases: ['list'],
  usage: '[OPTIONS]',
  description: `List ${kind}s`,
  args: noArgs,
  flags: [filter, listFormatFlag, quiet],
  run: async (context) => {
    const { api, flags, process } = context;
    const objects = await api.get<Secret[]>(`/${kind}s`, { filters: filtersQuery(flags.get(filter)) });
    const rows = objects.toSorted((a, b) => compareNaturally(a.Spec.Name ?? '', b.Spec.Name ?? ''));
    const listing = listingOf(kind, process.host.clock.now());
    return printListing(context, listing, rows, { format: flags.get(listFormatFlag), quiet: flags.get(quiet) });
  },
});

/** The table at the time `now`. */
function listingOf(kind: Kind, now: number): Listing<Secret> {
  const age = (time: string | undefined) => `${humanDuration(ageMilliseconds(time, now))} ago`;
  const hasDriver = kind === 'secret';
  return {
    typeName: `*${kind}.${kind}Context`,
    fields: {
      ID: { header: 'ID', value: ({ ID }) => ID },
      Name: { header: 'NAME', value: ({ Spec }) => Spec.Name ?? '' },
      ...(hasDriver && { Driver: { header: 'DRIVER', value: ({ Spec }) => Spec.Driver?.Name ?? '' } }),
      CreatedAt: { header: 'CREATED', value: ({ CreatedAt }) => age(CreatedAt) },
      UpdatedAt: { header: 'UPDATED', value: ({ UpdatedAt }) => age(UpdatedAt) },
      Labels: { header: 'LABELS', value: ({ Spec }) => labelsText(Spec.Labels) },
    },
    lookups: { Label: ({ Spec }, name) => ownValue(Spec.Labels, name) ?? '' },
    table: `{{.ID}}\t{{.Name}}\t${hasDriver ? '{{.Driver}}\t' : ''}{{.CreatedAt}}\t{{.UpdatedAt}}`,
  };
}

export const removeCommandFor = (kind: Kind, complete: CompleteWord): Command => ({
  kind: 'command',
  name: 'rm',
  aliases: ['remove'],
  usage: `${kind.toUpperCase()} [${kind.toUpperCase()}...]`,
  description: `Remove ${kind}s`,
  args: requiresMinArgs(1),
  flags: [],
  run: (context) => deleteEach(context, `/${kind}s`),
  complete,
});
