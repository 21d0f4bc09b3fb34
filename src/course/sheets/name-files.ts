/** Gives the files that a lab sheet shows their paths, from the commands around them, such as `vim app.yml`. */
import { editedFile, fileTypeOf, openedFile } from './file-shapes.ts';
import type { Stretch } from './read-code.ts';

/** Turns a command into plain output without a Run button, because another button does its work. */
export function onlyShow(stretch: Stretch): void {
  stretch.kind = 'output';
  stretch.command = '';
  stretch.isReplaced = true;
}

export function nameFiles(stretches: readonly Stretch[]): void {
  const written = new Set<string>();
  for (const [index, stretch] of stretches.entries()) {
    for (const [, path] of stretch.command.matchAll(/(?:> ?|tee |-o )([\w~./-]+)/g)) written.add(path!);
    if (stretch.path) written.add(stretch.path).add(stretch.path.replace(/^~\//, ''));
    const path = openedFile(stretch.command);
    const next = stretches[index + 1];
    if (!path || !next || next.kind === 'command' || next.path === '') continue;
    const type = fileTypeOf(next.text, '');
    // The next block is then a remark, or a line to add.
    if (!type && /\.ya?ml$|^\/etc\//.test(path)) continue;
    const onlyReads = !editedFile(stretch.command);
    if (type?.isExcerpt || (type && !type.names.test(path)) || (onlyReads && (!type || written.has(path)))) continue;
    Object.assign(next, { kind: 'file', path, host: stretch.host });
    onlyShow(stretch);
  }
  let deployed: string | undefined;
  for (const stretch of stretches.toReversed()) {
    deployed = /(?:deploy.* (?:-c|--compose-file)|compose -f)[ =]([\w~./-]+\w)/.exec(stretch.command)?.[1] ?? deployed;
    if (stretch.kind !== 'file' || stretch.path === '') continue;
    const usual = fileTypeOf(stretch.text, '')?.usual;
    if (usual?.endsWith('.yml')) {
      stretch.path ??= deployed;
      deployed = undefined;
    }
    stretch.path ??= usual;
  }
  unnameExcerpts(stretches);
  // The reader is to paste the file above, which Save has already written.
  for (const [index, stretch] of stretches.entries()) {
    const path = editedFile(stretch.command);
    if (path && path === stretches[index - 1]?.path) onlyShow(stretch);
  }
}

/** Clears the path of a block with under half the lines of its file so far. Saving it would destroy the rest. */
function unnameExcerpts(stretches: readonly Stretch[]): void {
  const earlier = new Map<string, string[]>();
  for (const stretch of stretches) {
    if (stretch.kind !== 'file' || !stretch.path) continue;
    const lines = stretch.text.split('\n');
    const isComplete = fileTypeOf(stretch.text, '')?.usual !== undefined;
    if (!isComplete && lines.length * 2 < (earlier.get(stretch.path)?.length ?? 0)) stretch.path = '';
    else earlier.set(stretch.path, lines);
  }
}
