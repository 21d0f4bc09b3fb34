/**
 * Says which of the user's texts begin ticked: the commands of containers, the current files that the cluster has read,
 * and typed lines that were not refused. This only saves clicks, because no text leaves before the user has seen it.
 */
import { isCredentialFile } from '../../lib/credential-names.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { HOME, homePath } from '../../protocol/host-files.ts';
import type { SharedItem } from '../../protocol/own-text.ts';
import type { SavedRun, SavedSession } from '../../sandbox/saved/saved-session.ts';
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import { INTERRUPTED } from '../../shell/os/exit-status.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { collectInto, type Placed } from '../../stacks/masking/place.ts';
import type { PrivateValues, Row } from '../../stacks/masking/private-values.ts';
import { mapPlaces } from '../../stacks/masking/work-places.ts';

type Run = Pick<SavedRun, 'inputs' | 'outcome'>;
export type SavedWork = Run & Pick<SavedSession, 'start' | 'files'> & { branches?: readonly Run[] | undefined };

type Suggestion = Pick<SharedItem, 'beginsTicked' | 'isEarlier'> & Partial<Pick<SharedItem, 'name' | 'kind'>>;

/** `beside` is further JSON that leaves. Its files are current ones. */
export function suggester(work: SavedWork, beside: unknown, values: PrivateValues): (row: Row) => Suggestion {
  const inputs = [work, ...(work.branches ?? [])].flatMap((run) => run.inputs);
  const current = currentFiles(work, beside);
  const isRead = readFiles(work, inputs);
  const failed = failedLines(inputs);
  const echoed = new Set(inputs.flatMap(echoedLines));
  const oldConfigs = earlierConfigs(inputs);
  return ({ kind, name, text }) => {
    if (kind === 'line') return { beginsTicked: !failed.has(text) || values.isKnown(text) };
    if (kind === 'input') return { beginsTicked: echoed.has(text) };
    if (kind !== 'file' && kind !== 'config') return { beginsTicked: kind === 'argument' || kind === 'check' };
    const paths = current.get(text);
    // A config that was piped in has never been a file.
    const isEarlier = !paths && (kind === 'file' || oldConfigs.has(name));
    const path = paths?.find((one) => isRead(one, text)) ?? paths?.[0] ?? name;
    const isHarmless = !(paths ?? [name]).some((one) => isCredentialFile(one, text));
    return {
      name: path.replace(`${HOME}/`, '') || name,
      beginsTicked: !isEarlier && isHarmless && (!paths || isRead(path, text)),
      ...(isEarlier && { isEarlier }),
    };
  };
}

/** Returns the paths of each text. Every host begins with the scenario's files, and the user edits them on one. */
function currentFiles({ start, files = {} }: SavedWork, beside: unknown): Map<string, string[]> {
  const disks = Object.values(files).map((disk) => disk.files);
  const first = Object.entries(start.files ?? {}).map(([path, text]) => [homePath(path), text] as const);
  const isOutdated = (path: string, text: string): boolean =>
    disks.length > 0 &&
    disks.some((disk) => disk[path]?.text !== text) &&
    start.files?.[path.replace(`${HOME}/`, '')] === text;
  const places: Placed[] = [];
  mapPlaces(beside, collectInto(places));
  const further = places.flatMap(([text, { kind, holder }]) =>
    kind === 'file' ? [[`/${holder!.name}`, text] as const] : [],
  );
  const all = [
    ...further,
    ...first,
    ...disks.flatMap((disk) => Object.entries(disk).map(([path, { text }]) => [path, text] as const)),
  ];
  const byText = Map.groupBy(
    all.filter(([path, text]) => !isOutdated(path, text)),
    ([, text]) => text.trim(),
  );
  return new Map([...byText].map(([text, entries]) => [text, entries.map(([path]) => path)]));
}

/** A request holds the files that the daemon has read, by paths within their folder. The client reads stack files. */
function readFiles({ start }: SavedWork, inputs: readonly RecordedInput[]): (path: string, text: string) => boolean {
  const { provisions, requests, imported } = start;
  const places: Placed[] = [];
  const sent = inputs.filter(({ kind }) => kind === 'request' || kind === 'files' || kind === 'input');
  mapPlaces({ provisions, requests, inputs: sent }, collectInto(places));
  const texts = new Set(places.map(([text]) => text.trim()));
  const paths = [
    ...places.flatMap(([, { kind, holder }]) => (kind === 'file' ? holder!.name : [])),
    ...(imported?.stackFiles ?? []),
    ...inputs.flatMap((one) => (one.kind === 'report' && one.report.is === 'deployed' && one.report.file?.paths) || []),
  ];
  const byName = Map.groupBy(new Set(paths), (path) => nameOf(`/${path}`));
  return (path, text) =>
    texts.has(text) ||
    (byName.get(nameOf(path)) ?? []).some((read) => path.endsWith(`/${read.replace(/^[./~]*\//, '')}`));
}

/** A stack's configs come from files, so one that is on no disk is an earlier version. So is one that was removed. */
function earlierConfigs(inputs: readonly RecordedInput[]): Set<string> {
  const names = inputs.flatMap((input) => {
    if (input.kind !== 'request' || !input.request.path.startsWith('/configs/')) return [];
    const { method, path, body } = input.request;
    const { Name, Labels } = fieldsOf(body);
    return method === 'DELETE' ? nameOf(path) : 'com.docker.stack.namespace' in fieldsOf(Labels) ? String(Name) : [];
  });
  return new Set(names);
}

/** What a teacher has visibly typed at a program's prompt is a part of their line. */
function echoedLines(input: RecordedInput): string[] {
  if (input.kind !== 'note' || input.note.is !== 'ended') return [];
  const { stdin = '', silentLines = [] } = input.note;
  return stdin
    .split('\n')
    .flatMap((line, index) =>
      silentLines.includes(index) ? [] : line.split(/[\r\x03\x04]/).map((keys) => keys.trim()),
    );
}

function failedLines(inputs: readonly RecordedInput[]): Set<string> {
  const failed = new Set<string>();
  const byNumber = new Map<number, string>();
  let last = '';
  for (const input of inputs) {
    const note = input.kind === 'note' ? input.note : null;
    if (note?.is === 'typed') byNumber.set(note.line, note.command.trim());
    if (note?.is === 'ended' && note.exit !== 0 && note.exit !== INTERRUPTED) failed.add(byNumber.get(note.line) ?? '');
    // A graded challenge has no notes, so there a line lasts until the next one.
    if (input.kind === 'typed') last = input.command.trim();
    if (input.kind === 'report' && input.report.is === 'ended' && input.report.error) failed.add(last);
  }
  return failed;
}
