/** Lets a test depend on a program of the machine, and be skipped with its reason where that is missing. */
import { spawnSync } from 'node:child_process';
import type { TestContext } from 'vitest';

/** Returns true if a program is installed, and its answer to `--version` matches. */
export function hasProgram(name: string, version: RegExp = /./): boolean {
  const { status, stdout } = spawnSync(name, ['--version'], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  return status === 0 && version.test(stdout);
}

/** `npm test` ends with a list of these reasons. It reads them from `meta`, because Vitest's report omits the note of a skip. */
export function skipUnless({ task, skip }: Pick<TestContext, 'task' | 'skip'>, isMet: boolean, reason: string): void {
  if (isMet) return;
  Object.assign(task.meta, { skipped: reason });
  skip(reason);
}
