/** Turns the picture to the story: it chooses the service, and adds the tasks that go and come. */

import { t } from '@lingui/core/macro';
import type { ServiceView, Snapshot } from '../../../protocol/snapshot.ts';
import { nameOf, withoutIds } from '../../../protocol/task-slot.ts';
import { NO_SERVICE } from '../../look/identity.ts';
import { machineNamed, serviceWithId } from '../../state/rows.ts';
import { type StoryTask, storyTasks, subjectServices, type TaskStage } from '../canvas/story-tasks.ts';
import { conditionOn, taskCondition } from '../canvas/task-condition.ts';
import { shortener } from '../canvas/task-names.ts';
import type { DiagramNode, DiagramTask, RouteModel } from './route-model.ts';

/** Of the story's services, one with a published port has most to show. */
export function storyService(snapshot: Snapshot, services: readonly ServiceView[]): ServiceView | undefined {
  const ids = subjectServices(snapshot);
  const subjects = services.filter(({ id }) => ids.includes(id));
  return subjects.find(({ ports }) => ports.length > 0) ?? subjects[0];
}

export function withStoryTasks(snapshot: Snapshot, model: RouteModel): RouteModel {
  if (snapshot.services.length === 0) return withSurvivors(snapshot, model);
  const shorten = shortener(snapshot.services);
  const all = storyTasks(snapshot);
  // Two tiles of one name would suggest two replicas.
  const isSucceeded = ({ task, stage }: StoryTask): boolean =>
    stage === 'stopped' &&
    all.some(
      (next) => next.task.id === task.successor && (next.stage === 'started' || next.task.machine === task.machine),
    );
  const told = all.filter((one) => !isSucceeded(one));
  const tileOf = ({ task, stage }: StoryTask): DiagramTask => ({
    ref: `task:${task.id}`,
    name: shorten(nameOf(task)),
    fullName: nameOf(task),
    isGone: stage === 'lost' || stage === 'stopped',
    condition: taskCondition(task, snapshot),
    guest: { hueIndex: serviceWithId(snapshot, task.serviceId)?.hueIndex ?? NO_SERVICE, isAttached: false },
  });
  const nodes = model.nodes.map((node): DiagramNode => {
    const own = told.filter(({ task }) => task.machine === node.name);
    if (own.length === 0) return node;
    const tiles = new Map(node.tasks.map((tile) => [tile.ref, tile]));
    for (const one of own) {
      const tile = tileOf(one);
      tiles.set(tile.ref, { ...(tiles.get(tile.ref) ?? tile), news: stageText(one.stage) });
    }
    return { ...node, tasks: [...tiles.values()] };
  });
  const hasOthers = told.some(({ task }) => task.machine !== null && task.serviceId !== model.service?.id);
  return { ...model, nodes, subject: { hasOthers } };
}

/** Without a manager no service is known, but the containers run on. */
function withSurvivors(snapshot: Snapshot, model: RouteModel): RouteModel {
  const nodes = model.nodes.map((node): DiagramNode => {
    const machine = machineNamed(snapshot, node.name);
    const others = (machine?.power ? machine.containers : []).flatMap(({ taskId, state, name }): DiagramTask | [] => {
      if (
        !taskId ||
        (state !== 'running' && state !== 'paused') ||
        node.tasks.some(({ ref }) => ref === `task:${taskId}`)
      )
        return [];
      const [fullName, news] = [withoutIds(name), stageText('surviving')];
      const guest = { hueIndex: NO_SERVICE, isAttached: false };
      const ref = `task:${taskId}` as const;
      return {
        ref,
        name: fullName,
        fullName,
        isGone: false,
        condition: conditionOn(node.name, ref, snapshot),
        guest,
        news,
      };
    });
    return {
      ...node,
      tasks: [
        ...node.tasks.map((tile) =>
          tile.condition.look === 'starting' ? tile : { ...tile, news: stageText('surviving') },
        ),
        ...others,
      ],
    };
  });
  return { ...model, nodes };
}

function stageText(stage: TaskStage): string {
  const texts: Record<TaskStage, string> = {
    lost: t`not running`,
    stopped: t`not running`,
    surviving: t`still running`,
    dismissed: t`to be stopped`,
    unplaceable: t`new`,
    unplaced: t`new`,
    assigned: t`new, assigned`,
    starting: t`starting`,
    started: t`new`,
  };
  return texts[stage];
}
