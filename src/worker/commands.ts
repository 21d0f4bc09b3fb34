/** All that a prompt needs, as one module: the worker loads it after the first picture is on its way. */
export { fetchTools } from '../shell/tools/tool-names.ts';
export { Buttons } from './buttons.ts';
export { CommandRunner } from './command-runner.ts';
export { makeFit } from './make-fit.ts';
export { previewCommand } from './preview.ts';
export { TerminalSessions } from './terminal-sessions.ts';
