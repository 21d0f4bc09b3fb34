/** Opens what is dropped or pasted on the page, unless a terminal, an editor or a field has taken it. */
import { type ContentKind, isTutorial, recognise } from '../../../course/opening/recognise.ts';
import { retrying } from '../../../lib/retry.ts';
import { isIn, TEXT_FIELDS } from '../../actions/typing.ts';
import { listDroppedFiles } from '../../components/chosen-files.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useDialog } from '../../state/dialog.ts';

/** Outside a dialog only these kinds open. Others go to the terminal, where a command may be waiting for them. */
const NOT_FOR_A_SHELL: readonly ContentKind[] = ['cluster', 'cast', 'talk', 'assignment', 'results', 'progress'];

const load = () => retrying(() => import('./open-input.ts'));

const isAccepting = (): boolean =>
  hasCapability('scenarios') &&
  [null, 'open', 'starts', 'lessons', 'teach', 'share'].includes(useDialog.getState().dialog);

function onPaste(event: ClipboardEvent): void {
  const text = event.clipboardData?.getData('text') ?? '';
  if (!isAccepting() || (isIn(event, TEXT_FIELDS) && !isIn(event, '.xterm'))) return;
  // In a link, `#s=` holds a session, `#a=` an assignment and `#l=` a lesson.
  const isForOpen = (kind: ContentKind): boolean =>
    useDialog.getState().dialog !== null || NOT_FOR_A_SHELL.includes(kind) || (kind === 'link' && /#[sal]=/.test(text));
  if (!isTutorial(text) && !recognise(text).some(isForOpen)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  void load().then(({ openPasted }) => openPasted(text));
}

const isForPage = ({ dataTransfer, defaultPrevented }: DragEvent): boolean =>
  dataTransfer?.types.includes('Files') === true && !defaultPrevented && isAccepting();

const hasFolder = ({ dataTransfer }: DragEvent): boolean =>
  [...(dataTransfer?.items ?? [])].some((item) => item.webkitGetAsEntry()?.isDirectory);

function onDrop(event: DragEvent): void {
  if (!isForPage(event)) return;
  event.preventDefault();
  event.stopPropagation();
  const dropped = listDroppedFiles(event.dataTransfer!);
  void load().then(({ openFiles }) => openFiles(dropped));
}

export function listenToDrops(): void {
  addEventListener('paste', onPaste, true);
  addEventListener('dragover', (event) => {
    if (isForPage(event)) event.preventDefault();
  });
  addEventListener('drop', onDrop);
  // The editor takes dropped files as text, and can do nothing with a folder.
  addEventListener('drop', (event) => isIn(event, '[data-editor]') && hasFolder(event) && onDrop(event), true);
}
