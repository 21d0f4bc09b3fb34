/** Keeps the notes of the file in front at the moment that is shown. The values stay out of every store and snapshot. */

import { EditorView } from '@codemirror/view';
import type { FileInside } from '../../../../protocol/code-lines.ts';
import { historyKey, useCluster } from '../../../state/cluster-store.ts';
import { followedIn } from '../../../state/followed.ts';
import { useProjectedTerminal } from '../../../state/projected-terminal.ts';
import { throttled } from '../../../state/throttle.ts';
import { call } from '../../../state/worker-client.ts';
import { useWorkspace } from '../../../state/workspace.ts';
import { shortener } from '../../../views/shared/task-names.ts';
import { type LineNote, notesOfStory, notesOfTasks } from './line-notes.ts';
import { hideValues, mayShowValues, noteRunning, useValues } from './private-values.tsx';
import { showNotes } from './shown-notes.ts';

/** Each look copies the memory of every task that has changed. */
const LOOK_MS = { playing: 500, paused: 100 };

/** An incident's exercise withholds what the tasks do. */
function hasCodeToShow(): boolean {
  const { snapshot, withheld } = useCluster.getState();
  if (!snapshot || withheld) return false;
  return snapshot.machines.some(({ containers }) => containers.some(({ ownCode }) => ownCode));
}

/** Returns a function that stops it. */
export function lookInside(view: EditorView, name: string): () => void {
  let known: { text: string; inside: FileInside; history: string } | null = null;
  let state: 'idle' | 'asking' | 'outdated' | 'stopped' = 'idle';
  let followedLine: number | undefined;

  function notes(): LineNote[] {
    const cluster = useCluster.getState();
    const text = view.state.doc.toString();
    if (known?.text !== text || known.history !== historyKey(cluster)) return [];
    const shorten = shortener(cluster.snapshot?.services ?? [], 0);
    const inside = {
      ...known.inside,
      tasks: known.inside.tasks.map((task) => ({ ...task, name: shorten(task.name) })),
    };
    const followed = followedIn(cluster);
    // A story has its own clock, while the tasks stay at the moment from which it is followed.
    if (followed)
      return notesOfStory(followed, shorten).flatMap(({ place, ...note }) =>
        inside.digests.includes(place.digest) ? { ...note, line: place.line } : [],
      );
    return notesOfTasks(inside, text, cluster.time.playing).filter(({ tone }) => tone !== 'value' || mayShowValues());
  }

  function draw(): void {
    const shown = notes();
    showNotes(view, shown);
    const line = followedIn(useCluster.getState())
      ? (shown.findLast(({ tone }) => tone === 'fault') ?? shown.findLast(({ tone }) => tone === 'current'))?.line
      : undefined;
    if (line !== undefined && line !== followedLine && !view.hasFocus)
      view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(line).from, { yMargin: 40 }) });
    followedLine = line;
  }

  async function look(): Promise<void> {
    if (state === 'asking') state = 'outdated';
    if (state !== 'idle') return;
    state = 'asking';
    const text = view.state.doc.toString();
    const cluster = useCluster.getState();
    const withVariables = mayShowValues() && !followedIn(cluster);
    try {
      const inside = hasCodeToShow() ? await call({ call: 'file-inside', name, text, withVariables }) : null;
      known = inside && { text, inside, history: historyKey(cluster) };
    } catch (error) {
      known = null;
      // Another cluster has replaced the one that was asked.
      if (useCluster.getState().sessionNumber === cluster.sessionNumber) reportError(error);
    }
    const after = state as 'asking' | 'outdated' | 'stopped';
    if (after === 'stopped') return;
    state = 'idle';
    noteRunning(Boolean(known?.inside.tasks.length));
    draw();
    if (after === 'outdated') lookSoon();
  }

  const playing = throttled<void>(() => void look(), LOOK_MS.playing);
  const paused = throttled<void>(() => void look(), LOOK_MS.paused);
  const lookSoon = (): void => (useCluster.getState().time.playing ? playing() : paused());
  const drawAndLook = (): void => {
    draw();
    paused();
  };
  const stops = [
    useCluster.subscribe((now, before) => {
      const [step, stepBefore] = [followedIn(now)?.step, followedIn(before)?.step];
      if (step !== stepBefore) drawAndLook();
      else if (!step && (now.snapshot !== before.snapshot || now.time !== before.time)) lookSoon();
    }),
    useWorkspace.subscribe(
      ({ files, drafts }, before) => (files !== before.files || drafts !== before.drafts) && lookSoon(),
    ),
    useValues.subscribe(({ isRevealed }, before) => isRevealed !== before.isRevealed && drawAndLook()),
    useProjectedTerminal.subscribe(({ isShown }, before) => {
      if (isShown === before.isShown) return;
      hideValues();
      drawAndLook();
    }),
    playing.cancel,
    paused.cancel,
  ];
  void look();
  return () => {
    state = 'stopped';
    for (const stop of stops) stop();
    noteRunning(false);
    hideValues();
    // The editor's state is kept for the next time that the file is shown.
    showNotes(view, []);
  };
}
