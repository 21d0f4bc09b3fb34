/**
 * Bundles everything that runs commands into one lazy chunk, which the first snapshot does not wait for.
 */
import { dockerCode } from '../cli/docker/docker.ts';
import { editorsCode } from '../cli/editor/lazy-editors.ts';
import { adminToolsCode } from '../sandbox/commands/admin-tools.ts';
import { toolsCode } from '../shell/tools/lazy-tools.ts';

export { CommandRunner } from '../sandbox/commands/command-runner.ts';
export { debugInfo } from '../sandbox/commands/debug-info.ts';
export { fileInside } from '../sandbox/commands/file-inside.ts';
export { makeFit } from '../sandbox/what-if/make-fit.ts';
export { previewCommand } from '../sandbox/what-if/preview.ts';
export { Buttons } from './terminals/buttons.ts';
export { TerminalRoutes } from './terminals/terminal-routes.ts';
export { TerminalSessions } from './terminals/terminal-sessions.ts';

/** Loads the remaining commands ahead of their first use. */
export async function fetchTools(): Promise<void> {
  await Promise.all([dockerCode, toolsCode, adminToolsCode, editorsCode].map((code) => code.fetch()));
}
