/**
 * The types and builders of rules. A rule detects one kind of finding, which is a problem, a change in progress or a
 * note about the cluster. It reads the situation (a snapshot with its history) and the findings of earlier rules, and
 * changes nothing. Each folder here has a rule (`rule.ts`) and its text (`words.ts`).
 */

import { cached } from '../../lib/cached.ts';
import type { CommandsView } from '../../protocol/command-report.ts';
import type { EventId, Micros } from '../../protocol/events.ts';
import type { FindingCode, FindingFigures, Severity, Subject } from '../../protocol/finding.ts';
import type { MachineView, ServiceView } from '../../protocol/snapshot.ts';
import type { EventRef } from '../facts/history/event-ref.ts';
import type { Situation } from '../facts/situation/situation.ts';
import type { Traits } from './traits.ts';

export type Rule<Code extends FindingCode> = (situation: Situation, found: FindingSet) => RuleReport<Code>[];

/** A finding as its rule returns it. `figures` is the data from which `words.ts` builds the text. */
export interface RuleReport<Code extends FindingCode = FindingCode> {
  severity: Severity;
  subject: Subject;
  /** Distinguishes several findings with the same code and subject. */
  key?: string;
  /** The event or the time at which it began, or null if that was before the history did. */
  since: EventRef | Micros | null | undefined;
  /** Set if `since` is not when the state that the text describes began. */
  isUndated?: boolean;
  /** Possible causes, in order of preference. The first that precedes this finding is taken. */
  causes?: readonly (FindingEntry | EventRef | null | undefined)[];
  /** The event that "Why?" opens. The default is the event of `since`. */
  event?: EventId;
  figures: FindingFigures[Code];
}

/** A finding whose start and cause have been resolved. This is the internal form of `Finding`. */
export type FindingEntry<Code extends FindingCode = FindingCode> = {
  [One in Code]: Pick<RuleReport<One>, 'severity' | 'subject' | 'figures' | 'isUndated'> & {
    id: string;
    code: One;
    traits: Traits;
    since: EventRef;
    cause: FindingEntry | EventRef | null;
    /** The beginning of its chain of causes. */
    origin: EventRef;
    event: EventId;
  };
}[Code];

export const isFindingEntry = (cause: FindingEntry | EventRef | null | undefined): cause is FindingEntry =>
  Boolean(cause && 'code' in cause);

/** The findings of the rules that have run so far, indexed by subject. */
export class FindingSet {
  readonly all: FindingEntry[] = [];
  readonly #bySubject = new Map<string, FindingEntry[]>();

  add(entry: FindingEntry): void {
    this.all.push(entry);
    cached(this.#bySubject, entry.subject.id, (): FindingEntry[] => []).push(entry);
  }

  about(subjectId: string | null | undefined): readonly FindingEntry[] {
    return (subjectId !== null && subjectId !== undefined && this.#bySubject.get(subjectId)) || [];
  }

  /** Returns the subject's finding with the first of these codes that it has. */
  get<Code extends FindingCode>(
    subjectId: string | null | undefined,
    ...codes: Code[]
  ): FindingEntry<Code> | undefined {
    const entries = this.about(subjectId);
    for (const code of codes) {
      const entry = entries.find((one) => one.code === code);
      if (entry) return entry as FindingEntry<Code>;
    }
    return undefined;
  }

  /** Like `get`, for the findings about the whole cluster. */
  ofCluster<Code extends FindingCode>(...codes: Code[]): FindingEntry<Code> | undefined {
    return this.get(CLUSTER_SUBJECT.id, ...codes);
  }

  withCode<Code extends FindingCode>(code: Code): FindingEntry<Code>[] {
    return this.all.filter((entry) => entry.code === code) as FindingEntry<Code>[];
  }

  /** Returns the finding that says why a node takes no part in the swarm. */
  absenceOf(nodeId: string | null | undefined): FindingEntry | undefined {
    return this.get(nodeId, 'node-left', 'node-down', 'node-silent', 'node-rejoining');
  }

  /** Returns the finding that says why a slot of the service stays empty. */
  obstacleOf(serviceId: string): FindingEntry | undefined {
    return this.about(serviceId).find(({ traits: { failure } }) => failure !== null && failure !== 'service');
  }

  /** The finding that says why the swarm has no working leader. */
  get leaderOutage(): FindingEntry | undefined {
    return this.ofCluster('quorum-lost', 'no-manager', 'no-leader');
  }
}

export const CLUSTER_SUBJECT: Subject = { kind: 'cluster', id: '', name: '' };

export const serviceSubject = ({ id, name }: ServiceView): Subject => ({ kind: 'service', id, name });

export const nodeSubject = (id: string, name: string): Subject => ({ kind: 'node', id, name });

export const machineSubject = ({ nodeId, name }: MachineView): Subject => nodeSubject(nodeId ?? name, name);

/** A finding about a service, or null if there is nothing to report. */
export type ServiceReport<Code extends FindingCode> = Omit<RuleReport<Code>, 'subject'> | null;

/** Builds a rule that calls `check` for each service. */
export function serviceRule<Code extends FindingCode>(
  check: (service: ServiceView, situation: Situation, found: FindingSet) => ServiceReport<Code>,
): Rule<Code> {
  return (situation, found) =>
    situation.snapshot.services.flatMap((service) => {
      const report = check(service, situation, found);
      return report ? { ...report, subject: serviceSubject(service) } : [];
    });
}

/**
 * Builds a rule that reports a part of the stack file which `docker stack deploy` has ignored. The note ends when the
 * service is removed, or deployed without that part.
 */
export function deployedRule<Code extends FindingCode>(
  check: (
    deployed: CommandsView['deployed'][number],
    service: ServiceView,
    situation: Situation,
  ) => FindingFigures[Code] | null,
): Rule<Code> {
  return (situation) =>
    (situation.snapshot.commands?.deployed ?? []).flatMap((deployed) => {
      const service = situation.serviceWithId(deployed.id);
      const figures = service && check(deployed, service, situation);
      if (!figures) return [];
      return { severity: 'note', subject: serviceSubject(service), since: deployed.at, figures };
    });
}

/**
 * Dates a note about a service no earlier than the end of the command that has deployed it. The deployment's requests
 * for the other services would otherwise count as later actions, and make the note old.
 */
export function afterDeployment(
  since: EventRef | null | undefined,
  { stack }: ServiceView,
  { snapshot }: Situation,
): RuleReport['since'] {
  const file = snapshot.commands?.file;
  const deployedAt = (file?.stack === stack && file?.at) || 0;
  return deployedAt > (since?.at ?? 0) ? deployedAt : since;
}

/** `fault` is the key in `MachineRecord.faults` of the event that began it. The severity defaults to `problem`. */
type FaultReport<Code extends FindingCode> = Pick<RuleReport<Code>, 'key' | 'figures'> & {
  fault: string;
  severity?: Severity;
};

/** Builds a rule for a host's fault, such as a full disk. The command or injected fault that began it is the cause. */
export function faultRule<Code extends FindingCode>(
  check: (machine: MachineView, situation: Situation) => FaultReport<Code>[],
): Rule<Code> {
  return (situation) =>
    situation.faultyMachines.flatMap((machine) =>
      check(machine, situation).map(({ fault, severity = 'problem', ...report }) => {
        const since = situation.history.machine(machine.name)?.faults.get(fault);
        return { ...report, severity, subject: machineSubject(machine), since, causes: [since] };
      }),
    );
}

/** Returns true for a silent node without a known outage, which may be heard again through another manager. */
export const isMerelySilent = (entry: FindingEntry): boolean =>
  entry.code === 'node-silent' && entry.figures.outage === null;
