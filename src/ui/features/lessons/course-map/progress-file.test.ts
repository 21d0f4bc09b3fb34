import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decodeTextFile } from '../../../../course/opening/text-file.ts';
import type { Progress } from '../../../player/store/progress.ts';
import { mergeProgress, readProgressFile, writeProgressFile } from './progress-file.ts';

const school: Progress = { done: ['stack', 'incident-1-a'], steps: { drain: 3, health: 1 }, points: 80, last: 'drain' };
const home: Progress = { done: ['health', 'stack', 'incident-2-b'], steps: { drain: 1, health: 6 }, points: 50 };

describe('a progress file', () => {
  const text = writeProgressFile(school);

  it.each([
    ['as written', Buffer.from(text)],
    ['with a byte order mark and CRLF', Buffer.from(`\uFEFF${text.replaceAll('\n', '\r\n')}`)],
    ['as UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
    ['as big-endian UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le').swap16()],
  ])('opens %s', (_, bytes) => {
    expect(readProgressFile(decodeTextFile(bytes)!)).toEqual(school);
  });

  it('of format 1 keeps opening', () => {
    const sample = readFileSync(new URL('../../../../testing/testdata/saved-v2/progress.json', import.meta.url));
    const done = ['stack', 'incident-1-drained'];
    expect(readProgressFile(sample.toString())).toEqual({ done, steps: { drain: 3 }, points: 80, last: 'drain' });
  });

  it('with results and missed questions keeps opening whole', () => {
    const sample = readFileSync(
      new URL('../../../../testing/testdata/saved-v2/progress-with-results.json', import.meta.url),
    );
    const { swarmscopeProgress: _, ...progress } = JSON.parse(sample.toString());
    expect(readProgressFile(sample.toString())).toEqual(progress);
  });

  it.each([
    ['', 'not a progress file'],
    [text.slice(0, 40), 'incomplete'],
    ['{"swarmscopeLesson":1}', 'not a progress file'],
    ['{"swarmscopeProgress":2}', 'different version'],
    ['{"swarmscopeProgress":1}', '“done” is missing'],
    [text.replace('"drain": 3', '"drain": -3'), '“steps.drain”'],
  ])('rejects %j', (bad, message) => {
    expect(() => readProgressFile(bad)).toThrow(message);
  });
});

describe('merging progress', () => {
  const merged = mergeProgress(home, school);

  it('keeps what either has achieved', () => {
    expect(merged).toEqual({
      done: ['health', 'stack', 'incident-2-b', 'incident-1-a'],
      steps: { drain: 3, health: 6 },
      points: 130,
      last: 'drain',
    });
  });

  it('counts nothing twice', () => {
    expect(mergeProgress(merged, school)).toEqual(merged);
    expect(mergeProgress(school, merged).points).toBe(130);
    const unfinished: Progress = { done: [], steps: {}, points: 40 };
    expect(mergeProgress(unfinished, unfinished).points).toBe(40);
  });
});

it('a progress file does not say which answers are right', () => {
  const fileWith = (layout: string): string =>
    writeProgressFile({ ...school, results: { quiz: { attempt: 0, work: {}, layout, hints: 0, solutions: 0 } } });
  expect(fileWith('1/3,challenge')).toBe(fileWith('0+2/3,challenge'));
});
