/**
 * What is kept of a tab's world so that a reload, a crash or a closed tab loses nothing: the start and every input as they came (batches,
 * one after the other), and a head that says how far the world had come and how the page looked at it. Played again it is the same world.
 * What is read back is trusted no more than a file from outside.
 */
import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import type { SavedView } from '../../../protocol/autosave.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Start } from '../../../protocol/start.ts';
import { fieldsOf } from '../../../protocol/untrusted.ts';
import type { RecordedInput } from '../../history/recording.ts';
import { readSavedFiles } from '../read-saved-files.ts';
import type { SavedFiles } from '../saved-files.ts';
import { InvalidSessionError, type SavedSession } from '../saved-session.ts';
import { readSessionFile } from '../session-file.ts';

/** How far a kept world had come, and all that is not in its inputs. */
export interface AutosaveHead extends Pick<SavedSession, 'outcome' | 'branches' | 'branch'> {
  id: string;
  /** The saved format. Only format 2 has an outcome and branches. */
  form: 1 | 2;
  title: string;
  /** Its newest moment. */
  at: Micros;
  executed: number;
  inputs: number;
  /** How many of the inputs are the user's work. Older versions did not store it. */
  userInputs?: number;
  hash: string;
  /** An earlier moment that was shown; null: the newest. */
  shown: Micros | null;
  playing: boolean;
  speed: number;
  shells: SavedShells;
  view: SavedView;
  /** Unix time in milliseconds. */
  savedAt: number;
  /** Why the last attempt to open it failed. */
  aside?: string;
}

/** What the hosts' shells leave behind. */
export interface SavedShells {
  files: SavedFiles;
  /** The end of what their terminals showed. */
  screens: Record<string, string>;
}

/** Number 0 has the start, and so does a batch that replaces it. Each has inputs, which go where `from` says: whoever acts at an earlier moment cuts off the rest. */
export interface AutosaveBatch {
  id: string;
  number: number;
  start?: Start;
  from: number;
  inputs: RecordedInput[];
}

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

/** The moment to be played again. Throws `BadSession` in words when it is not whole. */
export function sessionOf(head: AutosaveHead, batches: readonly AutosaveBatch[]): SavedSession {
  const inputs = joinBatches(batches);
  if (head.form !== 1 && head.form !== 2)
    throw new InvalidSessionError(t`It was saved by a newer version of Swarmscope.`);
  if (inputs.length < head.inputs) throw new InvalidSessionError(t`Some of its inputs are missing.`);
  const { at, executed, hash, view, outcome, branches, branch } = head;
  return readSessionFile(
    JSON.stringify({
      swarmscope: head.form,
      start: batches.findLast(({ start }) => start !== undefined)?.start,
      inputs: inputs.slice(0, head.inputs),
      at,
      executed,
      hash,
      outcome,
      branches,
      branch,
      ...(typeof view?.lens === 'string' && { lens: view.lens }),
    }),
  );
}

/** How many inputs two courses have in common: a branch begins with the very inputs of the one that it comes from. */
export function commonInputs(before: readonly RecordedInput[], now: readonly RecordedInput[]): number {
  // Inputs are only ever added, unless another course is shown.
  const shorter = Math.min(before.length, now.length);
  if (shorter === 0 || before[shorter - 1] === now[shorter - 1]) return shorter;
  let common = 0;
  while (before[common] === now[common]) common++;
  return common;
}

/** Reads stored files and screens, and skips damaged entries. */
export function readSavedShells(value: unknown): SavedShells {
  const { files, screens } = fieldsOf(value);
  const valid = Object.entries(fieldsOf(screens)).filter((entry) => v.is(screenEntry, entry));
  return { files: readSavedFiles(files), screens: Object.fromEntries(valid) };
}
