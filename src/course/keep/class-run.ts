/** Plays the class's history again, and observes what each action has done, and how long that took. */
import type { Micros, TraceEvent } from '../../protocol/events.ts';
import type { ClusterState } from '../../protocol/kept-lecture.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { positionOf, type SavedSession } from '../../sandbox/saved/saved-session.ts';
import { Replayer } from '../../sandbox/simulation/recording.ts';
import type { World } from '../../sandbox/simulation/world.ts';
import { concernsStories, diagnose, noteEvents } from '../../sandbox/simulation/world-diagnosis.ts';
import { type Written, writeAction } from './action-move.ts';
import { clusterStateOf } from './cluster-state.ts';
import type { LectureAction } from './lecture-actions.ts';

/** An action, and the time until the next one. */
export interface Observed extends Written {
  action: LectureAction;
  events: TraceEvent[];
  /** The last time at which a story was under way, or the cluster changed. */
  activeUntil: Micros;
  /** A story was still under way when the next action came. */
  isOvertaken: boolean;
  /** Raft messages were held, so that time stood still. */
  isHeld: boolean;
  nextAt: Micros;
  end: ClusterState;
  nodes: number;
}

export interface ClassRun {
  observed: Observed[];
  /** The services whose tasks still keep failing at the end. */
  unsteady: string[];
}

/** The events that are worth waiting for. */
const CHANGE =
  /^(task\.(created|state)|node\.(state|role|joined|availability)|(service|daemon|machine|swarm|manager)\.|raft\.(leader|stepped-down)$)/;
/** Changes that no story tells of, such as those of a crash loop, are waited for this long after the action. */
const UNTOLD_TIME: Micros = 60 * SECOND;
/** The last story may end after the history does, but no later than this. */
const AFTERMATH: Micros = 180 * SECOND;
/** The history has ended when nothing has happened for this long. */
const QUIET_TIME: Micros = 10 * SECOND;

/** `world` is the session's scenario, newly formed. It is left where the last story has ended. */
export async function observeClass(
  session: SavedSession,
  actions: readonly LectureAction[],
  world: World,
  yieldIfDue: () => Promise<void>,
): Promise<ClassRun> {
  const replayer = new Replayer(world, session.inputs);
  const observed: Observed[] = [];
  let isTelling = false;

  const observe = (): void => {
    const events = world.takeEvents();
    noteEvents(world, events);
    const current = observed.at(-1);
    if (!current) return;
    const changes = events.filter(
      ({ kind }) => CHANGE.test(kind) || /^(network|secret|config|node|cluster)\./.test(kind),
    );
    for (const event of changes) current.events.push(event);
    const changedAt = changes.findLast(({ kind }) => CHANGE.test(kind))?.at ?? 0;
    if (isTelling || changedAt < current.until + UNTOLD_TIME)
      current.activeUntil = Math.max(current.activeUntil, changedAt);
    if (!isTelling && !events.some((event) => concernsStories(event, false))) return;
    const { story } = diagnose(world, world.snapshot());
    isTelling = story !== null && story.phase.is !== 'recap';
    if (isTelling) current.activeUntil = world.now;
  };
  const playWhile = async (until: Micros, goesOn = (): boolean => true): Promise<void> => {
    while (world.now < until && goesOn()) {
      replayer.playTo(Math.min(until, world.now + SECOND));
      observe();
      await yieldIfDue();
    }
  };
  const close = (): void => {
    observe();
    const { raftHold, nodes } = world.snapshot();
    const state = { isOvertaken: isTelling, isHeld: Boolean(raftHold), nextAt: world.now, nodes: nodes.length };
    Object.assign(observed.at(-1) ?? {}, state, { end: clusterStateOf(world) });
  };

  for (const [number, action] of actions.entries()) {
    const { at, index } = action;
    await playWhile(at - 1);
    replayer.playToPosition({ at, executed: session.inputs[index]!.after, inputs: index });
    close();
    const [earlier, later] = [actions.slice(0, number), actions.slice(number + 1)];
    const written = writeAction(action, world, later[0]?.at ?? session.at, earlier, later);
    const open = { isOvertaken: false, isHeld: false, nextAt: at, end: {}, nodes: 0 };
    observed.push({ ...written, ...open, action, events: [], activeUntil: at });
  }
  await playWhile(session.at - 1);
  replayer.playToPosition(positionOf(session));
  observe();
  const isActive = (): boolean => world.now < (observed.at(-1)?.activeUntil ?? 0) + QUIET_TIME;
  if (!world.snapshot().raftHold) await playWhile(session.at + AFTERMATH, isActive);
  close();
  const loops = diagnose(world, world.snapshot()).findings.filter(({ code }) => code === 'crash-loop');
  return { observed, unsteady: loops.map(({ subject }) => subject.name) };
}
