/**
 * The state of the current lesson and the actions of its panel. Goals are checked against the same snapshots and events as
 * the rest of the page draws.
 */
import { create } from 'zustand';
import { resolveFault } from '../../../content/lessons/fault-text.ts';
import {
  INCIDENTS,
  incident,
  incidentKinds,
  incidentOf,
  levelOf,
  pointsFor,
} from '../../../content/lessons/incidents.ts';
import { type Lesson, type Step, solutionOf } from '../../../content/lessons/lesson.ts';
import { joinTokens, type Move, moveOf } from '../../../content/lessons/move.ts';
import { type StepState, StepWatch } from '../../../content/lessons/step-watch.ts';
import { unmetGoals, withoutNodes } from '../../../content/lessons/unmet-goals.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import { setClientRate } from '../../actions/quick-actions.ts';
import { openSession } from '../../actions/share-link.ts';
import { lookAt, setPlaying } from '../../actions/time-control.ts';
import { weightiestEvent } from '../../narration/event-weight.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { eventsAfter } from '../../state/event-log.ts';
import { usePanels } from '../../state/panels.ts';
import { dismissRecaps } from '../../state/stories.ts';
import { printNote, typeCommand } from '../../state/terminal-sessions.ts';
import { setUnmetGoals } from '../../state/unmet-goals.ts';
import {
  call,
  causeFault,
  loadScenario,
  onCommandRun,
  onTerminalOutput,
  revealWithheld,
} from '../../state/worker-client.ts';
import { chapters } from './course.ts';
import { type Progress, readProgress, writeProgress } from './progress.ts';
import { draftProblem, tidied, useUserLessons } from './user-lessons.ts';

export interface LessonState {
  lesson: Lesson | null;
  stepIndex: number;
  /** The current state of the step's goals. */
  watched: StepState;
  /** All goals of the step have been met at the same time. */
  isDone: boolean;
  /** The answer given to the step's question. */
  answer: number | null;
  /** The cluster is being set up, or the solution is running. */
  busy: 'beginning' | 'showing' | null;
  progress: Progress;
  /** The outcome of a fixed incident. It earns no points if the solution was shown. */
  result: { seconds: number; points: number; shown: boolean } | null;
  /** The event that best shows an incident's effect. Its chain of causes leads to the fault. */
  evidence: TraceEvent | null;
}

const unwatched: StepState = { goals: [], broken: [], done: false, hint: null };

export const useLesson = create<LessonState>()(() => ({
  lesson: null,
  stepIndex: 0,
  watched: unwatched,
  isDone: false,
  answer: null,
  busy: null,
  progress: readProgress(),
  result: null,
  evidence: null,
}));

const noResult = { result: null, evidence: null };

const get = useLesson.getState;
const set = useLesson.setState;

let watch: StepWatch | null = null;
/** The newest event that the watch has seen. */
let lastObserved = 0;
let sessionNumber = -1;
/** Restarting the step returns to just after this event. */
let beganAfter = 0;
/** When the first step began, and whether the solution of one has been shown. */
let firstBegan = 0;
let wasShown = false;
/** Counts the lessons started, so that asynchronous work for an earlier one can stop. */
let run = 0;

export function lessonWithId(id: string): Lesson | undefined {
  const drawn = /^incident-(\d{1,6})-([\w-]+)$/.exec(id);
  if (drawn && incidentKinds().includes(drawn[2]!)) return incidentOf(drawn[2]!, Number(drawn[1]));
  const own = useUserLessons.getState().lessons.find((lesson) => lesson.id === id);
  if (own) return draftProblem(own) === null ? tidied(own) : undefined;
  return chapters.flatMap(({ lessons }) => lessons).find((lesson) => lesson.id === id);
}

export function stepOf({ lesson, stepIndex }: Pick<LessonState, 'lesson' | 'stepIndex'>): Step | null {
  return lesson?.steps[stepIndex] ?? null;
}

/** The lesson after this one in the course. */
export function lessonAfter(lesson: Lesson): Lesson | null {
  const all = chapters.flatMap(({ lessons }) => lessons);
  const index = all.findIndex(({ id }) => id === lesson.id);
  return index < 0 ? null : (all[index + 1] ?? null);
}

/** Loads the lesson's cluster and starts its first step. */
export async function beginLesson(lesson: Lesson): Promise<void> {
  run += 1;
  const mine = run;
  watch = null;
  wasShown = false;
  set({ lesson, stepIndex: 0, watched: unwatched, isDone: false, answer: null, busy: 'beginning', ...noResult });
  usePanels.getState().set({
    lesson: lesson.id,
    editingLesson: false,
    dialog: null,
    sheet: 'lesson',
    sheetUp: true,
    browserOpen: false,
  });
  await loadLessonCluster(lesson);
  if (mine !== run) return;
  sessionNumber = useCluster.getState().sessionNumber;
  useCluster.getState().setView(lesson.lens ?? 'cluster');
  if (isIncident(lesson)) useCluster.getState().withhold();
  await prepare(lesson);
  if (mine !== run) return;
  const { snapshot } = await call<'snapshot'>({ call: 'snapshot' });
  if (mine !== run) return;
  if (isIncident(lesson)) useCluster.getState().withholdUpTo(snapshot.eventCount);
  // The lesson's own setup needs no recap.
  dismissRecaps(snapshot.eventCount);
  set({ busy: null });
  enterStep(0);
  firstBegan = useCluster.getState().snapshot?.now ?? 0;
  setPlaying(true);
}

/** If the lesson's saved session cannot be opened, the page shows the reason, and the lesson can still be read beside the default scenario. */
async function loadLessonCluster({ start, moment }: Lesson): Promise<void> {
  if (moment === undefined || !(await openSession({ link: moment }))) await loadScenario(start);
}

/** Continues a lesson in a restored cluster. Goals that span time are watched from now on. */
export function resumeLesson(lesson: Lesson, step: number): void {
  run += 1;
  sessionNumber = useCluster.getState().sessionNumber;
  set({ lesson, stepIndex: step, watched: unwatched, isDone: false, answer: null, busy: null, ...noResult });
  usePanels.getState().set({ lesson: lesson.id, sheet: 'lesson', sheetUp: true });
  enterStep(step, true);
  firstBegan = useCluster.getState().snapshot?.now ?? 0;
}

/** Starts a random incident, or the one with the given number, optionally of one level. */
export function beginIncident(level?: number, number = Math.floor(Math.random() * INCIDENTS)): Promise<void> {
  return beginLesson(incident(number, level));
}

export function isIncident({ id }: Lesson): boolean {
  return id.startsWith('incident-');
}

/** Runs the lesson's setup at fixed virtual times, so that every run of the lesson is the same. */
async function prepare(lesson: Lesson): Promise<void> {
  if (!lesson.setup) return;
  setPlaying(false);
  const { snapshot } = await call<'snapshot'>({ call: 'snapshot' });
  const next = (Math.floor(snapshot.now / 1e6) + 1) * 1e6;
  await call<'advance'>({ call: 'advance', seconds: (next - snapshot.now) / 1e6 });
  for (const text of lesson.setup) {
    const move = moveOf(text);
    if (move.kind === 'command') await call<'run'>({ call: 'run', host: move.host, command: move.command });
    else if (move.kind === 'fault')
      await causeFault(resolveFault(move.fault, (await call<'snapshot'>({ call: 'snapshot' })).snapshot));
    else await perform(move);
  }
}

/** Leaves the lesson and keeps the cluster. */
export function leaveLesson(): void {
  run += 1;
  watch = null;
  void revealWithheld();
  set({ lesson: null, busy: null });
  usePanels.getState().set({ lesson: null, ...(usePanels.getState().sheet === 'lesson' && { sheet: 'inspector' }) });
}

export function enterStep(index: number, keepView = false): void {
  const { lesson } = get();
  const step = lesson?.steps[index];
  const { snapshot } = useCluster.getState();
  if (!lesson || !step || !snapshot) return;
  if (step.lens && !keepView) useCluster.getState().setView(step.lens);
  beganAfter = snapshot.eventCount;
  watchFrom(step);
  set({ stepIndex: index, isDone: !step.goals, answer: null });
  if (!isIncident(lesson)) saveProgress({ steps: { ...get().progress.steps, [lesson.id]: index } });
}

/** Goes to the next step, or completes the lesson. */
export function nextStep(): void {
  const { lesson, stepIndex, progress } = get();
  if (!lesson) return;
  usePanels.getState().set({ sheet: 'lesson', sheetUp: true });
  if (stepIndex + 1 < lesson.steps.length) return enterStep(stepIndex + 1);
  saveProgress({ done: [...new Set([...progress.done, lesson.id])] });
  set({ stepIndex: lesson.steps.length });
}

/** Returns to the start of the step. The next action starts a new branch. */
export async function beginStepAgain(): Promise<void> {
  const step = stepOf(get());
  // Several events can share one virtual time, so the target is an event and not a time.
  if ((useCluster.getState().snapshot?.eventCount ?? 0) > beganAfter) await lookAt({ before: beganAfter + 1 });
  if (step) watchFrom(step);
  set({ isDone: !step?.goals, answer: null });
}

export function answerWith(answer: number): void {
  set({ answer });
}

/** Carries out the action of a button in the text. */
export async function perform(move: Move): Promise<void> {
  if (move.kind === 'clients') return setClientRate(move.perSecond);
  if (move.kind === 'wait') {
    await call<'advance'>({ call: 'advance', seconds: move.seconds });
    return;
  }
  const host = move.kind === 'command' ? move.host : 'machine' in move.fault ? move.fault.machine : null;
  if (host) usePanels.getState().set({ terminalHost: host });
  // On a phone, the lesson's sheet shrinks to show the effect.
  usePanels.getState().set({ sheetUp: false, ...(move.kind === 'command' && { sheet: 'terminal' }) });
  if (move.kind === 'command') {
    typeCommand(move.host, await withTokens(move.command));
    return;
  }
  if (host) printNote(host, move.words);
  const { snapshot } = useCluster.getState();
  const result = await causeFault(snapshot ? resolveFault(move.fault, snapshot) : move.fault);
  if (!result.ok && host) printNote(host, result.error.message);
}

/** Plays the step's solution, as the learner would. */
export async function showSolution(): Promise<void> {
  const step = stepOf(get());
  if (!step || get().busy) return;
  const mine = run;
  set({ busy: 'showing' });
  wasShown = true;
  setPlaying(true);
  for (const move of solutionOf(step)) {
    const prompt = move.kind === 'command' ? promptOf(move.host) : null;
    await perform(move);
    await prompt;
    if (mine !== run) return;
  }
  set({ busy: null });
}

/** Replaces the placeholders for join tokens. Without a leader, they stay in the command. */
async function withTokens(command: string): Promise<string> {
  const tokens = command.includes('{{') ? await tokensNow() : null;
  if (!tokens) return command;
  return Object.entries(joinTokens).reduce((text, [mark, role]) => text.replaceAll(mark, tokens[role]), command);
}

/** Asks the leader for the join tokens. Returns null if there is no leader. */
export async function tokensNow(): Promise<Record<'Worker' | 'Manager', string> | null> {
  const leader = useCluster.getState().snapshot?.quorum?.leader;
  if (!leader) return null;
  const request = { method: 'GET', path: '/swarm' } as const;
  const { response } = await call<'request'>({ call: 'request', host: leader, request });
  const { JoinTokens: tokens } = (response.body ?? {}) as { JoinTokens?: Record<'Worker' | 'Manager', string> };
  return tokens ?? null;
}

/** The solution waits this long, in real time, for a command to finish. */
const PROMPT_MS = 30_000;

/** Resolves to true when the host's prompt returns, or to false after the timeout. */
export function promptOf(host: string): Promise<boolean> {
  return new Promise((resolve) => {
    let seen = '';
    const end = (isBack: boolean): void => {
      stop();
      clearTimeout(timer);
      resolve(isBack);
    };
    const timer = setTimeout(() => end(false), PROMPT_MS);
    const stop = onTerminalOutput((from, text) => {
      if (from !== host) return;
      seen = (seen + text).slice(-400);
      const plain = seen.replace(/\u001b\[[0-9;?]*[A-Za-z]/g, '');
      if (/\n[^\n]*:~\$ $/.test(plain)) end(true);
    });
  });
}

function saveProgress(change: Partial<Progress>): void {
  const progress = { ...get().progress, ...change };
  set({ progress });
  writeProgress(progress);
}

function watchFrom(step: Step): void {
  const { snapshot } = useCluster.getState();
  if (!snapshot) return;
  watch = new StepWatch(step, snapshot);
  lastObserved = snapshot.eventCount;
  set({ watched: watch.state });
}

/** Checks the goals against the latest snapshot. */
function observe(): void {
  const state = useCluster.getState();
  const { snapshot, events } = state;
  const { lesson, busy } = get();
  if (!lesson || busy === 'beginning') return;
  if (state.sessionNumber !== sessionNumber) return leaveLesson();
  const step = stepOf(get());
  if (!watch || !snapshot || !step) return;
  if (snapshot.eventCount < lastObserved) return watchFrom(step);
  const fresh = eventsAfter(events.list, lastObserved).filter(({ id }) => id <= snapshot.eventCount);
  lastObserved = fresh.at(-1)?.id ?? lastObserved;
  const watched = watch.observe(snapshot, fresh);
  if (!isSame(watched, get().watched)) set({ watched });
  if (!watched.done || get().isDone) return;
  set({ isDone: true });
  if (isIncident(lesson) && get().result === null) void completeIncident(lesson, (snapshot.now - firstBegan) / 1e6);
}

/** Awards the points and reveals the withheld events. */
async function completeIncident({ id }: Lesson, seconds: number): Promise<void> {
  const { done, points: before } = get().progress;
  const points = wasShown || done.includes(id) ? 0 : pointsFor(levelOf(id), seconds);
  set({ result: { seconds, points, shown: wasShown } });
  if (points > 0) saveProgress({ points: before + points });
  set({ evidence: weightiestEvent(await revealWithheld()) });
}

/** Publishes what the goals still lack. Nodes are left out until the prediction is answered, to avoid spoiling it. */
function publishUnmetGoals(): void {
  const { snapshot } = useCluster.getState();
  const { lesson, watched, isDone, busy, answer, stepIndex } = get();
  const step = stepOf({ lesson, stepIndex });
  // In an incident, finding out what is missing is the exercise.
  const isToFind = lesson !== null && isIncident(lesson);
  if (!step?.goals || !snapshot || isDone || busy === 'beginning' || isToFind) return setUnmetGoals([]);
  const open = step.goals.flatMap(({ check }, index) => (watched.goals[index] ? [] : [check]));
  const missing = unmetGoals(open, snapshot);
  const isSecret = step.predict !== undefined && answer === null;
  setUnmetGoals(isSecret ? withoutNodes(missing) : missing);
}

function isSame(a: StepState, b: StepState): boolean {
  return (
    a.hint === b.hint &&
    a.done === b.done &&
    a.goals.every((is, index) => is === b.goals[index]) &&
    a.goals.length === b.goals.length &&
    a.broken.every((is, index) => is === b.broken[index])
  );
}

onCommandRun((host, command) => {
  if (!watch || get().busy === 'beginning') return;
  watch.noteCommand(host, command);
  observe();
});

onTerminalOutput((host, output) => {
  if (!watch || get().busy === 'beginning') return;
  watch.noteOutput(host, output);
  observe();
});

useCluster.subscribe((state, before) => {
  if (state.snapshot !== before.snapshot || state.sessionNumber !== before.sessionNumber) observe();
});

useLesson.subscribe(publishUnmetGoals);
useCluster.subscribe((state, before) => {
  if (state.snapshot !== before.snapshot) publishUnmetGoals();
});
