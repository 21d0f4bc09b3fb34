/**
 * The page's keys. None of them acts while something that takes text has the focus (the terminal, a filter), and those without a
 * modifier can be turned off in the help.
 */

import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../protocol/events.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { retrying } from '../../worker/retrying.ts';
import { firstPicture } from '../state/first-picture.ts';
import { usePanels } from '../state/panels.ts';
import { clearPreview } from '../state/preview-state.ts';
import { containerWithId, machineNamed, splitRef, taskWithId } from '../state/rows.ts';
import { toggleTool, useTools } from '../state/tools.ts';
import { viewIds, viewName } from '../state/views.ts';
import { useWorld } from '../state/world.ts';
import { addBookmark } from './bookmarks.ts';
import { changeSpeed, lookAt, lookNow, stepToNextEvent, togglePlaying } from './time-control.ts';

/** For the help: what is printed there and what happens is kept together. */
export interface KeyBinding {
  keys: string[];
  does: string;
  press(key: string, shift: boolean): boolean;
}

const always = (act: () => void) => () => {
  act();
  return true;
};

export const keyBindings: readonly KeyBinding[] = [
  { keys: [' '], does: t`Pause, play`, press: always(togglePlaying) },
  { keys: ['.'], does: t`Step to the next event`, press: always(() => void stepToNextEvent()) },
  { keys: [','], does: t`Back to before the last event`, press: always(() => void lookAt('back')) },
  { keys: ['<'], does: t`Back to before the last command or fault`, press: always(() => void lookAt('command')) },
  { keys: ['n'], does: t`To the newest moment`, press: always(() => void lookNow()) },
  { keys: ['m'], does: t`Bookmark this moment`, press: always(() => void addBookmark()) },
  {
    keys: ['[', ']'],
    does: t`Slower, faster`,
    press: (key) => {
      changeSpeed(key === ']' ? 1 : -1);
      return true;
    },
  },
  ...viewIds.map((id, index) => ({
    keys: [String(index + 1)],
    does: viewName(id),
    press: always(() => useWorld.getState().setLens(id)),
  })),
  {
    keys: ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'],
    does: t`Select the machine before, after (with Shift: that one, too)`,
    press: (key, shift) => {
      const { snapshot, selection, picked, select, pick } = useWorld.getState();
      const next = neighbourMachine(snapshot, selection, key === 'ArrowLeft' || key === 'ArrowUp' ? -1 : 1);
      if (next && shift && selection)
        pick([...(picked.length > 0 ? picked : [selection]).filter((ref) => ref !== next), next]);
      else if (next) select(next);
      return next !== null;
    },
  },
  {
    keys: ['Escape'],
    does: t`Close the inspector, the event log or the timeline`,
    press: () => {
      if (clearPreview()) return true;
      const { selection, select } = useWorld.getState();
      const { eventsOpen, timelineOpen, set } = usePanels.getState();
      if (selection !== null) select(null);
      else set(eventsOpen ? { eventsOpen: false } : { timelineOpen: false });
      return selection !== null || eventsOpen || timelineOpen;
    },
  },
  { keys: ['k'], does: t`Power off or on; on a task: kill its container`, press: () => actOnSelection('K') },
  { keys: ['c'], does: t`Cut or mend the cable`, press: () => actOnSelection('C') },
  { keys: ['r'], does: t`Restart the daemon`, press: () => actOnSelection('R') },
  { keys: ['d'], does: t`Drain, activate`, press: () => actOnSelection('D') },
  { keys: ['p'], does: t`Promote, demote`, press: () => actOnSelection('P') },
  { keys: ['x'], does: t`Scissors: draw a line that parts the machines`, press: always(() => toggleTool('scissors')) },
  { keys: ['l'], does: t`Lasso: draw a ring around what is to be selected`, press: always(() => toggleTool('lasso')) },
  {
    keys: ['+', '-', '0'],
    does: t`Zoom the map in, out, show it whole`,
    press: (key) => {
      const { move } = useTools.getState();
      if (key === '0') move?.showAll();
      else move?.zoomBy(key === '+' ? 1.5 : 1 / 1.5);
      return move !== null;
    },
  },
  { keys: ['ContextMenu'], does: t`Menu of what is selected (also Shift+F10)`, press: openMenuOfSelection },
  { keys: ['t'], does: t`To the terminal (Shift+Esc leaves it)`, press: always(focusTerminal) },
  { keys: ['/'], does: t`Find and do anything (also Ctrl-K)`, press: always(openPalette) },
  {
    keys: ['v'],
    does: t`Large, for a room, and back`,
    press: always(() => usePanels.getState().set({ projector: !usePanels.getState().projector })),
  },
  { keys: ['?'], does: t`This help`, press: always(() => usePanels.getState().set({ dialog: 'help' })) },
];

let performing: typeof import('./perform.ts') | null = null;

/** What can be done to things is fetched after the first picture. */
async function fetchActions(): Promise<NonNullable<typeof performing>> {
  performing ??= await retrying(() => import('./perform.ts'));
  return performing;
}

/** At once, so that the next key cannot overtake it. Who is faster than `fetchActions` waits for it, and means what is selected now. */
function actOnSelection(key: string): boolean {
  const { selection } = useWorld.getState();
  if (!selection) return false;
  if (performing) performing.performKey(key, selection);
  else void fetchActions().then(({ performKey }) => performKey(key, selection));
  return true;
}

function openPalette(): void {
  usePanels.getState().set({ dialog: 'palette' });
}

/** Ctrl-K (on a Mac: Command-K) works wherever the focus is, but for a terminal or an editor, where it cuts. */
function isPaletteKey(event: KeyboardEvent): boolean {
  if (event.key.toLowerCase() !== 'k' || !(event.ctrlKey || event.metaKey) || event.altKey || event.shiftKey)
    return false;
  const isShell = event.ctrlKey && event.target instanceof HTMLElement && event.target.closest('.xterm') !== null;
  return !isShell && !document.querySelector('dialog[open]');
}

/** Listens on the whole page. Returns the way to stop. */
export function listenToKeys(): () => void {
  const onKeyDown = (event: KeyboardEvent) => {
    if (isPaletteKey(event) && !event.defaultPrevented) {
      event.preventDefault();
      openPalette();
      return;
    }
    if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
    if (!usePanels.getState().singleKeys || takesKeys(event.target, event.key)) return;
    const key =
      event.key === 'F10' && event.shiftKey
        ? 'ContextMenu'
        : event.key.length === 1
          ? event.key.toLowerCase()
          : event.key;
    const binding = keyBindings.find((row) => row.keys.includes(key));
    if (binding?.press(key, event.shiftKey)) event.preventDefault();
  };
  void firstPicture.then(fetchActions);
  document.addEventListener('keydown', onKeyDown);
  return () => document.removeEventListener('keydown', onKeyDown);
}

/** Does the focused element need this key itself? */
function takesKeys(target: EventTarget | null, key: string): boolean {
  if (document.querySelector('dialog[open], [role="menu"], [data-overlay]')) return true;
  if (!(target instanceof HTMLElement)) return false;
  if (target.closest('input:not([type=range]):not([type=checkbox]), textarea, select, [contenteditable="true"]'))
    return true;
  if (key === ' ' || key === 'Enter')
    return target.closest('button, a, summary, input, [role="treeitem"], [role="option"]') !== null;
  if (key.startsWith('Arrow')) {
    return (
      target.closest(
        'input, [role="tablist"], [role="tree"], [role="grid"], [role="listbox"], [role="separator"], [data-own-arrows]',
      ) !== null || isScrollable(target)
    );
  }
  return false;
}

function isScrollable(element: HTMLElement): boolean {
  return element.scrollHeight > element.clientHeight + 1 && element.tabIndex === 0;
}

/** The machine before or after the one that is selected (or that the selected task is on), around the end. */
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

/** The host a selected thing is on. */
export function hostOfRef(snapshot: Snapshot, ref: ObjectRef): string | null {
  const { kind, id } = splitRef(ref);
  if (kind === 'machine') return id;
  if (kind === 'task') return taskWithId(snapshot, id)?.machine ?? null;
  if (kind === 'container') return containerWithId(snapshot, id)?.machine.name ?? null;
  if (kind === 'node') return snapshot.nodes.find((node) => node.id === id)?.machine ?? null;
  return null;
}

/** For a selection made elsewhere than on the stage, whose outline opens the menu at the thing itself. */
function openMenuOfSelection(): boolean {
  const { selection, openMenu } = useWorld.getState();
  const box = document.getElementById('stage')?.getBoundingClientRect();
  if (!selection || !box) return false;
  openMenu(selection, box.left + box.width / 3, box.top + box.height / 3);
  return true;
}

/** Opens the terminal if it is folded, of the selected machine if one is selected, and puts the focus into it. */
export function focusTerminal(): void {
  const { snapshot, selection } = useWorld.getState();
  const panels = usePanels.getState();
  const host = snapshot && selection ? hostOfRef(snapshot, selection) : null;
  panels.set({
    terminalFolded: false,
    terminalInUse: true,
    sheet: 'terminal',
    sheetUp: true,
    ...(host ? { terminalHost: host } : {}),
  });
  document.dispatchEvent(new CustomEvent('swarmscope:focus-terminal'));
}
