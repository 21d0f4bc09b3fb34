/** `docker container prune`. Source: `cli: cli/command/container/prune.go`. */

import { type Command, noArgs } from '../command.ts';
import { printReclaimed } from '../no-effect.ts';
import { forceFlag, mayPrune, pruneFilterFlag, pruneObjects } from '../prune.ts';

const filter = pruneFilterFlag();

export const pruneCommand: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  description: 'Remove all stopped containers',
  args: noArgs,
  flags: [filter, forceFlag],
  run: async (context) => {
    if (await mayPrune(context, 'remove all stopped containers.'))
      printReclaimed(context, await pruneObjects(context, 'Containers', context.flags.get(filter)));
    return 0;
  },
};
