/** `docker system prune`. Source: `cli: cli/command/system/prune.go`. */

import { boolFlag, filterFlag } from '../../flags/flag-types.ts';
import { filtersQuery } from '../client.ts';
import { type Command, type CommandContext, noArgs } from '../command.ts';
import { prunedImages, pruneImages } from '../image/prune.ts';
import { printReclaimed } from '../no-effect.ts';
import { forceFlag, mayPrune, pruneObjects } from '../prune.ts';

const all = boolFlag({ name: 'all', shorthand: 'a', description: 'Also images that have a name' });
const filter = filterFlag({
  shorthand: '',
  description: 'Only what meets the condition (such as "label=<key>=<value>")',
});
const volumes = boolFlag({ name: 'volumes', description: 'Also anonymous volumes' });

export const systemPrune: Command = {
  kind: 'command',
  name: 'prune',
  usage: '[OPTIONS]',
  description: 'Remove what nothing uses',
  args: noArgs,
  flags: [all, filter, forceFlag, volumes],
  run: prune,
};

function warning({ flags }: CommandContext): string {
  const kinds = [
    'all stopped containers',
    'all networks not used by at least one container',
    ...(flags.get(volumes) ? ['all anonymous volumes not used by at least one container'] : []),
    prunedImages(flags.get(all)),
    flags.get(all) ? 'all build cache' : 'unused build cache',
  ];
  const conditions = Object.entries(flags.get(filter)).flatMap(([key, values]) =>
    values.map((value) => `${key}=${value}`),
  );
  const filtered =
    conditions.length === 0 ? '' : `\n\n  Items to be pruned will be filtered with:\n  - ${conditions.join('\n  - ')}`;
  return `remove:\n${kinds.map((kind) => `  - ${kind}`).join('\n')}${filtered}
`;
}

async function prune(context: CommandContext): Promise<number> {
  const { api, fail, flags } = context;
  const conditions = flags.get(filter);
  if (flags.get(volumes) && conditions.until)
    return fail('ERROR: The "until" filter is not supported with "--volumes"');
  if (!(await mayPrune(context, warning(context)))) return 0;
  let reclaimed = await pruneObjects(context, 'Containers', conditions);
  await pruneObjects(context, 'Networks', conditions);
  if (flags.get(volumes)) reclaimed += await pruneObjects(context, 'Volumes', conditions);
  reclaimed += await pruneImages(context, flags.get(all), conditions);
  const query = { all: flags.get(all), filters: filtersQuery(conditions) };
  await api.post('/build/prune', { query });
  printReclaimed(context, reclaimed);
  return 0;
}
