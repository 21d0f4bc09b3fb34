/** Says why Docker refuses a stack: in Docker's words, with the file and line, and with a hint where one helps. */
import { t } from '@lingui/core/macro';
import { findSlip } from '../../cli/compose/slips.ts';
import { SourcePositions } from '../../cli/compose/source-positions.ts';
import { slipText } from '../../diagnosis/words/mismatches/slip-text.ts';
import { CallError } from '../../protocol/call-error.ts';
import { notesOnUnread, type Project } from './project.ts';
import { syntaxHints } from './syntax-hints.ts';

/** `find` returns the line in the file. Without it, the line is found from the message. */
export function refusal(
  project: Project,
  file: string,
  message: string,
  find: (positions: SourcePositions) => number = (positions) => positions.ofMessage(message),
): CallError {
  const { files, stackFiles, offset } = project;
  const isPasted = offset !== undefined && file === stackFiles[0];
  const before = isPasted ? offset : 0;
  const text = files.get(file)!;
  const positions = new SourcePositions(text);
  const isSyntax = message.startsWith('yaml:');
  const named = /\bline (\d+)/.exec(message)?.[1];
  const slip = findSlip(text.split(/\r?\n/));
  const line = before + (slip?.line ?? (isSyntax ? positions.inText(Number(named ?? 1)) : find(positions)));
  const words = isSyntax ? message.replace(/\bline (\d+)/g, (_, at) => `line ${Number(at) + before}`) : message;
  const hints = [
    ...syntaxHints(text, before),
    slip ? slipText(slip.is, line).join(' ') : hintFor(message),
    ...notesOnUnread(project),
  ];
  const reason = [words, ...hints].filter((part) => part !== '').join('\n');
  if (!isPasted) return new CallError(`${file}:${line}: ${reason}`);
  if (isSyntax) return new CallError(t`Docker cannot deploy this Compose file: ${reason}`);
  return new CallError(t`Docker cannot deploy this Compose file: line ${line}: ${reason}`);
}

/** Blames the last file that defines the object, because its values win. `path` is as in `['services', 'web', 'image']`. */
export function refusalAt(project: Project, path: readonly string[], message: string): CallError {
  const defines = (file: string, length: number): boolean => {
    const positions = new SourcePositions(project.files.get(file)!);
    return positions.ofPath(path.slice(0, length)) !== positions.ofPath(path.slice(0, length - 1));
  };
  const { stackFiles } = project;
  const file =
    stackFiles.findLast((one) => defines(one, path.length)) ??
    stackFiles.find((one) => defines(one, 2)) ??
    stackFiles[0]!;
  return refusal(project, file, message, (positions) => positions.ofWords(message, path));
}

/** The commonest differences between a file for `docker compose` and a stack file. */
function hintFor(message: string): string {
  if (/depends_on must be a list/.test(message))
    return t`A swarm does not wait for dependencies. Write depends_on as a list of names, without conditions.`;
  if (/^\(root\) Additional property name /.test(message))
    return t`A stack gets its name from the command line. Remove the line with "name:".`;
  if (/no image specified/.test(message))
    return t`A swarm does not build images. Give the service an "image:" that is in a registry.`;
  if (/Additional property (cpus|mem_\w+|pids_limit) /.test(message)) return t`Set limits under deploy.resources.`;
  if (/Additional property x-/.test(message))
    return t`A key that begins with "x-" belongs in a service or at the top level, and needs version 3.7 or later.`;
  if (/Additional property .* is not allowed/.test(message))
    return t`Stack files have no such key. Check its spelling and indentation, or remove it if only docker compose knows it.`;
  if (/^unsupported Compose file version|^version mismatched/.test(message))
    return t`Stack files have version 3. Remove the lines with "version:".`;
  if (/cannot be used with services/.test(message)) return t`Services need a network with "driver: overlay".`;
  return '';
}
