/** All that a prompt needs, as one module: the worker loads it after the first picture is on its way. */
import { fetchEditors } from '../cli/editor/lazy-editors.ts';
import { fetchTools as fetchShellTools } from '../shell/tools/lazy-tools.ts';

export { Buttons } from './buttons.ts';
export { CommandRunner } from './command-runner.ts';
export { makeFit } from './make-fit.ts';
export { previewCommand } from './preview.ts';
export { TerminalSessions } from './terminal-sessions.ts';

/** Loads the shell's tools and the editors ahead of their first use. */
export async function fetchTools(): Promise<void> {
  await Promise.all([fetchShellTools(), fetchEditors()]);
}
