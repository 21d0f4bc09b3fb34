/** Lists the questions that the inspector's Why tab can answer about the selected object, the most pressing first. */

import { t } from '@lingui/core/macro';
import { isKind, type TraceEvent } from '../../../protocol/events.ts';
import type { FlowView } from '../../../protocol/network-view.ts';
import type { SwarmNetworkView } from '../../../protocol/snapshot.ts';
import { isOwnNodeUnfit } from '../../facts/decision-figures.ts';
import { shortContainerName } from '../../words/docker-terms.ts';
import type { Inspected } from '../inspected.ts';
import { underlayQuestions } from './host-network.ts';
import { nodeQuestions } from './nodes.ts';
import { adviceFor, containerPuzzle, immutablePuzzle } from './puzzles.ts';
import { advised, asked, type Known, newestOwn, problem, type Question } from './question.ts';
import { leadership, noLeader, refusalQuestion } from './raft.ts';
import { lossOfBackends, serviceQuestions } from './services.ts';
import { taskQuestions } from './tasks.ts';

export type { Question };

export function questionsOf(inspected: Inspected, known: Known): Question[] {
  switch (inspected.kind) {
    case 'task':
      return taskQuestions(inspected.task, inspected.name, known);
    case 'machine':
      return nodeQuestions(inspected.machine, inspected.node, known);
    case 'service':
      return serviceQuestions(inspected.service, known);
    case 'network':
      return [...underlayQuestions(inspected.network, known), ...networkQuestions(inspected.network, known)];
    case 'swarm':
      return [
        ...noLeader(known),
        ...leadership(inspected.quorum.leader, known),
        ...immutablePuzzle(known.events, known),
      ];
    case 'event':
      return advised(known, eventQuestion(inspected.event), inspected.event, ...adviceFor(inspected.event));
    case 'container': {
      const container = shortContainerName(inspected.container.name);
      return [
        ...containerPuzzle(container, known),
        // Pausing a container leaves no event.
        ...asked(
          known,
          t`What happened to ${container} most recently?`,
          inspected.container.state === 'paused' ? undefined : newestOwn(known),
        ),
      ];
    }
    case 'gone':
      return [];
  }
}

/** Explains a request that failed or hangs for a known reason. Returns null otherwise, or if its events are gone. */
export function requestQuestion({ id }: Pick<FlowView, 'id'>, known: Omit<Known, 'own'>): Question | null {
  const event = known.events.findLast(({ kind, data }) => kind === 'packet.failed' && data.flow === id);
  const [failed] = event ? advised(known, t`Why did this request fail?`, event, ...adviceFor(event)) : [];
  if (failed) return { ...failed, also: [...failed.also, ...emptiedTarget(failed.event, known)] };
  const drop = known.events.findLast(
    (one) => one.kind === 'packet.hop' && one.data.flow === id && adviceFor(one).length > 0,
  );
  return drop ? (advised(known, t`Why is there no answer?`, drop, ...adviceFor(drop))[0] ?? null) : null;
}

/** Returns the event that left the called service without a running task. */
function emptiedTarget({ id, kind, data }: TraceEvent, known: Omit<Known, 'own'>): TraceEvent[] {
  if (kind !== 'packet.failed' || (data.why !== 'no backend' && data.why !== 'port not published')) return [];
  const { services, network } = known.snapshot;
  const { host, port } = network?.flows.find((flow) => flow.id === data.flow)?.target ?? {};
  const service =
    services.find(({ name }) => name === host) ??
    services.find(({ ports }) => ports.some(({ published }) => published === port));
  const loss = service?.running === 0 && lossOfBackends(service.id, { ...known, own: known.events }, id);
  return loss ? [loss] : [];
}

function eventQuestion(event: TraceEvent): string {
  if (event.kind === 'raft.vote' && !event.data.granted) return refusalQuestion(event);
  if (event.kind === 'packet.failed') return t`Why did this request fail?`;
  if (event.kind === 'scheduler.unfit' && !isOwnNodeUnfit(event.data)) return t`Why is no node eligible?`;
  return event.kind === 'net.dropped' ? t`Why was this message lost?` : t`Why did this happen?`;
}

function networkQuestions({ id, name: network, subnet, ingress }: SwarmNetworkView, known: Known): Question[] {
  if (!subnet)
    return problem(known, t`Why does ${network} have no subnet?`, known.own.findLast(isKind('allocator.waiting')));
  const hosts = new Set(
    known.snapshot.network?.overlays.filter((one) => one.network === id).map(({ machine }) => machine),
  );
  const joined = known.own.findLast(({ kind, machine = '' }) => kind === 'network.present' && hosts.has(machine));
  const node = joined?.machine ?? '';
  return [
    ...asked(
      known,
      t`Why is ${node} on ${network}?`,
      joined,
      ingress
        ? t`Every node joins the ingress network, so that it can accept published ports.`
        : t`An overlay network extends only to the nodes that run a container attached to it.`,
    ),
    ...asked(
      known,
      t`Why does ${network} have the subnet ${subnet}?`,
      known.own.findLast(isKind('network.allocated')),
      t`Unless you give \`--subnet\`, the allocator takes the next free subnet of the swarm's address pools.`,
    ),
  ];
}
