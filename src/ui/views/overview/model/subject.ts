/** Chooses what gets the halo. */
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { Tile } from '../../parts/tile.ts';
import type { OverviewModel } from './model.ts';

/** A halo around more would single nothing out. */
const MOST = 4;

/** Returns the tasks that the headline names or, if there are none, its nodes. A task shares the halo with its replacement until that runs. */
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
  return refs.length > MOST ? [] : refs;
}
