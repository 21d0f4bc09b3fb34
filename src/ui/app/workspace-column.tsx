/** Gives the workspace the parts that other features supply, since features cannot import each other. */
import type { JSX } from 'react';
import { NeedNote, ProjectButtons } from '../features/project/project-controls.tsx';
import { ColumnBrowser } from '../features/terminal/browser/column-browser.tsx';
import { Workspace } from '../features/workspace/workspace.tsx';
import { useCapability } from '../state/capabilities.ts';
import { ChecklistPanel } from './checklist-parts.tsx';

export default function WorkspaceColumn({ isTab = false }: { isTab?: boolean }): JSX.Element {
  const panel = (
    <>
      <ChecklistPanel />
      <NeedNote />
    </>
  );
  const hasBrowser = useCapability('traffic') && !isTab;
  return (
    <Workspace isTab={isTab} panel={panel} actions={<ProjectButtons />} browser={hasBrowser && <ColumnBrowser />} />
  );
}
