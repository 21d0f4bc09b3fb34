/** Gives the workspace the parts that other features supply, since features cannot import each other. */
import type { JSX } from 'react';
import { NeedNote, ProjectButtons } from '../features/project/project-controls.tsx';
import { Workspace } from '../features/workspace/workspace.tsx';

export default function WorkspaceColumn({ isTab = false }: { isTab?: boolean }): JSX.Element {
  return <Workspace isTab={isTab} panel={<NeedNote />} actions={<ProjectButtons />} />;
}
