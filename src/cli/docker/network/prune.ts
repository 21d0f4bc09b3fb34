/** `docker network prune`. Source: `cli: cli/command/network/prune.go`. */

import { type Command, noArgs } from '../command.ts';
import { forceFlag, mayPrune, pruneFilterFlag, pruneObjects } from '../prune.ts';

const filter = pruneFilterFlag();

export const networkPrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  description: 'Remove all unused networks',
  args: noArgs,
  flags: [filter, forceFlag],
  run: async (context) => {
    if (!(await mayPrune(context, 'remove all custom networks not used by at least one container.'))) return 0;
    await pruneObjects(context, 'Networks', context.flags.get(filter));
    context.reports.reportIfUnchanged('');
    return 0;
  },
};
