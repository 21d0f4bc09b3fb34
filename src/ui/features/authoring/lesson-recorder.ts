/**
 * The store of the lesson editor, which saves every edit at once. While it records, the author's commands and faults
 * become buttons of the current step (`[node1: docker ps]`, `[!fault]`), and cluster changes become proposed goals.
 */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Check } from '../../../course/format/check.ts';
import { toLessonFault } from '../../../course/format/fault-text.ts';
import type { Goal, Lesson, Step } from '../../../course/format/lesson.ts';
import { markdownOf, toEditorForm } from '../../../course/format/lesson-formats.ts';
import { newFileId } from '../../../course/format/lesson-id.ts';
import { MAX_LESSON } from '../../../course/format/lesson-schema.ts';
import { joinTokens } from '../../../course/format/move.ts';
import { proposeGoals } from '../../../course/goals/propose-goals.ts';
import { readFault, writeFault } from '../../../protocol/fault-syntax.ts';
import type { Fault } from '../../../protocol/faults.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { Start } from '../../../protocol/start.ts';
import { exportBookmarks } from '../../actions/bookmarks.ts';
import { maskPrivateValues } from '../../actions/mask-private-values.ts';
import { beginLesson } from '../../player/play/lesson-controller.ts';
import { fetchJoinTokens, waitForPrompt } from '../../player/play/lesson-moves.ts';
import { forgetResult } from '../../player/play/lesson-record.ts';
import { withSolutionAsButtons } from '../../player/store/form-challenge.ts';
import { stepOf } from '../../player/store/lesson-store.ts';
import {
  markdownDraft,
  newLessonId,
  normalizeLesson,
  saveUserLesson,
  useUserLessons,
} from '../../player/store/user-lessons.ts';
import { leaveActivity } from '../../state/activity/switching.ts';
import { isPast, useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { closeGuide, showGuide } from '../../state/dock.ts';
import { eventsAfter, eventWithId } from '../../state/event-log.ts';
import { setEditingLesson, useGuide } from '../../state/guide.ts';
import { throttled } from '../../state/throttle.ts';
import { call, loadScenario, onCommandRun, onFaultCaused } from '../../state/worker-client.ts';
import { extendedWait, type Wait, waitedSeconds } from './recorded-wait.ts';

interface RecorderState {
  /** Null while no lesson is being edited. */
  lesson: Lesson | null;
  stepIndex: number;
  /** While this is true, the author's actions are added to the current step. */
  isRecording: boolean;
  /** The proposed goals, including those that were unticked. */
  proposed: readonly Goal[];
  /** Explains an action that could not be recorded. */
  notice: string;
  /** The id of the lesson that its author is trying out. Only that lesson offers a way back to the editor. */
  previewed: string | null;
}

const initialState: RecorderState = {
  lesson: null,
  stepIndex: 0,
  isRecording: false,
  proposed: [],
  notice: '',
  previewed: null,
};

export const useRecorder = create<RecorderState>()(() => initialState);

const get = useRecorder.getState;
const set = useRecorder.setState;

/** The snapshot at the start of the step, and the commands run since. */
let stepStartSnapshot: Snapshot | null = null;
let commands: string[] = [];
/** The number of manual Raft moves (`raftHold.moves`) in the latest snapshot. It drops when the author undoes one. */
let raftMoveCount = 0;
/** False if the last move was a command. Undo then removes the button of a command, and not that of a fault. */
let isLastMoveFault = true;

const emptyStep: Step = { title: '', text: [] };

/**
 * Starts recording from the given scenario, or from the current cluster. Rejects with the reason if that fails. If the
 * cluster needs private values to behave the same, it resolves to their names instead, until the user has chosen `kept`.
 */
export async function recordLesson(start: Start | null, kept?: 'needed' | false): Promise<string[] | null> {
  const { view } = useCluster.getState();
  const from = start ?? scenarios[0]!;
  // `moment` is a share link that restores the current cluster.
  const { link: moment, needed } = start
    ? { link: undefined, needed: undefined }
    : await call({ call: 'share', lens: view, marks: exportBookmarks(), privateValues: kept ?? false });
  if (needed && kept === undefined) return needed;
  if (moment && moment.length > MAX_LESSON / 2)
    throw new Error(t`This cluster's history is too long for a lesson. Start from a scenario instead.`);
  if (start) await loadScenario(start);
  const isLessonView = view === 'cluster' || view === 'raft' || view === 'network';
  const lesson: Lesson = {
    id: newLessonId(),
    fileId: newFileId(),
    title: '',
    about: '',
    start: from,
    ...(moment !== undefined && { moment }),
    ...(isLessonView && { lens: view }),
    steps: [emptyStep],
  };
  open(lesson, true);
  return null;
}

/** Opens a stored lesson in the form if that can hold all of it, and otherwise as Markdown. */
export function editUserLesson(id: string): void {
  const lesson = useUserLessons.getState().lessons.find((one) => one.id === id);
  if (!lesson) return;
  const form = toEditorForm(lesson);
  open(form ? { ...form, steps: form.steps.map(withSolutionAsButtons) } : lesson, false);
}

/** Stores this Markdown as a new lesson and opens it in the editor. */
export function editMarkdown(source: string): void {
  const lesson = markdownDraft(source, newLessonId());
  saveUserLesson(lesson);
  open(lesson, false);
}

/** Leaves the form for the lesson's Markdown, which has more kinds of blocks. */
export function switchToMarkdown(): void {
  const { lesson } = get();
  const source = lesson && markdownOf(normalizeLesson(lesson));
  if (source) changeSource(source);
  else set({ notice: t`This lesson has an action that cannot be written in Markdown.` });
}

export function changeSource(source: string): void {
  const id = get().lesson?.id;
  if (id === undefined) return;
  const lesson = markdownDraft(source, id);
  set({ lesson, isRecording: false });
  saveUserLesson(lesson);
}

function open(lesson: Lesson, isRecording: boolean): void {
  void leaveActivity({ keepsCluster: true });
  closeDialog();
  setEditingLesson(true);
  showGuide();
  typedCommands.clear();
  set({ ...initialState, lesson, isRecording });
  beginStep();
}

export function closeRecorder(): void {
  set(initialState);
  stepStartSnapshot = null;
  setEditingLesson(false);
  closeGuide();
}

/** Closes the editor and starts the lesson as a learner would. */
export async function previewLesson(): Promise<void> {
  const { lesson } = get();
  if (!lesson) return;
  closeRecorder();
  set({ previewed: lesson.id });
  forgetResult(lesson.id);
  await beginLesson(normalizeLesson(lesson));
}

export function setRecording(isRecording: boolean): void {
  set({ isRecording });
  beginStep();
}

export function changeLesson(change: Partial<Pick<Lesson, 'title' | 'about' | 'steps'>>): void {
  const { lesson } = get();
  if (!lesson) return;
  const changed = { ...lesson, ...change };
  set({ lesson: changed });
  saveUserLesson(changed);
}

export function changeStep(change: Partial<Step>): void {
  const { lesson, stepIndex } = get();
  if (lesson)
    changeLesson({ steps: lesson.steps.map((step, at) => (at === stepIndex ? { ...step, ...change } : step)) });
}

/** Shows a step. An index past the last step adds a new one. */
export function goToStep(index: number): void {
  const { lesson } = get();
  if (!lesson || index < 0) return;
  appendFinalWait();
  if (index >= lesson.steps.length) changeLesson({ steps: [...lesson.steps, emptyStep] });
  set({ stepIndex: Math.min(index, lesson.steps.length) });
  beginStep();
}

/** Ends the step with a wait button, unless it has a goal that waits for the effects of the last action. */
function appendFinalWait(): void {
  const { lesson, stepIndex, isRecording } = get();
  const step = lesson?.steps[stepIndex];
  const waited = waitedSeconds(wait);
  if (isRecording && step && !step.goals?.length && step.text.length > 0 && waited > 0)
    changeStep({ text: [...step.text, `[wait ${waited}]`] });
}

export function removeStep(): void {
  const { lesson, stepIndex } = get();
  if (!lesson) return;
  const steps = lesson.steps.filter((_, at) => at !== stepIndex);
  changeLesson({ steps: steps.length > 0 ? steps : [emptyStep] });
  set({ stepIndex: Math.max(0, stepIndex - 1) });
  beginStep();
}

/** Adds a hint whose condition is a proposed goal. */
export function addHint({ check }: Goal): void {
  changeStep({ hints: [...(stepOf(get())?.hints ?? []), { when: check, say: '' }] });
}

/** Adds a proposed goal to the step, or removes it. */
export function setGoalSelected(goal: Goal, isGoal: boolean): void {
  const { lesson, stepIndex, proposed } = get();
  const others = (lesson?.steps[stepIndex]?.goals ?? []).filter(({ check }) => !isSameCheck(check, goal.check));
  changeStep({ goals: isGoal ? [...others, goal] : others });
  if (!isGoal && !proposed.some(({ check }) => isSameCheck(check, goal.check))) set({ proposed: [...proposed, goal] });
}

export function changeGoal(goal: Goal, change: Partial<Goal>): void {
  const goals = stepOf(get())?.goals ?? [];
  changeStep({ goals: goals.map((one) => (isSameCheck(one.check, goal.check) ? { ...one, ...change } : one)) });
}

export function isSameCheck(one: Check, other: Check): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

function beginStep(): void {
  stepStartSnapshot = useCluster.getState().snapshot;
  commands = [];
  raftMoveCount = stepStartSnapshot?.raftHold?.moves ?? 0;
  beginWait();
  set({ proposed: [], notice: '' });
}

/** Appends the action to the step's text as a button. */
function recordAction(text: string | null, description: string, waited: number): void {
  const step = stepOf(get());
  if (!step) return;
  // A button is written as `[text]` on one line, so it cannot hold a `]` or a line break.
  if (text === null || /[\]\n]/.test(text)) {
    set({ notice: t`This action cannot be recorded in a lesson: ${description}` });
    return;
  }
  const paragraphs = step.text.at(-1) === '' ? step.text.slice(0, -1) : step.text;
  set({ notice: '' });
  changeStep({ text: withButton([...paragraphs, ...(waited > 0 ? [`[wait ${waited}]`] : [])], text) });
}

/** Appends a button. Dragging a slider changes one link many times, so those buttons are merged into one. */
function withButton(paragraphs: readonly string[], text: string): string[] {
  // Looks for the same link among the `[!link-quality FROM TO ...]` buttons that end the text.
  const link = /^!link-quality \S+ \S+ /.exec(text)?.[0];
  const trailingStart = paragraphs.findLastIndex((paragraph) => !paragraph.startsWith('[!link-quality ')) + 1;
  const at = link
    ? paragraphs.findIndex((paragraph, index) => index >= trailingStart && paragraph.startsWith(`[${link}`))
    : -1;
  if (at < 0) return [...paragraphs, `[${text}]`];
  const earlierFault = readFault(paragraphs[at]!.slice('[!'.length, -1));
  const merged = writeFault({ ...earlierFault, ...readFault(text.slice(1)) } as Fault);
  return paragraphs.with(at, `[!${merged}]`);
}

/** The virtual times at which the last action and its effects ended. */
let wait: Wait = { since: 0, until: 0 };

function beginWait(): void {
  const now = useCluster.getState().snapshot?.now ?? 0;
  wait = { since: now, until: now };
}

/** Returns the seconds to wait before the next action, and starts measuring the next wait. */
function takeWait(): number {
  const waited = waitedSeconds(wait);
  beginWait();
  return waited;
}

function extendWait(current: Snapshot, last: Snapshot | null): void {
  if (current.now < wait.since) return beginWait();
  const newEvents = eventsAfter(useCluster.getState().events.list, last?.eventCount ?? 0);
  wait = extendedWait(wait, newEvents, current.now);
}

/** Replaces this swarm's join tokens with their placeholders. */
async function withoutTokens(command: string): Promise<string> {
  const tokens = command.includes('SWMTKN-') ? await fetchJoinTokens() : null;
  if (!tokens) return command;
  return Object.entries(joinTokens).reduce(
    (text, [placeholder, role]) => text.replaceAll(tokens[role], placeholder),
    command,
  );
}

/** Keeps recorded commands in the order in which they ran. */
let recordingQueue: Promise<void> = Promise.resolve();

/** Also checks that the editor is still shown, because another lesson may have replaced it. */
const isRecordingNow = (): boolean => get().isRecording && useGuide.getState().editingLesson;

onCommandRun((host, command) => {
  if (!isRecordingNow()) return;
  const waited = takeWait();
  commands.push(command);
  const commandCount = commands.length;
  const ended = waitForPrompt(host);
  // Time that passes during the command passes again on replay, so it needs no wait.
  void ended.then((hasEnded) => hasEnded && commandCount === commands.length && beginWait());
  recordingQueue = recordingQueue
    .then(async () => {
      const typed = await withoutTokens(command);
      const masked = await withoutPrivateValues(typed);
      recordAction(`${host}: ${masked}`, command, waited);
      typedCommands.set(`[${host}: ${masked}]`, { host, typed });
      if (masked !== typed) notePlaceholders();
      void ended.then(maskButtons).catch(reportFailure);
    })
    .catch(reportFailure);
});

const reportFailure = ({ message }: Error): void => set({ notice: message });

const withoutPrivateValues = async (command: string): Promise<string> =>
  (await maskPrivateValues({ command }, 'work')).command;

function notePlaceholders(): void {
  set({ notice: t`A private value was recorded as a placeholder. To hand it out, write it into the step's text.` });
}

/** The command as it was typed, by the button that it has become. A button that the author has edited is not listed. */
const typedCommands = new Map<string, { host: string; typed: string }>();

const placeholderCount = (text: string): number => text.split('placeholder').length - 1;

/** Masks the recorded buttons again, because a word may turn out to be a secret, or a name, only when it is used. */
async function maskButtons(): Promise<void> {
  const recorded = [...typedCommands];
  const masked = await maskPrivateValues(
    recorded.map(([, { typed }]) => ({ command: typed })),
    'work',
  );
  const changes = new Map<string, string>();
  for (const [index, [button, entry]] of recorded.entries()) {
    const current = `[${entry.host}: ${masked[index]!.command}]`;
    // After an Undo, the cluster may no longer know that an earlier command's word is private.
    const isSafe = index === recorded.length - 1 || placeholderCount(current) > placeholderCount(button);
    if (current === button || !isSafe || !typedCommands.delete(button)) continue;
    typedCommands.set(current, entry);
    changes.set(button, current);
  }
  const steps = get().lesson?.steps;
  if (changes.size === 0 || !steps) return;
  changeLesson({ steps: steps.map((step) => ({ ...step, text: step.text.map((line) => changes.get(line) ?? line) })) });
  if ([...changes].some(([before, after]) => placeholderCount(after) > placeholderCount(before))) notePlaceholders();
}

onFaultCaused((fault: Fault) => {
  const { snapshot } = useCluster.getState();
  if (!isRecordingNow() || !snapshot) return;
  const waited = takeWait();
  const text = writeFault(toLessonFault(fault, snapshot));
  recordingQueue = recordingQueue.then(() => recordAction(text && `!${text}`, fault.kind, waited));
});

const FAULT_BUTTON = /^\[![^\]]+\]$/;
const ANY_BUTTON_BUT_WAIT = /^\[(?!wait )[^\]]+\]$/;

/** While Raft messages are held, every fault or write is a "move". Removes the buttons of moves that were undone. */
function dropUndoneMoves({ raftHold }: Snapshot): void {
  const undone = raftHold ? raftMoveCount - raftHold.moves : 0;
  raftMoveCount = raftHold?.moves ?? 0;
  // An undone fault removes only a fault's button, because a later command that only reads is a button but no move.
  const pattern = isLastMoveFault ? FAULT_BUTTON : ANY_BUTTON_BUT_WAIT;
  isLastMoveFault = eventWithId(useCluster.getState().events.list, raftHold?.lastMove ?? 0)?.kind !== 'input.request';
  if (undone <= 0) return;
  const text = stepOf(get())?.text ?? [];
  const buttons = [...text.keys()].filter((at) => pattern.test(text[at]!)).slice(-undone);
  changeStep({ text: text.filter((_, at) => !buttons.includes(at)) });
}

const PROPOSAL_INTERVAL_MS = 400;

const updateProposals = throttled((now: Snapshot) => {
  if (!stepStartSnapshot || !isRecordingNow()) return;
  const { proposed } = get();
  // After a jump back in time, changes are measured from the new time.
  if (now.eventCount < stepStartSnapshot.eventCount) stepStartSnapshot = now;
  const goals = proposeGoals(stepStartSnapshot, now);
  if (JSON.stringify(goals) !== JSON.stringify(proposed)) set({ proposed: goals });
}, PROPOSAL_INTERVAL_MS);

useCluster.subscribe((state, last) => {
  if (!isRecordingNow()) return;
  if (state.sessionNumber !== last.sessionNumber) {
    typedCommands.clear();
    return beginStep();
  }
  if (!state.snapshot || state.snapshot === last.snapshot) return;
  if (!isPast(state)) dropUndoneMoves(state.snapshot);
  extendWait(state.snapshot, last.snapshot);
  updateProposals(state.snapshot);
});
