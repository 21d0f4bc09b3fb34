/** Finds why writes (such as votes) are accepted but not counted: the queue's worker service has stopped or hangs. */
import type { ConnectionView, Workload } from '../../../protocol/connection-view.ts';
import type { RequestsCause, RequestsSurprise } from '../../../protocol/surprise.ts';
import type { EventRef } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { canAnswer, causeOf, lostNodeOf, serviceOutageOf } from './outage.ts';

interface Stoppage {
  cause: RequestsCause;
  since: EventRef;
}

export function uncountedWrites(situation: Situation): RequestsSurprise[] {
  const { visitors, network } = situation.snapshot;
  const tally = visitors?.applications.flatMap(({ tallies }) => tallies).find(({ uncounted }) => uncounted > 0);
  const connections = (tally && network?.connections) || [];
  // Nobody calls a worker: it fetches its work.
  const workerCalls = connections.filter(
    ({ from }) => from?.kind === 'service' && !connections.some(({ to }) => to?.id === from.id),
  );
  for (const connection of workerCalls) {
    const { id, name } = connection.from!;
    const stoppage = stoppedWorker(connection.from!, situation) ?? hungWorker(connection, situation);
    if (!stoppage) continue;
    const { cause, since } = stoppage;
    const common = { id: `requests:${id}`, since: since.at, event: since.id, services: [name] };
    return [{ ...common, is: 'requests', effect: 'uncounted', visits: [], items: tally!.items, cause }];
  }
  return [];
}

function stoppedWorker(service: Workload, situation: Situation): Stoppage | null {
  const outage = serviceOutageOf(service.id, situation);
  return outage && { cause: causeOf([{ ...outage, service }], situation), since: outage.since };
}

/** Detects a worker that waits for ever on a connection to a lost host, because no packet tells it of the loss. */
function hungWorker({ from, to, lastSuccessAt, lastFailure }: ConnectionView, situation: Situation): Stoppage | null {
  const lastHeard = Math.max(lastSuccessAt ?? 0, lastFailure?.at ?? 0);
  const callers = situation.taskRecordsOf(from?.id).filter((task) => canAnswer(task, situation));
  for (const task of situation.taskRecordsOf(to?.id)) {
    // The called task must have run at the last contact, and have lost its node only after that.
    const node = lostNodeOf(task, situation);
    if (!node || (task.running?.at ?? Number.POSITIVE_INFINITY) > lastHeard || node.since.at < lastHeard) continue;
    // A worker task that started after the loss has a fresh connection.
    if (callers.length === 0 || callers.some(({ running }) => !running || running.at > node.since.at)) continue;
    const target = task.slotNumber > 0 ? `${to!.name}.${task.slotNumber}` : to!.name;
    return { cause: { is: 'hung', target, node: node.name }, since: node.since };
  }
  return null;
}
