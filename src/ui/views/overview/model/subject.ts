/** Chooses the objects to highlight because the caption's headline mentions them (its "subject"). */
import { plural } from '@lingui/core/macro';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Tile } from '../../parts/tile.ts';
import type { OverviewModel } from './model.ts';

/** If the headline names more objects than this, none is highlighted. */
const MAX_HIGHLIGHTED = 4;

/** Returns the tasks that `words` name, or else the nodes. A replaced task counts until its replacement runs. */
export function subjectOf(
  { nodes, pending, following, isProjected }: OverviewModel,
  words: readonly string[],
): ObjectRef[] {
  if (following) return [];
  const named = [...nodes.flatMap(({ tiles }) => tiles), ...pending].filter(
    ({ name, label, serviceId }) =>
      (serviceId === null || /\.\d+$/.test(name)) && (words.includes(name) || words.includes(label)),
  );
  // Without a manager, tiles have no `generation`, so any that is not running counts as the old one.
  const isReplaced = ({ name, generation, look }: Tile): boolean =>
    (generation ? generation === 'old' : look !== 'running') &&
    named.some((one) => one.name === name && one.generation !== 'old' && one.look === 'running');
  const tasks = named.filter((tile) => !isReplaced(tile));
  // The headline of an update counts its tasks, and a class looks for those that are being replaced.
  const changing = nodes.flatMap(({ tiles }) => tiles).filter(({ tag, look }) => tag && look !== 'running');
  if (isProjected && tasks.length === 0) tasks.push(...changing);
  const refs =
    tasks.length > 0
      ? tasks.map(({ ref }) => ref)
      : nodes.flatMap(({ name }): ObjectRef | [] => (words.includes(name) ? `machine:${name}` : []));
  return refs.length + unnamedCount(words) > MAX_HIGHLIGHTED ? [] : refs;
}

/** Returns how many objects a list leaves unnamed, as in "web.1, web.2, web.3 and 27 more". */
function unnamedCount(words: readonly string[]): number {
  const text = words.join(' ');
  const numbers = words.map(Number).filter(Number.isInteger);
  return numbers.find((others) => text.includes(plural(others, { one: '# more', other: '# more' }))) ?? 0;
}
