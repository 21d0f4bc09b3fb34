/** The types of rules and their reports. A rule reads the situation and the findings of the rules before it, and changes nothing. */
import type { EventId } from '../../protocol/events.ts';
import type { FindingCode, FindingFigures, Severity, Subject } from '../../protocol/finding.ts';
import type { MachineView, ServiceView } from '../../protocol/snapshot.ts';
import type { EventRef } from '../facts/history/event-ref.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { Traits } from './traits.ts';

export interface Rule<Code extends FindingCode> {
  /**
   * `api`: what the Engine API reports is enough, so the rule also runs on a watched swarm. `nothing`: it runs even while that
   * swarm cannot be read, when its last known state proves nothing.
   */
  needs: 'nothing' | 'api' | 'simulator';
  find(situation: Situation, found: Found): Report<Code>[];
}

/** A finding as its rule states it. */
export interface Report<Code extends FindingCode = FindingCode> {
  severity: Severity;
  subject: Subject;
  /** Tells apart several findings of one code about one subject. */
  key?: string;
  /** Null if it began before the history did. An id of 0 gives a time without an event. */
  since: EventRef | null | undefined;
  /** Set if `since` is not the beginning of what the finding's words say. */
  isUndated?: boolean;
  /** In order of preference. The first that precedes this finding is its cause. */
  causes?: readonly (Entry | EventRef | null | undefined)[];
  /** Defaults to the event of `since`. */
  event?: EventId;
  figures: FindingFigures[Code];
}

/** A report whose beginning and cause have been settled. */
export type Entry<Code extends FindingCode = FindingCode> = {
  [One in Code]: Pick<Report<One>, 'severity' | 'subject' | 'figures' | 'isUndated'> & {
    id: string;
    code: One;
    traits: Traits;
    since: EventRef;
    cause: Entry | EventRef | null;
    /** The beginning of its chain of causes. */
    origin: EventRef;
    event: EventId;
  };
}[Code];

export const isEntry = (cause: Entry | EventRef | null | undefined): cause is Entry =>
  Boolean(cause && 'code' in cause);

/** The findings so far. */
export class Found {
  readonly all: Entry[] = [];
  readonly #bySubject = new Map<string, Entry[]>();

  add(entry: Entry): void {
    this.all.push(entry);
    const known = this.#bySubject.get(entry.subject.id);
    if (known) known.push(entry);
    else this.#bySubject.set(entry.subject.id, [entry]);
  }

  about(subjectId: string | null | undefined): readonly Entry[] {
    return (subjectId !== null && subjectId !== undefined && this.#bySubject.get(subjectId)) || [];
  }

  /** Returns the subject's finding with the first of these codes that it has. */
  get<Code extends FindingCode>(subjectId: string | null | undefined, ...codes: Code[]): Entry<Code> | undefined {
    const own = this.about(subjectId);
    for (const code of codes) {
      const entry = own.find((one) => one.code === code);
      if (entry) return entry as Entry<Code>;
    }
    return undefined;
  }

  withCode<Code extends FindingCode>(code: Code): Entry<Code>[] {
    return this.all.filter((entry) => entry.code === code) as Entry<Code>[];
  }

  /** Why a node takes no part in the swarm. */
  absenceOf(nodeId: string | null | undefined): Entry | undefined {
    return this.get(nodeId, 'node-left', 'node-down', 'node-silent', 'node-rejoining');
  }

  /** Why a slot of the service stays empty. */
  obstacleOf(serviceId: string): Entry | undefined {
    return this.about(serviceId).find(({ traits: { failure } }) => failure !== null && failure !== 'service');
  }

  /** Why the swarm cannot react. */
  get standstill(): Entry | undefined {
    return this.get(CLUSTER.id, 'quorum-lost', 'no-manager', 'no-leader');
  }
}

export const CLUSTER: Subject = { kind: 'cluster', id: '', name: '' };

export const serviceSubject = ({ id, name }: ServiceView): Subject => ({ kind: 'service', id, name });

export const nodeSubject = (id: string, name: string): Subject => ({ kind: 'node', id, name });

export const machineSubject = ({ nodeId, name }: MachineView): Subject => nodeSubject(nodeId ?? name, name);

/** Makes a rule that looks at one service at a time. */
export function serviceRule<Code extends FindingCode>(
  needs: Rule<Code>['needs'],
  check: (service: ServiceView, situation: Situation, found: Found) => Omit<Report<Code>, 'subject'> | null,
): Rule<Code> {
  return {
    needs,
    find: (situation, found) =>
      situation.snapshot.services.flatMap((service) => {
        const report = check(service, situation, found);
        return report ? { ...report, subject: serviceSubject(service) } : [];
      }),
  };
}

/** `fault` is the key under which the host's history has the input that began it. The severity defaults to `problem`. */
type FaultReport<Code extends FindingCode> = Pick<Report<Code>, 'key' | 'figures'> & {
  fault: string;
  severity?: Severity;
};

/** Makes a rule for a fault of a host, which begins with an input and has that as its cause. */
export function faultRule<Code extends FindingCode>(
  check: (machine: MachineView, situation: Situation) => FaultReport<Code>[],
): Rule<Code> {
  return {
    needs: 'simulator',
    find: (situation) =>
      situation.faultyMachines.flatMap((machine) =>
        check(machine, situation).map(({ fault, severity = 'problem', ...report }) => {
          const since = situation.history.nodes.machines.get(machine.name)?.faults.get(fault);
          return { ...report, severity, subject: machineSubject(machine), since, causes: [since] };
        }),
      ),
  };
}

/** Such a node has no known outage, and can be heard again through another manager. */
export const isUnheard = (entry: Entry): boolean => entry.code === 'node-silent' && entry.figures.outage === null;
