import { expect, it } from 'vitest';
import { paths } from '../../../course/outline.ts';
import { commandFormOf, fadedCommand } from '../../../course/steps/fading.ts';
import { essentials, requiredLessons, summaries } from '../../player/store/course.ts';
import { lessonStatusOf, lessonToContinue, pathProgress } from '../../player/store/course-progress.ts';
import { readProgress } from '../../player/store/progress.ts';
import { commandsSeenBefore } from './seen-commands.ts';

const ids = essentials.lessons.map(({ id }) => id);
const after = (done: string[]) => ({ done, steps: {}, points: 0 });

it('every lesson is on exactly one path', () => {
  const listed = paths.flatMap(({ chapters }) => chapters.flatMap(({ lessons }) => lessons));
  expect(listed.sort()).toEqual(summaries.map(({ id }) => id).sort());
});

it('Essentials keeps the order of the outline, and stays short', () => {
  expect(paths[0]!.chapters[0]!.lessons).toEqual(ids);
  expect(pathProgress(essentials.lessons, after([])).minutes).toBeLessThan(110);
});

const RELEASED = `ten-minutes init-and-join who-is-who create-and-scale leader-dies drupal-and-postgres routing-mesh
  stack blog voting-stack shop`.split(/\s+/);

it.each([
  ['Essentials', essentials.lessons, RELEASED],
  ['Essentials with a merged lesson', essentials.lessons, RELEASED.with(6, 'one-port-one-service')],
  ['the course', requiredLessons, requiredLessons.flatMap(({ id }) => (id === 'rush-hour' ? [] : id))],
])('%s, completed in an earlier release, stays complete', (_, lessons, done) => {
  const progress = readProgress(JSON.stringify({ swarmscopeProgress: 1, ...after(done), last: 'shop' }));
  expect(pathProgress(lessons, progress)).toMatchObject({ done: done.length, total: done.length, minutesLeft: 0 });
  expect(lessonToContinue(lessons, progress)).toBeNull();
  expect(lessonStatusOf('rush-hour', progress)).toBe('new');
});

it('a later lesson counts while Essentials is unfinished, and once it is done', () => {
  expect(lessonToContinue(essentials.lessons, after(RELEASED.slice(0, 4)))?.id).toBe('rush-hour');
  expect(pathProgress(essentials.lessons, after(ids))).toMatchObject({ done: 12, total: 12 });
});

it.each([
  ['blog', 'docker node update --label-add storage=fast node2', 'button'],
  ['voting-stack', 'docker node update --availability drain node2', 'button'],
  ['stack', 'docker stack deploy -c a.yml a', 'button'],
  ['blog', 'docker stack deploy -c a.yml a', 'gaps'],
  ['voting-stack', 'docker stack deploy -c a.yml a', 'typed'],
])('with only Essentials done before %s, `%s` has the form %s', (id, command, form) => {
  expect(commandFormOf(fadedCommand(command)!, commandsSeenBefore(id, after(ids.slice(0, ids.indexOf(id)))))).toBe(
    form,
  );
});
