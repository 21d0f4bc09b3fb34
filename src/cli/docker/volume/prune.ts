/** `docker volume prune`. Source: `cli: cli/command/volume/prune.go`. */

import { boolFlag } from '../../flags/flag-types.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { printReclaimed } from '../no-effect.ts';
import { forceFlag, mayPrune, pruneFilterFlag, pruneObjects } from '../prune.ts';

const all = boolFlag({ name: 'all', shorthand: 'a', description: 'Remove volumes with a name, too' });
const filter = pruneFilterFlag('label=<label>');

export const volumePrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  description: 'Remove volumes that nothing uses',
  args: noArgs,
  flags: [all, filter, forceFlag],
  run: prune,
};

async function prune(context: CommandContext): Promise<number> {
  const { flags, fail } = context;
  const wanted = flags.get(filter);
  if (flags.get(all) && wanted.all) return fail('conflicting options: cannot specify both --all and --filter all=1');
  const kind = flags.get(all) ? 'all local volumes' : 'anonymous local volumes';
  if (await mayPrune(context, `remove ${kind} not used by at least one container.`))
    printReclaimed(
      context,
      await pruneObjects(context, 'Volumes', flags.get(all) ? { ...wanted, all: ['true'] } : wanted),
    );
  return 0;
}
