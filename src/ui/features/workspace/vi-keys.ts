/** Adds vi's keys, and its commands to write and quit. */

import type { Extension } from '@codemirror/state';
import { type CodeMirror, Vim, vim } from '@replit/codemirror-vim';
import { type EditorActions, paneOf } from './panes.ts';

export const viKeys = (): Extension => vim({ status: true });

type Command = (actions: EditorActions, argument: string) => void;

const write: Command = (actions, argument) => void actions.save(fileNameIn(argument));

const quit: Command = (actions, argument) => {
  const force = argument.startsWith('!');
  if (!force && actions.isModified()) actions.showMessage('E37: No write since last change (add ! to override)');
  else actions.close({ force: true });
};

const writeAndQuit: Command = async (actions, argument) => {
  if (await actions.save(fileNameIn(argument))) actions.close({ force: true });
};

const exit: Command = async (actions, argument) => {
  if (!actions.isModified() || (await actions.save(fileNameIn(argument)))) actions.close({ force: true });
};

const commands: readonly (readonly [name: string, short: string, run: Command])[] = [
  ['write', 'w', write],
  ['quit', 'q', quit],
  ['qall', 'qa', quit],
  ['wq', 'wq', writeAndQuit],
  ['xit', 'x', exit],
  ['exit', 'exi', exit],
  ['cquit', 'cq', (actions) => actions.close({ force: true, exit: 1 })],
];

function fileNameIn(argument: string): string | undefined {
  return argument.replace(/^!/, '').trim() || undefined;
}

// The library's commands are global, so they are defined once, and each looks up the pane of its editor.
for (const [name, short, run] of commands)
  Vim.defineEx(name, short, (editor: CodeMirror, { argString = '' }) => run(paneOf(editor.cm6), argString.trim()));

const normalModeKeys: Record<string, Command> = { ZZ: exit, ZQ: (actions) => actions.close({ force: true }) };
for (const [keys, run] of Object.entries(normalModeKeys)) {
  Vim.defineAction(keys, (editor: CodeMirror) => run(paneOf(editor.cm6), ''));
  Vim.mapCommand(keys, 'action', keys, {}, { context: 'normal' });
}
