/**
 * The keyboard shortcuts. A character typed alone goes to the terminal, so a shortcut needs Alt, except on a page
 * without a terminal. Only Alt+V and the layers' keys work in the terminal, and none in a text field. The help dialog can turn off those
 * without a modifier.
 */

import { t } from '@lingui/core/macro';
import { type Layer, SWITCHED_LAYERS } from '../../course/format/page-parts.ts';
import { retrying } from '../../lib/retry.ts';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { useCluster } from '../state/cluster-store.ts';
import { closeDialog, openDialog, useDialog } from '../state/dialog.ts';
import { isDockRaised, lowerDock, lowerTerminal, showTerminal, useDock } from '../state/dock.ts';
import { closeDrawing, useDrawings } from '../state/drawings.ts';
import { firstPaint } from '../state/first-paint.ts';
import { isFollowing } from '../state/followed.ts';
import { useGuide } from '../state/guide.ts';
import { layerName, layerShortcut } from '../state/layer-names.ts';
import { switchLayer } from '../state/layers.ts';
import { useOpening } from '../state/opening.ts';
import { clearPreview } from '../state/preview-state.ts';
import { stopTyping, useProjectedTerminal } from '../state/projected-terminal.ts';
import { hostOfRef, machineNamed } from '../state/rows.ts';
import { changeSettings, useSettings } from '../state/settings.ts';
import { setHistoryOpen, useSidePanel } from '../state/side-panel.ts';
import { requestTerminalFocus } from '../state/terminal-sessions.ts';
import { toggleTool, useTools } from '../state/tools.ts';
import { viewIds, viewName } from '../state/views.ts';
import { addBookmark } from './bookmarks.ts';
import { isLoadingDialog } from './dialog-typing.ts';
import { stopFollowing } from './follow-request.ts';
import { dropHeldText } from './held-text.ts';
import { isUnmodified } from './key-text.ts';
import { changeSpeed, seekTo, stepToNextEvent, togglePlaying } from './time-control.ts';
import { isIn, isTyped, listenToTyping, prepareForTyping, TEXT_FIELDS } from './typing.ts';
import { undoOrRedo } from './undo.ts';

export interface KeyBinding {
  keys: string[];
  description: string;
  /** Only a literal `false` leaves the key to the browser. Any other result, even undefined, prevents its default. */
  press(key: string, shift: boolean): unknown;
}

export const keyBindings: readonly KeyBinding[] = [
  { keys: [' '], description: t`Pause or play`, press: () => !isPresentingTalk() && togglePlaying() },
  { keys: ['.'], description: t`Step to the next event`, press: () => void stepToNextEvent() },
  { keys: [','], description: t`Step back one event`, press: () => void seekTo('back') },
  { keys: ['<'], description: t`Go back to before the last command or fault`, press: () => void seekTo('command') },
  { keys: ['n'], description: t`Back to now`, press: () => void seekTo('now') },
  { keys: ['m'], description: t`Add a bookmark`, press: () => void addBookmark() },
  { keys: ['[', ']'], description: t`Slower or faster`, press: (key) => changeSpeed(key === ']' ? 1 : -1) },
  ...viewIds.map((id, index) => ({
    keys: [String(index + 1)],
    description: viewName(id),
    press: () => useCluster.getState().setView(id),
  })),
  ...SWITCHED_LAYERS.map((layer) => ({
    keys: [layerShortcut(layer)],
    description: t`Layer: ${layerName(layer)}`,
    press: () => switchLayer(layer),
  })),
  {
    keys: ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'],
    description: t`Select the previous or next node (with Shift: add it to the selection)`,
    press: selectNeighbour,
  },
  {
    keys: ['Escape'],
    description: t`Close the inspector or the history, or lower the terminal`,
    press: closeInnermost,
  },
  {
    keys: ['k'],
    description: t`Kill or start the selected node, or kill the selected task`,
    press: () => actOnSelection('K'),
  },
  { keys: ['c'], description: t`Disconnect or reconnect the selected node`, press: () => actOnSelection('C') },
  { keys: ['r'], description: t`Restart the selected node's daemon`, press: () => actOnSelection('R') },
  { keys: ['d'], description: t`Drain or activate the selected node`, press: () => actOnSelection('D') },
  { keys: ['p'], description: t`Promote or demote the selected node`, press: () => actOnSelection('P') },
  { keys: ['x'], description: t`Partition the network`, press: () => toggleTool('scissors') },
  { keys: ['l'], description: t`Select several`, press: () => toggleTool('lasso') },
  {
    keys: ['+', '-', '0'],
    description: t`Zoom the map of a large cluster in, out or to fit`,
    press: (key) => {
      const { move } = useTools.getState();
      if (key === '0') move?.showAll();
      else move?.zoomBy(key === '+' ? 1.5 : 1 / 1.5);
      return move !== null;
    },
  },
  { keys: ['ContextMenu'], description: t`Open the context menu (also Shift+F10)`, press: openMenuOfSelection },
  { keys: ['t'], description: t`Focus the terminal (Shift+Esc leaves it)`, press: focusTerminal },
  { keys: ['/'], description: t`Search (also Ctrl+K)`, press: () => openDialog('palette') },
  {
    keys: ['v'],
    description: t`Presentation mode`,
    press: () => changeSettings({ presentationMode: !useSettings.getState().presentationMode }),
  },
  { keys: ['?'], description: t`Help and shortcuts`, press: () => openDialog('help') },
];

/** Returns true in a presented talk, where Space must not start the clock after an embedded scene's last step. */
const isPresentingTalk = (): boolean => useGuide.getState().stage !== null && useSettings.getState().presentationMode;

function selectNeighbour(key: string, addsToSelection: boolean): boolean {
  const { snapshot, selection, picked, select, pick } = useCluster.getState();
  const next = neighbourMachine(snapshot, selection, key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 1);
  if (!next) return false;
  if (addsToSelection && selection) {
    const selected = picked.length > 0 ? picked : [selection];
    pick([...selected.filter((ref) => ref !== next), next]);
  } else select(next);
  return true;
}

/** Closes one thing, the innermost first. Returns false if the key is left to the browser. */
function closeInnermost(): unknown {
  if (clearPreview()) return true;
  const cluster = useCluster.getState();
  if (cluster.selection !== null) return cluster.select(null);
  if (isFollowing(cluster)) return stopFollowing();
  if (useDrawings.getState().backends !== undefined) return closeDrawing('backends');
  if (useSidePanel.getState().historyOpen) return setHistoryOpen(false);
  if (isDockRaised(useDock.getState())) return lowerDock();
  // Presentation mode's terminal has no raised state, and Escape may be meant to end full screen too.
  if (useProjectedTerminal.getState().isShown) lowerTerminal();
  stopTyping();
  return false;
}

let actionsModule: typeof import('./perform.ts') | null = null;

/** Loads the code of the actions, which the first paint does not need. */
async function loadActions(): Promise<NonNullable<typeof actionsModule>> {
  actionsModule ??= await retrying(() => import('./perform.ts'));
  return actionsModule;
}

/** Acts synchronously once the actions have loaded, so that the next key cannot overtake this one. */
function actOnSelection(key: string): boolean {
  const { selection } = useCluster.getState();
  if (!selection) return false;
  if (actionsModule) actionsModule.performKey(key, selection);
  else void loadActions().then(({ performKey }) => performKey(key, selection));
  return true;
}

/** Ctrl+K (Command+K on a Mac) works everywhere except in a terminal, where it cuts the line. */
function isPaletteKey(event: KeyboardEvent): boolean {
  if (event.key.toLowerCase() !== 'k' || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey)
    return false;
  const isShell = event.ctrlKey && isIn(event, '.xterm');
  return !isShell && !document.querySelector('dialog[open]');
}

/** Returns the layer whose key this is. */
function layerOfKey({ altKey, shiftKey, ctrlKey, metaKey, code }: KeyboardEvent): Layer | undefined {
  return altKey && shiftKey && !ctrlKey && !metaKey
    ? SWITCHED_LAYERS[Number(/^Digit(.)$/.exec(code)?.[1]) - 1]
    : undefined;
}

/** Some Mac keyboards type these with Option, Shift and a digit. */
const OPTION_CHARACTERS = '[]{}|\\';

/**
 * Returns true for Alt+V and the layers' keys in the terminal. The shell does not use them, and a teacher presses them
 * between commands.
 */
export function isPageKeyInTerminal(event: KeyboardEvent): boolean {
  const { altKey, ctrlKey, metaKey } = event;
  if (!isIn(event, '#terminal .xterm') || !altKey || ctrlKey || metaKey) return false;
  return layerOfKey(event) ? !OPTION_CHARACTERS.includes(event.key) : altKeyCandidates(event).includes('v');
}

/** Ctrl+Z undoes, and Ctrl+Shift+Z or Ctrl+Y redoes. A Mac has Command in place of Ctrl. */
function undoDirection({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyboardEvent): 'undo' | 'redo' | null {
  if (!(ctrlKey || metaKey) || altKey) return null;
  if (key.toLowerCase() === 'z') return shiftKey ? 'redo' : 'undo';
  return key.toLowerCase() === 'y' && ctrlKey ? 'redo' : null;
}

/** Lets Escape cancel a dialog that is still loading, unless it reports a failure or opens a link. */
function cancelLoadingDialog(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || !isLoadingDialog()) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  const { dialog, failure } = useDialog.getState();
  if (failure || dialog === 'assignment-link' || (dialog === 'share' && useOpening.getState().sessionFailure)) return;
  closeDialog();
  dropHeldText();
}

/** Listens on the whole page. Returns a function that stops listening. */
export function listenToKeys(): () => void {
  // The first to take a key wins: Ctrl+K, the focused element or an open dialog, Undo or Redo, then `keyBindings`.
  const onKeyDown = (event: KeyboardEvent) => {
    if (isPaletteKey(event) && !event.defaultPrevented) {
      event.preventDefault();
      openDialog('palette');
      return;
    }
    if (event.defaultPrevented || event.isComposing) return;
    if (focusNeedsKey(event) && !isPageKeyInTerminal(event)) return;
    const direction = undoDirection(event);
    if (direction) {
      event.preventDefault();
      void undoOrRedo(direction);
      return;
    }
    const isPlain = isUnmodified(event);
    const isForTerminal = event.key.length === 1 && event.key !== ' ' && isTyped(event.key);
    // A key alone needs the `singleKeys` setting, and must not be typing. With a modifier, only Alt counts.
    const mayBeShortcut = isPlain
      ? useSettings.getState().singleKeys && !isForTerminal
      : !event.ctrlKey && !event.metaKey;
    if (!mayBeShortcut) return;
    const layer = layerOfKey(event);
    const altKeys = layer ? [layerShortcut(layer)] : altKeyCandidates(event);
    for (const key of isPlain ? [keyOf(event)] : altKeys) {
      const binding = keyBindings.find((row) => row.keys.includes(key));
      if (!binding) continue;
      if (binding.press(key, event.shiftKey) !== false) event.preventDefault();
      return;
    }
  };
  void firstPaint.then(loadActions);
  const listening = new AbortController();
  addEventListener('keydown', cancelLoadingDialog, { capture: true, signal: listening.signal });
  listenToTyping(listening.signal);
  document.addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}

function keyOf({ key, shiftKey }: KeyboardEvent): string {
  if (key === 'F10' && shiftKey) return 'ContextMenu';
  return key.length === 1 ? key.toLowerCase() : key;
}

/** The characters of the punctuation keys that have shortcuts, without and with Shift. */
const PUNCTUATION: Readonly<Record<string, string>> = {
  Period: '.',
  Comma: ',<',
  Slash: '/?',
  BracketLeft: '[',
  BracketRight: ']',
  Minus: '-',
  Equal: '++',
};

/**
 * Returns the keys that an Alt combination may mean: its character, and the key at its position, because Option changes
 * the character on a Mac. Alt with an arrow or Space is left to the system.
 */
export function altKeyCandidates(event: KeyboardEvent): string[] {
  const { code, shiftKey } = event;
  const atPosition = /^(?:Key|Digit)(.)$/.exec(code)?.[1]?.toLowerCase() ?? PUNCTUATION[code]?.[shiftKey ? 1 : 0];
  return [keyOf(event), atPosition ?? ''].filter((key) => key.length === 1 && key !== ' ');
}

const PRESSABLE = 'button, a, summary, input, [role="treeitem"], [role="option"]';
const ARROW_USERS =
  'input, [role="tablist"], [role="tree"], [role="grid"], [role="listbox"], [role="separator"], [data-own-arrows]';

/** Returns true if the focused element needs this key itself. */
function focusNeedsKey(event: KeyboardEvent): boolean {
  const { target, key } = event;
  if (document.querySelector('dialog[open], [role="menu"], [data-overlay]')) return true;
  if (!(target instanceof HTMLElement)) return false;
  if (isIn(event, TEXT_FIELDS)) return true;
  if (key === ' ' || key === 'Enter') return target === document.activeElement && isIn(event, PRESSABLE);
  return key.startsWith('Arrow') && (isIn(event, ARROW_USERS) || isScrollable(target));
}

function isScrollable(element: HTMLElement): boolean {
  return element.scrollHeight > element.clientHeight + 1 && element.tabIndex === 0;
}

/** Returns the node before or after the selected one, or the selected task's, wrapping around at the ends. */
export function neighbourMachine(
  snapshot: Snapshot | null,
  selection: ObjectRef | null,
  direction: 1 | -1,
): ObjectRef | null {
  if (!snapshot || snapshot.machines.length === 0) return null;
  const { machines } = snapshot;
  const current = machineNamed(snapshot, selection && hostOfRef(snapshot, selection));
  if (!current) return `machine:${(direction > 0 ? machines[0] : machines.at(-1))?.name}`;
  const index = machines.indexOf(current) + direction;
  return `machine:${machines.at(index % machines.length)?.name}`;
}

/** Opens the menu of the focused object, or else of the selected one, at its element if the view has one. */
function openMenuOfSelection(): boolean {
  const { selection, openMenu } = useCluster.getState();
  const focused = document.activeElement?.closest('[data-ref]');
  const ref = (focused?.getAttribute('data-ref') as ObjectRef | undefined) ?? selection;
  if (!ref) return false;
  const stage = document.getElementById('stage');
  const element = focused ?? stage?.querySelector(`[data-ref="${CSS.escape(ref)}"]:not([role=treeitem])`) ?? stage;
  const box = element?.getBoundingClientRect();
  if (box) openMenu(ref, box.left + box.width / 2, box.top + box.height / 2);
  return box !== undefined;
}

/** Unfolds and focuses the terminal, switching to the selected node's if there is one. */
function focusTerminal(): void {
  // The focus request would wait for the next terminal, which would then take the clicker's keys.
  if (useGuide.getState().stage === 'slide' && !document.getElementById('terminal')) return;
  prepareForTyping();
  const { snapshot, selection } = useCluster.getState();
  showTerminal(snapshot && selection && hostOfRef(snapshot, selection));
  requestTerminalFocus();
}
