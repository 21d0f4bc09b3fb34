import { plural, t } from '@lingui/core/macro';
import type { Finding, FindingFigures } from '../../../protocol/finding.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import { constraintRemedy, servicePs, taskName } from '../../words/findings/service-words.ts';
import { sentences, type Words } from '../../words/findings/words.ts';
import { requirementText } from '../../words/reasons.ts';
import { listOf } from '../../words/wording.ts';

export const words: Words<'unschedulable'> = ({ subject: { name: service }, figures }, cause) => {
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
};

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
