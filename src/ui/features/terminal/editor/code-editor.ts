/**
 * Wraps CodeMirror with line numbers, undo, search, YAML, completion and the diagnostics of docker's own loader. It
 * loads when a file is first opened. `vi` and `vim` get vi's keys; other editors get those of nano's that a browser
 * lets through.
 */
import { acceptCompletion, autocompletion, type CompletionSource, completionKeymap } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  redo,
  toggleTabFocusMode,
  undo,
} from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { bracketMatching, indentUnit, syntaxHighlighting } from '@codemirror/language';
import { type Diagnostic, linter, lintGutter, lintKeymap } from '@codemirror/lint';
import { highlightSelectionMatches, openSearchPanel, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension, Prec, StateEffect, StateField } from '@codemirror/state';
import {
  Decoration,
  drawSelection,
  EditorView,
  highlightActiveLine,
  highlightActiveLineGutter,
  type KeyBinding,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { t } from '@lingui/core/macro';
import type { EditorDocument } from '../../../../protocol/editor.ts';
import { editorHighlighting, editorTheme } from './editor-theme.ts';
import { askEditor, savedState, saveState } from './open-editors.ts';
import { type EditorActions, paneOf, panes } from './panes.ts';
import { newlineInYaml } from './yaml-enter.ts';

export interface CodeEditor {
  text(): string;
  focus(): void;
  toLine(line: number): void;
  /** Goes to the line, and marks it until another is marked. */
  markLine(line: number): void;
  search(): void;
  undo(): void;
  destroy(): void;
}

/** The text is checked once typing has paused for this long. */
const CHECK_DELAY_MS = 250;

/** Creates the editor in `parent`, restoring the document's earlier state if there is one. */
export async function createCodeEditor(
  parent: HTMLElement,
  document: EditorDocument,
  actions: EditorActions,
): Promise<CodeEditor> {
  const keys = isVi(document) ? (await import('./vi-keys.ts')).viKeys() : Prec.highest(keymap.of(nanoKeys()));
  const state = savedState(document.id) ?? initialState(document, keys);
  const view = new EditorView({ state: state as EditorState, parent });
  panes.set(view, actions);
  const stopFollowing = keepCursorVisible(view);
  return {
    text: () => view.state.doc.toString(),
    focus: () => view.focus(),
    toLine: (line) => toLine(view, line),
    markLine: (line) => {
      toLine(view, line);
      view.dispatch({ effects: markLineAt.of(view.state.doc.lineAt(view.state.selection.main.head).from) });
    },
    search: () => openSearchPanel(view),
    undo: () => {
      undo(view);
      view.focus();
    },
    destroy: () => {
      stopFollowing();
      saveState(document.id, view.state);
      view.destroy();
    },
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

const isVi = ({ program }: EditorDocument): boolean => program === 'vi' || program === 'vim';

function initialState(document: EditorDocument, keys: Extension): EditorState {
  const isYaml = /\.ya?ml$/i.test(document.name);
  const state = EditorState.create({
    doc: document.text,
    extensions: [
      Prec.highest(keymap.of(SAVE_KEYS)),
      keys,
      editorTheme,
      lineNumbers(),
      highlightActiveLine(),
      highlightActiveLineGutter(),
      markedLine,
      history(),
      drawSelection(),
      bracketMatching(),
      highlightSelectionMatches(),
      search({ top: true }),
      indentUnit.of('  '),
      EditorState.tabSize.of(document.name.endsWith('Makefile') ? 8 : 2),
      EditorState.readOnly.of(document.readOnly),
      EditorView.contentAttributes.of({ 'aria-label': labelOf(document), spellcheck: 'false' }),
      EditorView.updateListener.of((update) => {
        if (update.docChanged) paneOf(update.view).onChange(update.state.doc);
      }),
      syntaxHighlighting(editorHighlighting),
      isYaml ? [yaml(), diagnostics(document), suggestions(document)] : [],
      keymap.of([
        { key: 'Tab', run: acceptCompletion },
        ...completionKeymap,
        ...(isYaml ? [{ key: 'Enter', run: newlineInYaml }] : []),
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
  const line = state.doc.line(Math.min(document.line, state.doc.lines));
  return state.update({ selection: { anchor: line.from } }).state;
}

function labelOf(document: EditorDocument): string {
  const { host } = document;
  const name = document.name === '' ? t`Untitled` : document.name;
  return isVi(document)
    ? t`${name} on ${host}. Escape, then :q closes the editor. Control-M lets Tab leave it.`
    : t`${name} on ${host}. Control-X closes the editor. Control-M lets Tab leave it.`;
}

function toLine(view: EditorView, number: number): void {
  const line = view.state.doc.line(Math.min(Math.max(1, number), view.state.doc.lines));
  view.dispatch({ selection: { anchor: line.to }, effects: EditorView.scrollIntoView(line.from, { y: 'center' }) });
  view.focus();
}

const markLineAt = StateEffect.define<number>();

const markedLine = StateField.define({
  create: () => Decoration.none,
  update(marks, { changes, effects }) {
    const at = effects.find((effect) => effect.is(markLineAt))?.value;
    return at === undefined ? marks.map(changes) : Decoration.set(Decoration.line({ class: 'cm-marked' }).range(at));
  },
  provide: (field) => EditorView.decorations.from(field),
});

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

// --- diagnostics and completion ---

function diagnostics(document: EditorDocument): Extension {
  const check = async (view: EditorView): Promise<Diagnostic[]> => {
    const text = view.state.doc.toString();
    const answer = await askEditor<'check'>(document.id, { ask: 'check', text, name: document.name });
    const problems = answer?.problems ?? [];
    if (view.state.doc.toString() === text) paneOf(view).onProblems(problems);
    return problems.map((problem) => {
      const line = view.state.doc.line(Math.min(problem.line, view.state.doc.lines));
      const from = line.from + (/^\s*/.exec(line.text)?.[0].length ?? 0);
      return { from: Math.min(from, line.to), to: line.to, severity: problem.severity, message: problem.message };
    });
  };
  return [linter(check, { delay: CHECK_DELAY_MS }), lintGutter()];
}

function suggestions(document: EditorDocument): Extension {
  const source: CompletionSource = async (context) => {
    const typed = context.matchBefore(/[\w.-]+$/);
    const afterColon = context.matchBefore(/: $/);
    if (!context.explicit && !typed && !afterColon) return null;
    const text = context.state.doc.toString();
    const answer = await askEditor<'complete'>(document.id, {
      ask: 'complete',
      text,
      name: document.name,
      at: context.pos,
    });
    if (!answer?.completion || context.aborted) return null;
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
