/**
 * Shows the file in front: the editor, its problems and the footer. If `nano` or `vi` has it open, the program saves it,
 * and asks before unsaved changes are discarded.
 */

import { t } from '@lingui/core/macro';
import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import type { EditorDocument, EditorProblem } from '../../../protocol/editor.ts';
import { Button } from '../../components/button.tsx';
import { askEditor, closeEditor, continueWith, useEditors } from '../../state/open-editors.ts';
import {
  discardDraft,
  draftOf,
  noteSaved,
  replaceText,
  saveFile,
  setStatus,
  showText,
  useWorkspace,
} from '../../state/workspace.ts';
import { type CodeEditor, isVi, loadCodeEditor } from './code-editor.ts';
import { FILE_PANEL_ID } from './file-tabs.tsx';
import { Footer, KeyButton } from './footer.tsx';
import { ValuesButton } from './inside/private-values.tsx';
import { LessonSnippets } from './lesson-snippets.tsx';
import type { EditorActions } from './panes.ts';
import { Problems } from './problem-list.tsx';
import { NamePrompt, UnsavedPrompt } from './prompts.tsx';

/** The prompt at the bottom of the pane. */
type Prompt = { kind: 'unsaved' } | { kind: 'name'; thenClose: boolean } | null;

interface EditorPaneProps {
  file: string;
  /** The program that has the file open. */
  opened: EditorDocument | undefined;
  panel: ReactNode;
  actions: ReactNode;
}

export function EditorPane({ file, opened, panel, actions }: EditorPaneProps): JSX.Element {
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<CodeEditor | null>(null);
  const pendingWrite = useRef<Promise<unknown> | null>(null);
  const [problems, setProblems] = useState<readonly EditorProblem[]>([]);
  const [prompt, setPrompt] = useState<Prompt>(null);
  const hasViKeys = isVi(opened);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a program goes on with another file when it saves under another name.
  useEffect(() => {
    let isMounted = true;
    const takesFocus = opened !== undefined && shouldTakeFocus();
    void loadCodeEditor(opened).then((create) => {
      if (!isMounted) return;
      editor.current = create(parent.current!, handlers.current);
      if (takesFocus) editor.current.focus();
    });
    return () => {
      isMounted = false;
      editor.current?.destroy();
      editor.current = null;
    };
  }, [file]);

  const focus = (): void => editor.current?.focus();
  const isModified = (): boolean =>
    draftOf(useWorkspace.getState(), useWorkspace.getState().file ?? file) !== undefined;

  // Lets the program write the text to the file `to`, and resolves to true if that worked.
  const write = async ({ id, name, place }: EditorDocument, to: string): Promise<boolean> => {
    const text = editor.current?.text() ?? '';
    const request = askEditor<'save'>(id, { ask: 'save', text, name: to });
    pendingWrite.current = request;
    const answer = await request;
    if (pendingWrite.current === request) pendingWrite.current = null;
    if (!answer) return false;
    if (answer.failure !== null) {
      setStatus(answer.failure);
      return false;
    }
    const written = { host: place.host, path: answer.path };
    const isCopy = written.path !== place.path;
    noteSaved({ ...written, text });
    // vi's `:w other` writes a copy, whereas nano goes on under the new name.
    if (!isCopy || name === '' || !hasViKeys) {
      const latest = editor.current?.text() ?? text;
      continueWith(id, { name: to, place: written, text });
      if (isCopy) {
        showText(written, text);
        replaceText(useWorkspace.getState().file!, latest);
        discardDraft(place);
      }
    }
    setStatus(writtenText(hasViKeys, to, text));
    return true;
  };

  const save = async (to?: string): Promise<boolean> => {
    if (!opened) return (await saveFile(file)) === null;
    const { name } = opened;
    if (opened.readOnly && !to) setStatus(t`${name} is read-only`);
    else if (to ?? name) return write(opened, to ?? name);
    else if (hasViKeys) setStatus('E32: No file name');
    else setPrompt({ kind: 'name', thenClose: false });
    return false;
  };

  const close: EditorActions['close'] = ({ force = false, exit = 0 } = {}) => {
    if (!useEditors.getState().documents.some(({ id }) => id === opened?.id)) return;
    // Ctrl+X right after saving must not ask about the text that is being written.
    if (pendingWrite.current && !force) void pendingWrite.current.then(() => close({ exit }));
    else if (force || !isModified()) closeEditor(opened!.id, exit);
    else setPrompt({ kind: 'unsaved' });
  };

  /** The editor's keys call the current handlers through this ref. */
  const handlers = useRef<EditorActions>({} as EditorActions);
  Object.assign(handlers.current, {
    save,
    writeOut: () => (opened?.readOnly ? void save() : setPrompt({ kind: 'name', thenClose: false })),
    close,
    isModified,
    showMessage: setStatus,
    onProblems: setProblems,
  } satisfies EditorActions);

  const answerUnsaved = (answer: 'yes' | 'no' | 'cancel'): void => {
    setPrompt(null);
    focus();
    if (answer === 'no') close({ force: true });
    else if (answer === 'yes' && opened?.name === '') setPrompt({ kind: 'name', thenClose: true });
    else if (answer === 'yes') void save().then((isWritten) => isWritten && close({ force: true }));
  };

  const answerName = (to: string, thenClose: boolean): void => {
    setPrompt(null);
    focus();
    if (to !== '') void save(to).then((isWritten) => isWritten && thenClose && close({ force: true }));
  };

  const { status, canSave } = useFileStatus(file, opened);
  return (
    <>
      <div
        ref={parent}
        id={FILE_PANEL_ID}
        role="tabpanel"
        aria-label={file || t`Untitled`}
        translate="no"
        className="@container min-h-10 flex-1 overflow-hidden"
      />
      <Problems file={file} problems={problems} />
      <LessonSnippets file={file} />
      {panel}
      {prompt?.kind === 'unsaved' && <UnsavedPrompt onAnswer={answerUnsaved} />}
      {prompt?.kind === 'name' && (
        <NamePrompt
          label="File name to write:"
          action="Write"
          name={opened?.name ?? ''}
          onAnswer={(to) => answerName(to, prompt.thenClose)}
        />
      )}
      <Footer status={status}>
        <ValuesButton />
        {opened ? (
          <>
            <KeyButton keys={hasViKeys ? 'u' : '^Z'} name={t`Undo`} wide onClick={() => editor.current?.undo()} />
            <KeyButton keys={hasViKeys ? '/' : '^F'} name={t`Find`} wide onClick={() => editor.current?.search()} />
            <KeyButton keys="^S" name={t`Save`} onClick={() => void save().then(focus)} />
            <KeyButton keys={hasViKeys ? ':q' : '^X'} name={t`Close`} onClick={() => close()} />
          </>
        ) : (
          <>
            {canSave && (
              <Button variant="quiet" shortcut="Ctrl+S" onClick={() => void save().then(focus)}>{t`Save`}</Button>
            )}
            {actions}
          </>
        )}
      </Footer>
    </>
  );
}

/** Returns the last message, or else the state of the file, which a program names in its own words. */
function useFileStatus(file: string, opened: EditorDocument | undefined): { status: string; canSave: boolean } {
  const message = useWorkspace((state) => state.status);
  const host = useWorkspace((state) => state.host);
  const isModified = useWorkspace((state) => draftOf(state, file) !== undefined);
  const isNew = useWorkspace(({ files }) => !Object.hasOwn(files, file));
  const canSave = isModified || isNew;
  if (message) return { status: message, canSave };
  if (!opened) return { status: canSave ? t`Not saved` : t`Saved on ${host}`, canSave };
  if (opened.readOnly) return { status: t`(read-only)`, canSave };
  if (isModified) return { status: 'Modified', canSave };
  return { status: isNew && file !== '' ? 'New File' : t`Saved on ${host}`, canSave };
}

/** A program's editor takes the focus from its terminal, or from the button of a lab sheet. */
function shouldTakeFocus(): boolean {
  const { activeElement } = document;
  return (
    activeElement === document.body ||
    activeElement?.closest('.xterm, #terminal, #terminal-tabs, [data-part] button') != null
  );
}

function writtenText(hasViKeys: boolean, name: string, text: string): string {
  const lines = text === '' ? 0 : text.replace(/\n$/, '').split('\n').length;
  const bytes = new TextEncoder().encode(text).length;
  return hasViKeys ? `"${name}" ${lines}L, ${bytes}B written` : `[ Wrote ${lines} line${lines === 1 ? '' : 's'} ]`;
}
