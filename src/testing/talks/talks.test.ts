// @module-tag slow
/** Checks the scenes and talks that come with Swarmscope in both languages, and the reading of a teacher's own. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { completeLanguages } from '../../content/locales/catalog.ts';
import { readDocument } from '../../content/locales/documents.ts';
import type { Prediction } from '../../course/format/lesson.ts';
import { readSummary } from '../../course/format/markdown/read-summary.ts';
import { LAYERS, PAGE_PARTS } from '../../course/format/page-parts.ts';
import { readTalk } from '../../course/talks/read-talk.ts';
import { SCENE_IDS, type Scene, sceneMoves } from '../../course/talks/scene.ts';
import { ALWAYS_SHOWN, hiddenInScene, sceneDrawings } from '../../course/talks/scene-parts.ts';
import { positionsOf, questionAt, TALK_IDS, type Talk } from '../../course/talks/talk.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { complaintsOf } from '../fixtures/visited.ts';
import { playScene } from './play-scene.ts';
import { shippedScenes, shippedTalks } from './shipped.ts';

const scenes = shippedScenes();
const read = (source: string): Talk => readTalk(source, 'own', (id) => scenes.find((scene) => scene.id === id));

const scenesOf = ({ stops }: Talk): Scene[] => stops.flatMap((stop) => (stop.kind === 'scene' ? [stop.scene] : []));
const shownParts = (scene: Scene): string[][] =>
  scene.steps.map((_, index) =>
    PAGE_PARTS.filter((part) => ![...ALWAYS_SHOWN, ...hiddenInScene(scene, index)].includes(part)),
  );

const hasOneRightAnswer = ({ right }: Prediction): boolean => typeof right === 'number';

describe.each(['en', ...completeLanguages])('in %s', (language) => {
  const steps = shippedScenes(language).flatMap((scene) => scene.steps);
  const talks = shippedTalks(language);
  const questions: Prediction[] = [
    ...steps.flatMap(({ predict }) => predict ?? []),
    ...talks.flatMap(({ stops }) => stops.flatMap((stop) => (stop.kind === 'question' ? [stop.predict] : []))),
  ].filter(hasOneRightAnswer);
  /** The share of the questions that a student gets right who picks at random among the answers with the best score. */
  const successOf = (score: (answer: string, index: number) => number): number =>
    questions.reduce((sum, { answers, right }) => {
      const scores = answers.map(score);
      const best = scores.flatMap((one, index) => (one === Math.max(...scores) ? [index] : []));
      return sum + (best.includes(right as number) ? 1 / best.length : 0);
    }, 0) / questions.length;

  test('a question comes before every action', () => {
    expect(steps.filter((step) => sceneMoves(step).length > 0 && !step.predict)).toEqual([]);
  });

  test.each<[string, (answer: string, index: number) => number]>([
    ['longest', ({ length }) => length],
    ['shortest', ({ length }) => -length],
    ['first', (_, index) => Number(index === 0)],
    ['second', (_, index) => Number(index === 1)],
    ['third', (_, index) => Number(index === 2)],
  ])('the %s answer is right about as often as any other', (_, score) => {
    expect(Math.abs(successOf(score) - successOf(() => 0))).toBeLessThan(0.08);
  });

  test('the place of a right answer does not tell the place of the next', () => {
    const shifts = questions
      .slice(1)
      .map(({ right }, index) => (3 + Number(right) - Number(questions[index]!.right)) % 3);
    for (const shift of [0, 1, 2])
      expect(shifts.filter((one) => one === shift).length / shifts.length).toBeLessThan(0.5);
  });

  test.each(talks)('$id spreads its right answers over the letters', (talk) => {
    const letters = positionsOf(talk)
      .filter(({ phase }) => phase === 'after')
      .flatMap((position) => questionAt(talk, position) ?? [])
      .filter(hasOneRightAnswer)
      .map(({ right }) => 'ABC'[Number(right)]);
    const counts = [...'ABC'].map((letter) => letters.filter((one) => one === letter).length);
    expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(2);
    expect(letters.join('')).not.toMatch(/(.)\1\1/);
  });

  test('both plans begin with the nodes, and add one layer at a time', () => {
    for (const talk of talks)
      expect(shownParts(scenesOf(talk)[0]!).slice(0, 4)).toEqual([0, 1, 2, 3].map((count) => LAYERS.slice(0, count)));
  });

  test('a scene in the Overview shows the same layers as in English', () => {
    const partsOf = (all: Scene[]) =>
      all.filter(({ view }) => view !== 'raft').map((scene) => [scene.id, shownParts(scene)]);
    expect(partsOf(shippedScenes(language))).toEqual(partsOf(scenes));
  });

  test('the plans add up to their minutes', () => {
    expect(talks.map(({ stops }) => stops.reduce((sum, { minutes = 0 }) => sum + minutes, 0))).toEqual([45, 90]);
  });

  test('a timed lesson stop has the title that students find on their laptops', () => {
    for (const stop of talks.flatMap(({ stops }) => stops)) {
      if (stop.kind !== 'lesson' || !stop.minutes || stop.lesson.startsWith('incident-')) continue;
      const file = readDocument(`src/content/lessons/course/en/${stop.lesson}.md`, language);
      expect(stop.title).toBe(readSummary(file, stop.lesson).title);
    }
  });
});

test('a scene shows only the controls that it asks for, and can hide a layer that it names', () => {
  const source =
    '---\ntitle: S\n---\n## Kill the leader\n```step\nshow: [history]\nhide: [managers]\n```\nIts tasks fail.';
  expect(shownParts(scenesOf(read(source))[0]!)).toEqual([['tasks', 'history']]);
});

test('an open question does not draw its outcome', () => {
  const drawn = (id: string, step: number) =>
    (['before', 'after'] as const).map((phase) =>
      sceneDrawings(scenes.find((scene) => scene.id === id)!, { step, phase }),
    );
  expect(drawn('scale-up', 1)).toEqual([{ leader: '' }, { leader: '', ranking: '' }]);
  expect(drawn('routing-mesh', 2)).toEqual([{}, { backends: 'web node2' }]);
  expect(drawn('service-discovery', 3)).toEqual(Array(2).fill({ backends: 'api node1' }));
});

test('every file is listed', () => {
  const files = (folder: string) => readdirSync(`src/content/talks/${folder}/en`).sort();
  expect(files('scenes')).toEqual(SCENE_IDS.map((id) => `${id}.md`).sort());
  expect(files('plans')).toEqual(TALK_IDS.map((id) => `${id}.md`).sort());
});

test('the clusters that open the two plans are as their titles say', async () => {
  const [first, voting] = await Promise.all(
    shippedTalks().map(
      async ({ stops }) => (await playScene(stops.find((stop) => stop.kind === 'scene')!.scene))[0]!.after,
    ),
  );
  expect([first!.nodes.length, first!.quorum?.needed, first!.services.map(({ running }) => running)]).toEqual([
    5,
    2,
    [6],
  ]);
  expect(voting!.services).toHaveLength(5);
  expect(voting!.networks!.filter(({ name }) => name !== 'ingress')).toHaveLength(2);
});

test('the shorter plan updates vote one task at a time, and no visitor notices', async () => {
  const scene = scenesOf(shippedTalks()[0]!).at(-1)!;
  const at = scene.steps.findIndex(({ title }) => title === 'A rolling update');
  const [first, others] = (await playScene(scene)).slice(at);
  const tagsIn = ({ machines }: Snapshot): string[] =>
    machines
      .flatMap(({ containers }) => containers)
      .flatMap(({ state, image }) => (state === 'running' && /_vote:(\w+)/.exec(image)?.[1]) || []);
  expect(tagsIn(first!.after)).toEqual(['before', 'before']);
  expect(tagsIn(others!.after)).toEqual(['after', 'after', 'after']);
  const states = [...first!.during, ...others!.during];
  expect(Math.min(...states.map((state) => tagsIn(state).length))).toBe(2);
  expect(states.flatMap(({ visitors }) => complaintsOf(visitors!.applications))).toEqual([]);
  const failedIn = ({ network }: Snapshot): number[] => network!.loads.map(({ failed }) => failed);
  expect(failedIn(others!.after)).toEqual(failedIn(first!.before));
});

describe('a saved talk of format 1', () => {
  const talk = read(readFileSync('src/testing/testdata/saved-talks/1.talk.md', 'utf8'));

  test('keeps its stops', () => {
    expect(talk).toMatchObject({
      title: 'Failures',
      address: 'https://example.org/swarmscope/',
      stops: [
        { kind: 'statement', minutes: 1, blocks: [{ kind: 'paragraph' }], notes: [{ kind: 'note' }] },
        { kind: 'scene', scene: { id: 'scale-up' } },
        { kind: 'scene', scene: { title: 'A container crashes' } },
        { kind: 'question', predict: { right: 1, feedback: Array(2).fill('One of two is no majority.') } },
        { kind: 'break', minutes: 5 },
        { kind: 'lesson', lesson: 'self-healing', minutes: 10 },
        { kind: 'lesson', lesson: 'incident-18-easy' },
        { kind: 'lesson', lesson: 'https://example.org/homework.md' },
      ],
    });
  });

  test('waits before and after each question, and once at any other stop', () => {
    expect(
      positionsOf(talk)
        .map(({ stop, step, phase }) => `${stop}.${step} ${phase}`)
        .join(', '),
    ).toBe(
      '0.0 after, 1.0 after, 1.1 before, 1.1 after, 2.0 before, 2.0 after, 3.0 before, 3.0 after, 4.0 after, 5.0 after, 6.0 after, 7.0 after',
    );
  });

  test('lets time pass after an action without a wait', async () => {
    const stop = talk.stops[2]!;
    const [played] = stop.kind === 'scene' ? await playScene(stop.scene) : [];
    expect(played!.after.now - played!.before.now).toBe(30e6);
    expect(played!.after.tasks.map(({ state }) => state).sort()).toEqual(['failed', 'running', 'running']);
  });
});

test('a lesson file is a talk of one scene', () => {
  const file = readFileSync('src/content/lessons/course/en/routing-mesh.md', 'utf8');
  expect(read(file).stops).toMatchObject([{ kind: 'scene', title: 'The routing mesh' }]);
});

const HEAD = '---\nswarmscopeTalk: 1\ntitle: T\n---\n';
const stop = (settings: string): string => `${HEAD}## One\n\`\`\`stop\n${settings}\n\`\`\`\n`;

test.each([
  ['## One\n```stop\n```', 'Line 1: A talk begins with its title'],
  [HEAD.replace('1', '2'), 'Line 2: This talk was made with a different version'],
  [HEAD.replace('title', 'address: javascript:alert(1)\ntitle'), 'Line 3: “address” must begin with https://'],
  [HEAD, 'Line 5: Begin each stop'],
  [`${HEAD}Hello\n## One`, 'Line 5: Begin each stop'],
  [HEAD + '## One\n'.repeat(61), 'Line 65: A talk can have at most 60 stops.'],
  [stop('scene: nope'), 'Line 7: There is no such scene. The scenes are: leader-dies,'],
  [stop('lesson: nope'), 'Line 7: “nope” is neither a lesson'],
  [stop('minute: 3'), 'Line 7: “minute” is not a known field'],
  [stop('scene: scale-up\nlesson: stack'), 'Line 5: A stop can be only one of these'],
  [`${stop('')}\`\`\`stop\n\`\`\``, 'Line 9: A stop can have only one “stop” block.'],
  [`${HEAD}## One\n\`\`\`do\nwait 1\n\`\`\``, 'Line 6: This block needs a cluster.'],
  [`${HEAD}## One\n\`\`\`\`scene\n## Step\n\`\`\`\``, 'Line 7: A scene begins with its title'],
  [
    `${HEAD}## One\n\`\`\`\`scene\n---\ntitle: S\n---\n## Step\n\`\`\`do\njump\n\`\`\`\n\`\`\`\``,
    'Line 12: “jump” is not an action.',
  ],
  [
    `${HEAD}## One\n\`\`\`predict\nquestion: Q\nanswers: [{ say: A, right: true }, { say: B }]\n\`\`\``,
    'Line 8: A right answer needs “feedback”',
  ],
])('mistake %# is reported with its line', (source, message) => {
  expect(() => read(source)).toThrow(message);
});
