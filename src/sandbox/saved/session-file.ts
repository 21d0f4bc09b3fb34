/**
 * Reads a session file. The text is untrusted: anything unexpected is rejected with a message for the user.
 * This file imports valibot, so the worker loads it lazily.
 */

import { t } from '@lingui/core/macro';
import * as v from 'valibot';
import type { Micros } from '../../protocol/events.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import { migrateSession } from './migrate-session.ts';
import { InvalidSessionError, type SavedSession } from './saved-session.ts';
import { branchSchema, inputSchema, sessionSchema } from './session-schema.ts';

/** Throws `InvalidSessionError`. */
export function readSessionFile(text: string): SavedSession {
  return validateSession(parseSessionJson(text));
}

/** Throws `InvalidSessionError` if the text is not JSON. */
export function parseSessionJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new InvalidSessionError(t`This is not a saved cluster: it cannot be read as JSON.`);
  }
}

/** Returns a valid session in today's shape. Otherwise throws `InvalidSessionError` with the files to rescue. */
export function validateSession(value: unknown): SavedSession {
  try {
    checkFormat(value);
    const session = migrateSession(value);
    checkSession(session);
    return session as SavedSession;
  } catch (error) {
    if (error instanceof InvalidSessionError) error.files = fieldsOf(value).files;
    throw error;
  }
}

function checkFormat(value: unknown): void {
  const format = fieldsOf(value).swarmscope;
  if (format === undefined) throw new InvalidSessionError(t`This is not a cluster saved by Swarmscope.`);
  if (format !== 1 && format !== 2)
    throw new InvalidSessionError(
      t`This saved cluster was made by another version of Swarmscope, in a format that this version does not know.`,
    );
}

function checkSession(value: unknown): void {
  if (!v.is(sessionSchema, value)) throw incomplete();
  const { inputs, at, branches, branch } = value;
  checkInputs(inputs, at);
  if (branches === undefined && branch === undefined) return;
  if (branches === undefined || branch === undefined || branch > branches.length) throw incomplete();
  checkBranches(branches, inputs);
}

function incomplete(): InvalidSessionError {
  return new InvalidSessionError(t`This saved cluster is incomplete: parts of it are missing.`);
}

function checkInputs(inputs: readonly unknown[], end: Micros): void {
  let before = 0;
  for (const input of inputs) {
    if (!v.is(inputSchema, input) || input.at < before || input.at > end)
      throw new InvalidSessionError(t`This saved cluster is broken: one of its inputs is invalid.`);
    before = input.at;
  }
}

/** Branches are numbered from 1, and each but the first forks from an earlier one at a position that both have. */
function checkBranches(branches: readonly unknown[], inputs: readonly unknown[]): void {
  const lengths: number[] = [];
  for (const branch of branches) {
    if (!v.is(branchSchema, branch) || branch.id !== lengths.length + 1 || branch.shared > inputs.length)
      throw incomplete();
    const all = [...inputs.slice(0, branch.shared), ...branch.inputs];
    checkInputs(all, branch.at);
    const { from } = branch;
    const isValidFork =
      from === null
        ? lengths.length === 0
        : from.at <= branch.at && from.inputs <= Math.min(all.length, lengths[from.branch - 1] ?? -1);
    if (!isValidFork) throw incomplete();
    lengths.push(all.length);
  }
}
