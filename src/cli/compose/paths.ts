/** Paths in stack files. Source: Go `path/filepath` (`Join`, `Clean`). */
import { resolvePath } from '../../shell/os/paths.ts';

/** Resolves a path against a directory. An absolute path is returned unchanged. */
export function absolutePath(directory: string, path: string): string {
  return path.startsWith('/') ? path : resolvePath(directory, path);
}
