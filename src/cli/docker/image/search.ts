/** `docker search`. Source: `cli: cli/command/registry/search.go, formatter_search.go`. Simplified: the registry here counts no stars. */

import { filterFlag, intFlag, stringFlag } from '../../flags/flag-types.ts';
import type { Listing } from '../../table/listing.ts';
import { filtersQuery } from '../client.ts';
import { type Command, exactArgs } from '../command.ts';
import { completeImages } from '../completion.ts';
import { noTruncFlag, printListing } from '../format-flag.ts';

const filter = filterFlag();
const format = stringFlag({ name: 'format', description: 'How to print, as a Go template' });
const limit = intFlag({ name: 'limit', description: 'Print so many at most', default: 0 });

interface Found {
  name: string;
  description: string;
  star_count: number;
  is_official: boolean;
  is_automated: boolean;
}

const MAX_LETTERS = 45;

function searchListing(isTruncated: boolean): Listing<Found> {
  const described = ({ description }: Found): string => {
    const text = description.replaceAll(/[\r\n]/g, ' ');
    return isTruncated && text.length > MAX_LETTERS ? `${text.slice(0, MAX_LETTERS - 1)}…` : text;
  };
  return {
    typeName: '*registry.searchContext',
    fields: {
      Name: { header: 'NAME', value: ({ name }) => name },
      Description: { header: 'DESCRIPTION', value: described },
      StarCount: { header: 'STARS', value: ({ star_count }) => String(star_count) },
      IsOfficial: { header: 'OFFICIAL', value: ({ is_official }) => (is_official ? '[OK]' : '') },
      IsAutomated: { header: 'AUTOMATED', value: ({ is_automated }) => (is_automated ? '[OK]' : '') },
    },
    table: '{{.Name}}\t{{.Description}}\t{{.StarCount}}\t{{.IsOfficial}}',
    raw: '',
  };
}

export const searchCommand: Command = {
  kind: 'command',
  name: 'search',
  usage: '[OPTIONS] TERM',
  description: 'Look for images on Docker Hub',
  args: exactArgs(1),
  flags: [filter, format, limit, noTruncFlag],
  run: async (context) => {
    const { api, args, flags } = context;
    const most = flags.get(limit);
    const query = {
      term: args[0],
      limit: most === 0 ? undefined : String(most),
      filters: filtersQuery(flags.get(filter)),
    };
    const found = await api.get<Found[]>('/images/search', query);
    return printListing(context, searchListing(!flags.get(noTruncFlag)), found, { format: flags.get(format) });
  },
  complete: completeImages,
};
