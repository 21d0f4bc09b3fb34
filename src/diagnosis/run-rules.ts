/** Runs all rules on a situation (a snapshot with its history), links each finding to its cause, and ranks them. */

import type { Micros } from '../protocol/events.ts';
import type { Finding, FindingCode, Severity } from '../protocol/finding.ts';
import { hidesHosts } from './assessment/known.ts';
import { type EventRef, isAfter, refOf, SECOND } from './facts/history/event-ref.ts';
import type { Situation } from './facts/situation/situation.ts';
import { TRAITS } from './findings/finding-traits.ts';
import { isBetweenAttempts } from './findings/relations.ts';
import { type FindingEntry, FindingSet, isFindingEntry, type Rule, type RuleReport } from './findings/rule.ts';
import { RULES } from './findings/rules.ts';
import { HARMS } from './findings/traits.ts';

/** Runs the rules in order. `firstSeen` returns the start of a finding, by id, if the history does not know it. */
export function runRules(situation: Situation, firstSeen: (id: string) => EventRef): FindingSet {
  const found = new FindingSet();
  for (const [code, rule] of Object.entries(RULES) as [FindingCode, Rule<FindingCode>][]) {
    if (hidesHosts(situation.snapshot) && TRAITS[code].needs === 'simulator') continue;
    if (situation.snapshot.stale && TRAITS[code].needs !== 'nothing') continue;
    if (situation.snapshot.raftHold && code !== 'raft-held') continue;
    for (const report of rule(situation, found)) found.add(toEntry(code, report, firstSeen));
  }
  return found;
}

function toEntry(code: FindingCode, report: RuleReport, firstSeen: (id: string) => EventRef): FindingEntry {
  const { severity, subject, key, causes = [], figures } = report;
  const id = [code, subject.id, key].filter(Boolean).join(':');
  const since = typeof report.since === 'number' ? { id: 0, at: report.since } : refOf(report.since ?? firstSeen(id));
  const originOf = (cause: FindingEntry | EventRef): EventRef => (isFindingEntry(cause) ? cause.origin : refOf(cause));
  // The first candidate that is a finding or a real event (an id of 0 is only a time), and began no later.
  const cause =
    causes.find((one) => one && (isFindingEntry(one) || one.id > 0) && originOf(one).at <= since.at) ?? null;
  // The origin is where the whole chain of causes began.
  const origin = cause ? originOf(cause) : since;
  return {
    id,
    code,
    severity,
    subject,
    since,
    cause,
    origin,
    event: report.event || since.id || origin.id,
    isUndated: report.isUndated === true || !TRAITS[code].hasExactStart,
    traits: TRAITS[code],
    figures,
  } as FindingEntry;
}

const SEVERITY_WEIGHT: Record<Severity, number> = { problem: 2, progress: 1, note: 0 };

/** A transient finding about a service whose tasks keep failing affects the ranking once it is this old. */
const TRANSIENT_COUNTS_AFTER = 20 * SECOND;

/** Returns the worst harm that these findings do now, as an index into `HARMS`. */
export function worstHarm(entries: readonly FindingEntry[], now: Micros): number {
  // A root cause always counts, and an effect only if it is a problem that does not merely flicker.
  const doesHarm = ({ traits, cause, since, severity }: FindingEntry): boolean =>
    !isFindingEntry(cause) ||
    (severity === 'problem' &&
      (!traits.isTransient || cause.traits.failure !== 'repeating' || now - since.at >= TRANSIENT_COUNTS_AFTER));
  // Unexplained failures of a service's outgoing calls come and go with its tasks, so the tasks' problem ranks first.
  const levelOf = ({ code, cause, figures, traits }: FindingEntry): number =>
    HARMS.indexOf(code === 'requests-failing' && !cause && figures.from ? 'latent' : traits.harm);
  return entries.filter(doesHarm).reduce((worst, entry) => Math.max(worst, levelOf(entry)), 0);
}

/** Sorts the root causes by severity, then by harm, then newest first. Each is followed by its effects. */
export function rankFindings({ all }: FindingSet, now: Micros): FindingEntry[] {
  const isCounted = (entry: FindingEntry): boolean =>
    !isBetweenAttempts(entry, all) && (!isFindingEntry(entry.cause) || isCounted(entry.cause));
  return [...Map.groupBy(all, rootCauseOf)]
    .map(([root, tree]) => ({
      root,
      tree,
      harm: worstHarm(tree.filter(isCounted), now),
      weight: tree.reduce((worst, { severity }) => Math.max(worst, SEVERITY_WEIGHT[severity]), 0),
    }))
    .sort((a, b) => b.weight - a.weight || b.harm - a.harm || b.root.origin.at - a.root.origin.at)
    .flatMap(({ tree }) => tree);
}

export function rootCauseOf(entry: FindingEntry): FindingEntry {
  return isFindingEntry(entry.cause) ? rootCauseOf(entry.cause) : entry;
}

/** Where the commands are unknown, a finding is new for this long. */
const NEW_FOR = 15 * SECOND;

/** Returns true if no command or fault has followed the finding's start. */
function isNew({ since }: FindingEntry, { history, lastInput, now }: Situation): boolean {
  if (lastInput === 'unknown') return since.id > history.quietUpTo && now - since.at < NEW_FOR;
  return !isAfter(lastInput, { id: since.id || Number.POSITIVE_INFINITY, at: since.at });
}

/** Converts an internal entry to the public `Finding` of a snapshot. */
export function toFinding(entry: FindingEntry, situation: Situation): Finding {
  const { id, code, severity, subject, since, cause, event, figures } = entry;
  // The option that came after an image is the user's own word, and no advice.
  const isInStack = code !== 'option-after-image' && situation.serviceWithId(subject.id)?.stack !== undefined;
  const beganBeforeHistory =
    situation.lastInput !== 'unknown' && since.id === 0 && since.at === situation.history.first.at;
  return {
    id,
    code,
    severity,
    subject,
    since: since.at,
    cause: isFindingEntry(cause) ? { finding: cause.id } : cause && { event: cause.id },
    event,
    isNew: isNew(entry, situation),
    ...((entry.isUndated || beganBeforeHistory) && { isUndated: true }),
    ...(isInStack && { isInStack: true }),
    figures,
  } as Finding;
}
