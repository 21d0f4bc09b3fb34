// @module-tag slow
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readMarkdownLesson } from '../../course/format/markdown/read-markdown.ts';

test("a lesson of 2.0.0 keeps a goal's command", () => {
  const source = readFileSync(new URL('../testdata/saved-v2/command.lesson.md', import.meta.url), 'utf8');
  expect(readMarkdownLesson(source, '').steps[0]!.goals).toMatchObject([
    { check: { inspect: '/services/clock', command: "sh -c 'date; sleep 999'" } },
  ]);
});
