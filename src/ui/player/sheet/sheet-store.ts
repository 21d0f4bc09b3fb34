/** The lab sheet that is open, with the user's corrections and progress. The activity saves it with its cluster. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { commandsOf } from '../../../course/sheets/commands.ts';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import type { Part, Sheet, SheetDocument } from '../../../course/sheets/sheet.ts';
import type { Lack, PartVerdict } from '../../../protocol/sheet-trial.ts';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import type { SavedSheet } from './saved-sheet.ts';

export interface PartEnd {
  /** With code in backticks. Empty unless a command has failed. */
  failure: string;
  /** The index of the command at which Run continues. Absent once the part has reached its end. */
  next?: number | undefined;
  /** The missing thing that made the command fail, and the directory in which it ran. */
  lack?: Lack | undefined;
  directory?: string;
  /** A remark of the simulator on a command that worked. */
  note?: string;
  /** The user has skipped one of its commands. */
  isSkipped?: true;
  /** It is not known how one of its commands has ended. */
  isUnsure?: true;
  /** The ids of the services and containers that it has created or changed, and no later command has. */
  deployed?: readonly string[];
  /** Why one of them did not start, when that was last seen. It stands once that one is gone or has been changed. */
  trouble?: { id: string; reason: string } | undefined;
  /** That of `UndoState`, so that Undo takes the mark back too. */
  serial: number;
}

export type PartRun =
  | { is: 'running' }
  /** The terminal is still running `command`. `next` counts the part's commands that have ended. */
  | { is: 'blocked'; command: string; next: number }
  /** Saving would replace a text that is not the sheet's. */
  | { is: 'overwriting' }
  | { is: 'asking'; key: string; next: number };

export interface Open {
  saved: SavedSheet;
  sheet: Sheet;
}

export interface SheetState {
  open: Open | null;
  /** What the panel is to scroll to. */
  goal: { block: number } | { part: string; hasFailed?: true } | null;
  /** These are by the id of their part. */
  ends: Readonly<Record<string, PartEnd | undefined>>;
  runs: Readonly<Record<string, PartRun | undefined>>;
  verdicts: Readonly<Record<string, PartVerdict | undefined>>;
  /** The hosts whose pictures the user has asked for. */
  pictureHosts: readonly string[];
  /** The files that are offered in the dialog for hosts and files. Null while it is closed. */
  offeredFiles: readonly ChosenFile[] | null;
}

export const NO_SHEET = {
  open: null,
  goal: null,
  ends: {},
  runs: {},
  verdicts: {},
  pictureHosts: [],
  offeredFiles: null,
} as const;

export const useSheet = create<SheetState>()(() => NO_SHEET);

export const titleOf = ({ title }: Sheet): string => title || t`Lab sheet`;

export const savedDetails = ({ open, ends }: SheetState): { sheet?: SavedSheet; sheetEnds: SheetState['ends'] } => ({
  sheet: open?.saved,
  sheetEnds: ends,
});

function changeDocument(change: (document: SheetDocument) => Partial<SheetDocument>): void {
  const { open } = useSheet.getState();
  if (!open) return;
  const changed = change(open.saved.document);
  const document = { ...open.saved.document, ...changed };
  const sheet = changed.corrections ? readSheet(document) : open.sheet;
  useSheet.setState({ open: { saved: { ...open.saved, document }, sheet } });
  noteUserWork();
}

/** With null, the part is again what the sheet says. */
export function correctPart(id: string, change: SheetDocument['corrections'][string] | null): void {
  const partNow = (): Part | undefined => useSheet.getState().open?.sheet.parts.find((part) => part.id === id);
  const [old, end] = [partNow(), useSheet.getState().ends[id]];
  changeDocument(({ corrections: { [id]: before, ...others } }) => ({
    corrections: change ? { ...others, [id]: { ...before, ...change } } : others,
  }));
  for (const table of ['ends', 'runs', 'verdicts'] as const) notePart(table, id, undefined);
  // The commands that have run need not run again, unless they have changed.
  const done = (part?: Part): string => JSON.stringify([part?.host, commandsOf(part?.text ?? '').slice(0, end?.next)]);
  if (end?.next && done(old) === done(partNow()))
    notePart('ends', id, { failure: '', serial: end.serial, next: end.next, deployed: end.deployed ?? [] });
}

/** Adds files to the sheet's folder. The folder keeps its name unless another is given. */
export function addFiles(files: Readonly<Record<string, string>>, name?: string): void {
  changeDocument(({ folder }) => ({
    folder: { name: name ?? folder?.name ?? '', files: { ...folder?.files, ...files } },
  }));
}

/** An empty value returns to the swarm's. */
export function setValue(key: string, value: string): void {
  changeDocument(({ values: { [key]: _, ...others } }) => ({ values: value ? { ...others, [key]: value } : others }));
}

export function notePart<Table extends 'ends' | 'runs' | 'verdicts'>(
  table: Table,
  id: string,
  row: SheetState[Table][string],
): void {
  useSheet.setState((state) => ({ [table]: { ...state[table], [id]: row } }));
}

/** Removes these services from the earlier parts, so that a later command's failure does not cost them their ticks. */
export function supersede(ids: readonly string[]): void {
  for (const [id, end] of Object.entries(useSheet.getState().ends))
    if (end?.deployed?.some((one) => ids.includes(one)))
      notePart('ends', id, { ...end, deployed: end.deployed.filter((one) => !ids.includes(one)) });
}

useSheet.subscribe((state, before) => {
  const { activity, phase } = useActivity.getState();
  const isChanged = state.open !== before.open || state.ends !== before.ends;
  if (isChanged && state.open && activity.kind === 'sheet' && phase === 'ready')
    useActivity.setState({ details: savedDetails(state) });
});
