import { expect, it } from 'vitest';
import { paths } from '../../../course/outline.ts';
import { fadedCommand, formOf } from '../../../course/steps/fading.ts';
import { essentials, summaries } from '../../player/store/course.ts';
import { standingIn } from '../../player/store/standing.ts';
import { metBefore } from './met-commands.ts';

const ids = essentials.lessons.map(({ id }) => id);
const after = (done: string[]) => ({ done, steps: {}, points: 0 });

it('every lesson is on exactly one path', () => {
  const listed = paths.flatMap(({ chapters }) => chapters.flatMap(({ lessons }) => lessons));
  expect(listed.sort()).toEqual(summaries.map(({ id }) => id).sort());
});

it('Essentials keeps the order of the outline, and stays short', () => {
  expect(paths[0]!.chapters[0]!.lessons).toEqual(ids);
  expect(standingIn(essentials.lessons, after([])).minutes).toBeLessThan(100);
});

it.each([
  ['blog', 'docker node update --label-add storage=fast node2', 'button'],
  ['voting-stack', 'docker node update --availability drain node2', 'button'],
  ['stack', 'docker stack deploy -c a.yml a', 'button'],
  ['blog', 'docker stack deploy -c a.yml a', 'gaps'],
  ['voting-stack', 'docker stack deploy -c a.yml a', 'typed'],
])('with only Essentials done before %s, `%s` has the form %s', (id, command, form) => {
  expect(formOf(fadedCommand(command)!, metBefore(id, after(ids.slice(0, ids.indexOf(id)))))).toBe(form);
});
