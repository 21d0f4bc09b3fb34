import { expect, test } from 'vitest';
import { courseFiles } from '../../testing/lessons/course-files.ts';
import { prepareLesson } from './prepare-lesson.ts';

test('a lesson loses nothing as JSON, and a test stays Markdown for its later attempts', () => {
  const files = courseFiles('en');
  for (const [id, source] of files) {
    const prepared = prepareLesson(source, id);
    expect(JSON.parse(JSON.stringify(prepared))).toEqual(prepared);
  }
  expect(prepareLesson(files.get('drain'), 'drain')).toMatchObject({ id: 'drain' });
  expect(prepareLesson(files.get('test-why'), 'test-why')).toBe(files.get('test-why'));
});
