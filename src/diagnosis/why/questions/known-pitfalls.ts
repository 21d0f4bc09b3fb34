/** Explains well-known pitfalls in the inspector's Why tab, such as an out-of-memory kill or an immutable config. */

import { t } from '@lingui/core/macro';
import { isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, TaskView } from '../../../protocol/snapshot.ts';
import { assess } from '../../assessment/assess.ts';
import {
  bindAdvice,
  immutableAdvice,
  loginAdvice,
  memoryAdvice,
  platformAdvice,
  registryAdvice,
  wrongPlatformAdvice,
} from '../../words/container-remedies.ts';
import { dropRemedy } from '../../words/network-remedies.ts';
import { askQuestion, askWithAdvice, askWithFix, type Question, type QuestionContext } from './question.ts';

/** 128 plus the number of SIGKILL. */
const KILLED_EXIT_CODE = 137;

const isContainerFailure = isKind('container.out-of-memory', 'container.wrong-platform', 'image.refused');

/** Returns the sentences that explain an event, with the remedy last, or none if it is no known pitfall. */
export function adviceFor(event: TraceEvent): string[] {
  const node = event.machine ?? '';
  switch (event.kind) {
    case 'container.out-of-memory':
      return memoryAdvice(event.data);
    case 'container.wrong-platform':
      return wrongPlatformAdvice(event.data, node);
    case 'image.refused':
      if (event.data.reason === 'no-registry') return registryAdvice(event.data.image, node);
      return event.data.reason === 'platform' ? platformAdvice() : loginAdvice(event.data.reason, event.data.image);
    case 'scheduler.unfit':
      return event.data.explanation.includes('unsupported platform') ? platformAdvice() : [];
    case 'task.state':
      return bindAdvice(event.data.err, event.data.hostname ?? node);
    case 'packet.failed':
    case 'packet.hop':
      return dropRemedy(event.data.detailCode);
    case 'request.refused':
      return isImmutable(event) ? immutableAdvice() : [];
    default:
      return [];
  }
}

const isImmutable = ({ kind, data }: TraceEvent): boolean =>
  kind === 'request.refused' && data.message.includes('only updates to Labels are allowed');

/** Explains a task that failed or was rejected for one of these reasons. */
export function taskPitfall({ id, state, exitCode }: TaskView, question: string, context: QuestionContext): Question[] {
  if (state !== 'failed' && state !== 'rejected') return [];
  // A task survives the kill of an exec, and its script can outlive a command that the kernel has killed.
  const isFatal = (event: TraceEvent): boolean =>
    event.kind === 'container.out-of-memory'
      ? !event.data.isExec && (exitCode === KILLED_EXIT_CODE || exitCode === 1)
      : event.kind === 'task.state' || isContainerFailure(event);
  const isCause = (event: TraceEvent): boolean =>
    event.objects.includes(`task:${id}`) && isFatal(event) && adviceFor(event).length > 0;
  const event = context.own.findLast(isCause) ?? context.events.findLast(isCause);
  return event ? askWithFix(context, question, event, ...adviceFor(event)) : [];
}

export function containerPitfall(container: string, context: QuestionContext): Question[] {
  const event = context.own.findLast(isContainerFailure);
  return event ? askWithFix(context, t`What went wrong in ${container}?`, event, ...adviceFor(event)) : [];
}

/** Explains the newest refused change of a config or secret among these events. */
export function immutablePitfall(events: readonly TraceEvent[], context: QuestionContext): Question[] {
  const event = events.findLast(isImmutable);
  return event ? askWithAdvice(context, t`Why can a config or secret not be changed?`, event, ...adviceFor(event)) : [];
}

/** Explains what deleting /var/lib/docker/swarm, or restoring it from a backup, has done to a node. */
export function backupPitfall({ name: node, swarm, raft }: MachineView, context: QuestionContext): Question[] {
  const event = context.own.findLast(isKind('disk.swarm-restored', 'disk.swarm-deleted', 'swarm.init', 'swarm.join'));
  if (event?.kind === 'disk.swarm-deleted')
    return askWithFix(
      context,
      t`Why is ${node} no longer in the swarm?`,
      swarm === 'inactive' ? event : undefined,
      t`A node keeps its identity, and a manager also the swarm's state, in /var/lib/docker/swarm.`,
      t`Stop the daemon and restore a backup of that directory, or join the swarm as a new node.`,
    );
  if (event?.kind !== 'disk.swarm-restored') return [];
  const hasRejoined = context.own.some(
    ({ id, kind, machine }) => id > event.id && kind === 'agent.session' && machine === node,
  );
  const awaitsOtherManagers = raft && !raft.leader && raft.memberIds.length > 1 && !hasRejoined;
  if (awaitsOtherManagers && !assess(context.snapshot).quorum.hasQuorum)
    return askWithFix(
      context,
      t`Why has the restore not brought the swarm back?`,
      event,
      t`The backup lists the old managers, and ${node} cannot reach a majority of them.`,
      t`Run \`docker swarm init --force-new-cluster\` on ${node}, and then add managers again.`,
    );
  return askQuestion(
    context,
    t`What did the restore on ${node} bring back?`,
    event,
    t`A manager's backup holds services, networks, configs and secrets as they were, but no images or volume data.`,
    t`If the other managers still have a quorum, their newer state wins.`,
  );
}
