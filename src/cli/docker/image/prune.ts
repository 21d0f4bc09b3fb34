/** `docker image prune`. Source: `cli: cli/command/image/prune.go`. */

import { boolFlag, type Filters } from '../../flags/flag-types.ts';
import { filtersQuery } from '../client.ts';
import type { CommandContext } from '../command.ts';
import { type Command, noArgs } from '../command.ts';
import { printReclaimed } from '../no-effect.ts';
import { forceFlag, mayPrune, pruneFilterFlag } from '../prune.ts';

const all = boolFlag({ name: 'all', shorthand: 'a', description: 'Also those that have a name' });
const filter = pruneFilterFlag();

export const imagePrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  description: 'Remove images that nothing uses',
  args: noArgs,
  flags: [all, filter, forceFlag],
  run: async (context) => {
    const { flags } = context;
    if (await mayPrune(context, `remove ${prunedImages(flags.get(all))}.`))
      printReclaimed(context, await pruneImages(context, flags.get(all), flags.get(filter)));
    return 0;
  },
};

interface Report {
  ImagesDeleted: ({ Untagged?: string; Deleted?: string } | null)[] | null;
  SpaceReclaimed: number;
}

export const prunedImages = (isAll: boolean): string =>
  isAll ? 'all images without at least one container associated to them' : 'all dangling images';

/** Prunes images and lists them. Returns the bytes reclaimed. */
export async function pruneImages({ api, out }: CommandContext, isAll: boolean, filters: Filters): Promise<number> {
  const query = { filters: filtersQuery({ ...filters, dangling: [String(!isAll)] }) };
  const { ImagesDeleted, SpaceReclaimed } = await api.post<Report>('/images/prune', { query });
  const lines = (ImagesDeleted ?? []).map((entry) =>
    entry?.Untagged ? `untagged: ${entry.Untagged}\n` : `deleted: ${entry?.Deleted ?? ''}\n`,
  );
  if (lines.length === 0) return 0;
  out(`Deleted Images:\n${lines.join('')}\n`);
  return SpaceReclaimed;
}
