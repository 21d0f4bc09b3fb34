/**
 * The format of an autosave entry, which survives a reload, a crash or a closed tab. Batches hold the scenario and the
 * inputs in order, and a head holds the position and the page's view. Replaying them restores the simulation. Stored
 * data is validated like a file from outside.
 */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import { type AutosaveSummary, type SavedView, studentOf, type WorkTimes } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { SAVED_VIEW_KEY } from '../../protocol/saved-view-key.ts';
import type { Start } from '../../protocol/start.ts';
import type { UserAction } from '../../protocol/undo.ts';
import type { ActionLog } from '../../sandbox/history/action-log.ts';
import { positionSchema } from '../../sandbox/replay/saved-actions.ts';
import { readSavedFiles } from '../../sandbox/saved/read-saved-files.ts';
import { withBookmarks } from '../../sandbox/saved/saved-bookmarks.ts';
import type { SavedFiles } from '../../sandbox/saved/saved-files.ts';
import { InvalidSessionError, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { readSessionFile } from '../../sandbox/saved/session-file.ts';
import { actionSchema } from '../../sandbox/saved/session-schema.ts';
import type { Position, RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { SavedShell } from '../../shell/saved-shell.ts';

/** The position of a saved run, and everything else that is not an input. */
export interface AutosaveHead extends Pick<SavedSession, 'earlier' | 'outcome' | 'branches' | 'branch'>, WorkTimes {
  id: string;
  /** Differs with every write. Earlier releases did not store it. */
  revision?: string;
  /** The saved format. Only format 2 has an outcome and branches. */
  form: 1 | 2;
  title: string;
  /** The time of the live end. */
  at: Micros;
  executed: number;
  inputs: number;
  hash: string;
  /** The earlier time that was shown, or null for the live end. */
  shown: Micros | null;
  /** The exact position of that time. Earlier releases did not store it, nor the next two. */
  playhead?: Position;
  /** By branch, in order of their ids. */
  actions?: readonly ActionLog[];
  otherSide?: SavedSide;
  playing: boolean;
  speed: number;
  shells: SavedShells;
  view: SavedView;
  /** Unix time in milliseconds. */
  savedAt: number;
  /** Why the last attempt to open it failed. */
  aside?: string | undefined;
}

/** The second cluster of a comparison, up to its live end. */
export interface SavedSide {
  session: SavedSession;
  shells: SavedShells;
  actions: readonly ActionLog[];
}

/** The saved state of the hosts' shells. */
export interface SavedShells {
  files: SavedFiles;
  /** The tail of each terminal's output. */
  screens: Record<string, string>;
  /** Only an autosave has them, because variables can hold private values. */
  states?: Record<string, SavedShell>;
  /** The lines that the Up arrow recalls. Only an autosave has them, for the same reason. */
  history?: readonly string[];
}

/**
 * A batch's inputs replace everything from index `from` on, so an input in the past truncates the rest. Batch 0 holds
 * the scenario, and a later batch may replace it.
 */
export interface AutosaveBatch {
  id: string;
  number: number;
  start?: Start;
  from: number;
  inputs: RecordedInput[];
}

export interface StoredEntry {
  head: AutosaveHead;
  batches: readonly AutosaveBatch[];
}

const statesSchema = v.record(
  v.string(),
  v.object({ cwd: v.string(), variables: v.array(v.tuple([v.string(), v.string(), v.boolean()])) }),
);
const screenEntry = v.tuple([v.string(), v.string()]);

/** The inputs that the batches add up to. */
export function joinBatches(batches: readonly AutosaveBatch[]): RecordedInput[] {
  const inputs: RecordedInput[] = [];
  for (const { from, inputs: more } of batches) {
    inputs.length = Math.min(inputs.length, from);
    for (const input of more) inputs.push(input);
  }
  return inputs;
}

/** Builds the session to replay. Throws `InvalidSessionError` if the entry is damaged. */
export function sessionOf(head: AutosaveHead, batches: readonly AutosaveBatch[]): SavedSession {
  const inputs = joinBatches(batches);
  if (head.form !== 1 && head.form !== 2)
    throw new InvalidSessionError(t`It was saved by a newer version of Swarmscope.`);
  if (inputs.length < head.inputs) throw new InvalidSessionError(t`Some of its inputs are missing.`);
  const { at, executed, hash, view, earlier, outcome, branches, branch } = head;
  return readSessionFile(
    JSON.stringify({
      swarmscope: head.form,
      start: batches.findLast(({ start }) => start !== undefined)?.start,
      inputs: inputs.slice(0, head.inputs),
      at,
      executed,
      hash,
      earlier,
      outcome,
      branches,
      branch,
      ...(typeof view?.[SAVED_VIEW_KEY] === 'string' && { [SAVED_VIEW_KEY]: view[SAVED_VIEW_KEY] }),
    }),
  );
}

/**
 * Returns the length of the common prefix. It compares by identity, because a branch shares its parent's input objects.
 */
export function commonInputs(before: readonly RecordedInput[], now: readonly RecordedInput[]): number {
  // Inputs are only appended, unless the user has switched branches.
  const shorter = Math.min(before.length, now.length);
  if (shorter === 0 || before[shorter - 1] === now[shorter - 1]) return shorter;
  let common = 0;
  while (before[common] === now[common]) common++;
  return common;
}

/** Reads stored files and screens, and skips damaged entries. */
export function readSavedShells(value: unknown): SavedShells {
  const { files, screens, states, history } = fieldsOf(value);
  const valid = Object.entries(fieldsOf(screens)).filter((entry) => v.is(screenEntry, entry));
  return {
    files: readSavedFiles(files),
    screens: Object.fromEntries(valid),
    ...(v.is(statesSchema, states) && { states }),
    ...(v.is(v.array(v.string()), history) && { history }),
  };
}

/** Returns the earlier moment that was shown, or null for the live end. */
export function readPlayhead({ shown, playhead }: AutosaveHead): Position | Pick<Position, 'at'> | null {
  if (v.is(positionSchema, playhead)) return playhead;
  return typeof shown === 'number' ? { at: shown } : null;
}

/** Throws `InvalidSessionError`. */
export function restoreEntry({ head: stored, batches }: StoredEntry): { session: SavedSession; head: AutosaveHead } {
  const head = { ...stored, shells: readSavedShells(stored.shells) };
  const marks = head.view?.marks;
  const session = withBookmarks(sessionOf(head, batches), Array.isArray(marks) ? marks : [], head.branch ?? 1, {
    keepsUndone: true,
  });
  return { session: { ...session, files: head.shells.files }, head };
}

/** Returns an entry without what was typed, printed or set in its terminals, which must stay in this browser. */
export function withoutTerminals({ head, batches }: StoredEntry): StoredEntry {
  const filesOnly = <Side extends { shells: SavedShells }>(side: Side): Side => ({
    ...side,
    shells: { files: side.shells?.files, screens: {} },
  });
  return { head: { ...filesOnly(head), ...(head.otherSide && { otherSide: filesOnly(head.otherSide) }) }, batches };
}

export function summaryOf(head: AutosaveHead): Omit<AutosaveSummary, 'elsewhere' | 'isUnsaved'> {
  const { id, title, at, savedAt, changedAt, actedAt, aside, view, actions, branch = 1 } = head;
  const { action } = fieldsOf([fieldsOf(actions?.[branch - 1]).done].flat().at(-1));
  return {
    changedAt,
    actedAt,
    id,
    title: String(title),
    at: Number(at),
    savedAt: Number(savedAt),
    view: fieldsOf(view),
    lastAction: v.is(actionSchema, action) ? (action as UserAction) : null,
    aside: aside ?? null,
    student: studentOf(view),
  };
}
