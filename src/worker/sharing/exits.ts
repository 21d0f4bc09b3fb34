/** Masks what leaves a session: saved work, reports and exports. `stacks/masking` decides what is private. */
import { cached } from '../../lib/cached.ts';
import { isImported, type SharedItem } from '../../protocol/import.ts';
import type { PageCall } from '../../protocol/worker-messages.ts';
import { endOfReplay } from '../../sandbox/replay/replay-session.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { effective } from '../../sandbox/saved/without-notes.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { restoreWorld, type World } from '../../sandbox/simulation/world.ts';
import { mapTexts, maskReport, Placeholders } from '../../stacks/masking/masks.ts';
import { PrivateValues } from '../../stacks/masking/private-values.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { neededValues } from './needed-values.ts';
import { contentsOf, MaskedWork, optionsFor } from './with-placeholders.ts';

/** The effect of the last command may still be to come, so two runs are compared this many microseconds later. */
const AFTERMATH = 20_000_000;

/** A value has one placeholder in all that leaves a cluster, such as a lesson's start and its later commands. */
const placeholders = new WeakMap<LoadedWorld, Placeholders>();
const placeholdersOf = (loaded: LoadedWorld): Placeholders => cached(placeholders, loaded, () => new Placeholders());

interface MaskedSession {
  session: SavedSession;
  contents?: SharedItem[];
  needed?: string[];
}

/** Masks a session that was just saved from `loaded`, and replays the copy to see whether it still behaves the same. */
export async function maskSession(
  loaded: LoadedWorld,
  whole: SavedSession,
  { privateValues = false, published }: Pick<PageCall<'share'>, 'privateValues' | 'published'>,
  platform: SandboxPlatform,
): Promise<MaskedSession> {
  const work = new MaskedWork(whole, placeholdersOf(loaded), published);
  const { names, masked } = work;
  if (names.size === 0 && !isImported(whole.start)) return { session: whole };
  if (privateValues === true) return { session: whole, contents: work.contents() };
  if (names.size === 0) return { session: masked, contents: work.contents() };

  const { travel } = loaded;
  const live = whole.branches ? travel.branch.world : travel.shown;
  const replayed = async (session: SavedSession): Promise<string | null> => {
    const world = await endOfReplay(session, platform);
    return world && aftermathOf(world);
  };
  const expected = live.isLarge ? live.eventHash : aftermathOf(restoreWorld(live.checkpoint()));
  const actual = await replayed(masked);
  // A session that does not replay exactly even with its values cannot tell what the placeholders change.
  const original = actual === expected ? actual : await replayed(whole);
  if (actual === original) return { session: masked, contents: work.contents() };

  const needed = await neededValues(
    [...names.keys()],
    async (kept) => (await replayed(work.keeping(kept))) === original,
  );
  const kept = new Set(privateValues === 'needed' ? needed : []);
  return {
    session: work.keeping(kept),
    contents: work.contents(kept),
    needed: [...new Set(needed.map((value) => names.get(value)!))],
  };
}

function aftermathOf(world: World): string {
  if (!world.isLarge) world.advance(world.now + AFTERMATH);
  return world.eventHash;
}

/** Masks the recording, a report, or other text such as a terminal's, in which whole files may have been printed. */
export function maskForExport(loaded: LoadedWorld, { value, as, published }: PageCall<'mask'>): unknown {
  const { start, travel, files } = loaded;
  if (as === 'recording') {
    const { masked } = new MaskedWork({ ...travel.branch.recording.session, start }, placeholdersOf(loaded), published);
    return { ...masked, inputs: effective(masked.inputs) };
  }
  const work = { start, files, inputs: travel.branches.flatMap(({ recording }) => recording.inputs) };
  const contents = contentsOf(work);
  const options = optionsFor(start, published, contents);
  if (as === 'report') return maskReport(value, work, options);

  const own = as === 'work' ? value : as === 'terminal' ? terminalPlaces(value) : null;
  const { nodes, services, tasks, machines } = travel.shown.snapshot();
  const ids = [nodes, services, tasks, machines.flatMap(({ containers }) => containers)].flat().map(({ id }) => id);
  const names = as === 'export' ? [] : ids.flatMap((id) => [id, id.slice(0, 12)]);
  const values = new PrivateValues([work, own], { ...options, names });
  const standIn = placeholdersOf(loaded).for(values);
  if (as === 'work') return values.mask(value, standIn);

  const rewrite = values.rewriter(standIn);
  const printed = new Map<string, string>();
  for (const [text, place] of values.places) {
    // Skip a file of one word, such as `web`: replacing that would also hit a service of the same name.
    if (place.kind !== 'file' || /^[a-z]*$/i.test(text.trim())) continue;
    const shared = rewrite(contents.replacements.get(text) ?? text, place);
    if (shared !== text)
      for (const end of ['\n', '\r\n'])
        printed.set(text.trim().replaceAll('\n', end), shared.trim().replaceAll('\n', end));
  }
  const withoutFiles = mapTexts(value, (text) =>
    [...printed].reduce((rest, [file, shared]) => rest.replaceAll(file, () => shared), text),
  );
  return values.mask(withoutFiles, standIn, 'echo');
}

/** A command such as `export` leaves its values in no file or request, so the terminal's own text is judged too. */
function terminalPlaces(output: unknown): unknown {
  // Colours vanish. Other escape sequences, backspaces and Ctrl-C end a line.
  const text = [output]
    .flat()
    .join('\n')
    .replace(/\x1b\[[\d;]*m|\r(?=\n)/g, '')
    .replace(/\x1b\[[?\d;]*[A-Za-z]|[\r\b]|\^C/g, '\n');
  const commands = text.match(/(?<=\$ \n?).+/g) ?? [];
  return [...commands.map((command) => ({ command })), { message: text }];
}
