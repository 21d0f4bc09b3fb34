/** Masks what leaves a session: saved work, reports and exports. `stacks/masking` decides what is private. */
import { cached } from '../../lib/cached.ts';
import { isImported, type SharedItem } from '../../protocol/import.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import { branchesOf } from '../../sandbox/saved/saved-branches.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { effective, withoutNotes } from '../../sandbox/saved/without-notes.ts';
import type { SandboxPlatform } from '../../sandbox/simulation/platform.ts';
import { restoreWorld } from '../../sandbox/simulation/world.ts';
import { mapTexts, maskReport, Placeholders } from '../../stacks/masking/masks.ts';
import { PrivateValues } from '../../stacks/masking/private-values.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { withImageIds } from './built-images.ts';
import { includedBy, itemsOf, optionsFor, valuesOf } from './masked-work.ts';
import { neededByLines } from './needed-lines.ts';
import { aftermathOf, neededIn } from './needed-replays.ts';
import { withoutUnusedFiles } from './unused-files.ts';

/** A value has one placeholder in all that leaves a cluster, such as a lesson's start and its later commands. */
const placeholders = new WeakMap<LoadedWorld, Placeholders>();
const placeholdersOf = (loaded: LoadedWorld): Placeholders => cached(placeholders, loaded, () => new Placeholders());

/** The latest search for needed values. Each tick in the list of values shares the same moment again. */
const searches = new WeakMap<LoadedWorld, { moment: string; needed: readonly string[] }>();

interface MaskedSession {
  session: SavedSession;
  contents?: SharedItem[];
  needed?: string[];
}

type Privacy = Pick<PageCall<'share'>, 'privateValues' | 'published'> & {
  /** The typed lines stay at home, as for a link. */
  dropsNotes?: boolean;
  /** False spares the replay, and nothing is marked as needed unless the user has asked for those values. */
  findsNeeded?: boolean;
};

/** Masks a session that was just saved from `loaded`, and replays the copy to see which values it needs. */
export async function maskSession(
  loaded: LoadedWorld,
  whole: SavedSession,
  { privateValues = false, published, dropsNotes = false, findsNeeded = true }: Privacy,
  platform: SandboxPlatform,
): Promise<MaskedSession> {
  const used = isImported(whole.start) && privateValues !== true ? withoutUnusedFiles(whole) : whole;
  const values = valuesOf(used, published);
  const withoutLines = (session: SavedSession): SavedSession => (dropsNotes ? withoutNotes(session) : session);
  const listed = values.listedIn(withoutLines(used));
  if (privateValues === true)
    return { session: whole, ...(listed.length > 0 && { contents: itemsOf(values, listed, [], new Set(listed)) }) };
  const standIn = placeholdersOf(loaded).for(values);
  for (const value of listed) standIn(value, value);
  if (listed.length === 0) return { session: values.mask(withoutLines(used), standIn) };
  const leaving = withoutLines(withImageIds(used, loaded.travel));

  const moment = JSON.stringify([branchesOf(whole).map(({ hash, at }) => [hash, at]), whole.hash, listed]);
  if (searches.get(loaded)?.moment !== moment && (findsNeeded || privateValues === 'needed'))
    searches.set(loaded, { moment, needed: await neededFor(loaded, leaving, values, platform) });
  const search = searches.get(loaded);
  const { inputs } = leaving;
  const ofLines = dropsNotes ? [] : neededByLines(inputs, values.mask({ inputs }, standIn).inputs, values);
  const needed = [...(search?.moment === moment ? search.needed : []), ...ofLines];
  const included = includedBy(privateValues, listed, needed);
  const contents = itemsOf(values, listed, needed, included).map((item) => ({
    ...item,
    placeholder: standIn(item.text, item.text),
  }));
  const names = [...new Set(contents.flatMap(({ name, isNeeded }) => (isNeeded ? name : [])))];
  return { session: values.mask(leaving, standIn, included), contents, ...(names.length > 0 && { needed: names }) };
}

async function neededFor(
  loaded: LoadedWorld,
  session: SavedSession,
  values: PrivateValues,
  platform: SandboxPlatform,
): Promise<string[]> {
  const { travel } = loaded;
  const standIn = placeholdersOf(loaded).for(values);
  const live = session.branches ? travel.branch.world : travel.shown;
  // A lecture is kept whole, wherever the playhead is.
  const end = live.now === session.at || session.branches ? live : travel.branch.world;
  const aftermath = end.isLarge ? undefined : aftermathOf(restoreWorld(end.checkpoint()));
  let needed: string[] = [];
  for (const run of branchesOf(session))
    needed = await neededIn(
      {
        start: { ...session.start, earlier: session.earlier ?? [] },
        run,
        aftermath: run.id === (session.branch ?? 1) ? aftermath : undefined,
        eventOf: (id) => (session.branches ? travel.branches[run.id - 1]! : travel.branch).world.event(id),
        valuesIn: (part) => values.listedIn(part),
        masker: (included) => (part) => values.mask(part, standIn, included),
        isLikely: (value) =>
          ['argument', 'check', 'file', 'image'].includes(values.found.get(value)?.holder.kind ?? ''),
      },
      needed,
      platform,
    );
  // An imported source may be one that leaves by itself.
  return needed.filter((value) => values.found.has(value));
}

export function valuesWrittenIn(written: unknown): SharedItem[] {
  const values = new PrivateValues(written);
  const listed = values.listedIn(written);
  return itemsOf(values, listed, [], new Set(listed));
}

/** Masks the recording, a report, or other text such as a terminal's, in which whole files may have been printed. */
export function maskForExport(
  loaded: LoadedWorld,
  { value, as, published, included: ids = [] }: PageCall<'mask'>,
): AnswerOf<'mask'> {
  const { start, travel, files } = loaded;
  if (as === 'recording') {
    const { session } = travel.branch.recording;
    const work = withoutUnusedFiles({ ...session, start });
    const values = valuesOf(work, published);
    return { value: values.mask({ ...work, inputs: effective(work.inputs) }, placeholdersOf(loaded).for(values)) };
  }
  const branches = travel.branches.map(({ recording }) => ({ inputs: recording.inputs }));
  const inputs = branches.flatMap((branch) => branch.inputs);
  const work = { start, files, branches };
  const rejected = travel.branches.flatMap(({ world }) => [...world.rejectedRequests]);
  const options = optionsFor({ start, inputs, outcome: { engine: 0, decisions: {}, rejected } }, published);
  if (as === 'report') return { value: maskReport(value, work, options) };

  const own = as === 'work' ? value : as === 'terminal' ? unnotedLines(value, inputs) : null;
  const { nodes, services, tasks, machines } = travel.shown.snapshot();
  const objects = [nodes, services, tasks, machines.flatMap(({ containers }) => containers)].flat();
  const names = objects.flatMap(({ id }) => [id, id.slice(0, 12)]);
  const values = new PrivateValues([work, own], { ...options, names });
  const standIn = placeholdersOf(loaded).for(values);
  const included = includedBy(ids, [...values.found.keys()], []);
  if (as === 'work') return { value: values.mask(value, standIn, included) };

  const rewrite = values.rewriter(standIn, included);
  // A line or a file that was printed whole looks as it does in a link, so its short values are replaced too.
  const printed = new Map<string, string>();
  for (const [text, place] of values.places) {
    // Skip a file of one word, such as `web`: replacing that would also hit a service of the same name.
    if (!(place.kind === 'line' || (place.kind === 'file' && /\s/.test(text.trim())))) continue;
    const shared = rewrite(text, { ...place, isNote: false });
    const [lines, sharedLines] = [text, shared].map((whole) => whole.trim().split(/\r?\n/)) as [string[], string[]];
    if (shared === text) continue;
    for (const end of ['\n', '\r\n']) printed.set(lines.join(end), sharedLines.join(end));
    // A terminal's text comes line by line.
    for (const [index, line] of lines.entries())
      if (lines.length > 1 && line.trim().length >= 5 && !sharedLines.includes(line))
        printed.set(line, lines.length === sharedLines.length ? sharedLines[index]! : standIn(text.trim(), line));
  }
  const longestFirst = [...printed].filter(([text]) => text.length >= 3).sort(([a], [b]) => b.length - a.length);
  const masked = mapTexts(value, (text) =>
    rewrite(
      longestFirst.reduce((rest, [whole, shared]) => rest.replaceAll(whole, () => shared), text),
      { kind: 'echo' },
    ),
  );
  if (as !== 'words') return { value: masked };
  const [before, after] = [value, masked].map((texts) => JSON.stringify(texts).match(/placeholder\d+/g) ?? []);
  const count = (list: readonly string[], placeholder: string | undefined): number =>
    list.filter((one) => one === placeholder).length;
  const repeated = [...values.found.keys()].filter((one) => {
    const placeholder = placeholdersOf(loaded).given(one);
    return count(after!, placeholder) > count(before!, placeholder);
  });
  return { value: masked, repeated: itemsOf(values, repeated, [], included) };
}

/** A line that begins with a space has no note, so the terminal's own text is read too. */
function unnotedLines(output: unknown, inputs: SavedSession['inputs']): unknown {
  const noted = inputs.flatMap((input) =>
    input.kind === 'note' && input.note.is === 'typed' ? input.note.command : [],
  );
  // Colours vanish. Other escape sequences, backspaces and Ctrl-C end a line.
  const text = [output]
    .flat()
    .join('\n')
    .replace(/\x1b\[[\d;]*m|\r(?=\n)/g, '')
    .replace(/\x1b\[[?\d;]*[A-Za-z]|[\r\b]|\^C/g, '\n');
  const commands = new Set(text.match(/(?<=\$ \n?).+/g)?.map((command) => command.trim()));
  return [...commands]
    .filter((command) => !noted.some((line) => line.includes(command)))
    .map((command) => ({ command }));
}
