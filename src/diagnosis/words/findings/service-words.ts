/** User-facing sentences and remedies for services and their updates, shared by several findings and stories. */

import { t } from '@lingui/core/macro';
import type { QuietEnd } from '../../../protocol/story.ts';
import { errorText } from '../docker-terms.ts';
import { type Remedy, runCommand } from './remedy.ts';
import { sentences } from './words.ts';

/** `constraints` is empty if they are not known. */
export const constraintRemedy = (constraints = ''): string =>
  sentences(
    t`One node has to meet all constraints. Compare them with each node's role, name and labels, and change one or the other.`,
    (constraints === '' || constraints.includes('node.labels.')) &&
      t`\`docker node update --label-add KEY=VALUE NODE\` gives a node a label.`,
  );

export const servicePs = (service: string): string => `docker service ps --no-trunc ${service}`;

export const waitText = (node: string): string =>
  t`It waits for a task on ${node}, which does not answer, and has no time limit.`;

export const pinRemedy = (service: string, from: string): Remedy => [
  t`To keep the service with that data, make sure that ${from} is Ready and Active, and that no constraint rules it out.`,
  runCommand(`docker service update --constraint-add node.hostname==${from} ${service}`, { when: 'advice-followed' }),
  t`In a stack, put that in the file too. Nothing written on another node moves with it. Storage that all nodes share needs no constraint.`,
];

/** Returns an empty string if no task of the update is known to have failed. */
export function newTaskFailure({ error: message, end }: { error: string; end?: QuietEnd }): string {
  if (end === 'disk-full') return t`A new task failed on a node whose disk was full.`;
  if (end === 'killed') return t`A new task was ended from outside.`;
  if (end === 'evicted') return t`A new task was stopped, because its node no longer met its requirements.`;
  if (end === 'drained') return t`A new task was stopped, because its node was drained.`;
  if (end === 'down') return t`A new task was given up, because its node was marked Down.`;
  const error = errorText(message);
  if (error) return t`A new task failed: “${error}”.`;
  if (!end) return '';
  return end === 'unhealthy' ? t`A new task failed its health check.` : t`A new task ended with code 0.`;
}
