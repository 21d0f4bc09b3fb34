/** Brings the file to the front in which a followed request is at work. */
import type { CodeLine } from '../../../../protocol/code-lines.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { followedIn } from '../../../state/followed.ts';
import { call } from '../../../state/worker-client.ts';
import { chooseFile, useWorkspace } from '../../../state/workspace.ts';
import { isProgram } from '../languages.ts';
import { notesOfStory } from './line-notes.ts';

/** Compiling changes a file's folder and extension. */
const stemOf = (path: string): string => path.replace(/.*\/|\.\w+$/g, '');

/** A user who is editing, or has the Browser in front, is not interrupted. */
function isFree(): boolean {
  const { drafts, showsBrowser } = useWorkspace.getState();
  return drafts.length === 0 && !showsBrowser && !document.querySelector('[data-program], .cm-editor.cm-focused');
}

async function show(place: CodeLine): Promise<void> {
  const { files, folder } = useWorkspace.getState();
  for (const [name, text] of Object.entries(files)) {
    if (!isProgram(name) || stemOf(name) !== stemOf(place.file)) continue;
    const { digests } = await call({ call: 'file-inside', name, text, withVariables: false });
    const now = useWorkspace.getState();
    if (!digests.includes(place.digest)) continue;
    if (now.folder === folder && now.file !== name && isFree() && followedIn(useCluster.getState())) chooseFile(name);
    return;
  }
}

/** Returns a function that stops it. */
export function showFollowedFiles(): () => void {
  let shownDigest: number | undefined;
  return useCluster.subscribe((state, before) => {
    const followed = followedIn(state);
    if (followed?.step === followedIn(before)?.step) return;
    if (!followed) shownDigest = undefined;
    const place = followed && notesOfStory(followed).findLast(({ tone }) => tone !== 'plain')?.place;
    if (!place || place.digest === shownDigest || !isFree()) return;
    shownDigest = place.digest;
    void show(place);
  });
}
