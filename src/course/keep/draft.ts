/** A kept lecture as the teacher edits it. Each change returns a new draft. */
import { t } from '@lingui/core/macro';
import type { Lecture, LectureChapter, Opening, ReplayPlan, Topic } from '../../protocol/kept-lecture.ts';
import { PLACEMENT } from '../../protocol/replay.ts';
import { courseName, generationName, partsOfCourse } from '../../protocol/slot-course.ts';
import { moveLabel, parseMove } from '../format/move.ts';
import type { KeptChapter, Prediction } from './write-lesson.ts';

export interface DraftChapter extends KeptChapter {
  /** Its index in the lecture. A joined chapter has that of its first part. */
  key: number;
  isTicked: boolean;
}

export interface Draft {
  title: string;
  chapters: readonly DraftChapter[];
}

const FALSE_STARTS: readonly Topic[] = ['failed', 'undone', 'unwritable'];

export function draftOf({ chapters }: Lecture, title: string): Draft {
  return {
    title,
    chapters: chapters.map((chapter, key) => ({
      ...chapter,
      key,
      isTicked: !FALSE_STARTS.includes(chapter.topic),
      words: '',
      form: chapter.asked ? 'prediction' : 'plain',
      prediction: predictionFor(chapter),
    })),
  };
}

export const tickedOf = ({ chapters }: Draft): DraftChapter[] => chapters.filter(({ isTicked }) => isTicked);

/** A service whose creation is unticked leaves its nodes out, so that a later one of its name does not get them. */
export function openingOf({ opening }: Lecture, { chapters }: Draft): Opening {
  const omitted = new Set(chapters.flatMap(({ isTicked, creates = [] }) => (isTicked ? [] : creates)));
  if (omitted.size === 0 || 'moment' in opening) return opening;
  const courses = Object.entries(opening.decisions[PLACEMENT] ?? {}).flatMap(([name, course]) => {
    const { service, earlier, slot } = partsOfCourse(name);
    const isKept = Array.from({ length: earlier + 1 }, (_, index) => !omitted.has(generationName(service, index)));
    return isKept.pop() ? [[courseName({ service, earlier: isKept.filter(Boolean).length, slot }), course]] : [];
  });
  return { ...opening, decisions: { ...opening.decisions, [PLACEMENT]: Object.fromEntries(courses) } };
}

export function planOf(lecture: Lecture, draft: Draft): ReplayPlan {
  const { end, unsteady } = lecture;
  const chapters = tickedOf(draft).map(({ moves, failing, end, form, asked }) => ({
    moves,
    failing,
    end,
    form: asked ? 'plain' : form,
  }));
  return { opening: openingOf(lecture, draft), end, unsteady, chapters };
}

export function withChapter(draft: Draft, key: number, change: Partial<DraftChapter>): Draft {
  return { ...draft, chapters: draft.chapters.map((one) => (one.key === key ? { ...one, ...change } : one)) };
}

/** Returns the ticked chapter before this one, if the two can become one. A What if stays by itself. */
export function joinTarget(draft: Draft, key: number): DraftChapter | null {
  const ticked = tickedOf(draft);
  const index = ticked.findIndex((one) => one.key === key);
  const earlier = ticked[index - 1];
  return earlier && !earlier.asked && !ticked[index]!.asked ? earlier : null;
}

export function joinedWithEarlier(draft: Draft, key: number): Draft {
  const earlier = joinTarget(draft, key);
  const later = draft.chapters.find((one) => one.key === key);
  if (!earlier || !later) return draft;
  const joined = withChapter(draft, earlier.key, {
    moves: [...earlier.moves, ...later.moves],
    failing: [...earlier.failing, ...later.failing],
    creates: [...(earlier.creates ?? []), ...(later.creates ?? [])],
    words: [earlier.words, later.words].filter(Boolean).join('\n\n'),
    follows: earlier.follows || later.follows,
    url: later.url ?? earlier.url,
    end: later.end ?? earlier.end,
  });
  return { ...joined, chapters: joined.chapters.filter((one) => one.key !== key) };
}

/** The chapter's commands and faults, each on one line. */
export const labelsOf = ({ moves }: Pick<LectureChapter, 'moves'>): string[] =>
  moves.map(parseMove).flatMap((move) => (move.kind === 'wait' ? [] : moveLabel(move).split('\n')[0]!));

function predictionFor(chapter: LectureChapter): Prediction {
  const { asked, topic, title, failing } = chapter;
  if (asked)
    return {
      question: asked.title,
      wrong: [t`Docker would refuse the change.`, t`Every run would take exactly the same time.`],
    };
  const refusal =
    failing.length > 0 ? t`Docker prints nothing, and tries again later.` : t`Docker refuses, and nothing changes.`;
  const [command = ''] = labelsOf(chapter);
  const question = topic === 'failed' ? t`What happens after \`${command}\`?` : t`${title}: what happens?`;
  return {
    question,
    wrong: [...misconceptionsOf(topic), ...(topic === 'failure' || topic === 'crash' ? [] : [refusal])],
  };
}

/** Common misconceptions. None of them is ever true of Swarm. */
function misconceptionsOf(topic: Topic): string[] {
  switch (topic) {
    case 'swarm':
      return [t`Every node gets a copy of the managers' Raft log, whatever its role.`];
    case 'network':
      return [t`All containers of the swarm are connected to the new network.`];
    case 'secret':
      return [t`Every container of the swarm can read it at once.`];
    case 'create':
    case 'scale':
      return [t`The node on which the command is typed chooses where tasks run, even if it is not the leader.`];
    case 'update':
      return [t`The running containers are changed in place, and none is replaced.`];
    case 'remove':
      return [t`Swarm notices that something is missing, and creates it again.`];
    case 'drain':
      return [t`The running containers move to other nodes, with their memory.`];
    case 'failure':
      return [
        t`The running containers move to other nodes, with their memory.`,
        t`Swarm reboots the node, or creates a new one.`,
      ];
    case 'crash':
      return [t`The same container continues on another node.`, t`The service is removed.`];
    case 'repair':
    case 'node':
      return [t`Swarm moves running tasks until all nodes have equally many.`];
    case 'request':
    case 'browse':
      return [t`The leader has to approve the request first.`];
    default:
      return [t`Every container of the swarm is restarted.`];
  }
}
