/** Writes a share link. See `link-format.ts`. */
import type { RecordedInput } from '../simulation/recording.ts';
import { type InputColumns, LINK_PREFIX } from './link-format.ts';
import { compress } from './link-packing.ts';
import { shortened } from './outcome.ts';
import type { SavedRun, SavedSession } from './saved-session.ts';

/** Returns the part of the URL that follows `#s=`. */
export async function encodeLink(session: SavedSession): Promise<string> {
  const json = JSON.stringify({ ...forLink(session), branches: session.branches?.map(forLink) });
  return LINK_PREFIX + (await compress(json));
}

function forLink(run: SavedRun): object {
  return { ...run, inputs: toColumns(run.inputs), outcome: run.outcome && shortened(run.outcome) };
}

function toColumns(inputs: readonly RecordedInput[]): InputColumns {
  const columns: InputColumns = { what: [], of: [], at: [], after: [], id: [] };
  const indexes = new Map<string, number>();
  let last = { at: 0, after: 0, id: 0 };
  for (const input of inputs) {
    const { at, after, id, ...what } = input as RecordedInput & { id?: number };
    const key = JSON.stringify(what);
    const index = indexes.get(key) ?? columns.what.push(what) - 1;
    indexes.set(key, index);
    columns.of.push(index);
    columns.at.push(at - last.at);
    columns.after.push(after - last.after);
    columns.id.push(id === undefined ? null : id - last.id);
    last = { at, after, id: id ?? last.id };
  }
  return columns;
}
