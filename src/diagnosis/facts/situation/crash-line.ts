/** Finds the line of the user's files at which a Node.js program has crashed or thrown an error. */
import { mostRelevantLine } from '../../../lib/error-line.ts';

export interface CrashLine {
  file: string;
  line: number;
  message: string;
}

/** `log` is the end of a container's log. Node.js quotes the line at fault, so a line that has changed is not marked. */
export const crashError = (files: Readonly<Record<string, string>>, log: readonly string[]): CrashLine[] =>
  log.at(-1)?.startsWith('Node.js v') ? thrownError(files, log) : [];

/** `log` has one error with its stack trace. The program may have caught it. */
export function thrownError(files: Readonly<Record<string, string>>, log: readonly string[]): CrashLine[] {
  const places = log.flatMap((text, index) => {
    const [, path, line] = /^(?: +at (?:.* \()?)?(?:file:\/\/)?(\/.+?):(\d+)(?::\d+\)?(?: \{)?)?$/.exec(text) ?? [];
    if (!path || path.includes('/node_modules/')) return [];
    return { path, line: Number(line), index, quoted: text.startsWith(' ') ? undefined : log[index + 1] };
  });
  const place = places.findLast(({ quoted }) => quoted !== undefined) ?? places[0];
  if (!place) return [];
  const fits = (file: string): boolean => {
    const text = files[file]!.split(/\r?\n/)[place.line - 1];
    return text !== undefined && (place.quoted === undefined || text.trim().startsWith(place.quoted.trim()));
  };
  // `COPY` decides where a file is in the image, so the one with the most of its path is taken.
  const shared = (file: string): number => {
    const [own, theirs] = [file, place.path].map((path) => path.split('/').reverse());
    const differing = own!.findIndex((part, index) => part !== theirs![index]);
    return differing < 0 ? own!.length + 0.5 : differing;
  };
  const most = Math.max(1, ...Object.keys(files).map(shared));
  const rest = log.slice(place.quoted === undefined ? 0 : place.index + 3);
  const message = mostRelevantLine(rest);
  const candidates = Object.keys(files).filter((file) => shared(file) === most && fits(file));
  return candidates.length === 1 ? [{ file: candidates[0]!, line: place.line, message }] : [];
}
