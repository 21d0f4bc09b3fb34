/** Opens a file of the scenario in the editor, with one line marked. */
import { t } from '@lingui/core/macro';
import { flushSync } from 'react-dom';
import { create } from 'zustand';
import { quoteForTrace } from '../../../../lib/text/quoting.ts';
import type { EditorDocument } from '../../../../protocol/editor.ts';
import type { FilePlace } from '../../../../protocol/failure-test.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { setTerminalHost, showTab, showTerminal } from '../../../state/dock.ts';
import { requestTerminalFocus, typeCommand } from '../../../state/terminal-sessions.ts';
import { closeEditor, useEditors } from './open-editors.ts';

/** The line to mark, or else the notice to show. Both wait until the editor's pane is ready. */
const useLineRequest = create<{ wanted: FilePlace | null; notice: string }>()(() => ({
  wanted: null,
  notice: '',
}));

/** Compares only the end, because a document's name is as it was typed: relative, or below the home folder. */
const showsFile = ({ name }: EditorDocument, file: string): boolean => `/${name}`.endsWith(`/${file}`);

/** Serves the waiting request and later ones for a document's pane. Returns a function that stops it. */
export function onLineRequest(
  id: number,
  mark: (line: number) => void,
  showNotice: (notice: string) => void,
): () => void {
  const handleRequest = (): void => {
    const { wanted, notice } = useLineRequest.getState();
    const shown = useEditors.getState().documents.find((document) => document.id === id);
    if (!shown || (!wanted && !notice)) return;
    useLineRequest.setState({ wanted: null, notice: '' });
    if (wanted && showsFile(shown, wanted.file)) mark(wanted.line);
    if (notice) showNotice(notice);
  };
  handleRequest();
  return useLineRequest.subscribe(handleRequest);
}

/**
 * Shows the line in the editor of the first running host; every host has the scenario's files in its home. If that
 * editor has another file with unsaved changes, it shows a notice instead.
 */
export function showLine(location: FilePlace): void {
  const machines = useCluster.getState().snapshot?.machines ?? [];
  const host = (machines.find(({ power }) => power) ?? machines[0])?.name;
  if (!host) return;
  const { documents, modified } = useEditors.getState();
  const openDocument = documents.findLast((document) => document.host === host);
  const { file, line } = location;
  const isOpen = openDocument !== undefined && showsFile(openDocument, file);
  if (openDocument && (isOpen || modified.has(openDocument.id))) {
    // The request goes to the pane that is on screen.
    flushSync(() => {
      setTerminalHost(host);
      showTab('editor');
    });
    return useLineRequest.setState(
      isOpen ? { wanted: location } : { notice: t`Save or close this file to open ${file}.` },
    );
  }
  if (openDocument) closeEditor(openDocument.id, 0);
  useLineRequest.setState({ wanted: location });
  // A command that is still running delays the editor, and the terminal shows why.
  showTerminal(host);
  requestTerminalFocus();
  typeCommand(host, `nano +${line} ${file.startsWith('/') ? '' : '~/'}${quoteForTrace(file)}`);
}
