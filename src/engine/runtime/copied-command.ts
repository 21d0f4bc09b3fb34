/** Finds a container's command among the files that a build copied into its image. */
import type { Image } from './container.ts';

export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** Returns the folders in an environment's `PATH`. */
export function searchPath(env: readonly string[] = []): string[] {
  return (env.findLast((entry) => entry.startsWith('PATH='))?.slice('PATH='.length) ?? DEFAULT_PATH).split(':');
}

/**
 * Looks up `command` as runc does: a path from the working directory, a bare name in `PATH`.
 * Simplified: host files have no modes, so every copied file is executable.
 */
export function copiedCommand(
  image: Image,
  command: string,
): { path: string; isShellScript: boolean; isBash: boolean } | null {
  const search = searchPath(image.env);
  const folders = command.startsWith('/') ? [''] : command.includes('/') ? [image.workingDir ?? ''] : search;
  for (const folder of folders) {
    const path = `${folder}/${command}`.replace(/\/(\.?\/)+/g, '/');
    const text = image.files?.[path]?.text;
    if (typeof text === 'string')
      return {
        path,
        isShellScript: !text.startsWith('#!') || /^#!.*\b(ba|a|da)?sh\b/.test(text),
        isBash: /^#!.*\bbash\b/.test(text),
      };
  }
  return null;
}
