/** Lists the questions that the inspector's Why tab can answer about the selected object, the most pressing first. */

import { t } from '@lingui/core/macro';
import { isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { SwarmNetworkView } from '../../../protocol/snapshot.ts';
import { isPreassignedNodeUnfit } from '../../facts/decision-metrics.ts';
import { shortContainerName } from '../../words/docker-terms.ts';
import type { Inspected } from '../inspected.ts';
import { underlayQuestions } from './host-network.ts';
import { adviceFor, containerPitfall, immutablePitfall } from './known-pitfalls.ts';
import { nodeQuestions } from './nodes.ts';
import {
  askAsProblem,
  askQuestion,
  askWithAdvice,
  newestKeyEvent,
  type Question,
  type QuestionContext,
} from './question.ts';
import { leaderQuestions, noLeaderQuestions, refusalQuestion } from './raft.ts';
import { lossOfBackends, serviceQuestions } from './services.ts';
import { taskQuestions } from './tasks.ts';

export type { Question };

export function questionsOf(inspected: Inspected, context: QuestionContext): Question[] {
  switch (inspected.kind) {
    case 'task':
      return taskQuestions(inspected.task, inspected.name, context);
    case 'machine':
      return nodeQuestions(inspected.machine, inspected.node, context);
    case 'service':
      return serviceQuestions(inspected.service, context);
    case 'network':
      return [...underlayQuestions(inspected.network, context), ...networkQuestions(inspected.network, context)];
    case 'swarm':
      return [
        ...noLeaderQuestions(context),
        ...leaderQuestions(inspected.quorum.leader, context),
        ...immutablePitfall(context.events, context),
      ];
    case 'event':
      return askWithAdvice(context, eventQuestion(inspected.event), inspected.event, ...adviceFor(inspected.event));
    case 'container': {
      const container = shortContainerName(inspected.container.name);
      return [
        ...containerPitfall(container, context),
        // Pausing a container leaves no event.
        ...askQuestion(
          context,
          t`What happened to ${container} most recently?`,
          inspected.container.state === 'paused' ? undefined : newestKeyEvent(context),
        ),
      ];
    }
    case 'gone':
      return [];
  }
}

/** Explains a request that failed or hangs for a known reason. Returns null otherwise, or if its events are gone. */
export function requestQuestion({ id }: Pick<FlowView, 'id'>, context: Omit<QuestionContext, 'own'>): Question | null {
  const event = context.events.findLast(({ kind, data }) => kind === 'packet.failed' && data.flow === id);
  const [failed] = event ? askWithAdvice(context, t`Why did this request fail?`, event, ...adviceFor(event)) : [];
  if (failed) return { ...failed, also: [...failed.also, ...emptiedTarget(failed.event, context)] };
  const drop = context.events.findLast(
    (one) => one.kind === 'packet.hop' && one.data.flow === id && adviceFor(one).length > 0,
  );
  return drop ? (askWithAdvice(context, t`Why is there no answer?`, drop, ...adviceFor(drop))[0] ?? null) : null;
}

/** Returns the event that left the called service without a running task. */
function emptiedTarget({ id, kind, data }: TraceEvent, context: Omit<QuestionContext, 'own'>): TraceEvent[] {
  if (kind !== 'packet.failed' || (data.why !== 'no backend' && data.why !== 'port not published')) return [];
  const { services, network } = context.snapshot;
  const { host, port } = network?.flows.find((flow) => flow.id === data.flow)?.target ?? {};
  const service =
    services.find(({ name }) => name === host) ??
    services.find(({ ports }) => ports.some(({ published }) => published === port));
  const loss = service?.running === 0 && lossOfBackends(service.id, { ...context, own: context.events }, id);
  return loss ? [loss] : [];
}

function eventQuestion(event: TraceEvent): string {
  if (event.kind === 'raft.vote' && !event.data.granted) return refusalQuestion(event);
  if (event.kind === 'packet.failed') return t`Why did this request fail?`;
  if (event.kind === 'scheduler.unfit' && !isPreassignedNodeUnfit(event.data)) return t`Why is no node eligible?`;
  return event.kind === 'net.dropped' ? t`Why was this message lost?` : t`Why did this happen?`;
}

function networkQuestions(
  { id, name: network, subnet, ingress }: SwarmNetworkView,
  context: QuestionContext,
): Question[] {
  if (!subnet)
    return askAsProblem(
      context,
      t`Why does ${network} have no subnet?`,
      context.own.findLast(isKind('allocator.waiting')),
    );
  const hosts = new Set(
    context.snapshot.network?.overlays.filter((one) => one.network === id).map(({ machine }) => machine),
  );
  const joined = context.own.findLast(({ kind, machine = '' }) => kind === 'network.present' && hosts.has(machine));
  const node = joined?.machine ?? '';
  return [
    ...askQuestion(
      context,
      t`Why is ${node} on ${network}?`,
      joined,
      ingress
        ? t`Every node joins the ingress network, so that it can accept published ports.`
        : t`An overlay network extends only to the nodes that run a container attached to it.`,
    ),
    ...askQuestion(
      context,
      t`Why does ${network} have the subnet ${subnet}?`,
      context.own.findLast(isKind('network.allocated')),
      t`Unless you give \`--subnet\`, the allocator takes the next free subnet of the swarm's address pools.`,
    ),
  ];
}
