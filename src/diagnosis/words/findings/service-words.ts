/** The words for findings about a service's count of tasks, its placement and its updates. */
import { plural, t } from '@lingui/core/macro';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import type { QuietEnd } from '../../../protocol/story.ts';
import { isNumbered } from '../../../protocol/task-slot.ts';
import { errorText } from '../docker-terms.ts';
import { allocationFailureText, requirementText } from '../reasons.ts';
import { listOf } from '../wording.ts';
import { sentences, type WordsTable } from './words.ts';

type Code =
  | 'tasks-missing'
  | 'unschedulable'
  | 'unallocated'
  | 'no-eligible-node'
  | 'scaled-to-zero'
  | 'service-finished'
  | 'update-running'
  | 'update-paused'
  | 'update-rolled-back'
  | 'job-running'
  | 'volume-left-behind'
  | 'volume-not-reused';

/** Names a task at the start of a sentence. That of a global service has no number, so its node tells it from the service. */
export function taskName(task: string, node: string | null | undefined): string {
  if (isNumbered(task)) return task;
  const service = task;
  return node ? t`${task} on ${node}` : t`A task of ${service}`;
}

/** `constraints` is empty if they are not known. */
const constraintRemedy = (constraints = ''): string =>
  sentences(
    t`One node has to meet all constraints. Compare them with each node's role, name and labels, and change one or the other.`,
    (constraints === '' || constraints.includes('node.labels.')) &&
      t`docker node update --label-add gives a node a label.`,
  );

export const servicePs = (service: string): string => `docker service ps --no-trunc ${service}`;

export const serviceWords: WordsTable<Code> = {
  'tasks-missing': ({ subject: { name: service }, figures }) => {
    const { running, counted, desired, unreported = 0, paused = 0 } = figures;
    const nodes = listOf(figures.lostOn ?? []);
    return {
      symptom: figures.isOutdated
        ? t`Only ${running} of the tasks of ${service} that the remaining managers know are running.`
        : t`${service} has ${running} of ${desired} tasks running.`,
      cause: sentences(
        paused > 0 && plural(paused, { one: 'One of these is paused.', other: '# of these are paused.' }),
        nodes && t`It has lost tasks on ${nodes}.`,
        figures.isStopping && t`Old tasks that are still stopping are not counted.`,
        unreported > 0 &&
          plural(unreported, {
            one: 'One more has started, but cannot report it.',
            other: '# more have started, but cannot report it.',
          }),
        figures.hasOtherReason && t`Some are missing for another reason in this list.`,
        figures.hasStaleCount
          ? t`Old tasks on nodes that do not answer are not counted.`
          : counted > running && !figures.isStopping && t`The managers still count ${counted}.`,
        shortageCause(figures),
      ),
      command: servicePs(service),
      remedy: '',
    };
  },
  unschedulable: ({ subject: { name: service }, figures }, cause) => {
    const { count, error, outdated = 0, recent = 0 } = figures;
    const task = taskName(figures.task, null);
    const reasons = updateObstacle(service, figures) ?? refusals(figures, cause);
    return {
      symptom: figures.isGlobal
        ? plural(count, {
            one: `${task} stays Pending, because its node does not suit it.`,
            other: `# tasks of ${service} stay Pending, because their nodes do not suit them.`,
          })
        : plural(count, {
            one: `${task} stays Pending, because no node suits it.`,
            other: `# tasks of ${service} stay Pending, because no node suits them.`,
          }),
      cause: sentences(
        reasons.cause,
        t`Scheduler: ${error}.`,
        outdated > 0 &&
          plural(outdated, {
            one: 'One of them is older than the latest change of the spec.',
            other: '# of them are older than the latest change of the spec.',
          }),
        recent > 0 &&
          plural(recent, { one: 'One more task is Pending for now.', other: '# more tasks are Pending for now.' }),
      ),
      command: servicePs(service),
      remedy: reasons.remedy,
    };
  },
  unallocated: ({ subject: { name: service }, figures }) => {
    const { task, count } = figures;
    return {
      symptom: figures.isOfNode
        ? plural(count, {
            one: `${task} stays Preparing, because its node has no address on its network.`,
            other: `# tasks of ${service} stay Preparing, because their nodes have no address on its network.`,
          })
        : plural(count, {
            one: `${task} stays New, waiting for a network address.`,
            other: `# tasks of ${service} stay New, waiting for a network address.`,
          }),
      ...allocationObstacle(figures),
      command: servicePs(service),
    };
  },
  'no-eligible-node': ({ subject: { name: service }, figures: { isJob, unavailable } }, cause) => {
    const node = cause?.subject.name;
    return {
      symptom: t`${service} runs nowhere.`,
      cause: isJob
        ? t`A global job picks its nodes when it starts: those that are Ready, Active and meet its constraints. It has none left.`
        : sentences(
            t`A global service gets a task on every node that is Ready, Active and meets its constraints. No node does.`,
            node && t`It had a task on ${node}, which is no longer available.`,
          ),
      command: `docker service inspect --pretty ${service}`,
      remedy: sentences(
        unavailable ? t`Make ${unavailable} Ready and Active.` : constraintRemedy(),
        isJob && t`Then run it again with docker service update --force ${service}.`,
      ),
    };
  },
  'scaled-to-zero': ({ subject: { name: service } }) => ({
    symptom: t`${service} is scaled to 0 replicas.`,
    cause: t`The service still exists, but wants no tasks.`,
    command: 'docker service ls',
    remedy: t`To start it again, run docker service scale ${service}=1.`,
  }),
  'service-finished': ({ subject: { name: service }, figures: { count, isGlobal } }) => ({
    symptom: plural(count, {
      one: `A task of ${service} has finished with code 0.`,
      other: `# tasks of ${service} have finished with code 0.`,
    }),
    cause: isGlobal
      ? t`The restart policy asks for no new task.`
      : t`The restart policy asks for no new task, although docker service ls shows a shortage.`,
    command: servicePs(service),
    remedy: isGlobal
      ? t`For work that ends, remove the service and create it with --mode global-job.`
      : t`For work that ends, remove the service and create it with --mode replicated-job.`,
  }),
  'update-running': ({
    subject: { name: service },
    figures: { isRollback, hasLeader, awaits, isUnreported, isIdle },
    severity,
  }) => {
    const { task = '', node = '' } = awaits ?? {};
    const isStuck = severity === 'problem';
    if (isIdle)
      return {
        symptom: t`The rollback of ${service} has no task to replace.`,
        cause: t`Its tasks were created with the restored spec. No updater had to run, so Docker does not report the rollback as completed.`,
        command: servicePs(service),
        remedy: '',
      };
    if (isUnreported && !isStuck)
      return {
        symptom: t`The update of ${service} is unfinished.`,
        cause: t`A later command has cleared its status, so Docker reports neither its end nor a pause.`,
        command: servicePs(service),
        remedy: t`If no more tasks are replaced, start over with docker service update --force ${service}.`,
      };
    const going = isRollback ? t`${service} is being rolled back.` : t`${service} is being updated.`;
    return {
      symptom: isStuck
        ? isRollback
          ? t`The rollback of ${service} is stuck.`
          : t`The update of ${service} is stuck.`
        : hasLeader
          ? going
          : t`The update of ${service} waits for a leader.`,
      cause: sentences(awaits && waitText(task, node), isStuck && t`A replacement on another node does not count.`),
      command: servicePs(service),
      remedy: isStuck
        ? t`Once an available node suits the service and nothing else is wrong with it, start over with docker service update --force ${service}.`
        : '',
    };
  },
  'update-paused': ({ subject: { name: service }, figures }, cause) => {
    const failure = newTaskFailure(figures);
    const { similar } = figures;
    return {
      symptom: figures.isRollback ? t`The rollback of ${service} is paused.` : t`The update of ${service} is paused.`,
      cause: sentences(
        failure || t`Swarm counts every new task that ends early as failed, whatever ended it.`,
        similar && t`Did you mean ${similar}?`,
      ),
      command: `docker service inspect --pretty ${service}`,
      remedy: pausedRemedy(service, figures, cause),
    };
  },
  'update-rolled-back': ({ subject: { name: service }, figures }) => ({
    symptom: figures.isKept
      ? t`An update of ${service} failed, and is still in effect.`
      : t`An update of ${service} failed, and Swarm has rolled it back.`,
    cause: sentences(
      newTaskFailure(figures) || t`Swarm counts every new task that ends early as failed, whatever ended it.`,
      figures.isKept && t`A rollback undoes only the latest command, and another had followed the update.`,
    ),
    command: servicePs(service),
    remedy: t`Remove the cause, then update the service again.`,
  }),
  'job-running': ({ subject: { name: service }, figures: { completed, total, awaits } }) => {
    if (!awaits)
      return {
        symptom: t`The job ${service} has completed ${completed} of ${total} tasks.`,
        cause: t`A task of a job is done when it exits with code 0.`,
        command: 'docker service ls',
        remedy: '',
      };
    const { task, node } = awaits;
    return {
      symptom: t`The job ${service} is stuck at ${completed} of ${total} tasks.`,
      cause: node
        ? waitText(task, node)
        : t`It waits for a task on a node that has been removed, and has no time limit.`,
      command: servicePs(service),
      remedy: !node
        ? t`Run all of it again with docker service update --force ${service}.`
        : t`The task ends if ${node} returns without having left the swarm. Otherwise, once an available node suits the job, run all of it again with docker service update --force ${service}.`,
    };
  },
  'volume-left-behind': ({ subject: { name: service }, figures }) => {
    const { task, volume, to, also = [], isConstrained, isLost } = figures;
    const command = `docker volume inspect ${volume}`;
    const from = listOf([...also, figures.from]);
    if (isLost)
      return {
        symptom: t`${task} now runs on ${to}, with a new volume named ${volume}.`,
        cause: t`Whatever it had stored on ${from} is gone, because a volume belongs to one node.`,
        command,
        host: to,
        remedy: t`Restore the data from a backup. To survive the loss of a node, use storage that all nodes share.`,
      };
    const [[first = from], source] = [also, volume];
    return {
      symptom: t`${task} now runs on ${to}, but its data stayed on ${from}.`,
      cause: figures.hadOwn
        ? t`A volume belongs to one node, so ${to} has a separate one named ${source}.`
        : t`A volume belongs to one node, so ${to} created a new one named ${volume}, without that data.`,
      command,
      host: first,
      remedy: sentences(
        also.length > 0 && t`Each of these nodes has only what was written there, and ${first} has the oldest data.`,
        figures.isUpdated && t`If the image has changed, first make sure that it can read the old data.`,
        figures.hasSeveral
          ? t`The replicas of a service cannot each be tied to a node. Run a service for each, with a constraint, or use storage that all nodes share.`
          : pinRemedy(service, first, isConstrained),
        figures.isInStack && stackFileRemedy(),
      ),
    };
  },
  'volume-not-reused': ({
    subject: { name: service },
    figures: { task, volume, from, to, isConstrained, isInStack },
  }) => ({
    symptom: t`${task} runs on ${to}, with a new volume named ${volume}.`,
    cause: t`${from} has an older volume of that name, with files in it. A volume belongs to one node, so the task does not see them.`,
    command: `docker volume inspect ${volume}`,
    host: from,
    remedy: sentences(
      t`This matters only if the service needs those files.`,
      pinRemedy(service, from, isConstrained),
      isInStack && stackFileRemedy(),
    ),
  }),
};

const stackFileRemedy = (): string => t`Put the change in the stack file too, or the next deployment undoes it.`;

const waitText = (task: string, node: string): string =>
  isNumbered(task)
    ? t`It waits for ${task} on ${node}, which does not answer, and has no time limit.`
    : t`It waits for its task on ${node}, which does not answer, and has no time limit.`;

function allocationObstacle({ reason, ofNetwork }: FindingFigures['unallocated']): { cause: string; remedy: string } {
  if (reason?.code === 'network-pending' && ofNetwork) {
    const { network } = reason;
    return {
      cause: sentences(t`The network ${network} cannot be set up.`, allocationFailureText(ofNetwork)),
      remedy: t`Remove the services on ${network}, and then the network. Create it again with -d overlay and a --subnet that no other network uses.`,
    };
  }
  return {
    cause: reason ? allocationFailureText(reason) : t`Only the leader's log tells why.`,
    remedy:
      reason?.code === 'subnet-full'
        ? t`Run fewer tasks on that network, or move the service to one with a larger subnet.`
        : reason?.code === 'network-removed'
          ? t`Remove the service, and create it again. A new network of the same name would have another ID.`
          : t`Check the service's networks and published ports.`,
  };
}

/** `cause` is a failure that goes on. */
function pausedRemedy(
  service: string,
  { end, isRollback }: FindingFigures['update-paused'],
  cause: Finding | undefined,
): string {
  if (end === 'evicted' || end === 'drained' || end === 'down')
    return t`Once an available node suits the service and nothing else is wrong with it, start over with docker service update --force ${service}.`;
  if (end === 'killed') return t`To start over, run docker service update --force ${service}.`;
  if (end === 'disk-full' && isRollback)
    return t`Free space there. After that, docker service update --force ${service} finishes the rollback.`;
  if (end === 'disk-full')
    return t`Free space there. If nothing else is wrong with the update, docker service update --force ${service} starts over.`;
  const restart =
    !cause &&
    t`If all its tasks run now and the new version works, docker service update --force ${service} starts over.`;
  return sentences(
    restart,
    isRollback
      ? t`If its tasks keep failing, update ${service} to a version that works.`
      : t`If the update is at fault, correct it with another one. docker service rollback ${service} undoes only the latest command, so it helps if no other has followed, not even a repetition or a change of replicas.`,
  );
}

const pinRemedy = (service: string, from: string, isConstrained = false): string =>
  sentences(
    isConstrained && t`First remove any constraint that rules out ${from}.`,
    t`Once ${from} is Ready and Active, keep the service with its data: docker service update --constraint-add node.hostname==${from} ${service}. Or use storage that all nodes share.`,
    t`Nothing that it has written on another node moves with it.`,
  );

/** Returns an empty string if no task of the update is known to have failed. */
export function newTaskFailure({ error: message, end }: { error: string; end?: QuietEnd }): string {
  if (end === 'disk-full') return t`A new task failed on a node whose disk was full.`;
  if (end === 'killed') return t`A new task was ended from outside.`;
  if (end === 'evicted') return t`A new task was stopped, because its node no longer met its requirements.`;
  if (end === 'drained') return t`A new task was stopped, because its node was drained.`;
  if (end === 'down') return t`A new task was given up, because its node was marked Down.`;
  const error = errorText(message);
  if (error) return t`A new task failed: ${error}.`;
  if (!end) return '';
  return end === 'unhealthy' ? t`A new task failed its health check.` : t`A new task ended with code 0.`;
}

function shortageCause({ waitsFor, limit, awaited, isDelayed }: FindingFigures['tasks-missing']): string {
  switch (waitsFor) {
    case 'leader':
      return t`Without a working leader, no task is started or replaced.`;
    case 'node':
      return awaited ? replacementText(awaited, limit) : t`A task is on a node that the leader has not heard from.`;
    case 'health':
      return t`The new containers run, but their tasks stay Starting until their health check passes.`;
    case 'start':
      return isDelayed ? t`New tasks wait for the restart delay.` : t`New tasks have been created, and do not run yet.`;
    case null:
      return '';
  }
}

function replacementText(node: string, limit: FindingFigures['tasks-missing']['limit']): string {
  switch (limit) {
    case 'global':
      return t`Tasks of global services are not replaced elsewhere.`;
    case 'never':
      return t`Its restart condition is none, so the tasks on ${node} will not be replaced.`;
    case 'limited':
      return t`Once the leader has given up on ${node} or heard from it, it replaces those tasks that have restart attempts left.`;
    case undefined:
      return t`The leader replaces the tasks of ${node} once it has given up on the node or heard from it.`;
  }
}

function updateObstacle(
  service: string,
  { count, recent, isOutdated, isPaused, isBehindOld }: FindingFigures['unschedulable'],
): { cause: string; remedy: string } | null {
  if (isOutdated)
    return {
      cause: plural(count, { one: 'It still has the previous spec.', other: 'They still have the previous spec.' }),
      remedy: isPaused
        ? t`First get the paused update going again.`
        : recent
          ? t`The update or the rollback goes on only once its own new tasks have found a node.`
          : t`Wait until the update or the rollback reaches them.`,
    };
  if (!isBehindOld) return null;
  return {
    cause: t`With start-first, the old task keeps its ports, its reservations and its place on the node until the new one runs.`,
    remedy: t`If nothing has changed since this update, run docker service rollback ${service}, and then update it with --update-order stop-first. Otherwise create the service again with that order. Either helps only if the nodes have room for all replicas.`,
  };
}

function returnRemedy(node: string, absence: Finding | undefined): string {
  if (absence?.code !== 'node-down' || absence.subject.name !== node) return t`Bring ${node} back.`;
  const { agent, outage, isRepaired } = absence.figures;
  if (isRepaired) return '';
  return agent || outage === 'partition'
    ? t`${node} runs. Remove what keeps the managers from hearing it.`
    : t`Bring ${node} back.`;
}

/** Docker's message counts the nodes that each filter refused. These sentences add what the task asks for. */
function refusals(
  {
    isGlobal,
    isConstrained,
    isRuledOut,
    isAtLimit,
    filters: reported,
    requirements,
    unavailable,
    crowded = [],
    portRival: rival,
  }: FindingFigures['unschedulable'],
  absence: Finding | undefined,
): {
  cause: string;
  remedy: string;
} {
  const filters: SchedulerFilter[] = isRuledOut ? [...reported, 'constraints'] : reported;
  const asked = (...codes: string[]): string =>
    listOf(requirements.filter(({ code }) => codes.includes(code)).map(requirementText));
  const [constraints, resources] = [asked('constraint'), asked('memory', 'cpus', 'generic')];
  const named = (is: string): string[] => unavailable.filter((node) => node.is === is).map(({ node }) => node);
  const [drained, paused, down] = [listOf(named('drain')), listOf(named('pause')), listOf(named('down'))];
  // These filters see only nodes that meet the constraints.
  const hasCandidate =
    unavailable.length + crowded.length > 0 ||
    filters.some((one) => one === 'platform' || one === 'host-ports' || one === 'max-replicas');
  const nodes = listOf(crowded);
  const node = unavailable[0]?.node;
  const states = unavailable.filter((one) => one.node === node).map(({ is }) => is);
  const [isDown, isClosed] = [states.includes('down'), states.some((is) => is !== 'down')];
  const remedies: Record<SchedulerFilter, string> = {
    ready: sentences(
      nodes && t`Make ${nodes} available again.`,
      node && isDown && returnRemedy(node, absence),
      node && isClosed && t`Run docker node update --availability active ${node}.`,
    ),
    resources: isGlobal
      ? t`Reserve less. A global task cannot move to a node with more room.`
      : isConstrained
        ? t`Reserve less, or add a node with more room that meets its constraints.`
        : t`Reserve less, or add a node with more room.`,
    plugins: t`Install the plugin on a node, or use another driver.`,
    constraints: hasCandidate
      ? ''
      : sentences(
          constraintRemedy(constraints),
          filters.includes('ready') && t`That node must also be Ready and Active.`,
        ),
    platform: t`Use an image or tag for their platform, or add a node that matches the image.`,
    'host-ports': rival
      ? t`A host-mode port allows one task per node, and ${rival} publishes the same port. Give one of the two services another port.`
      : t`A host-mode port allows one task per node. Run fewer replicas, or publish the port through the routing mesh.`,
    'max-replicas': t`Raise --replicas-max-per-node, run fewer replicas, or add a node that suits the service.`,
    volumes: t`Make the volume available on a node.`,
  };
  return {
    cause: sentences(
      drained && t`Suitable but drained: ${drained}.`,
      paused && t`Suitable but paused: ${paused}.`,
      down && t`Suitable but Down: ${down}.`,
      nodes &&
        plural(crowded.length, {
          one: `No constraint rules out ${nodes}, but it is not available.`,
          other: `No constraint rules out ${nodes}, but they are not available.`,
        }),
      filters.includes('constraints') && constraints && t`Required: ${constraints}.`,
      filters.includes('resources') && resources && t`Reserved per task: ${resources}.`,
    ),
    remedy:
      sentences(...filters.map((filter) => remedies[filter]), isAtLimit && remedies['max-replicas']) ||
      t`Add a node, or make one available.`,
  };
}
