/** Finds the user's edits to a scenario's files, of which every host has its own copy. */
import type { RecordedInput } from '../../sandbox/simulation/recording.ts';
import type { MemoryFilesData } from '../../shell/os/memory-files.ts';
import { HOME } from '../../shell/shell.ts';

/** Where several hosts have changed a file, the latest change wins. */
export function editedFiles(
  original: Readonly<Record<string, string>>,
  disks: Readonly<Record<string, MemoryFilesData>>,
): Record<string, string> {
  return Object.fromEntries(
    Object.entries(original).flatMap(([path, text]) =>
      Object.values(disks)
        .flatMap(({ files }) => files[`${HOME}/${path}`] ?? [])
        .filter((copy) => copy.text !== text)
        .sort((a, b) => a.modifiedMs - b.modifiedMs)
        .map((copy) => [path, copy.text]),
    ),
  );
}

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const isStackFile = (text: string): boolean => /^services:/m.test(text);

/**
 * Lists the edited files that no successful `docker stack deploy` on their host has read since. A deployment reads the
 * stack files that it names, and is assumed to read the files around them, such as those of configs.
 */
export function undeployedEdits(
  original: Readonly<Record<string, string>>,
  disks: Readonly<Record<string, MemoryFilesData>>,
  inputs: readonly RecordedInput[],
  epochMs: number,
): string[] {
  const deployments = inputs.flatMap((input) => {
    if (input.kind !== 'report' || input.report.is !== 'deployed' || !input.report.file) return [];
    return { host: input.host, atMs: epochMs + input.at / 1000, names: input.report.file.paths.map(fileName) };
  });
  return Object.entries(editedFiles(original, disks)).flatMap(([path, text]) => {
    // `-` is standard input, as in `docker compose config | docker stack deploy -c -`.
    const readBy = ['-', ...(isStackFile(text) ? [path] : Object.keys(original)).map(fileName)];
    const isDeployed = deployments.some(({ host, atMs, names }) => {
      const copy = disks[host]?.files[`${HOME}/${path}`];
      return copy?.text === text && copy.modifiedMs < atMs && names.some((name) => readBy.includes(name));
    });
    return isDeployed ? [] : path;
  });
}
