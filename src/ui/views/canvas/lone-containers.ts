/**
 * Containers that belong to no task (`docker run`, `docker compose up`), in the terms in which the stage draws tasks: the swarm knows nothing of
 * them, so only their machine says what they are.
 */
import { t } from '@lingui/core/macro';
import type { ObjectRef } from '../../../protocol/events.ts';
import type { ContainerView, MachineView, TaskView } from '../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import type { VisibleTask } from './inside.ts';
import type { ServiceMark } from './scene.ts';
import type { EndGlyph, TaskLook } from './task-facts.ts';

/** What a square needs to know of such a container. Its row is a new object whenever anything of its machine changes. */
export interface LoneContainer {
  id: string;
  /** Number among the containers of its Compose service; 0: it is of none. */
  slot: number;
  machine: string;
  successor: null;
  /** All that is to be seen of it, for the outline. */
  sentence: string;
}

/** Whether it is a container that belongs to no task. */
export const isLone = (task: TaskView | LoneContainer): task is LoneContainer => 'sentence' in task;

/** What is selected with a square. */
export const refOf = (task: TaskView | LoneContainer): ObjectRef =>
  isLone(task) ? `container:${task.id}` : `task:${task.id}`;

/** All such containers of a machine where there are too many for squares. */
export const loneGroup: ServiceMark = { serviceId: null, name: t`containers`, monogram: 'c', hueIndex: NO_SERVICE };

/** Containers of the machine that no task has asked for, in the order in which they were made. */
export function loneContainersOn(machine: MachineView): VisibleTask[] {
  const lone: VisibleTask[] = [];
  for (const container of machine.containers) if (container.taskId === null) lone.push(visibleOf(container, machine));
  return lone;
}

function visibleOf(container: ContainerView, { name: machine, power }: MachineView): VisibleTask {
  const { id, compose } = container;
  const name = compose?.service ?? container.name;
  const [state, look] = lookOf(container, power);
  const said = [compose ? `${name}.${compose.number}` : name, t`standalone container`, state];
  return {
    task: { id, slot: compose?.number ?? 0, machine, successor: null, sentence: said.join(', ') },
    service: { serviceId: null, name, monogram: /[a-z]/i.exec(name)?.[0].toLowerCase() ?? '?', hueIndex: NO_SERVICE },
    look: { ...look, words: wordsOf(name, look.words) },
    until: null,
  };
}

/** Names longer than this do not fit into a square: they stand under it. */
const LONGEST_INSIDE = 5;

function wordsOf(name: string, state: readonly string[]): string[] {
  if (name.length <= LONGEST_INSIDE) return [...state];
  return state[0] === undefined ? [name, `${name.slice(0, 6)}…`] : [`${name} ${state[0]}`, ...state];
}

const plain: TaskLook = { kind: 'running', glyph: null, progress: 0, stillRuns: false, flagged: false, words: [] };

/** Its state in words, and its look. */
function lookOf({ state, health, exitCode }: ContainerView, power: boolean): [string, TaskLook] {
  if (state === 'exited' || state === 'dead' || state === 'removing') {
    const glyph = endGlyph(exitCode);
    const words = glyph === 'cross' ? [`exit ${exitCode}`] : [];
    return [state === 'exited' ? t`exited with code ${exitCode}` : state, { ...plain, kind: 'ended', glyph, words }];
  }
  if (!power) return [t`powered off`, { ...plain, kind: 'dark' }];
  if (state === 'paused') return [state, { ...plain, kind: 'dark', stillRuns: true, words: [state] }];
  if (state === 'created') return [state, { ...plain, kind: 'working', progress: 0.2, words: [state] }];
  if (state === 'restarting') return [state, { ...plain, kind: 'working', progress: 0.4, words: [state] }];
  if (health === 'starting') return [health, { ...plain, kind: 'working', progress: 0.88, words: [health] }];
  if (health === 'unhealthy') return [health, { ...plain, flagged: true, words: [health] }];
  return [state, plain];
}

/** SIGKILL and SIGTERM are how containers are stopped. */
function endGlyph(exitCode: number): EndGlyph {
  if (exitCode === 0) return 'tick';
  return exitCode === 137 || exitCode === 143 ? 'stopped' : 'cross';
}
