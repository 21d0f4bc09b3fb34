/**
 * Turns findings (detected problems) into questions for the inspector's Why tab, such as "Why is node2 Down?", and
 * traces each back to the command or fault behind it. A finding's `figures` are its data, and the context's `own` are
 * the events about the selected object.
 */

import { plural, t } from '@lingui/core/macro';
import type { EventId, ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { FaultKind } from '../../../protocol/faults.ts';
import type { Finding, FindingCode } from '../../../protocol/finding.ts';
import { assess } from '../../assessment/assess.ts';
import { TRAITS } from '../../findings/finding-traits.ts';
import { findingTextOf, subjectOf } from '../../findings/finding-words.ts';
import { causeOf } from '../../findings/relations.ts';
import { sentences } from '../../words/findings/words.ts';
import { eventIn, HOST_STOPS, setsTemplate } from '../actual-cause.ts';
import { lastCut } from '../conditions.ts';
import {
  askAsProblem,
  askQuestion,
  mergeQuestions,
  type Question,
  type QuestionContext,
  withChains,
} from './question.ts';

export const eventOf = ({ own, events }: QuestionContext, id: EventId | undefined): TraceEvent | undefined =>
  eventIn(own, id) ?? eventIn(events, id);

export const findingsOf = ({ snapshot }: QuestionContext, ref: ObjectRef): Finding[] =>
  (snapshot.findings ?? []).filter((finding) => subjectOf(finding) === ref);

/** Returns the commands and faults from which these findings follow. */
export function rootCausesOf(findings: readonly Finding[], context: QuestionContext): TraceEvent[] {
  return findings.flatMap((finding) => {
    const { cause } = finding;
    const event = cause && 'event' in cause ? eventOf(context, cause.event) : undefined;
    const earlier = causeOf(finding, context.snapshot.findings ?? []);
    const cut = earlier?.code === 'partition' && relevantCut(finding, context);
    if (cut) return [cut];
    return [
      ...furtherRootCauses(finding, context),
      ...(earlier ? rootCausesOf([earlier], context) : []),
      ...(event ? [event] : []),
    ];
  });
}

/** Returns the cut link that affects this finding. The `partition` finding only knows the first of all cuts. */
function relevantCut({ code, subject, figures }: Finding, context: QuestionContext): TraceEvent | undefined {
  const link = code === 'requests-failing' && figures.detail?.code === 'link-cut' ? figures.detail : null;
  const leader = assess(context.snapshot).quorum.leader;
  const linkToLeader = subject.kind === 'node' && leader ? [subject.name, leader] : [];
  const [from = '', to = ''] = link ? [link.from, link.to] : linkToLeader;
  return lastCut(from, [to], context.events);
}

/** Returns further root causes, for the findings that their one linked cause does not fully explain. */
function furtherRootCauses({ code, subject, since, figures }: Finding, context: QuestionContext): TraceEvent[] {
  const last = (matches: (event: TraceEvent) => boolean): TraceEvent[] =>
    [context.events.findLast(matches) ?? []].flat();
  switch (code) {
    case 'node-rejoining':
      return last((event) => event.at <= since && disablesNode(event, subject.name));
    case 'node-idle':
      return last(
        ({ kind, data, objects }) =>
          kind === 'task.desired' && data.to === 'shutdown' && objects.includes(`node:${subject.id}`),
      );
    case 'tasks-missing':
      return (figures.lostOn ?? []).flatMap((node) =>
        rootCausesOfNode(node, ['node-rejoining', 'node-drained'], context),
      );
    case 'crash-loop':
      // Unless a request has failed, the program ends because of its own spec, wherever it runs.
      return figures.unreached || figures.regained
        ? []
        : last((event) => event.at <= since && setsTemplate(event) && event.objects.includes(`service:${subject.id}`));
    default:
      return [];
  }
}

const DISCONNECTING_FAULTS: readonly FaultKind[] = ['cable-cut', 'partition', 'link-cut', 'daemon-pause'];

const disablesNode = ({ kind, data, machine, objects }: TraceEvent, node: string): boolean =>
  kind === 'input.fault'
    ? DISCONNECTING_FAULTS.includes(data.kind) && objects.includes(`machine:${node}`)
    : machine === node && HOST_STOPS.includes(kind);

/** Returns the roots of a node's absence, and of its findings with the codes in `also`. */
const rootCausesOfNode = (node: string, also: readonly FindingCode[], context: QuestionContext): TraceEvent[] =>
  rootCausesOf(
    findingsOf(context, `machine:${node}`).filter(
      ({ code }) => TRAITS[code].category === 'absence' || also.includes(code),
    ),
    context,
  );

/** Returns the roots of the findings that keep a node from being heard. */
export const causesOfAbsence = (node: string, context: QuestionContext): TraceEvent[] =>
  rootCausesOfNode(node, [], context);

/** Returns a question for each finding, answered by a chain of events. Equal questions are merged. */
export function findingQuestions(findings: readonly Finding[], context: QuestionContext): Question[] {
  const questions = findings.flatMap((finding) => {
    const text = finding.subject.kind === 'node' ? nodeQuestion(finding) : serviceQuestion(finding);
    const ask = finding.severity === 'problem' ? askAsProblem : askQuestion;
    const asked = text ? ask(context, text, eventOf(context, finding.event)) : [];
    return withChains(asked, ...longestWait(finding, context), ...rootCausesOf([finding], context));
  });
  return mergeQuestions(questions);
}

/** Returns a finding's explanation and its remedy, for a question about another object than its subject. */
export function adviceOf(finding: Finding | undefined, { snapshot }: QuestionContext): string[] {
  if (!finding) return [];
  const { symptom, cause, details, remedy } = findingTextOf(finding, snapshot.findings ?? []);
  return [sentences(symptom, cause, details), remedy];
}

/** Returns the event at which the service's longest-Pending task first found no node. */
function longestWait({ code, subject }: Finding, { snapshot, own }: QuestionContext): TraceEvent[] {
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
  const isStillRunning = finding.code === 'unhealthy' && finding.figures.stopped === 0;
  if (TRAITS[finding.code].failure === 'repeating' && !isStillRunning)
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
