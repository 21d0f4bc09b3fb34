/** Builds the inspector's Why tab's questions about findings (detected problems), and traces each to its root cause. */

import { plural, t } from '@lingui/core/macro';
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { FaultKind } from '../../../protocol/faults.ts';
import type { Finding, FindingCode } from '../../../protocol/finding.ts';
import { workingQuorum } from '../../facts/working-quorum.ts';
import { TRAITS } from '../../findings/finding-traits.ts';
import { subjectOf, wordsOf } from '../../findings/finding-words.ts';
import { causeOf } from '../../findings/relations.ts';
import { sentences } from '../../words/findings/words.ts';
import { lastCut } from '../conditions.ts';
import { eventIn, STOPS, setsTemplate } from '../own-cause.ts';
import { asked, type Known, merged, problem, type Question, withChains } from './question.ts';

export const eventOf = ({ own, events }: Known, id: EventId | undefined): TraceEvent | undefined =>
  eventIn(own, id) ?? eventIn(events, id);

export const findingsOf = ({ snapshot }: Known, ref: ObjectRef): Finding[] =>
  (snapshot.findings ?? []).filter((finding) => subjectOf(finding) === ref);

/** Returns the commands and faults from which these findings follow. */
export function rootsOf(findings: readonly Finding[], known: Known): TraceEvent[] {
  return findings.flatMap((finding) => {
    const { cause } = finding;
    const event = cause && 'event' in cause ? eventOf(known, cause.event) : undefined;
    const earlier = causeOf(finding, known.snapshot.findings ?? []);
    const cut = earlier?.code === 'partition' && ownCut(finding, known);
    if (cut) return [cut];
    return [...furtherRoots(finding, known), ...(earlier ? rootsOf([earlier], known) : []), ...(event ? [event] : [])];
  });
}

/** Returns the cut link that affects this finding. The `partition` finding only knows the first of all cuts. */
function ownCut({ code, subject, figures }: Finding, known: Known): TraceEvent | undefined {
  const link = code === 'requests-failing' && figures.detail?.code === 'link-cut' ? figures.detail : null;
  const leader = workingQuorum(known.snapshot)?.leader;
  const [from = '', to = ''] = link
    ? [link.from, link.to]
    : subject.kind === 'node' && leader
      ? [subject.name, leader]
      : [];
  return lastCut(from, [to], known.events);
}

/** Returns further root causes, for the findings that their one linked cause does not fully explain. */
function furtherRoots({ code, subject, since, figures }: Finding, known: Known): TraceEvent[] {
  const last = (matches: (event: TraceEvent) => boolean): TraceEvent[] => [known.events.findLast(matches) ?? []].flat();
  switch (code) {
    case 'node-rejoining':
      return last((event) => event.at <= since && takesOut(event, subject.name));
    case 'node-idle':
      return last(
        ({ kind, data, objects }) =>
          kind === 'task.desired' && data.to === 'shutdown' && objects.includes(`node:${subject.id}`),
      );
    case 'tasks-missing':
      return (figures.lostOn ?? []).flatMap((node) => rootsOfNode(node, ['node-rejoining', 'node-drained'], known));
    case 'crash-loop':
      // Unless a request has failed, the program ends because of its own spec, wherever it runs.
      return figures.unreached || figures.regained
        ? []
        : last((event) => event.at <= since && setsTemplate(event) && event.objects.includes(`service:${subject.id}`));
    default:
      return [];
  }
}

const CUTS: readonly FaultKind[] = ['cable-cut', 'partition', 'link-cut', 'daemon-pause'];

const takesOut = ({ kind, data, machine, objects }: TraceEvent, node: string): boolean =>
  kind === 'input.fault'
    ? CUTS.includes(data.kind) && objects.includes(`machine:${node}`)
    : machine === node && STOPS.includes(kind);

/** Returns the roots of a node's absence, and of its findings with the codes in `also`. */
const rootsOfNode = (node: string, also: readonly FindingCode[], known: Known): TraceEvent[] =>
  rootsOf(
    findingsOf(known, `machine:${node}`).filter(({ code }) => TRAITS[code].aspect === 'absence' || also.includes(code)),
    known,
  );

/** Returns the roots of the findings that keep a node from being heard. */
export const absenceOf = (node: string, known: Known): TraceEvent[] => rootsOfNode(node, [], known);

/** Returns a question for each finding, answered by a chain of events. Equal questions are merged. */
export function findingQuestions(findings: readonly Finding[], known: Known): Question[] {
  const questions = findings.flatMap((finding) => {
    const text = finding.subject.kind === 'node' ? nodeQuestion(finding) : serviceQuestion(finding);
    const ask = finding.severity === 'problem' ? problem : asked;
    const own = text ? ask(known, text, eventOf(known, finding.event)) : [];
    return withChains(own, ...longestWait(finding, known), ...rootsOf([finding], known));
  });
  return merged(questions);
}

/** Returns a finding's explanation and its remedy, for a question about another object than its subject. */
export function adviceOf(finding: Finding | undefined, { snapshot }: Known): string[] {
  if (!finding) return [];
  const { symptom, cause, details, remedy } = wordsOf(finding, snapshot.findings ?? []);
  return [sentences(symptom, cause, details), remedy];
}

/** Returns the event at which the service's longest-Pending task first found no node. */
function longestWait({ code, subject }: Finding, { snapshot, own }: Known): TraceEvent[] {
  if (code !== 'unschedulable') return [];
  const waiting = snapshot.tasks.filter(
    ({ serviceId, state, desiredState }) =>
      serviceId === subject.id && state === 'pending' && desiredState === 'running',
  );
  const refs = new Set<string>(waiting.map(({ id }) => `task:${id}`));
  const first = own.find(({ kind, objects }) => kind === 'scheduler.unfit' && objects.some((ref) => refs.has(ref)));
  return first ? [first] : [];
}

/** Returns the question for a finding about a node, or null if one about the node's state already covers it. */
function nodeQuestion({ code, subject: { name: node }, figures }: Finding): string | null {
  switch (code) {
    case 'vxlan-blocked':
      return firewallQuestion(node, `${figures.port}/udp`);
    case 'port-blocked':
      return firewallQuestion(node, `${figures.port}/${figures.protocol}`);
    case 'node-down':
      return t`Why is ${node} Down?`;
    case 'node-silent':
      return ['power', 'cable', 'locked'].includes(figures.outage ?? '')
        ? null
        : t`Why do the managers not hear from ${node}?`;
    case 'node-left':
    case 'node-removed':
    case 'node-orphaned':
      return code === 'node-left' && figures.hasRejoined
        ? t`Why is ${node} listed twice?`
        : t`Why is ${node} no longer in the swarm?`;
    case 'node-idle':
      return t`Why does ${node} run no task?`;
    case 'clock-wrong':
      return t`Why is the clock of ${node} wrong?`;
    case 'disk-full':
      return t`Why is the disk of ${node} full?`;
    case 'disk-slow':
      return t`Why is the disk of ${node} slow?`;
    case 'manager-stopped':
      return t`Why has the manager on ${node} stopped?`;
    case 'mtu-mismatch':
      return t`Why is the MTU of ${node} too small?`;
    default:
      return null;
  }
}

export const firewallQuestion = (node: string, port: string): string =>
  t`Why does the firewall of ${node} drop ${port}?`;

function serviceQuestion(finding: Finding): string {
  const service = finding.subject.name;
  const isOnlyAiling = finding.code === 'unhealthy' && finding.figures.stopped === 0;
  if (TRAITS[finding.code].failure === 'repeating' && !isOnlyAiling)
    return t`What came before the latest failure of ${service}?`;
  switch (finding.code) {
    case 'update-paused':
      return finding.figures.isRollback
        ? t`Why is the rollback of ${service} paused?`
        : t`Why is the update of ${service} paused?`;
    case 'not-restarted':
    case 'service-finished':
      return t`Why is a task of ${service} not restarted?`;
    case 'requests-failing':
      return t`Why do requests fail?`;
    case 'tasks-missing':
      return t`Why does ${service} lack tasks?`;
    case 'unallocated': {
      const { count, isOfNode } = finding.figures;
      if (isOfNode) return t`Why does ${service} lack tasks?`;
      return plural(count, {
        one: `Why is a task of ${service} still New?`,
        other: `Why are # tasks of ${service} still New?`,
      });
    }
    case 'unschedulable': {
      const { count } = finding.figures;
      return plural(count, {
        one: `Why is a task of ${service} still Pending?`,
        other: `Why are # tasks of ${service} still Pending?`,
      });
    }
    default:
      return t`How did ${service} get into this state?`;
  }
}
