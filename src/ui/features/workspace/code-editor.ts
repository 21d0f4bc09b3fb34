/**
 * Wraps CodeMirror with line numbers, undo, search, colours, completion and the diagnostics of docker's own loader. It
 * edits the workspace's file. `vi` and `vim` get vi's keys; other programs get those of nano's that a browser
 * lets through.
 */

import { acceptCompletion, autocompletion, type CompletionSource, completionKeymap } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  isolateHistory,
  redo,
  toggleTabFocusMode,
  undo,
} from '@codemirror/commands';
import { bracketMatching, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, linter, lintGutter, lintKeymap } from '@codemirror/lint';
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { Annotation, EditorState, type Extension, Prec } from '@codemirror/state';
import {
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  type KeyBinding,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { t } from '@lingui/core/macro';
import type { EditorAnswer, EditorDocument, TextQuestion } from '../../../protocol/editor.ts';
import { onNewSession, useCluster } from '../../state/cluster-store.ts';
import { askEditor } from '../../state/open-editors.ts';
import { pointAtName } from '../../state/spotlight.ts';
import { call } from '../../state/worker-client.ts';
import { pathIn, replaceText, takeRequest, textOf, useWorkspace, type WorkspaceState } from '../../state/workspace.ts';
import { editorHighlighting, editorTheme } from './editor-theme.ts';
import { lookInside } from './inside/look-inside.ts';
import { shownNotes } from './inside/shown-notes.ts';
import { keyMeanings } from './key-meanings.ts';
import { isProgram, isYaml, languageOf } from './languages.ts';
import { lineMarks, setMarks, shadedLines, shadeLines } from './line-marks.ts';
import { type EditorActions, paneOf, panes } from './panes.ts';
import { pointingAtServices } from './service-pointer.ts';
import { changeBetween } from './text-change.ts';
import { newlineInYaml } from './yaml-enter.ts';

export interface CodeEditor {
  text(): string;
  focus(): void;
  search(): void;
  undo(): void;
  destroy(): void;
}

/** The text is checked once typing has paused for this long. */
const CHECK_DELAY_MS = 250;

/** The state of each file that has been shown, with its cursor and its history. */
const earlierStates = new Map<string, EditorState>();
onNewSession(() => earlierStates.clear());

/** Marks a change that the workspace already has. */
const fromWorkspace = Annotation.define<true>();

export const isVi = (opened: EditorDocument | undefined): boolean => opened?.program.startsWith('vi') ?? false;

/** Loads the keys of the program, if there is one. The result creates the editor for the workspace's file in `parent`. */
export async function loadCodeEditor(
  opened: EditorDocument | undefined,
): Promise<(parent: HTMLElement, actions: EditorActions) => CodeEditor> {
  const nano = opened ? Prec.highest(keymap.of(nanoKeys())) : [];
  const keys = isVi(opened) ? (await import('./vi-keys.ts')).viKeys() : nano;
  return (parent, actions) => {
    const shown = useWorkspace.getState();
    const key = `${placeOf(shown)} ${opened?.id}`;
    const view = new EditorView({ state: earlierStates.get(key) ?? initialState(shown, opened, keys), parent });
    const { sessionNumber } = useCluster.getState();
    panes.set(view, actions);
    const stops = [keepCursorVisible(view), followWorkspace(view)];
    if (shown.file && isProgram(shown.file)) stops.push(lookInside(view, shown.file));
    return {
      text: () => view.state.doc.toString(),
      focus: () => view.focus(),
      search: () => openSearchPanel(view),
      undo: () => {
        undo(view);
        view.focus();
      },
      destroy: () => {
        for (const stop of stops) stop();
        if (sessionNumber === useCluster.getState().sessionNumber) earlierStates.set(key, view.state);
        view.destroy();
      },
    };
  };
}

const placeOf = ({ host, folder, file }: WorkspaceState): string => `${host}:${pathIn(folder, file ?? '')}`;

/** Gives the editor the text, the marks and the requests of its file. Returns a function that stops it. */
function followWorkspace(view: EditorView): () => void {
  const place = placeOf(useWorkspace.getState());
  let isStopped = false;
  const update = (): void => {
    const shown = useWorkspace.getState();
    const { file } = shown;
    if (isStopped || file === null || placeOf(shown) !== place) return;
    const changes = changeBetween(view.state.doc.toString(), view.state.toText(textOf(shown, file)).toString());
    const marks = Object.values(shown.marks).flatMap((some) => some.filter((mark) => mark.file === file));
    view.dispatch({
      ...(changes && { changes, effects: EditorView.scrollIntoView(changes.from) }),
      annotations: [fromWorkspace.of(true), ...(changes ? [isolateHistory.of('full')] : [])],
    });
    view.dispatch({ effects: setMarks.of(marks) });
    // Going to a line moves the cursor, so it does not wait for a render: a key could come first.
    const request = takeRequest();
    if (request?.line !== undefined) toLine(view, request.line);
    if (request?.line && request.lastLine) view.dispatch({ effects: shadeLines.of([request.line, request.lastLine]) });
    if (request && !request.keepsFocus) view.focus();
  };
  update();
  // The editor reports a change in the middle of its own update, during which it accepts no other.
  const stop = useWorkspace.subscribe(() => queueMicrotask(update));
  return () => {
    isStopped = true;
    stop();
  };
}

/** Keeps the cursor visible when the problem list or a prompt shrinks the editor. Returns a function that stops it. */
function keepCursorVisible(view: EditorView): () => void {
  const observer = new ResizeObserver(() =>
    view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) }),
  );
  observer.observe(view.scrollDOM);
  return () => observer.disconnect();
}

function initialState(shown: WorkspaceState, opened: EditorDocument | undefined, keys: Extension): EditorState {
  const { host } = shown;
  const file = shown.file ?? '';
  const path = pathIn(shown.folder, file);
  const ask: Ask = async (question) =>
    opened ? askEditor(opened.id, question) : (await call({ call: 'examine-text', host, question })).answer;
  const state = EditorState.create({
    doc: textOf(shown, file),
    extensions: [
      Prec.highest(keymap.of(SAVE_KEYS)),
      keys,
      editorTheme,
      lineNumbers(),
      highlightActiveLine(),
      highlightActiveLineGutter(),
      lineMarks,
      shadedLines,
      shownNotes,
      history(),
      drawSelection(),
      bracketMatching(),
      highlightSelectionMatches(),
      search({ top: true }),
      indentUnit.of('  '),
      EditorState.tabSize.of(file.endsWith('Makefile') ? 8 : 2),
      EditorState.readOnly.of(opened?.readOnly ?? false),
      EditorView.contentAttributes.of({
        'aria-label': labelOf(host, file, opened),
        spellcheck: 'false',
        tabindex: '0',
      }),
      EditorView.updateListener.of((update) => {
        const isTyped = update.transactions.some((one) => one.docChanged && !one.annotation(fromWorkspace));
        if (isTyped) replaceText(file, update.state.doc.toString());
      }),
      syntaxHighlighting(editorHighlighting),
      languageOf(file),
      isYaml(file)
        ? [diagnostics(path, ask), suggestions(path, ask), meanings(path, ask), pointingAtServices(pointAtService)]
        : [],
      keymap.of([
        { key: 'Tab', run: acceptCompletion },
        ...completionKeymap,
        ...(isYaml(file) ? [{ key: 'Enter', run: newlineInYaml }] : []),
        ...ADVERTISED_KEYS,
        ...searchKeymap,
        ...historyKeymap,
        { key: 'Mod-Shift-z', run: redo },
        ...lintKeymap,
        indentWithTab,
        ...defaultKeymap,
      ]),
    ],
  });
  const line = state.doc.line(Math.min(opened?.line ?? 1, state.doc.lines));
  return state.update({ selection: { anchor: line.from } }).state;
}

function labelOf(host: string, file: string, opened: EditorDocument | undefined): string {
  const name = (opened?.name ?? file) || t`Untitled`;
  if (!opened) return t`${name} on ${host}. Control-S saves. Control-M lets Tab leave the editor.`;
  return isVi(opened)
    ? t`${name} on ${host}. Escape, then :q closes the editor. Control-M lets Tab leave it.`
    : t`${name} on ${host}. Control-X closes the editor. Control-M lets Tab leave it.`;
}

function toLine(view: EditorView, number: number): void {
  const line = view.state.doc.line(Math.min(Math.max(1, number), view.state.doc.lines));
  view.dispatch({ selection: { anchor: line.to }, effects: EditorView.scrollIntoView(line.from, { y: 'center' }) });
}

/** Lights up a service of the stack that was deployed last, or else of the first stack that has it. */
function pointAtService(name: string | null): void {
  const { snapshot } = useCluster.getState();
  const inStack = `${snapshot?.commands?.file?.stack}_${name}`;
  const names = snapshot?.services.map((service) => service.name) ?? [];
  const matches = names.filter((one) => one.endsWith(`_${name}`));
  pointAtName(name === null ? null : (matches.find((one) => one === inStack) ?? matches[0] ?? null));
}

// --- keys ---

const paneKey = (key: string, act: (pane: EditorActions) => void): KeyBinding => ({
  key,
  preventDefault: true,
  run: (view) => {
    act(paneOf(view));
    return true;
  },
});

const SAVE_KEYS = ['Ctrl-s', 'Mod-s'].map((key) => paneKey(key, (pane) => void pane.save()));

/** The editor's buttons and label name these keys on every platform, but on a Mac CodeMirror binds others. */
const ADVERTISED_KEYS: readonly KeyBinding[] = [
  { key: 'Ctrl-f', run: openSearchPanel, scope: 'editor search-panel', preventDefault: true },
  { key: 'Ctrl-z', run: undo, preventDefault: true },
  { key: 'Ctrl-Shift-z', run: redo, preventDefault: true },
  { key: 'Ctrl-m', run: toggleTabFocusMode },
];

/** Search is on Ctrl-F, because nano's Ctrl-W would close the browser tab. */
function nanoKeys(): KeyBinding[] {
  let cutBuffer = '';
  let followsCut = false;
  const cutLine = (view: EditorView): boolean => {
    const line = view.state.doc.lineAt(view.state.selection.main.head);
    const to = Math.min(line.to + 1, view.state.doc.length);
    const text = view.state.sliceDoc(line.from, to);
    cutBuffer = followsCut ? cutBuffer + text : text;
    view.dispatch({ changes: { from: line.from, to }, userEvent: 'delete.cut' });
    followsCut = true;
    return true;
  };
  return [
    paneKey('Ctrl-x', (pane) => pane.close()),
    paneKey('Ctrl-o', (pane) => pane.writeOut()),
    { key: 'Ctrl-k', run: cutLine, preventDefault: true },
    {
      key: 'Ctrl-u',
      run: (view) => {
        view.dispatch(view.state.replaceSelection(cutBuffer));
        followsCut = false;
        return true;
      },
      preventDefault: true,
    },
    {
      any: (_view, event) => {
        if (!event.ctrlKey) followsCut = false;
        return false;
      },
    },
  ];
}

// --- diagnostics, meanings and completion ---

/** Asks the worker about the text. Resolves to null if its program has ended. */
type Ask = (question: TextQuestion) => Promise<EditorAnswer | null>;

function diagnostics(name: string, ask: Ask): Extension {
  const check = async (view: EditorView): Promise<Diagnostic[]> => {
    const text = view.state.doc.toString();
    const answer = await ask({ ask: 'check', text, name });
    const problems = answer?.ask === 'check' ? answer.problems : [];
    if (view.state.doc.toString() === text) paneOf(view).onProblems(problems);
    return problems.map((problem) => {
      const line = view.state.doc.line(Math.min(problem.line, view.state.doc.lines));
      const from = line.from + (/^\s*/.exec(line.text)?.[0].length ?? 0);
      return { from: Math.min(from, line.to), to: line.to, severity: problem.severity, message: problem.message };
    });
  };
  return [linter(check, { delay: CHECK_DELAY_MS }), lintGutter()];
}

function meanings(name: string, ask: Ask): Extension {
  return keyMeanings(async (text, at) => {
    const answer = await ask({ ask: 'explain', text, name, at });
    return answer?.ask === 'explain' ? answer.key : null;
  });
}

function suggestions(name: string, ask: Ask): Extension {
  const source: CompletionSource = async (context) => {
    const typed = context.matchBefore(/[\w.-]+$/);
    const afterColon = context.matchBefore(/: $/);
    if (!context.explicit && !typed && !afterColon) return null;
    const text = context.state.doc.toString();
    const answer = await ask({ ask: 'complete', text, name, at: context.pos });
    if (answer?.ask !== 'complete' || !answer.completion || context.aborted) return null;
    const { from, options } = answer.completion;
    const word = text.slice(from, context.pos);
    const matching = options.filter(({ label }) => label.startsWith(word));
    // Enter after a complete word inserts a newline instead of completing.
    if (matching.length === 1 && matching[0]?.label === word && !context.explicit) return null;
    const shown = options.map(({ label, detail, insert }, index) => ({
      label,
      detail,
      apply: insert ?? label,
      // Keeps the given order, in which the most common value comes first.
      boost: -Math.min(index, 99),
    }));
    return { from, options: shown };
  };
  return autocompletion({
    override: [source],
    icons: false,
    interactionDelay: 0,
    activateOnCompletion: ({ apply }) => typeof apply === 'string' && apply.endsWith(': '),
  });
}
