/** A mutant is the engine or the diagnosis with one deliberate bug. Mutants test the invariant checkers, which must catch each of them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FaultProfile } from '../simulation/options.ts';

/** A text replacement in one source file. */
export interface Edit {
  /** The path from the project's root. */
  file: string;
  /** Must occur exactly once. A space matches any run of whitespace, so reformatting the file does not break the edit. */
  find: string;
  replace: string;
}

export interface Mutant extends Edit {
  /** The bug, as a sentence. */
  name: string;
  /** Where a real system has had this bug. Absent if it is invented. */
  source?: string;
  /** Further edits, needed where the engine guards against the bug twice. */
  also?: readonly Edit[];
  /** The ids of the invariants that the bug can violate first. One of them must fire. */
  invariants: readonly string[];
  profile: FaultProfile;
  /** A seed that catches the mutant. It is only a shortcut: other seeds are tried if it stops working. */
  seed: number;
  /** Disables the durability checker, which would catch the bug before it does any harm. */
  ignoreDisks?: boolean;
  /** The bug is an endless loop, so the watchdog uses a short timeout. */
  hangs?: boolean;
}

/** Returns the mutated source of each file that the mutant changes, by path. */
export function mutatedSources(mutant: Mutant, root: string): Map<string, string> {
  const sources = new Map<string, string>();
  for (const edit of [mutant, ...(mutant.also ?? [])])
    sources.set(edit.file, applyEdit(sources.get(edit.file) ?? readFileSync(join(root, edit.file), 'utf8'), edit));
  return sources;
}

/** Throws unless the text to find occurs exactly once. */
export function applyEdit(code: string, { file, find, replace }: Edit): string {
  const pattern = find.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replaceAll(' ', '\\s+');
  const parts = code.split(new RegExp(pattern));
  if (parts.length !== 2) throw new Error(`${file} has ${parts.length - 1} matches for: ${find}`);
  return parts.join(replace);
}
