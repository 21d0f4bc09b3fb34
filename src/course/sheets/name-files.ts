/** Gives the files that a lab sheet shows their paths, from the commands around them, such as `vim app.yml`. */
import { editedFile, fileTypeOf, openedFile } from './file-shapes.ts';
import type { Segment } from './read-code.ts';

/** Turns a command into plain output without a Run button, because another button does its work. */
export function removeRunButton(segment: Segment): void {
  segment.kind = 'output';
  segment.command = '';
  segment.isReplaced = true;
}

/**
 * Sets the `path` of files in place. It is undefined while unknown, and empty for an excerpt that must not be saved.
 */
export function nameFiles(segments: readonly Segment[]): void {
  // The block after `vim FILE` or `cat FILE` is that file, unless `cat` only shows what was written earlier.
  const written = new Set<string>();
  for (const [index, segment] of segments.entries()) {
    for (const [, path] of segment.command.matchAll(/(?:> ?|tee |-o )([\w~./-]+)/g)) written.add(path!);
    if (segment.path) written.add(segment.path).add(segment.path.replace(/^~\//, ''));
    const path = openedFile(segment.command);
    const next = segments[index + 1];
    if (!path || !next || next.kind === 'command' || next.path === '') continue;
    const type = fileTypeOf(next.text, '');
    // A block of no known type after opening a YAML or `/etc` file is a remark or a line to add, not the file.
    if (!type && /\.ya?ml$|^\/etc\//.test(path)) continue;
    const onlyReads = !editedFile(segment.command);
    if (type && (type.isExcerpt || !type.names.test(path))) continue;
    if (onlyReads && (!type || written.has(path))) continue;
    Object.assign(next, { kind: 'file', path, host: segment.host });
    removeRunButton(segment);
  }
  // An unnamed stack file gets the name that the next deploy uses. Other files get their usual name.
  let deployed: string | undefined;
  for (const segment of segments.toReversed()) {
    deployed = /(?:deploy.* (?:-c|--compose-file)|compose -f)[ =]([\w~./-]+\w)/.exec(segment.command)?.[1] ?? deployed;
    if (segment.kind !== 'file' || segment.path === '') continue;
    const usual = fileTypeOf(segment.text, '')?.defaultName;
    if (usual?.endsWith('.yml')) {
      segment.path ??= deployed;
      deployed = undefined;
    }
    segment.path ??= usual;
  }
  clearExcerptPaths(segments);
  // An editor command right after its file loses its button, because that file's Save button already writes it.
  for (const [index, segment] of segments.entries()) {
    const path = editedFile(segment.command);
    if (path && path === segments[index - 1]?.path) removeRunButton(segment);
  }
}

/** Clears the path of a block with under half the lines of its file so far. Saving it would destroy the rest. */
function clearExcerptPaths(segments: readonly Segment[]): void {
  const earlier = new Map<string, string[]>();
  for (const segment of segments) {
    if (segment.kind !== 'file' || !segment.path) continue;
    const lines = segment.text.split('\n');
    const isComplete = fileTypeOf(segment.text, '')?.defaultName !== undefined;
    if (!isComplete && lines.length * 2 < (earlier.get(segment.path)?.length ?? 0)) segment.path = '';
    else earlier.set(segment.path, lines);
  }
}
