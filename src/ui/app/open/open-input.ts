/** Recognises the kind of what the user has chosen, dropped or pasted, and passes it to the matching reader. */
import { t } from '@lingui/core/macro';
import {
  bareJson,
  type ContentKind,
  excessivePageCount,
  isMarkdownName,
  isTutorial,
  isYamlName,
  linkIn,
  type Recognised,
  recognise,
  recogniseFolder,
} from '../../../course/opening/recognise.ts';
import { decodeTextFile, encodingProblem } from '../../../course/opening/text-file.ts';
import { MAX_PAGES } from '../../../course/sheets/tutorial-pages.ts';
import { bytesOf } from '../../../lib/blob-bytes.ts';
import { retrying } from '../../../lib/retry.ts';
import { fetchLinked } from '../../actions/fetch-text.ts';
import { fileAddress } from '../../actions/file-address.ts';
import { openSession, replaySession } from '../../actions/share-link.ts';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { type ReadFiles, readFiles } from '../../components/read-files.ts';
import { containsResultFile, openResults } from '../../features/homework/grading/dropped-results.ts';
import { readCast } from '../../features/sharing/asciicast/read-cast.ts';
import { unlessAborted } from '../../state/abortable.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { closeDialog, openDialog, useDialog } from '../../state/dialog.ts';
import { assignmentInUrl, sessionInUrl, sheetInUrl } from '../../state/requested-session.ts';
import { forgetSource, importAddresses, importFiles, importText } from '../new-cluster/import-state.ts';
import { type Answer, askQuestion, enterOpenText, runOpenStep, useOpenDialog } from '../new-cluster/open-state.ts';

const MAX_MEGABYTES = 100;
/** No reader accepts more than this, except those of `LARGE_KINDS`, which the start of a file reveals. */
const USUAL_MEGABYTES = 20;
const LARGE_KINDS: readonly ContentKind[] = ['cluster', 'link', 'cast'];
const HEAD_BYTES = 4096;
const MAX_FETCHED_BYTES = 4_000_000;

/** The files that a text came with, or the address that served it. */
interface Origin {
  folder?: ReadFiles;
  address?: string;
}

/** Loads a reader's code, unless the step is cancelled meanwhile. */
const load = <Part>(signal: AbortSignal, part: () => Promise<Part>): Promise<Part> =>
  unlessAborted(signal, retrying(part));

const recogniseText = (text: string, path = ''): Recognised[] =>
  recognise(text, path).map((kind) => ({ kind, path, text: bareJson(text) }));

export function openTyped(): void {
  forgetSource();
  void runOpenStep(t`Loading…`, (signal) => openOneOf(recogniseText(useOpenDialog.getState().text), {}, signal));
}

/** Opens a pasted tutorial. Any other text waits in the field, because the paste may be an accident. */
export function openPasted(text: string): void {
  forgetSource();
  enterOpenText(text);
  openDialog('open');
  if (isTutorial(text) && recognise(text)[0] !== 'stack') openTyped();
}

export function openFiles(pendingFiles: Promise<ChosenFile[]> | ChosenFile[]): void {
  const isOnSheet = useActivity.getState().activity.kind === 'sheet' && useDialog.getState().dialog === null;
  forgetSource();
  if (!isOnSheet) openDialog('open');
  void runOpenStep(t`Reading the files…`, async (signal) => {
    const chosen = await pendingFiles;
    if (await unlessAborted(signal, containsResultFile(chosen))) return openResults(chosen);
    const onlyFile = chosen.length === 1 ? chosen[0] : undefined;
    const text = onlyFile ? await unlessAborted(signal, textOf(onlyFile)) : null;
    const foundInOnlyFile = recogniseText(text ?? '', onlyFile?.path);
    // Files that are dropped on an open lab sheet are offered to its hosts, and do not replace it.
    if (isOnSheet && !isMarkdownName(onlyFile?.path ?? '') && foundInOnlyFile.every(isSheetMaterial))
      return (await retrying(() => import('../../features/sheet/setup-dialog.tsx'))).openSetup(chosen);
    if (onlyFile && text === null) throw new Error(`${onlyFile.path}: ${encodingProblem()}`);
    const folder = await unlessAborted(signal, readFiles(chosen, { withPackages: true }));
    openDialog('open');
    const found = onlyFile ? foundInOnlyFile : recogniseFolder(folder.files);
    // A pasted stack file may need these files.
    if (found.length === 0 && typedTextOfKind('stack')) return importFiles(folder, typedTextOfKind('stack'), signal);
    const isProject = !onlyFile && found[0]?.kind === 'stack';
    return isProject ? openProject(folder, found.slice(1), signal) : openOneOf(found, { folder }, signal);
  });
}

/** Reviews a project without a question, and keeps a link to the `others` that it holds, such as its README. */
async function openProject(folder: ReadFiles, others: readonly Recognised[], signal: AbortSignal): Promise<false> {
  const answers = others.map((one) => answerFor(one, { folder }));
  const isSheet = others.every(({ kind }) => kind === 'sheet');
  const label = isSheet ? t`Open it as a lab sheet instead` : t`Open something else in this folder`;
  const read = { ...folder, ...(answers.length > 0 && { alternatives: { label, answers } }) };
  try {
    return await importFiles(read, typedTextOfKind('swarm'), signal);
  } catch (error) {
    // The stack file of a tutorial may be faulty on purpose.
    if (!signal.aborted && answers.length > 0) askQuestion(t`Its stack is refused. You can still open this:`, answers);
    throw error;
  }
}

const answerFor = (found: Recognised, origin: Origin): Answer => ({
  ...describe(found),
  step: (signal) => openRecognised(found, origin, signal),
});

/** Returns true for a file that the open lab sheet may need on its hosts. */
const isSheetMaterial = ({ kind, text }: Recognised): boolean =>
  kind === 'stack' || kind === 'swarm' || (kind === 'sheet' && !isTutorial(text));

function typedTextOfKind(kind: 'stack' | 'swarm'): string {
  const { text } = useOpenDialog.getState();
  return recognise(text).includes(kind) ? text : '';
}

/** Rejects if no reader would accept a file of this size. Reads at most its start. */
async function checkSize(path: string, file: Blob): Promise<void> {
  if (file.size > MAX_MEGABYTES * 1e6) throw new Error(t`${path} is larger than ${MAX_MEGABYTES} MB.`);
  if (file.size <= USUAL_MEGABYTES * 1e6) return;
  const bytes = await bytesOf(file.slice(0, HEAD_BYTES));
  if (!bytes) throw new Error(t`${path} cannot be read.`);
  const head = decodeTextFile(bytes, { isCut: true }) ?? '';
  if (!recognise(head, path).some((kind) => LARGE_KINDS.includes(kind)))
    throw new Error(
      t`${path} is larger than ${USUAL_MEGABYTES} MB, and is neither a saved cluster nor a terminal recording.`,
    );
}

/** Resolves to null if the file is not text. */
async function textOf({ path, file }: ChosenFile): Promise<string | null> {
  if (file) await checkSize(path, file);
  const bytes = await bytesOf(file);
  if (!bytes) throw new Error(t`${path} cannot be read.`);
  return decodeTextFile(bytes);
}

/** Opens the only thing found, asks which of several to open, or throws if there is none. */
function openOneOf(found: readonly Recognised[], origin: Origin, signal: AbortSignal): Promise<unknown> | false {
  const count = origin.folder ? excessivePageCount(origin.folder.files) : null;
  const tooManyPagesText =
    count === null ? null : t`This folder has ${count} pages, but a tutorial can have at most ${MAX_PAGES}.`;
  if (found.length === 1 && !tooManyPagesText) return openRecognised(found[0]!, origin, signal);
  if (found.length > 0)
    return askQuestion(
      [...(tooManyPagesText ? [tooManyPagesText] : []), t`What do you want to open?`].join(' '),
      found.map((one) => answerFor(one, origin)),
    );
  const list = origin.folder?.skipped.join('; ');
  const refusal =
    tooManyPagesText ??
    t`Swarmscope finds nothing to open in this: no Compose file with “services:”, no tutorial, no list of nodes, and none of its own files or links.`;
  throw new Error([refusal, ...(list ? [t`Skipped: ${list}.`] : []), t`Your cluster was kept as it was.`].join(' '));
}

function describe({ kind, path, pages }: Recognised): Omit<Answer, 'step'> {
  if (kind === 'stack') return { label: t`Run the stack`, about: t`Deploys the Compose file on a new cluster.` };
  if (kind === 'swarm')
    return { label: t`Copy the swarm`, about: t`Simulates the nodes and services that are listed.` };
  if (kind !== 'sheet') return { label: path, about: '' };
  const count = 1 + (pages?.length ?? 0);
  if (pages)
    return {
      label: t`Follow all ${count} pages as one lab sheet`,
      about: t`Each page continues on the cluster of the one before.`,
    };
  const label = path ? t`Follow ${path} as a lab sheet` : t`Follow it as a lab sheet`;
  return { label, about: t`Shows the text beside the cluster, with Run on each command.` };
}

async function openRecognised(
  { kind, path, text, pages }: Recognised,
  { folder, address }: Origin,
  signal: AbortSignal,
): Promise<unknown> {
  switch (kind) {
    case 'cluster':
      return (await openSession({ file: text })) && closeDialog();
    case 'link':
      return openLink(text, signal);
    case 'address': {
      const addresses = text.trim().split(/\s+/);
      if (addresses.length > 1) return importAddresses(addresses, signal);
      const fetched = await fetchLinked(text, location.href, MAX_FETCHED_BYTES, signal);
      return openOneOf(recogniseText(fetched.text, fetched.source.pathname), { address: fetched.source.href }, signal);
    }
    case 'cast': {
      const cast = readCast(text);
      if (!cast) throw new Error(t`This asciicast is damaged, too long, or not of version 2.`);
      return (await load(signal, () => import('../../features/sharing/asciicast/cast-player.tsx'))).playCast(cast);
    }
    case 'stack':
      // A file that is not plain YAML or JSON may have prompts or prose around its stack, so treat it as pasted text.
      if (path && !isYamlName(path) && !/^\s*(\{|version:|services:)/.test(text)) return importText(text, signal);
      if (address) return importAddresses([address], signal);
      return folder ? importFiles(folder, typedTextOfKind('swarm'), signal) : importText(text, signal);
    case 'swarm':
      return importText(text, signal);
    case 'sheet': {
      const { name = '', files = {} } = folder ?? {};
      const { openSheetText } = await load(signal, () => import('../../player/sheet/received-sheet.ts'));
      return openSheetText(text, {
        address,
        path,
        pages,
        folder: Object.keys(files).length > 1 ? { name, files } : undefined,
      });
    }
    case 'results':
      return openResults([{ path: path || t`pasted text`, file: new Blob([text]) }]);
    default: {
      const { courseOpeners } = await load(signal, () => import('./open-course-file.ts'));
      return courseOpeners[kind](text, address ? new URL(address).host : path || t`pasted text`);
    }
  }
}

/** Follows a Swarmscope link on this page, whichever host it names. */
async function openLink(text: string, signal: AbortSignal): Promise<unknown> {
  const url = new URL(linkIn(text)!, location.href);
  const link = sessionInUrl(url.hash);
  const sheet = sheetInUrl(url.hash);
  const assignment = assignmentInUrl(url);
  if (link !== null) {
    const sheets = sheet && (await load(signal, () => import('../../player/sheet/shared-sheet.ts')));
    const isOpen = await (sheets ? sheets.openSharedSheet({ link }, sheet) : replaySession({ link }));
    return isOpen && closeDialog();
  }
  if (assignment && 'packed' in assignment)
    return (await load(signal, () => import('./open-course-file.ts'))).openPacked(assignment.packed);
  if (assignment && 'lesson' in assignment)
    return (await load(signal, () => import('./open-course-file.ts'))).openPackedLesson(assignment.lesson);
  // Load this page with the link's query: without `embed`, and with file addresses resolved against the link.
  const parts = url.search
    .slice(1)
    .split('&')
    .flatMap((part) => {
      const [name, value = ''] = [...new URLSearchParams(part.replaceAll('+', '%2B'))][0] ?? [];
      const isFile = name === 'stack' || name === 'sheet' || (name === 'lesson' && assignment);
      if (name === 'embed') return [];
      return isFile ? `${name}=${encodeURIComponent(fileAddress(value, url.href, 'README.md').href)}` : part;
    });
  return location.assign(`?${parts.join('&')}`);
}
