/** Chooses the objects to highlight because the caption's headline mentions them (its "subject"). */
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Tile } from '../../parts/tile.ts';
import type { OverviewModel } from './model.ts';

/** Highlighting more would single nothing out. */
const MAX_HIGHLIGHTED = 4;

/** Returns the tasks that `words` name, or else the nodes. A replaced task counts until its replacement runs. */
export function subjectOf({ nodes, pending, following }: OverviewModel, words: readonly string[]): ObjectRef[] {
  if (following) return [];
  const named = [...nodes.flatMap(({ tiles }) => tiles), ...pending].filter(
    ({ name, label, serviceId }) =>
      (serviceId === null || /\.\d+$/.test(name)) && (words.includes(name) || words.includes(label)),
  );
  const isReplaced = ({ name, generation }: Tile): boolean =>
    generation === 'old' &&
    named.some((one) => one.name === name && one.generation !== 'old' && one.look === 'running');
  const tasks = named.filter((tile) => !isReplaced(tile));
  const refs =
    tasks.length > 0
      ? tasks.map(({ ref }) => ref)
      : nodes.flatMap(({ name }): ObjectRef | [] => (words.includes(name) ? `machine:${name}` : []));
  return refs.length > MAX_HIGHLIGHTED ? [] : refs;
}
