// @module-tag slow
import { expect, test } from 'vitest';
import { SCOPES } from '../../course/search/scopes.ts';
import { importSource } from '../../tooling/import-source.mjs';
import { passagesOfCourse } from '../../tooling/search/search-files.mjs';
import { translation } from '../../tooling/site/translation.mjs';

const ANSWERS = {
  'Was ist ein Qourum?': 'Quorum',
  'Wie viele Manager dürfen ausfallen?': 'Fehlertoleranz',
  'Wie loesche ich einen Dienst?': 'docker service rm',
  'Wie erstelle ich einen Schwarm?': 'docker swarm init',
  'Update rueckgaengig machen': 'docker service rollback',
  Beitrittstoken: 'docker swarm join-token',
  Taskzustaende: 'Task-Zustand',
};

test('the German search has the answer among its first three results', async () => {
  const { Search } = await importSource('src/course/search/search.ts', (await translation('de')).plugin);
  const search = new Search(await passagesOfCourse('de'));
  for (const [question, title] of Object.entries(ANSWERS)) {
    const titles = search.find(question, SCOPES.course).map(({ passage }) => passage.title);
    expect.soft(titles.slice(0, 3), question).toContain(title);
  }
  expect(search.corrected('aendern')).toBe('andern');
});
