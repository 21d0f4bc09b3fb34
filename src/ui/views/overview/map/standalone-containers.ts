/**
 * Describes standalone containers (`docker run`, `docker compose up`) in the form in which the map draws tasks. The swarm does not
 * know them, so their state comes from their host alone.
 */
import { t } from '@lingui/core/macro';
import { shortContainerName } from '../../../../content/words/docker-terms.ts';
import type { ObjectRef } from '../../../../protocol/events.ts';
import type { ContainerView, MachineView, NodeView, TaskView } from '../../../../protocol/snapshot.ts';
import { NO_SERVICE } from '../../../look/identity.ts';
import type { EndGlyph, TaskLook } from '../../canvas/task-states.ts';
import type { VisibleTask } from './node-layout.ts';
import type { ServiceMark } from './scene.ts';

/** The fields that a square needs of a standalone container. */
export interface StandaloneContainer {
  id: string;
  /** Its number within its Compose service; 0 outside Compose. */
  slot: number;
  machine: string;
  successor: null;
  /** Its description for the outline. */
  sentence: string;
}

/** Returns true for a standalone container. */
export const isStandalone = (task: TaskView | StandaloneContainer): task is StandaloneContainer => 'sentence' in task;

/** Returns the object that a click on the square selects. */
export const refOf = (task: TaskView | StandaloneContainer): ObjectRef =>
  isStandalone(task) ? `container:${task.id}` : `task:${task.id}`;

/** The group for a node's standalone containers where there are too many for squares. */
export const standaloneGroup: ServiceMark = {
  serviceId: null,
  name: t`containers`,
  monogram: 'c',
  hueIndex: NO_SERVICE,
};

/**
 * Returns the host's standalone containers in order of creation. Without a `node`, because it was removed or no manager runs, no task
 * stands for the containers that still run there, so they are included.
 */
export function standaloneContainersOn(machine: MachineView, node: NodeView | undefined): VisibleTask[] {
  const lone: VisibleTask[] = [];
  for (const container of machine.containers)
    if (container.taskId === null || (!node && container.state === 'running')) lone.push(visibleOf(container, machine));
  return lone;
}

function visibleOf(container: ContainerView, { name: machine, power }: MachineView): VisibleTask {
  const { id, compose, taskId } = container;
  const name = compose?.service ?? shortContainerName(container.name);
  const [state, look] = lookOf(container, power);
  const said = [
    compose ? `${name}.${compose.number}` : name,
    ...(taskId === null ? [t`standalone container`] : []),
    state,
  ];
  return {
    task: { id, slot: compose?.number ?? 0, machine, successor: null, sentence: said.join(', ') },
    service: { serviceId: null, name, monogram: /[a-z]/i.exec(name)?.[0].toLowerCase() ?? '?', hueIndex: NO_SERVICE },
    look: { ...look, words: wordsOf(name, look.words) },
    until: null,
  };
}

/** A longer name does not fit into a square and is shown below it. */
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
