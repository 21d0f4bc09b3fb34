/** `docker builder prune`. Source: `cli: cli/command/builder/prune.go`. Simplified: there is no build cache. */

import { flagLines } from '../../flags/flag-lines.ts';
import { boolFlag, filterFlag } from '../../flags/flag-types.ts';
import { filtersQuery } from '../client.ts';
import { type Command, noArgs } from '../command.ts';
import { printReclaimed } from '../no-effect.ts';
import { forceFlag, mayPrune } from '../prune.ts';

const all = boolFlag({ name: 'all', shorthand: 'a', description: 'Also what is still of use' });
const filter = filterFlag({ shorthand: '', description: 'Only what meets the condition (such as "until=24h")' });
const ignored = flagLines('--keep-storage bytes  Keep so much of it');

export const builderPrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '',
  description: 'Remove what builds have kept',
  args: noArgs,
  flags: [all, filter, forceFlag, ...ignored],
  run: async (context) => {
    const { api, flags } = context;
    const kind = flags.get(all) ? 'all build cache' : 'all dangling build cache';
    if (!(await mayPrune(context, `remove ${kind}.`))) return 0;
    const query = { all: flags.get(all), filters: filtersQuery(flags.get(filter)) };
    const report = await api.post<{ SpaceReclaimed: number }>('/build/prune', { query });
    printReclaimed(context, report.SpaceReclaimed);
    return 0;
  },
};
