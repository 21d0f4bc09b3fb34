/** Masks what leaves a session: saved work, reports and exports. */
import { cached } from '../../lib/cached.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { withUnaccepted } from '../../sandbox/saved/outcome.ts';
import { effective } from '../../sandbox/saved/without-notes.ts';
import { mapTexts, maskReport, Placeholders } from '../../stacks/masking/masks.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import type { SavedWork } from './first-ticks.ts';
import { madeUpIn, OwnTexts } from './own-texts.ts';

/** A value has one placeholder in all that leaves a cluster, such as a lesson's start and its later commands. */
const byCluster = new WeakMap<LoadedWorld, Placeholders>();

export function ownTextsOf(
  loaded: LoadedWorld,
  work: SavedWork,
  reading: { published?: unknown; beside?: unknown; names?: string[] },
): OwnTexts {
  return new OwnTexts(work, { ...reading, placeholders: cached(byCluster, loaded, () => new Placeholders()) });
}

/** Masks the recording, a report, or other text such as a terminal's. */
export function maskForExport(
  loaded: LoadedWorld,
  { value, as, published, included: ids = [] }: PageCall<'mask'>,
): AnswerOf<'mask'> {
  const { start, travel, files } = loaded;
  const branches = travel.branches.map(({ recording, world }) => ({
    inputs: effective(recording.inputs),
    outcome: withUnaccepted({ engine: 0, decisions: {}, rejected: [...world.rejectedRequests] }, world),
  }));
  const work = { start, files, inputs: [], branches };
  if (as === 'report') return { value: maskReport(value, work, { published, madeUp: madeUpIn(work) }) };
  if (as === 'recording') {
    const run = { start, ...branches[travel.branch.id - 1]! };
    const { outcome: _outcome, ...masked } = ownTextsOf(loaded, run, { published }).mask(run);
    return { value: { ...travel.branch.recording.session, ...masked } };
  }

  const { nodes, services, tasks, machines } = travel.shown.snapshot();
  const objects = [nodes, services, tasks, machines.flatMap(({ containers }) => containers)].flat();
  const names = objects.flatMap(({ id }) => [id, id.slice(0, 12)]);
  const texts = ownTextsOf(loaded, work, { published, names, beside: as === 'work' ? value : null });
  if (as === 'work') return { value: texts.mask(value, ids) };
  const repeated = new Set<string>();
  const rewrite = texts.values.rewriter((one, spelling) => {
    repeated.add(one);
    return texts.standIn(one, spelling);
  }, texts.included(ids));
  const masked = mapTexts(value, (text) => rewrite(text, { kind: as === 'export' ? 'echo' : 'shown' }));
  return { value: masked, ...(as === 'words' && { repeated: texts.itemsWith(repeated, ids) }) };
}
