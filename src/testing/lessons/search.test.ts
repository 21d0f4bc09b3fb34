// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { isChapterTest, isPuzzle, paths } from '../../course/outline.ts';
import { searchLoader } from '../../course/search/load-search.ts';
import { SCOPES } from '../../course/search/scopes.ts';
import { Search } from '../../course/search/search.ts';
import { PURPOSES } from '../../course/search/sources/purposes.ts';
import { coursePassages } from '../../tooling/search/course-passages.ts';
import { manualPassages } from '../../tooling/search/manual-passages.mjs';
import { courseFiles, courseLessons } from './course-files.ts';

const files = courseFiles('en');
const passages = [...coursePassages((id) => files.get(id)!), ...manualPassages()];
const search = new Search(passages);
const shown = (query, scope = SCOPES.course) =>
  search.find(query, scope).map(({ pieces }) => pieces.map(({ text }) => text).join(''));

const lessonsOn = (query) => search.lessonsOn(query, search.find(query, SCOPES.course)).map(({ lesson }) => lesson);
const stepsOn = (query) =>
  search.find(query, SCOPES.course).flatMap(({ passage }) => (passage.kind === 'step' ? passage : []));

describe('the search', () => {
  it('offers every lesson first for its title', () => {
    expect(courseLessons().map(({ title }) => lessonsOn(title)[0])).toEqual(courseLessons().map(({ id }) => id));
  });

  it.each([
    ['rolling updates', 'rolling-update'],
    ['lesson on rolling updates', 'rolling-update'],
    ['secrets', 'secrets-and-configs'],
    ['nextIndex', 'log-repair'],
  ])('offers a lesson on %s', (query, id) => {
    expect(lessonsOn(query)).toContain(id);
  });

  it('leads first to the page about an own application', () => {
    expect(search.find('run my own app', SCOPES.course)[0]!.passage.address).toContain('my-app');
  });

  it.each(['xyzzy', 'what is the'])('offers no lesson for %j', (query) => {
    expect(lessonsOn(query)).toEqual([]);
  });

  it('defines every term in the first three results for its name', () => {
    const terms = passages.filter(({ kind }) => kind === 'term');
    const missed = terms.filter(
      (term) => !search.find(term.title, SCOPES.course).some(({ passage }, at) => passage === term && at < 3),
    );
    expect(terms.length).toBeGreaterThan(50);
    expect(missed.map(({ title }) => title)).toEqual([]);
  });

  it.each([
    ['quorum', 'The majority of managers'],
    ['qourum', 'The majority of managers'],
    ['quor', 'The majority of managers'],
    ['mtls', 'both sides prove their identity'],
    ['reschedule', 'Replacing the tasks of a failed'],
    ['nextIndex', 'the next index to send'],
    ['nextindex', 'the next index to send'],
    ['--constraint', '--constraint list'],
    ['—constraint', '--constraint list'],
    ['"figure  8"', 'Figure 8 of the Raft paper'],
    ['Where does the routing mesh send a connection?', 'forwards each one to a task'],
    ['How can I delete a label from a node?', '--label-rm'],
    ['cheat sheet', 'A summary of Essentials'],
    ['dark mode', 'Dark theme'],
    ['German', 'German'],
  ])('answers %s first', (query, answer) => {
    expect(shown(query)[0]).toContain(answer);
  });

  it.each([
    ['docker-machine', 'docker-machine'],
    ['docker machine', 'docker-machine'],
    ['docker-mach', 'docker-machine'],
    ['What is docker-machine?', 'docker-machine'],
    ['docker-machine kill node1', 'docker-machine kill'],
    ['docker-machine start node3', 'docker-machine start'],
    ['docker-compose', 'Compose file'],
    ['docker-compose up', 'docker compose up'],
    ['docker_gwbridge', 'Only where it is needed'],
    ['docker swarm ports', 'Swarm ports'],
    ['docker-swarm', 'Swarm'],
    ['list nodes', 'docker node ls'],
  ])('answers %s first with %s', (query, title) => {
    expect(search.find(query, SCOPES.course)[0].passage.title).toBe(title);
  });

  it.each(['routing mesh', 'desired state', 'join token', 'stack', 'quorum', 'snapshot', 'drain', 'secret', 'volume'])(
    'puts a step on %s before the recap of its lesson',
    (query) => {
      const steps = stepsOn(query);
      const isEarly = ({ title, lesson }, at) =>
        title === 'Recap' && steps.findIndex((one) => one.lesson === lesson && one.title !== 'Recap') > at;
      expect(steps.filter(isEarly).map(({ lesson }) => lesson)).toEqual([]);
    },
  );

  it.each(['published port', 'desired state', 'replica', 'election timeout'])(
    'explains %s from Essentials first',
    (query) => {
      expect(paths[0].chapters[0].lessons).toContain(stepsOn(query)[0].lesson);
    },
  );

  it.each([
    ['snapshot', 'raft-snapshots'],
    ['split brain', 'split-brain'],
    ['vxlan', 'vxlan'],
  ])('still explains %s from its own lesson', (query, id) => {
    expect(stepsOn(query)[0].lesson).toBe(id);
  });

  it.each(['', '--', 'xyzzy', '(.+?', 'what is the', '|', '__proto__ xyzzy plugh'])('finds nothing for %j', (query) => {
    expect(shown(query)).toEqual([]);
  });

  it('marks the words that it has found, also after a typo', () => {
    const { pieces } = search.find('hartbeats', SCOPES.course).find(({ passage }) => passage.kind === 'step');
    expect(pieces.find(({ isMatch }) => isMatch).text).toMatch(/^heartbeats?$/i);
  });

  it('begins a comparison with both definitions', () => {
    const hits = search.find('the difference between images and volumes', SCOPES.course);
    expect(hits.slice(0, 2).map(({ passage }) => passage.title)).toEqual(['Image', 'Volume']);
  });

  it('finds a section of the manual by a word of its heading', () => {
    const titles = search.find('inferred', SCOPES.manual).map(({ passage }) => passage.title);
    expect(titles.slice(0, 3)).toContain('Inferred ports and calls');
  });

  it.each(['architecture', 'testing', 'contributing', 'performance', 'saved-formats'])(
    'finds the page %s only from a page for contributors',
    (page) => {
      const isOnPage = ({ address }) => address?.startsWith(`docs/${page}.html`);
      const { source, title, text } = passages.find(isOnPage);
      const found = (scope) => search.find(`${source} ${title} ${text}`, scope).filter((hit) => isOnPage(hit.passage));
      expect(search.isForContributors(page)).toBe(true);
      expect(found(SCOPES.contributor)).not.toEqual([]);
      expect([...found(SCOPES.course), ...found(SCOPES.manual)].map(({ passage }) => passage.address)).toEqual([]);
    },
  );

  it.each(['', 'index', 'students', 'test'])('does not take the page %j for one for contributors', (page) => {
    expect(search.isForContributors(page)).toBe(false);
  });

  it('corrects words, but no names', () => {
    expect(search.corrected('Drian node17')).toBe('drain node17');
  });

  it("offers only docker's own help in graded work", () => {
    const kinds = search.find('drain a node', SCOPES.graded).map(({ passage }) => passage.kind);
    expect(new Set(kinds)).toEqual(new Set(['command']));
    expect(
      search.find('the difference between images and volumes', SCOPES.graded).map(({ passage }) => passage.kind),
    ).not.toContain('term');
    expect(shown('--availability').join()).toContain('docker node update --availability');
    expect(shown('--availability', SCOPES.graded).join()).not.toContain('docker node update --availability');
  });

  it('downloads once, and again after a failure', async () => {
    const download = vi.fn(async () => Response.json([])).mockResolvedValueOnce(new Response('', { status: 503 }));
    const load = searchLoader(download);
    await expect(load()).rejects.toThrow('503');
    expect(await load()).toBe(await load());
    expect(download).toHaveBeenCalledTimes(2);
  });
});

describe('the passages', () => {
  it('give away no test, puzzle or challenge', () => {
    const closed = courseLessons().flatMap(({ id, steps }) =>
      steps.flatMap(({ kind }, at) =>
        kind === 'challenge' || isChapterTest(id) || isPuzzle(id) ? `read/${id}.html#step-${at + 1}` : [],
      ),
    );
    expect(closed.length).toBeGreaterThan(100);
    expect(passages.filter(({ address }) => closed.includes(address))).toEqual([]);
  });

  it('lead from every term to a lesson', () => {
    expect(passages.filter(({ kind, address }) => kind === 'term' && !address)).toEqual([]);
  });

  it('have a command or flag for every purpose', () => {
    expect(Object.values(PURPOSES).filter((text) => !passages.some(({ purpose }) => purpose === text))).toEqual([]);
  });
});
