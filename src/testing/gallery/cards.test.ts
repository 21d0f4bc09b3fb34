import { readdirSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarios } from '../../content/scenarios/scenarios.ts';
import { paths } from '../../course/outline.ts';
import { CARDS } from './cards.ts';

const FOLDER = 'src/content/pictures';

test('every scenario and every lesson of Essentials has a small picture in both themes', () => {
  const lessons = paths[0].chapters[0].lessons.map((id) => `lesson-${id}`);
  const names = [...lessons, ...scenarios.map(({ name }) => `scenario-${name}`), 'sizes'];
  expect(Object.keys(CARDS).sort()).toEqual(names.sort());
  const files = names.flatMap((name) => [`${name}.dark.webp`, `${name}.light.webp`]);
  expect(readdirSync(FOLDER).sort(), 'npm run cards takes them').toEqual(files.sort());
  expect(files.filter((file) => statSync(`${FOLDER}/${file}`).size > 10_000)).toEqual([]);
});
