/** Opens a file of the scenario in the editor, with one line marked. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { quoteForTrace } from '../../../../lib/text/quoting.ts';
import type { EditorDocument } from '../../../../protocol/editor.ts';
import type { FilePlace } from '../../../../protocol/failure-test.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { showTab, showTerminal, useDock } from '../../../state/dock.ts';
import { requestTerminalFocus, typeCommand } from '../../../state/terminal-sessions.ts';
import { closeEditor, useEditors } from './open-editors.ts';

/** The line to mark, or else the notice to show. Both wait until the editor's pane is ready. */
export const useLineRequest = create<{ wanted: FilePlace | null; notice: string }>()(() => ({
  wanted: null,
  notice: '',
}));

/** The name is as it was typed, so it is relative or begins with the home folder. */
export const showsFile = ({ name }: EditorDocument, file: string): boolean => `/${name}`.endsWith(`/${file}`);

/** Every host has the scenario's files in its home, but the stack was deployed from the first. */
export function showLine(place: FilePlace): void {
  const machines = useCluster.getState().snapshot?.machines ?? [];
  const host = (machines.find(({ power }) => power) ?? machines[0])?.name;
  if (!host) return;
  const { documents, modified } = useEditors.getState();
  const open = documents.findLast((document) => document.host === host);
  const { file, line } = place;
  const isOpen = open !== undefined && showsFile(open, file);
  if (open && (isOpen || modified.has(open.id))) {
    useLineRequest.setState(
      isOpen ? { wanted: { ...place } } : { notice: t`Save or close this file to open ${file}.` },
    );
    useDock.setState({ terminalHost: host });
    return showTab('editor');
  }
  if (open) closeEditor(open.id, 0);
  useLineRequest.setState({ wanted: place });
  // A command that is still running delays the editor, and the terminal shows why.
  showTerminal(host);
  requestTerminalFocus();
  typeCommand(host, `nano +${line} ${file.startsWith('/') ? '' : '~/'}${quoteForTrace(file)}`);
}
