/**
 * Shows an open file in the Editor tab: its name, the editor, docker's diagnostics, and the prompt before
 * unsaved changes are discarded. Every action has a key, which its button shows.
 */
import { t } from '@lingui/core/macro';
import { Minimize2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import type { EditorDocument, EditorProblem } from '../../../../protocol/editor.ts';
import { Button } from '../../../components/button.tsx';
import { Form } from '../../../components/fields.tsx';
import { showTab } from '../../../state/dock.ts';
import { requestTerminalFocus } from '../../../state/terminal-sessions.ts';
import { type CodeEditor, createCodeEditor } from './code-editor.ts';
import { LessonSnippets } from './lesson-snippets.tsx';
import { askEditor, closeEditor, renameDocument, setUnsaved, useEditors } from './open-editors.ts';
import type { EditorActions } from './panes.ts';
import { onLineRequest } from './show-line.ts';

/** The prompt at the bottom of the pane. */
type Prompt = { kind: 'unsaved' } | { kind: 'name'; thenClose: boolean } | null;

export default function EditorPane({ document: opened }: { document: EditorDocument }) {
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor | null>(null);
  const { name } = opened;
  const pendingWrite = useRef<Promise<unknown> | null>(null);
  const [problems, setProblems] = useState<readonly EditorProblem[]>([]);
  const [message, setMessage] = useState(opened.isNew && opened.name ? 'New File' : '');
  const [prompt, setPrompt] = useState<Prompt>(null);
  const isModified = useEditors(({ modified }) => modified.has(opened.id));
  const isVi = opened.program.startsWith('vi');

  // biome-ignore lint/correctness/useExhaustiveDependencies: one editor per document, whatever else changes.
  useEffect(() => {
    if (!parent.current) return;
    let isMounted = true;
    let stopListening: (() => void) | undefined;
    const hadFocus = shouldTakeFocus();
    void createCodeEditor(parent.current, opened, actions.current).then((created) => {
      if (!isMounted) return created.destroy();
      editor.current = created;
      // Marking a line moves the cursor, so it does not wait for a render: a key could come first.
      stopListening = onLineRequest(opened.id, created.markLine, setMessage);
      if (hadFocus) created.focus();
    });
    return () => {
      isMounted = false;
      stopListening?.();
      editor.current?.destroy();
      editor.current = null;
    };
  }, [opened.id]);

  // Writes the text to the file `to`, and resolves to true if that worked. `save` first ensures that it has a name.
  const write = async (to: string): Promise<boolean> => {
    const text = editor.current?.text() ?? '';
    const request = askEditor<'save'>(opened.id, { ask: 'save', text, name: to });
    pendingWrite.current = request;
    const answer = await request;
    if (pendingWrite.current === request) pendingWrite.current = null;
    if (!answer) return false;
    if (answer.failure !== null) {
      setMessage(answer.failure);
      return false;
    }
    // vi's `:w other` writes a copy, whereas nano goes on under the new name.
    if (name === '' || !isVi) renameDocument(opened.id, to);
    // Text typed during the write is still unsaved.
    if (editor.current?.text() === text) setUnsaved(opened.id, null);
    setMessage(writtenText(isVi, to, text));
    return true;
  };

  const save = async (to?: string): Promise<boolean> => {
    const target = to ?? name;
    if (opened.readOnly && !to) {
      setMessage(t`${name} is read-only`);
      return false;
    }
    if (target !== '') return write(target);
    if (isVi) setMessage('E32: No file name');
    else setPrompt({ kind: 'name', thenClose: false });
    return false;
  };

  const closeNow = (exit = 0): void => {
    const hadFocus = parent.current?.closest('[data-editor]')?.contains(document.activeElement) ?? false;
    closeEditor(opened.id, exit);
    if (hadFocus) requestTerminalFocus();
  };

  const close: EditorActions['close'] = ({ force = false, exit = 0 } = {}) => {
    // Ctrl+X right after saving must not ask about the text that is being written.
    if (pendingWrite.current && !force) void pendingWrite.current.then(() => close({ exit }));
    else if (force || !useEditors.getState().modified.has(opened.id)) closeNow(exit);
    else setPrompt({ kind: 'unsaved' });
  };

  /** The editor's keys call the current handlers through this ref. */
  const actions = useRef<EditorActions>({} as EditorActions);
  Object.assign(actions.current, {
    save,
    writeOut: () => (opened.readOnly ? void save() : setPrompt({ kind: 'name', thenClose: false })),
    close,
    isModified: () => useEditors.getState().modified.has(opened.id),
    showMessage: setMessage,
    onChange: (text) => {
      setUnsaved(opened.id, text);
      setMessage('');
    },
    onProblems: setProblems,
  } satisfies EditorActions);

  const answerUnsaved = (answer: 'yes' | 'no' | 'cancel'): void => {
    setPrompt(null);
    if (answer === 'no') return closeNow();
    if (answer === 'cancel') return editor.current?.focus();
    if (name === '') return setPrompt({ kind: 'name', thenClose: true });
    void write(name).then((written) => (written ? closeNow() : editor.current?.focus()));
  };

  const answerName = (to: string, thenClose: boolean): void => {
    setPrompt(null);
    editor.current?.focus();
    if (to !== '')
      void write(to).then((written) => {
        if (written && thenClose) closeNow();
      });
  };

  const { program, host } = opened;
  const title = name || t`Untitled`;
  return (
    <section
      data-editor
      aria-label={t`${program} ${title} on ${host}`}
      className="fixed inset-0 z-40 flex flex-col bg-stage desktop:not-low:absolute desktop:not-low:z-10"
    >
      <header className="flex h-11 flex-none items-center gap-3 border-b border-line bg-card px-3 desktop:h-8">
        <h2 translate="no" className="min-w-0 truncate font-mono text-small font-[650]">
          <span className="text-t3">{opened.host}: </span>
          {title}
          {opened.readOnly && <span className="text-t3"> {t`(read-only)`}</span>}
        </h2>
        <span className="flex-none text-small text-t2" role="status">
          {isModified ? 'Modified' : ''}
        </span>
        <div className="ml-auto flex flex-none items-center gap-1">
          {/* An editor that fills the window covers the tabs, and the lesson that says what to write. */}
          <Button
            variant="quiet"
            size="small"
            icon={Minimize2}
            aria-label={t`Show the page`}
            className="desktop:not-low:hidden"
            onClick={() => showTab('terminal')}
          >
            <span className="phone:hidden">{t`Show the page`}</span>
          </Button>
          <KeyButton keys={isVi ? 'u' : '^Z'} name={t`Undo`} wide onClick={() => editor.current?.undo()} />
          <KeyButton keys={isVi ? '/' : '^F'} name={t`Find`} wide onClick={() => editor.current?.search()} />
          <KeyButton keys="^S" name={t`Save`} onClick={() => void save().then(() => editor.current?.focus())} />
          <KeyButton keys={isVi ? ':q' : '^X'} name={t`Close`} onClick={() => close()} />
        </div>
      </header>
      <div className="flex min-h-0 flex-1 phone:flex-col">
        <div ref={parent} translate="no" className="min-h-0 min-w-0 flex-1 overflow-hidden" />
        <LessonSnippets file={name} />
      </div>
      <Problems problems={problems} onChoose={(line) => editor.current?.toLine(line)} />
      {prompt?.kind === 'unsaved' && <UnsavedPrompt onAnswer={answerUnsaved} />}
      {prompt?.kind === 'name' && <FileNamePrompt name={name} onAnswer={(to) => answerName(to, prompt.thenClose)} />}
      <p role="status" className={`flex-none truncate px-3 font-mono text-small text-t2 ${message ? 'py-1' : ''}`}>
        {message}
      </p>
    </section>
  );
}

/** A newly opened editor takes the focus from its terminal, or from the button of a lab sheet. */
function shouldTakeFocus(): boolean {
  const { activeElement } = document;
  return (
    activeElement === document.body ||
    activeElement?.closest('.xterm, #terminal, #terminal-tabs, [data-editor], [data-part] button') != null
  );
}

function writtenText(isVi: boolean, name: string, text: string): string {
  const lines = text === '' ? 0 : text.replace(/\n$/, '').split('\n').length;
  const bytes = new TextEncoder().encode(text).length;
  return isVi ? `"${name}" ${lines}L, ${bytes}B written` : `[ Wrote ${lines} line${lines === 1 ? '' : 's'} ]`;
}

/** A button that shows its keyboard shortcut. With `wide`, it is hidden on the narrowest screens. */
function KeyButton(props: { keys: string; name: string; wide?: boolean; onClick(): void }) {
  const { keys, name, wide = false, onClick } = props;
  return (
    <button
      type="button"
      onClick={onClick}
      className={`h-10 items-center gap-2 rounded-control border border-line2 bg-stage px-3 text-small desktop:h-6 desktop:px-2 ${
        wide ? 'hidden xs:flex' : 'flex'
      }`}
    >
      {name}
      <span aria-hidden="true" translate="no" className="hidden font-mono text-t3 desktop:inline">
        {keys}
      </span>
    </button>
  );
}

/** Lists the diagnostics as docker would print them, errors first. Each links to its line. */
function Problems({ problems, onChoose }: { problems: readonly EditorProblem[]; onChoose(line: number): void }) {
  const errors = problems.filter(({ severity }) => severity === 'error').length;
  return (
    <ul
      aria-label={t`Problems`}
      aria-live="polite"
      className={`max-h-[30%] flex-none low:max-h-[22%] overflow-y-auto bg-card text-small ${problems.length > 0 ? 'border-t border-line' : ''}`}
    >
      {problems.map(({ line, severity, message }, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the list is always replaced as a whole.
        <li key={index}>
          <button
            type="button"
            onClick={() => onChoose(line)}
            className="flex w-full gap-3 px-3 py-1 text-left hover:bg-raise"
          >
            <span aria-hidden="true" className="w-3 flex-none font-bold">
              {severity === 'error' ? '✕' : '!'}
            </span>
            <span className="sr-only">{severity === 'error' ? t`Error` : t`Warning`}, </span>
            <span className="w-14 flex-none whitespace-nowrap text-t3">{t`line ${line}`}</span>
            <span className={`min-w-0 font-mono break-words whitespace-pre-wrap ${index < errors ? '' : 'text-t2'}`}>
              {message}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
}

function focusAtEnd(input: HTMLInputElement | null): void {
  input?.focus();
  input?.setSelectionRange(input.value.length, input.value.length);
}

const answerClass =
  'h-10 rounded-control border border-line2 bg-stage px-4 text-small desktop:h-7 focus-visible:outline-2';

/** Asks whether to save, with nano's keys. */
function UnsavedPrompt({ onAnswer }: { onAnswer(answer: 'yes' | 'no' | 'cancel'): void }) {
  return (
    <div
      role="alertdialog"
      aria-label="Save modified buffer?"
      className="flex flex-none flex-wrap items-center gap-2 border-t border-line2 bg-raise px-3 py-2"
      onKeyDown={(event) => {
        const key = event.key.toLowerCase();
        const cancels = key === 'escape' || (key === 'c' && event.ctrlKey);
        if (key !== 'y' && key !== 'n' && !cancels) return;
        event.preventDefault();
        if (cancels) onAnswer('cancel');
        else onAnswer(key === 'y' ? 'yes' : 'no');
      }}
    >
      <span className="mr-2 text-body font-[650]">Save modified buffer?</span>
      <button ref={(button) => button?.focus()} type="button" className={answerClass} onClick={() => onAnswer('yes')}>
        <b>Y</b>es
      </button>
      <button type="button" className={answerClass} onClick={() => onAnswer('no')}>
        <b>N</b>o
      </button>
      <button type="button" className={answerClass} onClick={() => onAnswer('cancel')}>
        Cancel
      </button>
    </div>
  );
}

/** Starts with the document's name, so that Enter alone saves it. An empty answer cancels. */
function FileNamePrompt({ name, onAnswer }: { name: string; onAnswer(name: string): void }) {
  return (
    <Form
      className="flex flex-none items-center gap-2 border-t border-line2 bg-raise px-3 py-2"
      onSubmit={(event) => onAnswer(String(new FormData(event.currentTarget).get('name') ?? '').trim())}
      onKeyDown={(event) => {
        if (event.key === 'Escape' || (event.key === 'c' && event.ctrlKey)) onAnswer('');
      }}
    >
      <label className="flex min-w-0 flex-1 items-center gap-2 text-body">
        <span className="flex-none">File name to write:</span>
        <input
          ref={focusAtEnd}
          name="name"
          defaultValue={name}
          autoComplete="off"
          className="h-8 min-w-0 flex-1 border border-line2 bg-stage px-2 font-mono text-small"
        />
      </label>
      <button type="submit" className={answerClass}>
        Write
      </button>
    </Form>
  );
}
