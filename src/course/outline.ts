/** The order of the course: its chapters and learning paths. Each lesson is the file `course/LANGUAGE/ID.md`. */
import { t } from '@lingui/core/macro';
import { FIRST_LESSON } from './first-lesson.ts';

export interface Chapter {
  id: string;
  title: string;
  lessons: readonly string[];
}

/** Each chapter between the intro and the final project ends with its test. */
export const outline: readonly Chapter[] = [
  { id: 'start', title: t`Start here`, lessons: [FIRST_LESSON] },
  {
    id: 'why',
    title: t`Why use a swarm`,
    lessons: ['one-machine', 'init-and-join', 'who-is-who', 'desired-state', 'follow-a-task', 'test-why'],
  },
  {
    id: 'services',
    title: t`Running services`,
    lessons: ['create-and-scale', 'rush-hour', 'self-healing', 'global-and-labels', 'drain', 'test-services'],
  },
  {
    id: 'consensus',
    title: t`Raft consensus`,
    lessons: [
      'promote-demote',
      'leader-dies',
      'votes-and-timers',
      'log-replication',
      'odd-numbers',
      'split-brain',
      'quorum-lost',
      'test-consensus',
    ],
  },
  {
    id: 'networking',
    title: t`Networking`,
    lessons: [
      'drupal-and-postgres',
      'names-and-vips',
      'dns-round-robin',
      'routing-mesh',
      'ports',
      'vxlan',
      'front-and-back',
      'reverse-proxy',
      'test-networking',
    ],
  },
  {
    id: 'shipping',
    title: t`Deploying applications`,
    lessons: [
      'stack',
      'compose-to-stack',
      'images',
      'rolling-update',
      'update-paused',
      'health',
      'secrets-and-configs',
      'volumes',
      'test-shipping',
    ],
  },
  {
    id: 'applications',
    title: t`Three applications`,
    lessons: ['blog', 'voting-by-hand', 'voting-stack', 'shop', 'shop-bad-day', 'test-applications'],
  },
  {
    id: 'raft',
    title: t`Raft in depth`,
    lessons: [
      'up-to-date-log',
      'log-repair',
      'figure-8',
      'commit-rule',
      'raft-snapshots',
      'membership-changes',
      'pre-vote',
      'test-raft',
    ],
  },
  {
    id: 'scheduling',
    title: t`Scheduling`,
    lessons: [
      'reservations-and-limits',
      'placement-preferences',
      'replicas-per-node',
      'jobs',
      'templates',
      'test-scheduling',
    ],
  },
  {
    id: 'releases',
    title: t`Swarm in practice`,
    lessons: ['blue-green', 'websockets', 'swarm-classic', 'test-releases'],
  },
  {
    id: 'operating',
    title: t`Operating and securing a swarm`,
    lessons: ['mutual-tls', 'autolock', 'backup-and-restore', 'rotate-a-secret', 'patch-nodes', 'test-operating'],
  },
  { id: 'project', title: t`Final project`, lessons: ['final-project'] },
  {
    id: 'puzzles',
    title: t`Raft exercises`,
    lessons: [
      'puzzle-elect',
      'puzzle-split-vote',
      'puzzle-two-leaders',
      'puzzle-lose-entry',
      'puzzle-repair-log',
      'puzzle-figure-8',
      'puzzle-committed',
    ],
  },
];

/** The lessons of the core path. They rely on no others, and keep the outline's order, which `steps/fading.ts` uses. */
const ESSENTIALS: readonly string[] = [
  FIRST_LESSON,
  'init-and-join',
  'who-is-who',
  'create-and-scale',
  'rush-hour',
  'leader-dies',
  'drupal-and-postgres',
  'routing-mesh',
  'stack',
  'blog',
  'voting-stack',
  'shop',
];

/** The lessons that were added to Essentials later. Whoever has completed all the others has still completed it. */
export const LATER_ESSENTIALS: readonly string[] = ['rush-hour'];
export const FIRST_ESSENTIALS: readonly string[] = ESSENTIALS.filter((id) => !LATER_ESSENTIALS.includes(id));

/** A sequence of lessons with its own progress and its own end. */
export interface LearningPath {
  title: string;
  chapters: readonly Chapter[];
}

function track(title: string, chapterIds: readonly string[]): LearningPath {
  const chapters = outline
    .filter(({ id }) => chapterIds.includes(id))
    .map((chapter) => ({ ...chapter, lessons: chapter.lessons.filter((id) => !ESSENTIALS.includes(id)) }));
  return { title, chapters };
}

/** Essentials, then the optional tracks. Each lesson is on exactly one path, so its id decides what follows it. */
export const paths: readonly LearningPath[] = [
  { title: t`Essentials`, chapters: [{ id: 'essentials', title: t`Essentials`, lessons: ESSENTIALS }] },
  track(t`Services and scheduling`, ['why', 'services', 'scheduling']),
  track(t`Managers and Raft`, ['consensus', 'raft']),
  track(t`Networks and applications`, ['networking', 'shipping', 'applications']),
  track(t`Swarm in production`, ['releases', 'operating', 'project']),
  track(t`Raft exercises`, ['puzzles']),
];

/** Returns a lesson's prerequisites: Essentials, and those before it on its path. Null if it is on no path. */
export function lessonsBefore(id: string): string[] | null {
  const path = paths.map(({ chapters }) => chapters.flatMap(({ lessons }) => lessons)).find((ids) => ids.includes(id));
  if (!path) return null;
  return [...(isEssential(id) ? [] : ESSENTIALS), ...path.slice(0, path.indexOf(id))];
}

/** The ids of lessons that are now part of another. They still open, and their saved progress is kept. */
export const MERGED_LESSONS: ReadonlyMap<string, string> = new Map([
  ['no-rebalancing', 'drain'],
  ['one-port-one-service', 'routing-mesh'],
]);

export const isEssential = (id: string): boolean => ESSENTIALS.includes(id);

/** The course is complete without the puzzles. */
export const isPuzzle = (id: string): boolean => id.startsWith('puzzle-');

export const isChapterTest = (id: string): boolean => id.startsWith('test-');
