/**
 * `assess` says what is true now. It is the one place that counts, so two parts of the page cannot disagree.
 *
 * The result depends on the snapshot alone. To cost time only for what has changed, it continues from the last snapshot
 * that shares rows with this one, and so belongs to the same cluster. Unchanged parts of the result keep their identity.
 */

import { cached } from '../../lib/cached.ts';
import { changedRows } from '../../lib/row-changes.ts';
import type { Decision } from '../../protocol/decision.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import type { MachineView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { Wait } from '../../protocol/wait.ts';
import type { Known } from './known.ts';
import { hidesHosts } from './known.ts';
import { assessNodes, type NodeAssessments } from './nodes.ts';
import { assessQuorum, type Quorum } from './quorum.ts';
import { assessRequests, type FailingConnections, failingSinceByService } from './requests.ts';
import { assessService, type ServiceAssessment } from './services.ts';
import { type TaskAssessment, TaskTally } from './task-tally.ts';

export interface Assessment {
  /** By service id. */
  services: ReadonlyMap<string, ServiceAssessment>;
  /** By host name. */
  nodes: NodeAssessments;
  quorum: Quorum;
  /** The connections whose requests fail, by key. */
  failing: FailingConnections;
  /** The tasks that the managers count as running, although their containers are known to have ended. */
  deadTasks: readonly TaskView[];
  /** What the engine's components wait for, and what they have decided, as they report it themselves. */
  waits: Known<readonly Wait[]>;
  decisions: Known<readonly Decision[]>;
}

const results = new WeakMap<Snapshot, Assessment>();

export const assess = (snapshot: Snapshot): Assessment => cached(results, snapshot, assessAnew);

const assessAnew = (snapshot: Snapshot): Assessment => assessorOf(snapshot).moveTo(snapshot);

/** Returns one service's counts. A row that the snapshot does not list, such as a previewed one, has no tasks. */
export const countsOf = (snapshot: Snapshot, service: ServiceView): ServiceAssessment =>
  assess(snapshot).services.get(service.id) ?? assessService(service, undefined, null, hidesHosts(snapshot), undefined);

/** Returns true if the host is known to be unable to talk to a majority of the managers. */
export const isOutOfContact = ({ name }: MachineView, snapshot: Snapshot): boolean =>
  assess(snapshot).nodes.get(name)?.hasContact === false;

/** Returns the verdicts behind the counts, by task id. The map is valid until the cluster's next snapshot is assessed. */
export function assessTasks(snapshot: Snapshot): ReadonlyMap<string, TaskAssessment> {
  const assessor = assessorOf(snapshot);
  assessor.moveTo(snapshot);
  return assessor.tally.byTask;
}

const assessors = new WeakMap<object, Assessor>();

function assessorOf({ tasks, machines, nodes, services }: Snapshot): Assessor {
  // A changed table still has most of its rows. An empty one may be shared by all clusters.
  const parts = [tasks, nodes, services, machines].flatMap((rows): object[] =>
    rows.length > 0 ? [rows, rows[0]!, rows.at(-1)!] : [],
  );
  const shared = parts.find((part) => assessors.has(part));
  const assessor = (shared && assessors.get(shared)) ?? new Assessor();
  for (const part of parts) assessors.set(part, assessor);
  return assessor;
}

const NONE: readonly never[] = [];
const NO_REPORTS = { waits: 'unknown', decisions: 'unknown' } as const;

const idOf = ({ id }: ServiceView): string => id;

/** Follows one cluster from snapshot to snapshot, forwards or backwards. */
class Assessor {
  readonly tally = new TaskTally();
  #last: (Assessment & { snapshot: Snapshot; result: Assessment }) | undefined;

  moveTo(snapshot: Snapshot): Assessment {
    const last = this.#last;
    if (last?.snapshot === snapshot) return last.result;
    const quorum = assessQuorum(snapshot, last?.quorum);
    const nodes = assessNodes(snapshot, quorum, last);
    const failing = assessRequests(snapshot, last?.failing);
    const services = this.#services(snapshot, this.tally.update({ snapshot, nodes }, last), failing);
    const reports = hidesHosts(snapshot)
      ? NO_REPORTS
      : { waits: snapshot.waits ?? NONE, decisions: snapshot.decisions ?? NONE };
    const fresh: Assessment = { services, nodes, quorum, failing, deadTasks: this.tally.dead, ...reports };
    const isSame = last && (Object.keys(fresh) as (keyof Assessment)[]).every((part) => last[part] === fresh[part]);
    const result = isSame ? last.result : fresh;
    this.#last = { ...fresh, snapshot, result };
    return result;
  }

  /** Reads only the services whose tasks are in `touched`, or whose row or failing requests have changed. */
  #services(snapshot: Snapshot, touched: Set<string | null>, failing: FailingConnections): Assessment['services'] {
    const last = this.#last;
    const known = last?.services ?? new Map<string, ServiceAssessment>();
    const isHidden = hidesHosts(snapshot);
    const { removed, added } = changedRows(last?.snapshot.services ?? [], snapshot.services);
    const rows = last && hidesHosts(last.snapshot) !== isHidden ? snapshot.services : added;
    for (const { id } of [...removed, ...rows]) touched.add(id);
    if (last && last.failing !== failing)
      for (const { service } of [...last.failing.values(), ...failing.values()]) touched.add(service);
    const starts = failingSinceByService(failing);
    let services: Map<string, ServiceAssessment> | undefined;
    for (const id of touched) {
      if (id === null) continue;
      const row = rowWith(snapshot.services, idOf, id);
      const since = isHidden ? 'unknown' : (starts.get(id) ?? null);
      const service = row && assessService(row, this.tally.byService.get(id), since, isHidden, known.get(id));
      if (service === known.get(id)) continue;
      services ??= new Map(known);
      if (service) services.set(id, service);
      else services.delete(id);
    }
    return services ?? known;
  }
}
