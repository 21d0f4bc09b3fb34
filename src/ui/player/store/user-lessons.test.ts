import { describe, expect, it } from 'vitest';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import type { Lesson } from '../../../course/format/lesson.ts';
import { writeLesson } from '../../../course/format/lesson-file.ts';
import {
  draftProblem,
  markdownDraft,
  normalizeLesson,
  readStoredLessons,
  storedForm,
  unreadableEntries,
} from './user-lessons.ts';

const lesson: Lesson = {
  id: 'own-a',
  title: 'Mine',
  about: '',
  start: scenarios[0]!,
  steps: [{ title: 'One', text: ['', '[node1: docker node ls]'] }],
};

describe('stored lessons', () => {
  it('are read back, and invalid ones are skipped', () => {
    const kept = { 'own-a': writeLesson(lesson), 'own-b': '{}', 'split-brain': writeLesson(lesson), 'own-c': 7 };
    expect(readStoredLessons(JSON.stringify(kept))).toEqual([lesson]);
    for (const text of [null, 'null', '{"own-a', '[1]']) expect(readStoredLessons(text)).toEqual([]);
  });

  it('stay in the storage when this version cannot read them', () => {
    const newer = '{"swarmscopeLesson":99}';
    expect(unreadableEntries(JSON.stringify({ 'own-a': writeLesson(lesson), 'own-b': newer }))).toEqual({
      'own-b': newer,
    });
  });
});

describe('a stored Markdown lesson', () => {
  const source = '---\ntitle: Mine\n---\n<!-- a note -->\n## One\n\n- **a**\n';
  const reread = (text) => readStoredLessons(JSON.stringify({ 'own-a': storedForm(markdownDraft(text, 'own-a')) }))[0];

  it('keeps its source and its blocks', () => {
    expect(normalizeLesson(reread(source))).toMatchObject({ source, steps: [{ blocks: [{ kind: 'list' }] }] });
    expect(draftProblem(reread(source))).toBeNull();
  });

  it('keeps its source while that has a mistake', () => {
    const broken = `${source}\n# Two`;
    expect(reread(broken)).toMatchObject({ title: 'Mine', source: broken });
    expect(draftProblem(reread(broken))).toMatch(/^Line 9: /);
  });
});

describe('a draft', () => {
  it('can be taken once it has content and all its buttons are valid', () => {
    expect(draftProblem(lesson)).toBeNull();
    expect(draftProblem({ ...lesson, steps: [{ title: '', text: ['', ' '] }] })).toBe('The lesson is still empty.');
    expect(draftProblem({ ...lesson, steps: [{ title: 'a', text: ['[node 1 off]'] }] })).toContain(
      '[node 1 off] is not a valid button',
    );
  });

  it('is read without empty lines and steps', () => {
    const steps = [...lesson.steps, { title: '', text: [''] }, { title: ' ', text: ['x'] }];
    expect(normalizeLesson({ ...lesson, title: ' ', steps })).toMatchObject({
      title: 'Untitled lesson',
      steps: [
        { title: 'One', text: ['[node1: docker node ls]'] },
        { title: 'Step 2', text: ['x'] },
      ],
    });
  });
});
