/** Groups the class's actions into chapters, and says for how long each is watched. */
import { t } from '@lingui/core/macro';
import type { Micros } from '../../protocol/events.ts';
import type { FalseStart, LectureChapter, Topic } from '../../protocol/kept-lecture.ts';
import type { AskedNote } from '../../protocol/lecture-note.ts';
import { DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import { MANAGERS_TABLE } from '../../protocol/what-if.ts';
import { SECOND } from '../../sandbox/copy/trial.ts';
import { isChange } from '../../sandbox/history/action-log.ts';
import { INTERRUPTED } from '../../shell/os/exit-status.ts';
import { MAX_WAIT_SECONDS } from '../format/move.ts';
import { GLANCE } from '../recording/line-times.ts';
import type { Observed } from './class-run.ts';
import { BEFORE_ANY_ACTION, inputsOf, type Remarks } from './lecture-actions.ts';
import { commandTitle, requestSubject, type Subject, subjectOf } from './subject.ts';

/** These prepare the next action. Any other command that changes nothing looks at the result of the last one. */
const PREPARES =
  /^(cd|export|unset|eval|source|\.|mkdir|cp|mv|sed -i|git|docker (build|pull|tag|push|login|context|swarm join-token))\b|^\w+=\S*$|^\w+=["$]|^(cat|echo|printf)\b[^|]*>/;
/** Actions of these topics that follow each other are one chapter. The others are only if their stories overlap. */
const SERIES: readonly Topic[] = ['swarm', 'network', 'secret', 'create', 'remove', 'node', 'clients'];

interface Group {
  subject: Subject | null;
  names: Set<string>;
  members: Observed[];
  /** The teacher has looked at the result. */
  isReviewed: boolean;
  follows: boolean;
  /** The chapters that come after it: its false starts, and its questions to What if. */
  after: LectureChapter[];
}

export function chaptersOf(all: readonly Observed[], remarks: Remarks): LectureChapter[] {
  const { leading, groups } = grouped(all, remarks);
  return [...leading, ...groups.flatMap((group) => [chapterOf(group, remarks), ...group.after])];
}

function grouped(all: readonly Observed[], remarks: Remarks): { leading: LectureChapter[]; groups: Group[] } {
  const groups: Group[] = [];
  const leading: LectureChapter[] = [];
  const questions = latestQuestions(remarks.asked);
  let preparing: Observed[] = [];
  const askedBy = (at: Micros): LectureChapter[] =>
    questions.splice(0, questions.findLastIndex(({ actedAt }) => actedAt <= at) + 1).map(questionChapter);
  const askedUntil = ({ nextAt, action }: Observed): LectureChapter[] => askedBy(Math.max(nextAt - 1, action.at));
  leading.push(...askedBy(BEFORE_ANY_ACTION));
  for (const [observed, falseStarts] of withoutFalseStarts(all, leading)) {
    const follows = isFollowed(observed, remarks);
    let group = groups.at(-1);
    if (group && preparing.length === 0 && comesWithService(observed, group.members.at(-1)!)) {
      group.members.push(observed);
      group.after.push(...falseStarts, ...askedUntil(observed));
      continue;
    }
    const subject = follows || observed.url ? requestSubject(observed) : subjectOf(observed);
    if (prepares(observed, subject) || (!subject && (preparing.length > 0 || !group))) preparing.push(observed);
    else {
      if (!group || (subject && (follows || !continues(group, subject)))) {
        group = { subject, names: new Set(), members: [], isReviewed: false, follows, after: [] };
        groups.push(group);
      }
      group.members.push(...preparing, observed);
      preparing = [];
      group.isReviewed ||= !subject;
      for (const name of subject?.names ?? []) group.names.add(name);
    }
    (group?.after ?? leading).push(...falseStarts, ...askedUntil(observed));
  }
  if (preparing.length > 0)
    groups.push({ subject: null, names: new Set(), members: preparing, isReviewed: true, follows: false, after: [] });
  return { leading, groups };
}

/**
 * Pairs each action that stays with the false starts that follow it. Their time, and that of the inputs that need no
 * move, becomes its own. False starts before the first action go to `leading`.
 */
function withoutFalseStarts(all: readonly Observed[], leading: LectureChapter[]): [Observed, LectureChapter[]][] {
  const kept: [Observed, LectureChapter[]][] = [];
  for (const observed of all) {
    const topic = falseStartOf(observed);
    const last = kept.at(-1);
    if (!topic && (observed.move !== null || observed.url)) {
      // A slider sets the clients' rate many times.
      if (last && isSameSlider(last[0], observed)) last[0] = observed;
      else kept.push([observed, []]);
      continue;
    }
    if (topic) (last?.[1] ?? leading).push(falseStartChapter(observed, topic));
    if (!last) continue;
    const { activeUntil, action, events, isOvertaken, nextAt, end, nodes } = observed;
    const later = { isOvertaken, nextAt, end, nodes, events: [...last[0].events, ...events] };
    last[0] = { ...last[0], ...later, ...(activeUntil > action.at && { activeUntil }) };
  }
  return kept;
}

const isSameSlider = (one: Observed, next: Observed): boolean =>
  [one, next].every(({ move }) => /^(clients|visitors) /.test(move ?? '')) &&
  next.action.at - one.action.at < 2 * SECOND;

/** The button that creates a service also starts clients for the first published port. */
const comesWithService = ({ move, action }: Observed, before: Observed): boolean =>
  move === `clients ${DEFAULT_CLIENT_RATE}` &&
  before.events.some(({ kind }) => kind === 'service.created') &&
  action.at - before.until < 5 * SECOND;

const hasFailed = ({ action }: Observed): boolean =>
  action.is === 'line' && ![undefined, 0, INTERRUPTED].includes(action.end?.exit);

function falseStartOf(observed: Observed): FalseStart | null {
  const { action, move, unwritable } = observed;
  if (action.is === 'undone') return move === null ? null : 'undone';
  if (unwritable) return 'unwritable';
  // A pull that fails has been accepted as a request.
  const changes = inputsOf(action).filter(
    (one) => isChange(one) && !(one.kind === 'request' && one.request.path.endsWith('/images/create')),
  );
  return hasFailed(observed) && changes.length === 0 ? 'failed' : null;
}

function falseStartChapter(observed: Observed, topic: FalseStart): LectureChapter {
  const moves = observed.move === null ? [] : [observed.move];
  const name = commandTitle(observed);
  const titles = {
    failed: t`A command that failed`,
    undone: t`An action that was undone`,
    unwritable: t`No lesson can do this: ${name}`,
  };
  return {
    title: titles[topic],
    topic,
    at: observed.action.at,
    moves,
    times: moves.map(() => null),
    failing: topic === 'failed' ? moves : [],
    shown: null,
    end: null,
  };
}

/** The teacher may have tried many values of a setting. The last one counts, as does the last table of managers. */
function latestQuestions(asked: readonly AskedNote[]): AskedNote[] {
  const keyOf = ({ actedAt, setting }: AskedNote): string =>
    setting === MANAGERS_TABLE ? setting : `${actedAt} ${setting}`;
  const latest = new Map(asked.map((note) => [keyOf(note), note]));
  return [...latest.values()].sort((a, b) => a.actedAt - b.actedAt);
}

function questionChapter(asked: AskedNote): LectureChapter {
  return {
    title: asked.title,
    topic: 'what-if',
    at: asked.actedAt,
    moves: [],
    times: [],
    failing: [],
    shown: null,
    asked,
    end: null,
  };
}

function isFollowed({ action, move, until }: Observed, { followed }: Remarks): boolean {
  const sends = /^request |\b(curl|wget|ab|nc)\b/.test(move ?? '');
  return sends && followed.some((sentAt) => sentAt >= action.at && sentAt <= until + SECOND);
}

function prepares({ action }: Observed, subject: Subject | null): boolean {
  if (action.is !== 'line') return action.is === 'saved';
  return PREPARES.test(action.command) && (subject === null || /^docker [^;&|]*$/.test(action.command));
}

function continues({ subject, names, members, isReviewed, after }: Group, next: Subject): boolean {
  if (subject?.topic !== next.topic || after.some(({ asked }) => asked)) return false;
  if (next.topic === 'browse') return next.names.every((name) => names.has(name));
  // One title must fit all its actions.
  if (subject.title(['a'], 1) !== next.title(['a'], 1) && next.topic !== 'clients' && !members.at(-1)!.isHeld)
    return false;
  if (next.topic === 'swarm') return true;
  return !isReviewed && (SERIES.includes(next.topic) || members.at(-1)!.isOvertaken || members.at(-1)!.isHeld);
}

function chapterOf({ subject, names, members, follows }: Group, { shown }: Remarks): LectureChapter {
  const visit = members.findLast(({ url }) => url);
  // The lesson's Browser opens the page when the class's did.
  const lines = members.flatMap((one) => linesOf(one === visit ? { ...one, move: one.move ?? 'wait 0' } : one));
  const [first, last] = [members[0]!, members.at(-1)!];
  const midway = (first.action.at + Math.max(last.until, last.activeUntil)) / 2;
  const { at: _at, ...view } = shown.findLast(({ at }) => at <= Math.max(midway, first.action.at)) ?? { at: 0 };
  return {
    title: subject?.title([...names], last.nodes) ?? commandTitle(first),
    topic: subject?.topic ?? 'other',
    at: first.action.at,
    moves: lines.map(([move]) => move),
    times: lines.map(([, at]) => at),
    failing: members.flatMap((member) =>
      hasFailed(member) || / timeout \d+ /.test(member.move ?? '') ? member.move! : [],
    ),
    shown: 'is' in view ? view : null,
    follows,
    url: visit?.url,
    end: last.end,
  };
}

/** An action is watched until its command and its story have ended. The teacher's talking after that is skipped. */
function linesOf({ move, action, until, activeUntil, isHeld }: Observed): [move: string, at: Micros | null][] {
  if (move === null) return [];
  const busy = Math.max(until, activeUntil) - action.at;
  const line: [string, Micros] = [move, action.at];
  if (isHeld || busy < GLANCE / 2) return [line];
  // Round numbers keep a link short.
  const seconds = busy < 1.5 * SECOND ? 2 : Math.ceil((busy / SECOND + 1) / 5) * 5;
  return [line, [`wait ${Math.min(MAX_WAIT_SECONDS, seconds)}`, null]];
}
