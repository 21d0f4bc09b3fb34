/** Stores the open lab sheet (a Markdown tutorial with runnable commands), with its corrections and results. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { splitCommands } from '../../../course/sheets/commands.ts';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import type { Sheet, SheetDocument, SheetPart } from '../../../course/sheets/sheet.ts';
import type { PartVerdict } from '../../../protocol/sheet-trial.ts';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { saveActivityDetails, useActivity } from '../../state/activity/activity.ts';
import { addPublishedSource } from '../../state/published-texts.ts';
import { noteUserWork } from '../../state/stored-work.ts';
import { type PartEvent, type PartResult, type PartRun, reducePart } from './part-state.ts';
import type { SavedSheet } from './saved-sheet.ts';

/** A sheet in its saved form, and parsed into blocks and runnable parts. */
export interface ParsedSheet {
  saved: SavedSheet;
  sheet: Sheet;
}

export interface SheetState {
  open: ParsedSheet | null;
  /** The block or part to which the panel should scroll. */
  goal: { block: number } | { part: string; hasFailed?: true } | null;
  /** The result, the current run and the trial verdict of each part, by its id. `changePart` updates them. */
  ends: Readonly<Record<string, PartResult | undefined>>;
  runs: Readonly<Record<string, PartRun | undefined>>;
  verdicts: Readonly<Record<string, PartVerdict | undefined>>;
  /** The web hosts from which the user has allowed images to load. */
  imageHosts: readonly string[];
  /** The files that are offered in the dialog for hosts and files. Null while it is closed. */
  offeredFiles: readonly ChosenFile[] | null;
}

const NO_SHEET: SheetState = {
  open: null,
  goal: null,
  ends: {},
  runs: {},
  verdicts: {},
  imageHosts: [],
  offeredFiles: null,
};

export const useSheet = create<SheetState>()(() => NO_SHEET);

// The files of a fetched sheet are its author's. Those of a dropped folder may be the user's own.
addPublishedSource(() => {
  const { document, address } = useSheet.getState().open?.saved ?? {};
  return [document?.source, document?.pages, address ? document?.folder : null];
});

export const sheetTitle = ({ title }: Sheet): string => title || t`Lab sheet`;

export const savedDetails = ({ open, ends }: SheetState): { sheet?: SavedSheet; sheetEnds: SheetState['ends'] } => ({
  sheet: open?.saved,
  sheetEnds: ends,
});

export const loadSheet = (open: ParsedSheet, ends: SheetState['ends']): void =>
  useSheet.setState({ ...NO_SHEET, open, ends });
export const unloadSheet = (): void => useSheet.setState(NO_SHEET);

/** Takes a newer version of the open sheet. Runs and verdicts hold only for the text that they were made with. */
export function reviseSheet(open: ParsedSheet, ends: SheetState['ends'], isChanged: boolean): void {
  useSheet.setState({ open, ends, ...(isChanged && { runs: {}, verdicts: {} }) });
}

/** Replaces the open sheet by one with a further page. The verdicts are cleared, because they do not cover it. */
export const extendSheet = (open: ParsedSheet, ends: SheetState['ends']): void =>
  useSheet.setState({ open, ends, verdicts: {} });
export const forgetVerdicts = (): void => useSheet.setState({ verdicts: {} });

/** Asks the panel to scroll to a block. The panel then calls this with null. */
export const revealBlock = (scrollTarget: SheetState['goal']): void => useSheet.setState({ goal: scrollTarget });
export const offerFiles = (offeredFiles: SheetState['offeredFiles']): void => useSheet.setState({ offeredFiles });

export function allowImagesFrom(host: string): void {
  useSheet.setState(({ imageHosts }) => ({ imageHosts: [...imageHosts, host] }));
}

function changeDocument(change: (document: SheetDocument) => Partial<SheetDocument>): void {
  const { open } = useSheet.getState();
  if (!open) return;
  const changed = change(open.saved.document);
  const document = { ...open.saved.document, ...changed };
  const sheet = changed.corrections ? readSheet(document) : open.sheet;
  useSheet.setState({ open: { saved: { ...open.saved, document }, sheet } });
  noteUserWork();
}

/** Applies the user's correction to a part. Null restores the sheet's own text. */
export function correctPart(id: string, change: SheetDocument['corrections'][string] | null): void {
  const partNow = (): SheetPart | undefined => useSheet.getState().open?.sheet.parts.find((part) => part.id === id);
  const [old, end] = [partNow(), useSheet.getState().ends[id]];
  changeDocument(({ corrections: { [id]: before, ...others } }) => ({
    corrections: change ? { ...others, [id]: { ...before, ...change } } : others,
  }));
  const completedCommands = (part?: SheetPart): string =>
    JSON.stringify([part?.host, splitCommands(part?.text ?? '').slice(0, end?.next)]);
  changePart(id, { is: 'corrected', keepsProgress: completedCommands(old) === completedCommands(partNow()) });
}

/** Adds files to the sheet's folder. The folder keeps its name unless another is given. */
export function addFiles(files: Readonly<Record<string, string>>, name?: string): void {
  changeDocument(({ folder }) => ({
    folder: { name: name ?? folder?.name ?? '', files: { ...folder?.files, ...files } },
  }));
}

/** Sets the user's value for a placeholder. With an empty one, the value is taken from the swarm again. */
export function setPlaceholderValue(key: string, value: string): void {
  changeDocument(({ values: { [key]: _, ...others } }) => ({ values: value ? { ...others, [key]: value } : others }));
}

export function changePart(id: string, event: PartEvent): void {
  const { ends, runs, verdicts } = useSheet.getState();
  const { end, run, verdict } = reducePart({ end: ends[id], run: runs[id], verdict: verdicts[id] }, event);
  const put = <Row>(rows: Readonly<Record<string, Row>>, row: Row): typeof rows =>
    rows[id] === row ? rows : { ...rows, [id]: row };
  if (end !== ends[id] || run !== runs[id] || verdict !== verdicts[id])
    useSheet.setState({ ends: put(ends, end), runs: put(runs, run), verdicts: put(verdicts, verdict) });
}

useSheet.subscribe((state, before) => {
  const { activity, phase } = useActivity.getState();
  const isChanged = state.open !== before.open || state.ends !== before.ends;
  if (isChanged && state.open && activity.kind === 'sheet' && phase === 'ready')
    saveActivityDetails(savedDetails(state));
});
