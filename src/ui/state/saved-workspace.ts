/** The part of the workspace that is saved with the cluster's autosave. Drafts may be private, so nothing else has it. */
import { fieldsOf } from '../../protocol/fields-of.ts';
import { type Draft, useWorkspace, type WorkspacePlace, type WorkspaceState } from './workspace.ts';

type SavedWorkspace = Pick<WorkspaceState, 'isOpen' | 'host' | 'folder' | 'file' | 'drafts' | 'project'>;

export function savedWorkspace(): SavedWorkspace | undefined {
  const { isOpen, host, folder, file, drafts, project } = useWorkspace.getState();
  return isOpen || project || drafts.length > 0 ? { isOpen, host, folder, file, drafts, project } : undefined;
}

const hasTexts = (value: unknown, keys: string[]): boolean =>
  keys.every((key) => typeof fieldsOf(value)[key] === 'string');
const isPlace = (value: unknown): value is WorkspacePlace => hasTexts(value, ['host', 'folder']);
const isDraft = (value: unknown): value is Draft => hasTexts(value, ['host', 'path', 'text']);

/** The program of an unnamed buffer has ended, so the text gets the name that nano gives it after a hangup. */
const named = (path: string): string => (path === '' || path.endsWith('/') ? `${path}nano.save` : path);

/** Returns null if nothing usable was saved. */
export function readSavedWorkspace(saved: unknown): SavedWorkspace | null {
  if (!isPlace(saved)) return null;
  const { isOpen, file, drafts, project } = fieldsOf(saved);
  return {
    isOpen: isOpen === true,
    host: saved.host,
    folder: saved.folder,
    file: typeof file === 'string' ? named(file) : null,
    drafts: Array.isArray(drafts) ? drafts.filter(isDraft).map((one) => ({ ...one, path: named(one.path) })) : [],
    project: isPlace(project) ? project : null,
  };
}
