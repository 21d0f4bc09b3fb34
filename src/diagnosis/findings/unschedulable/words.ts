/** The user-facing text for the finding that the scheduler finds no node for a task. rule.ts supplies `figures`. */
import { plural, t } from '@lingui/core/macro';
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { SchedulerFilter } from '../../../protocol/reasons.ts';
import { impossibleText, nearMissRemedy, nearMissText } from '../../words/findings/constraint-words.ts';
import { activateNode, type Remedy, runCommand, stepsOf } from '../../words/findings/remedy.ts';
import { constraintRemedy } from '../../words/findings/service-words.ts';
import { type FindingTextBuilder, type Prevention, sentences } from '../../words/findings/words.ts';
import { taskName } from '../../words/names.ts';
import { requirementText } from '../../words/reasons.ts';
import { code, shortList } from '../../words/wording.ts';

type Figures = FindingFigures['unschedulable'];

export const words: FindingTextBuilder<'unschedulable'> = ({ subject: { name: service }, figures, isInStack }) => {
  const { count, error, isGlobal, isRuledOut } = figures;
  const task = taskName(figures.task, figures.node);
  const filters: SchedulerFilter[] = isRuledOut ? [...figures.filters, 'constraints'] : figures.filters;
  const [cause = '', ...details] = [...reasons(figures, filters), t`Scheduler: “${error}”.`].filter(Boolean);
  return {
    symptom: isGlobal
      ? plural(count, {
          one: `${task} stays Pending, because its node does not suit it.`,
          other: `# tasks of ${service} stay Pending, because their nodes do not suit them.`,
        })
      : plural(count, {
          one: `${task} stays Pending, because no node suits it.`,
          other: `# tasks of ${service} stay Pending, because no node suits them.`,
        }),
    cause,
    details: sentences(...details),
    remedy: [
      figures.nearMiss && nearMissRemedy(figures.nearMiss, service, isInStack),
      remedyFor(service, figures, filters),
    ],
    prevention: (isUpdate) => preventionFor(figures.filters, isUpdate),
  };
};

const requirementTexts = ({ requirements }: Figures, ...codes: string[]): string[] =>
  requirements.filter((one) => codes.includes(one.code)).map(requirementText);

/** Returns sentences, some empty, on what the task requires. Docker's message only counts the refused nodes. */
function reasons(figures: Figures, filters: readonly SchedulerFilter[]): string[] {
  const { count } = figures;
  const crowded = shortList(figures.crowded ?? []);
  if (figures.isOutdated)
    return [plural(count, { one: 'It still has the previous spec.', other: 'They still have the previous spec.' })];
  if (figures.isBehindOld) return [t`With \`start-first\`, the old task keeps its place until the new one runs.`];
  const [drained, paused, down] = ['drain', 'pause', 'down'].map((state) =>
    shortList(figures.unavailable.filter(({ is }) => is === state).map(({ node }) => node)),
  );
  const constraints =
    filters.includes('constraints') && shortList(requirementTexts(figures, 'constraint').map((one) => code(one)));
  const resources = filters.includes('resources') && shortList(requirementTexts(figures, 'memory', 'cpus', 'generic'));
  return [
    figures.nearMiss ? nearMissText(figures.nearMiss) : '',
    drained ? t`Suitable but drained: ${drained}.` : '',
    paused ? t`Suitable but paused: ${paused}.` : '',
    down ? t`Suitable but Down: ${down}.` : '',
    crowded && t`Not available: ${crowded}.`,
    resources && !figures.isRuledOut ? t`Reserved per task: ${resources}.` : '',
    filters.includes('host-ports') ? t`A host-mode port allows one task per node.` : '',
    filters.includes('max-replicas') ? t`The service limits its replicas per node.` : '',
    filters.includes('platform') ? t`The image is built for another platform.` : '',
    ...(constraints ? requirementTexts(figures, 'constraint').map(impossibleText) : []),
    constraints ? t`Required: ${constraints}.` : '',
  ];
}

function remedyFor(service: string, figures: Figures, filters: readonly SchedulerFilter[]): Remedy {
  const { isGlobal, isOutdated, isBehindOld, isAtLimit, unavailable, crowded = [], portRival: rival } = figures;
  if (isOutdated) return t`The update or the rollback has to go on. If it is paused or stuck, fix that first.`;
  if (isBehindOld)
    return [
      t`Check that the nodes have room for all replicas, and that nothing has changed since this update.`,
      runCommand(`docker service rollback ${service}`, { when: 'advice-followed' }),
      t`Repeat the update with \`--update-order stop-first\`, or create the service again with that order.`,
    ];
  // These filters see only nodes that meet the constraints.
  const hasCandidate =
    unavailable.length + crowded.length > 0 ||
    filters.some((one) => one === 'platform' || one === 'host-ports' || one === 'max-replicas');
  const nodes = shortList(crowded);
  const remedies: Record<SchedulerFilter, Remedy> = {
    ready: [
      nodes && t`Make ${nodes} available again.`,
      unavailable
        .filter(({ node }) => node === unavailable[0]?.node)
        .map(({ node, is }) => (is === 'down' ? t`${node} has to be Ready again.` : activateNode(node))),
    ],
    resources: isGlobal
      ? t`Reserve less. A global task cannot move to a node with more room.`
      : t`Reserve less, or add a node with more room that suits the service.`,
    plugins: t`Install the plugin on a node, or use another driver.`,
    constraints: !hasCandidate && [
      constraintRemedy(requirementTexts(figures, 'constraint').join()),
      filters.includes('ready') && t`That node must also be Ready and Active.`,
    ],
    platform: t`Use an image or tag for their platform, or add a node that matches the image.`,
    'host-ports': rival
      ? t`${rival} publishes the same port. Give one of the two services another port.`
      : t`Run fewer replicas, or publish the port through the routing mesh.`,
    'max-replicas': t`Raise \`--replicas-max-per-node\`, run fewer replicas, or add a node that suits the service.`,
    volumes: t`Make the volume available on a node.`,
  };
  const steps = stepsOf([filters.map((filter) => remedies[filter]), isAtLimit && remedies['max-replicas']]);
  return steps.length > 0 ? steps : t`Add a node, or make one available.`;
}

/** Constraints come last, because the other filters only see the nodes that meet them. */
function preventionFor(filters: readonly SchedulerFilter[], isUpdate: boolean): Prevention | null {
  const isFull = filters.some((filter) => ['host-ports', 'max-replicas', 'resources'].includes(filter));
  if (isUpdate && isFull)
    return {
      remedy: t`Use \`order: stop-first\`, so that the old task makes room for the new one.`,
      setting: ['deploy', 'update_config', 'order'],
    };
  if (filters.includes('max-replicas'))
    return {
      remedy: t`Raise \`max_replicas_per_node\`, run fewer replicas, or add a node that suits the service.`,
      setting: ['deploy', 'placement', 'max_replicas_per_node'],
    };
  if (filters.includes('host-ports'))
    return {
      remedy: t`A host-mode port allows one task per node. Use \`mode: global\`, run fewer replicas, or publish the port through the routing mesh.`,
      setting: ['ports'],
    };
  if (filters.includes('resources'))
    return {
      remedy: t`Reserve less, or add a node, so that the others have room for the tasks of any one.`,
      setting: ['deploy', 'resources', 'reservations'],
    };
  if (filters.includes('constraints'))
    return {
      remedy: t`Remove the constraint, or let a second node meet it.`,
      setting: ['deploy', 'placement', 'constraints'],
    };
  return filters.every((filter) => filter === 'ready')
    ? { remedy: t`Add a node that can take over.`, setting: null }
    : null;
}
