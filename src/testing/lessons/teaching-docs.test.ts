// @module-tag slow
/** Keeps the pages for teachers in step with the course, the scenes and the lesson format. */
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { FIRST_LESSON } from '../../course/first-lesson.ts';
import { FIGURES } from '../../course/format/blocks.ts';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';
import { VIEWS } from '../../course/format/markdown/schemas.ts';
import { readAssignment } from '../../course/grading/assignment-file.ts';
import { incidentKinds, incidentWithId } from '../../course/incidents/incident.ts';
import { isChapterTest, outline } from '../../course/outline.ts';
import { readTalk } from '../../course/talks/read-talk.ts';
import { SCENE_IDS } from '../../course/talks/scene.ts';
import { TALK_IDS } from '../../course/talks/talk.ts';
import { renderMarkdown } from '../../tooling/manual/markdown.mjs';
import { playScene } from '../talks/play-scene.ts';
import { shippedScenes } from '../talks/shipped.ts';
import { courseFiles } from './course-files.ts';
import { solve, tryWrongSolutions } from './solve.ts';

const teaching = readFileSync('docs/teaching.md', 'utf8');
const course = readFileSync('docs/course.md', 'utf8');
const presenting = readFileSync('docs/presenting.md', 'utf8');
const writing = readFileSync('docs/writing-lessons.md', 'utf8');
const lessons = outline.flatMap((chapter) => chapter.lessons);
const section = (title: string): string => course.split(`## ${title}\n`)[1]!.split('\n## ')[0]!;

describe('the manual', () => {
  const pages = readdirSync('docs').filter((name) => name.endsWith('.md'));
  const manual = pages.map((name) => readFileSync(`docs/${name}`, 'utf8')).join('\n');
  const parameters = [...renderMarkdown(manual).matchAll(/href="\.\.\/(\?[^"]+)"/g)].flatMap(([, query]) => [
    ...new URLSearchParams(query!.replaceAll('&amp;', '&')),
  ]);
  const exists: Record<string, (value: string) => boolean> = {
    visitors: (value) => value === '',
    lesson: (id) => lessons.includes(id) || incidentWithId(id) !== undefined,
    scene: (id) => SCENE_IDS.some((scene) => scene === id),
    talk: (id) => TALK_IDS.some((talk) => talk === id),
    start: (name) => scenarioNamed(name) !== null,
    view: (name) => name in VIEWS,
  };

  test('links only to things that exist', () => {
    expect(parameters.filter(([name, value]) => !exists[name]?.(value))).toEqual([]);
  });

  test('gives an id for every kind of incident', () => {
    const listed = [...section('Troubleshooting').matchAll(/`([\w-]+)` \| `(incident-[\w-]+)`/g)];
    for (const [, kind, id] of listed) expect(incidentWithId(id!)?.kind, id).toBe(kind);
    expect(listed.map(([, kind]) => kind).sort()).toEqual([...incidentKinds()].sort());
  });

  test('has an assignment that can be read', () => {
    const files = courseFiles('en');
    const { items } = readAssignment(/^`{5}markdown\n([\s\S]*?)^`{5}$/m.exec(teaching)![1]!, (id) => files.get(id));
    expect(items.map(({ id }) => id)).toEqual(['test-consensus', 'incident-18-easy', 'reading']);
  });

  test('links to every scene and talk', () => {
    for (const id of SCENE_IDS) expect(parameters).toContainEqual(['scene', id]);
    for (const id of TALK_IDS) expect(parameters).toContainEqual(['talk', id]);
  });

  test('lists the concepts of every lesson', () => {
    const cells = section('Concepts by lesson').match(/(?<=\| )`.+`$/gm) ?? [];
    const listed = new Set(cells.flatMap((cell) => cell.match(/[\w-]+/g) ?? []));
    expect(listed).toEqual(new Set(lessons.filter((id) => id !== FIRST_LESSON && !isChapterTest(id))));
  });
});

describe('docs/writing-lessons.md', () => {
  test.each(['solution', 'alternative'] as const)('has an example that its %s completes', async (way) => {
    const lesson = readMarkdownLesson(/^````markdown\n([\s\S]*?)^````$/m.exec(writing)![1]!, 'example');
    expect(lesson.steps).toHaveLength(2);
    expect((await solve(lesson, way)).problem).toBeNull();
    expect((await tryWrongSolutions(lesson)).problem).toBeNull();
  });

  test('names every figure and every kind of check', () => {
    const schema = readFileSync('src/course/format/lesson-schema.ts', 'utf8');
    const checks = [...schema.matchAll(/form\(\s*\{ (\w+):/g)].map(([, name]) => `\`${name}: `);
    expect(checks.length).toBeGreaterThan(20);
    expect([...FIGURES, ...checks].filter((name) => !writing.includes(name))).toEqual([]);
  });
});

describe('docs/presenting.md', () => {
  const [scene, layered, talk] = [...presenting.matchAll(/^(`{4,})markdown\n([\s\S]*?)^\1$/gm)].map(([, , example]) =>
    readTalk(example!, 'example', (id) => shippedScenes().find((one) => one.id === id)),
  );

  test('has a scene whose answer is true', async () => {
    const [played] = await playScene(scene!.stops.find((stop) => stop.kind === 'scene')!.scene);
    expect(played!.after.tasks.map(({ state }) => state).sort()).toEqual(['failed', 'running', 'running']);
  });

  test('has a scene with layers that can be played', async () => {
    expect(await playScene(layered!.stops.find((stop) => stop.kind === 'scene')!.scene)).toHaveLength(3);
  });

  test('has a talk that can be read', () => {
    expect(talk!.stops.map(({ kind }) => kind)).toEqual(['statement', 'scene', 'scene', 'lesson']);
  });
});
