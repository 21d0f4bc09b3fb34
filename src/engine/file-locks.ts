/**
 * Finds out whether a server on any host has locked a file.
 * Simplified: a lock ends with its container or its host's power. An NFS server would keep it until a lease expires.
 */
import type { Machine } from './machine.ts';
import { isUp } from './runtime/container.ts';
import type { FileNode } from './runtime/container-files.ts';

/** Containers that mount the same storage see the same `file` object. */
export function isLocked(machines: readonly Machine[], file: FileNode): boolean {
  return machines.some(
    ({ runtime, hardwareState }) =>
      hardwareState.power &&
      [...runtime.state.containers.values()].some((container) => {
        const path = isUp(container) ? runtime.library.lockOf(container) : undefined;
        return path !== undefined && runtime.filesOf(container).stat(path) === file;
      }),
  );
}
