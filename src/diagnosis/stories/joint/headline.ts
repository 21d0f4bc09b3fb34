/**
 * Builds the headline of a joint story, which is the caption for several overlapping changes. It names or counts
 * everything affected, unless the quorum is lost, and changes only when an action begins, has to wait or ends.
 */
import { plural, t } from '@lingui/core/macro';
import { type ActionKind, type StoryAction, type StoryPart, subjectsOf } from '../../../protocol/story.ts';
import { joinNames, shortList } from '../../words/wording.ts';
import { type ClauseKind, clauseText } from './clauses.ts';

const MAX_CLAUSES = 3;
const MAX_WORDS = 14;
const MAX_NAMES = 4;

/** The clauses for a change of a service that has ended, and for one that another story has taken over. */
const SERVICE_CLAUSES: Partial<Record<ActionKind, Record<'done' | 'superseded', ClauseKind>>> = {
  deploy: { done: 'deployed', superseded: 'deployed' },
  scale: { done: 'scaled', superseded: 'scaled' },
  update: { done: 'updated', superseded: 'changed' },
  rollback: { done: 'rolled-back', superseded: 'changed' },
  job: { done: 'finished', superseded: 'changed' },
};
const MEMBER_CLAUSES: Partial<Record<ActionKind, ClauseKind>> = {
  join: 'joined',
  promote: 'promoted',
  demote: 'demoted',
};
/** These clauses stay true after their action has ended, so they change only for the recap. */
const RECAP_CLAUSES: Partial<Record<ActionKind, ClauseKind>> = {
  kill: 'replaced',
  return: 'rejoined',
  heal: 'rejoined',
};

export const isLoss = ({ steps }: StoryPart): boolean => steps.includes('down');

const OUTAGES: readonly ClauseKind[] = ['power', 'daemon', 'paused', 'cable', 'partition', 'down'];

const RETURNS: readonly ClauseKind[] = ['return', 'heal', 'rejoined'];

/** Without a quorum no change goes on, so the caption leaves out those of services and tasks, and drains. */
export function partsToTell(parts: readonly StoryPart[]): readonly StoryPart[] {
  if (!parts.some(({ steps }) => steps.includes('quorum-lost'))) return parts;
  const isUnrelated = ({ kind }: StoryAction): boolean =>
    kind in SERVICE_CLAUSES || kind === 'kill' || kind === 'drain';
  return parts.filter(({ actions }) => !actions.every(isUnrelated));
}

/** Returns the first form that fits: a clause per kind of action, one clause for all outages, or only the names. */
export function headlineOf(parts: readonly StoryPart[], isRecap: boolean): string {
  const lossClause = isRecap ? lossResult(parts) : null;
  const actions = parts.flatMap((part) => part.actions);
  const all = parts.flatMap((part) =>
    part.actions.map(({ kind, name }) => ({
      name,
      clause: lossClause && isHandledLoss(part, name) ? lossClause : clauseOf(kind, part, isRecap),
    })),
  );
  const causes = all.filter(({ clause }) => clause !== 'no-quorum');
  const missing = all.filter(({ clause }) => clause === 'no-quorum').map(({ name }) => name);
  const quorum = missing.length > 0 ? [clauseText('no-quorum', [])] : [];
  const clausesBy = (kindOf: (clause: ClauseKind) => ClauseKind): string[] =>
    [...Map.groupBy(causes, ({ clause }) => kindOf(clause))].map(([kind, alike]) =>
      clauseText(kind, [...new Set(alike.map(({ name }) => name))]),
    );
  const fits = (clauses: readonly string[]): boolean =>
    clauses.length <= MAX_CLAUSES && clauses.join(' ').split(' ').length <= MAX_WORDS;
  const forms = [clausesBy((kind) => kind), clausesBy((kind) => (OUTAGES.includes(kind) ? 'out-of-contact' : kind))];
  const brief = forms.find((clauses) => fits([...quorum, ...clauses]));
  // A lost quorum matters most, so it leads. A colon claims a cause, which only the loss of its managers is.
  const explainsQuorum = causes.every(({ name, clause }) => missing.includes(name) && !RETURNS.includes(clause));
  if (brief?.length && explainsQuorum) {
    const reasons = joinClauses(brief);
    return t`The quorum is lost: ${reasons}.`;
  }
  return sentenceOf([...quorum, ...(brief ?? [summaryOf(actions)])], subjectsOf(actions));
}

/** Picks the clause for an action by its story's state: "is being scaled" while open, and "was scaled" once done. */
function clauseOf(kind: ActionKind, { state, progress }: StoryPart, isRecap: boolean): ClauseKind {
  const ofService = SERVICE_CLAUSES[kind];
  if (state === 'open') {
    if (!ofService || progress) return kind;
    return kind === 'update' ? 'update-waits' : 'waits';
  }
  if (ofService) return state === 'stuck' ? 'held-up' : ofService[state];
  if (state !== 'done') return kind;
  const recapClause = isRecap ? RECAP_CLAUSES[kind] : undefined;
  return MEMBER_CLAUSES[kind] ?? recapClause ?? kind;
}

/** Returns true for a lost node that the swarm has dealt with, but not for one that has left or rejoined. */
function isHandledLoss(part: StoryPart, name: string): boolean {
  const { outcome } = part;
  return outcome?.is === 'nodes' && isLoss(part) && !outcome.down?.left && !outcome.rejoined?.includes(name);
}

function lossResult(parts: readonly StoryPart[]): ClauseKind {
  const hasRecovered = ({ outcome }: StoryPart): boolean => outcome?.is === 'nodes' && outcome.hasRecovered === true;
  return parts.filter(isLoss).every(hasRecovered) ? 'recovered' : 'carries-on';
}

function joinClauses(clauses: readonly string[]): string {
  const earlier = clauses.slice(0, -1).join(', ');
  const last = clauses.at(-1) ?? '';
  return earlier ? t`${earlier}, and ${last}` : last;
}

/** A name keeps its case at the start of the sentence. */
function sentenceOf(clauses: readonly string[], names: readonly string[]): string {
  const text = joinClauses(clauses);
  const beginsWithName = names.includes(text.split(/,? /)[0] ?? '');
  return `${beginsWithName ? text : text.charAt(0).toUpperCase() + text.slice(1)}.`;
}

/** Too many clauses give way to the names alone, and too many names to their numbers. */
function summaryOf(actions: readonly StoryAction[]): string {
  const names = subjectsOf(actions);
  const subjects = names.length <= MAX_NAMES ? shortList(names) : countsOf(actions);
  return t`several changes have affected ${subjects}`;
}

function countsOf(actions: readonly StoryAction[]): string {
  const count = (test: (kind: ActionKind) => boolean): number =>
    subjectsOf(actions.filter(({ kind }) => test(kind))).length;
  const nodes = count((kind) => kind !== 'kill' && !SERVICE_CLAUSES[kind]);
  const services = count((kind) => kind in SERVICE_CLAUSES);
  const tasks = actions.filter(({ kind }) => kind === 'kill').length;
  return joinNames([
    ...(nodes > 0 ? [plural(nodes, { one: '# node', other: '# nodes' })] : []),
    ...(services > 0 ? [plural(services, { one: '# service', other: '# services' })] : []),
    ...(tasks > 0 ? [plural(tasks, { one: '# task', other: '# tasks' })] : []),
  ]);
}
