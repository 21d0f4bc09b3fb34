/** Writes the remedies of a report as one exact diff. The report's own diffs are masked, because it may go to a log. */
import { writeFileSync } from 'node:fs';
import { applyPatch, createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';
import { parseDocument } from 'yaml';
import type { Fix, Problem } from '../../protocol/failure-test.ts';
import { MASKED } from '../../stacks/edit/hunks.ts';
import { InputError } from '../library/read-stack-files.ts';

type Files = Readonly<Record<string, string>>;

/** `pathOf` leads from a key of `files` to the user's disk. */
export function writePatch(
  target: string,
  problems: readonly Problem[],
  files: Files,
  pathOf: (key: string) => string,
): void {
  let changed = files;
  for (const { id, fix } of problems) {
    const next = fix && withFix(changed, fix);
    if (next) changed = next;
    else if (fix)
      console.error(`${target} lacks the remedy for ${id}, which overlaps another. Apply it, and check again.`);
  }
  const patches = Object.keys(changed).flatMap((key) => {
    const [path, before, after] = [pathOf(key), files[key]!, changed[key]!];
    const options = { context: 3, headerOptions: FILE_HEADERS_ONLY };
    return before === after ? [] : createTwoFilesPatch(path, path, before, after, undefined, undefined, options);
  });
  try {
    writeFileSync(target, patches.join(''));
  } catch (error) {
    throw new InputError(`--patch: ${(error as Error).message}`);
  }
}

/** Each remedy was made for the original files. Returns null if it does not fit those that others have changed. */
function withFix(files: Files, { changes }: Fix): Files | null {
  const compareLine = (_: number, line: string, sign: string, wanted: string): boolean =>
    line === wanted || (sign === ' ' && wanted === MASKED);
  const changed = { ...files };
  for (const { file, diff } of changes) {
    const text = applyPatch(changed[file]!, `${diff}\n`, { compareLine, autoConvertLineEndings: false });
    const errorsIn = (yaml: string): number => parseDocument(yaml).errors.length;
    if (text === false || errorsIn(text) > errorsIn(changed[file]!)) return null;
    changed[file] = text;
  }
  return changed;
}
