/** Notes the files that a typed command has read while the editor had unsaved edits to them. */
import { create } from 'zustand';
import { onCommandRun } from './worker-client.ts';
import { type Draft, useWorkspace } from './workspace.ts';

export const useBypassedDrafts = create<{ files: readonly Omit<Draft, 'text'>[] }>()(() => ({ files: [] }));

/** The commands that read files, and the names of those that they read without being told. */
const READERS: readonly (readonly [command: RegExp, implied?: RegExp])[] = [
  [/\bdocker (stack (deploy|up|config)|(config|secret) create)\b/],
  [/\bdocker[ -]compose\b/, /^((docker-)?compose(\.override)?\.ya?ml|\.env)$/],
  [/\bdocker ((image|buildx) )?build\b/, /^Dockerfile$/],
];

export const fileNameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Compares only the names of files, because the line may change the directory. */
export function draftsReadBy(host: string, line: string, drafts: readonly Draft[]): Draft[] {
  const named = line.split(/[\s"'=,;&|<>]+/).map(fileNameOf);
  const reads = (name: string): boolean =>
    READERS.some(([command, implied]) => command.test(line) && (named.includes(name) || implied?.test(name)));
  return drafts.filter((draft) => draft.host === host && reads(fileNameOf(draft.path)));
}

export const dismissBypassedDrafts = (): void => useBypassedDrafts.setState({ files: [] });

/** Call it once. A file stays listed until the next command, or until it has no unsaved edits. */
export function watchBypassedDrafts(): void {
  const keep = (files: readonly Omit<Draft, 'text'>[]): void => useBypassedDrafts.setState({ files });
  onCommandRun((host, line) => keep(draftsReadBy(host, line, useWorkspace.getState().drafts)));
  useWorkspace.subscribe(({ drafts }) => {
    const { files } = useBypassedDrafts.getState();
    const unsaved = files.filter(({ host, path }) => drafts.some((one) => one.host === host && one.path === path));
    if (unsaved.length < files.length) keep(unsaved);
  });
}
