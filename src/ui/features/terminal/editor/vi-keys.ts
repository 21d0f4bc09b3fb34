/** Adds vi's keys, and its commands to write and quit. */

import type { Extension } from '@codemirror/state';
import { type EditorView, ViewPlugin } from '@codemirror/view';
import { type CodeMirror, Vim, vim } from '@replit/codemirror-vim';
import type { EditorActions } from './code-editor.ts';

/** The library's ex commands are global, so each looks up the pane of its editor here. */
const panes = new WeakMap<EditorView, EditorActions>();

export function viKeys(actions: EditorActions): Extension {
  defineCommands();
  const registerPane = ViewPlugin.define((view) => {
    panes.set(view, actions);
    return {};
  });
  return [vim({ status: true }), registerPane];
}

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

let areDefined = false;

function defineCommands(): void {
  if (areDefined) return;
  areDefined = true;
  for (const [name, short, run] of commands) {
    Vim.defineEx(name, short, (editor: CodeMirror, { argString = '' }) => {
      const actions = panes.get(editor.cm6);
      if (actions) run(actions, argString.trim());
    });
  }
  for (const [keys, run] of [
    ['ZZ', exit],
    ['ZQ', (actions: EditorActions) => actions.close({ force: true })],
  ] as const) {
    Vim.defineAction(keys, (editor: CodeMirror) => {
      const actions = panes.get(editor.cm6);
      if (actions) run(actions, '');
    });
    Vim.mapCommand(keys, 'action', keys, {}, { context: 'normal' });
  }
}
