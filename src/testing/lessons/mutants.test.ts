// @module-tag slow
/** In Essentials, a wrong address, port, name or image is named at the step where it is typed, or does no harm. */
import { describe, expect, test } from 'vitest';
import type { Lesson } from '../../course/format/lesson.ts';
import { paths } from '../../course/outline.ts';
import { LessonPlayer } from '../fixtures/lesson-player.ts';
import { courseLessons } from './course-files.ts';
import { firstUnsolved, isCompleted, openStep, playActions, playMutants } from './play-mutants.ts';

const lessons = courseLessons();
const lessonOf = (id: string): Lesson => lessons.find((lesson) => lesson.id === id)!;

/** Mistakes that must be among those that are tried. */
const KNOWN: Record<string, string[]> = {
  'init-and-join': ['The first manager: 192.168.99.101 → 192.168.99.10 in command 1'],
  'create-and-scale': ['From run to service create: 80:80 → 80:8080 in command 1'],
};

test.each(paths[0]!.chapters.flatMap(({ lessons }) => lessons))(
  '%s explains or survives every mutant of its solutions',
  { timeout: 900_000 },
  async (id) => {
    const outcomes = await playMutants(lessonOf(id));
    expect(outcomes).not.toEqual([]);
    expect(outcomes.map(({ name }) => name)).toEqual(expect.arrayContaining(KNOWN[id] ?? []));
    expect(outcomes.filter(({ problem }) => problem)).toEqual([]);
  },
);

const DEPLOY_SITE = 'node1: docker stack deploy --prune -c site.yml site';
const MOVE_WEB = 'node1: docker service update --publish-rm 80 --publish-add 8080:80 web';
const CREATE_SHOP = 'node1: docker service create --name shop -p 80:80 httpd:2.4';
const docker = (command: string): string => `node1: docker ${command}`;

/** A mistake replaces a text in the step's solution. After the repair, the solution is typed again, unless `isAll`. */
type Repair = [title: string, right: string, wrong: string, hint: string, repair: string[], isAll?: boolean];

const REPAIRS: Record<string, Repair[]> = {
  'init-and-join': [
    ['The first manager', '.101', '.10', 'wrong address', [docker('swarm leave --force')]],
    ['A worker joins', '.101', '.10', 'keeps calling', ['node4: docker swarm leave']],
    ['Exercise', '.101', '.10', 'keeps calling', [2, 3, 5].map((number) => `node${number}: docker swarm leave`)],
  ],
  'create-and-scale': [
    ['From run', '80:80', '80:8080', 'second number', [docker('service rm web')]],
    ['From run', '80:80', '8080:80', 'first number', [docker('service rm web')]],
    ['From run', 'whoami', 'whoai', 'image of web', [docker('service rm web')]],
    ['From run', 'web', 'wb', 'named web', [docker('service rm wb')]],
    ['Exercise', 'site', 'sie', 'named site', [docker('service rm sie')]],
  ],
  'drupal-and-postgres': [
    ['A network', 'site', 'sie', 'named site', []],
    ['Exercise', 'redis:7', 'redis', 'image of cache', [docker('service rm cache')]],
  ],
  'routing-mesh': [
    ['Bypass', '=81', '=82', 'published=81', [docker('service rm edge')]],
    ['Bypass', '=80', '=8080', 'target=80', [docker('service rm edge')]],
    ['Bypass', 'whoami', 'whoai', 'image of edge', [docker('service rm edge')]],
    ['One port', '80:80', '8080:80', 'did not ask', [docker('service rm shop')]],
    ['Exercise', '-rm 80', '-rm 8080', 'both ports', [docker('service update --publish-rm 80 web')]],
    ['Exercise', ' --publish-add 8080:80', '', 'no port', [MOVE_WEB.replace('--publish-rm 80 ', '')], true],
    ['Exercise', '8080:80', '80:8080', 'comes first', [MOVE_WEB.replace('-rm 80', '-rm 8080'), CREATE_SHOP], true],
    ['Exercise', ' web', ' edge', 'went to edge', [docker('service update --publish-rm 80 edge')]],
    ['Exercise', '-p 80:80', '-p 80:8080', 'second number', [docker('service rm shop'), CREATE_SHOP], true],
    ['Exercise', '-p 80:80', '-p 82:80', 'first number', [docker('service rm shop'), CREATE_SHOP], true],
    ['Exercise', ':2.4', '', 'image of shop', [docker('service rm shop'), CREATE_SHOP], true],
    ['Exercise', 'shop', 'shp', 'named shop', [docker('service rm shp'), CREATE_SHOP], true],
  ],
  stack: [
    ['Deploy it', 'yml site', 'yml sie', 'named site', [docker('stack rm sie')]],
    ['Exercise', 'yml site', 'yml sie', 'named site', [docker('stack rm sie'), DEPLOY_SITE], true],
    ['Exercise', '8080:80', '80:8080', 'comes first', ['node1: sed -i s/80:8080/8080:80/ site.yml', DEPLOY_SITE], true],
    ['Exercise', 'whoami', 'whoai', 'image of hello', ['node1: sed -i s/whoai/whoami/ site.yml', DEPLOY_SITE], true],
  ],
  blog: [
    ['From source', ':v1', ':v2', 'another tag', []],
    ['Deploy', 'blogstack', 'blogstak', 'named blogstack', [docker('stack rm blogstak')]],
  ],
  'voting-stack': [
    [
      'Maintenance',
      'active node3',
      'active node2',
      'Both workers',
      [docker('node update --availability active node3')],
      true,
    ],
    ['Exercise', '== node2', '== node3', 'to node3', ['node1: sed -i s/node3/node2/ voting.yml']],
  ],
  shop: [
    ['Many', 'demo', 'deo', 'named demo', [docker('stack rm deo')]],
    ['Scale', 'customers=', 'customers_db=', 'the database', [docker('service scale demo_customers_db=1')]],
  ],
};

describe.each(Object.entries(REPAIRS))('%s can be finished by following the hint', (id, repairs) => {
  for (const [title, right, wrong, hint, repair, isAll] of repairs)
    test(`in "${title}", after "${wrong}" for "${right}"`, async () => {
      const { steps } = lessonOf(id);
      const index = steps.findIndex((step) => step.title.startsWith(title));
      const player = await LessonPlayer.begin(lessonOf(id));
      await firstUnsolved(player, steps.slice(0, index));
      const solution = await openStep(player, steps[index]!);
      await playActions(
        player,
        solution.map((action) => action.replace(right, wrong)),
      );
      expect(await isCompleted(player, 15)).toBe(false);
      expect(player.state.hint).toContain(hint);
      await playActions(player, isAll ? repair : [...repair, ...solution]);
      expect(await isCompleted(player), player.log.slice(-30).join('\n')).toBe(true);
      expect((await firstUnsolved(player, steps.slice(index + 1)))?.title).toBeUndefined();
    });
});
