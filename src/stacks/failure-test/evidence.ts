/** The observations of one experiment of the failure test, and the helpers that turn them into explained failures. */
import { findingTextOf, hintFor, preventionOf } from '../../diagnosis/findings/finding-words.ts';
import { causeOf } from '../../diagnosis/findings/relations.ts';
import { type Prevention, sentences } from '../../diagnosis/words/findings/words.ts';
import type { Failure } from '../../protocol/failure-test.ts';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import type { Baseline } from './baseline.ts';
import type { LostMarker } from './data-markers.ts';
import type { Plan } from './plan.ts';
import type { Observation } from './plan-watch.ts';
import type { Subject } from './subjects.ts';
import type { Writer } from './writers.ts';

/** The remains of a container. */
export interface Exit {
  log?: readonly string[];
  failedCheck?: string;
}

/** A line of a log, and the frames of its stack trace. */
export interface LoggedError {
  text: string;
  trace: string[];
}

export interface Evidence extends Observation {
  plan: Plan;
  baseline: Baseline;
  lostMarkers: readonly LostMarker[];
  writerPairs: readonly [Writer, Writer][];
  /** Computed on demand, because it reads the whole trace. */
  findings(): readonly Finding[];
  loggedError(serviceId: string): LoggedError | undefined;
  lastExit(serviceId: string): Exit | undefined;
  excuseFor(subject: Subject): Pick<Failure, 'excuse'>;
}

export type Explanation = Pick<Failure, 'cause' | 'finding'> & Prevention;

/** `remedy` is the advice for the case that `remedies/changes.ts` has no change to try. */
type FailureFields = Pick<Failure, 'is' | 'problem' | 'symptom' | 'cause'> &
  Partial<Failure> &
  Pick<Prevention, 'setting'>;

/** Builds a service's failure. `setting` is the path of the key to blame, and becomes a line of the stack file. */
export function failure(
  { service }: Pick<Subject, 'service'>,
  { baseline }: Evidence,
  { setting, ...parts }: FailureFields,
): Failure {
  const place = setting && baseline.places.placeOf(service.name, setting);
  return { service: service.name, callers: [], remedy: '', finding: null, restsOn: [], place, ...parts };
}

/** Returns a diagnosed problem of this object or of the whole cluster. Earlier `codes` take precedence. */
export function findingAbout(id: string, codes: readonly FindingCode[], { findings }: Evidence): Finding | undefined {
  const relevant = findings().filter(({ subject }) => subject.id === id || subject.kind === 'cluster');
  return codes.flatMap((wanted) => relevant.filter(({ code }) => code === wanted))[0];
}

/**
 * Words a diagnosed problem for the report: `cause` is its whole explanation, and `remedy` the advice. That is how to
 * prevent it, if known. Otherwise it is the first repair found: that of its hint (a note that explains why tasks fail),
 * its own, or that of the finding that it follows from. `isUpdate` means that the experiment updates this service.
 */
export function explainFinding(
  finding: Finding | undefined,
  { findings, plan }: Evidence,
  isUpdate = false,
): Explanation | null {
  if (!finding) return null;
  const all = findings();
  const { symptom, cause: causeSentence, details, remedy: ownRemedy } = findingTextOf(finding, all);
  const parentFinding = causeOf(finding, all);
  const hint = hintFor(finding, all);
  const hintText = hint && findingTextOf(hint, all);
  const repair = hintText?.remedy || ownRemedy || (parentFinding ? findingTextOf(parentFinding, all).remedy : '');
  const prevention = preventionOf(finding, isUpdate);
  return {
    finding: finding.code,
    cause: sentences(symptom, causeSentence, details, hintText?.symptom),
    // The baseline experiment changes nothing, so its problems were there before and need a repair, not prevention.
    remedy: plan.isBaseline || !prevention ? repair : prevention.remedy,
    setting: prevention ? prevention.setting : [],
  };
}
