/** The parts that the `prune` commands share. Source: `cli: cli/command/container/prune.go` and its namesakes. */

import type { Flag } from '../flags/flag.ts';
import type { Filters } from '../flags/flag-types.ts';
import { boolFlag, filterFlag } from '../flags/flag-types.ts';
import { filtersQuery } from './client.ts';
import type { CommandContext } from './command.ts';
import { confirm } from './prompt.ts';

export const forceFlag = boolFlag({ name: 'force', shorthand: 'f', description: 'Do not ask first' });

/** `example` is a condition for the help. */
export const pruneFilterFlag = (example = 'until=<timestamp>'): Flag<Filters> =>
  filterFlag({ shorthand: '', description: `Only those that meet the condition (such as "${example}")` });

/** Asks whether to go on, unless `--force` is given. `warning` continues "This will". */
export async function mayPrune(context: CommandContext, warning: string): Promise<boolean> {
  if (context.flags.get(forceFlag)) return true;
  return confirm(context, `WARNING! This will ${warning}\nAre you sure you want to continue?`);
}

type Kind = 'Containers' | 'Networks' | 'Volumes';
type Report = Record<`${Kind}Deleted`, string[] | null> & { SpaceReclaimed?: number };

/** Prunes the objects of a kind and lists them. Returns the bytes reclaimed. */
export async function pruneObjects({ api, out }: CommandContext, kind: Kind, filters: Filters): Promise<number> {
  const report = await api.post<Report>(`/${kind.toLowerCase()}/prune`, { query: { filters: filtersQuery(filters) } });
  const names = report[`${kind}Deleted`] ?? [];
  if (names.length === 0) return 0;
  out(`Deleted ${kind}:\n${names.join('\n')}\n\n`);
  return report.SpaceReclaimed ?? 0;
}
