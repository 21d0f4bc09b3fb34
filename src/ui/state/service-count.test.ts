import { describe, expect, it } from 'vitest';
import { comingWords, countText, countWords } from './service-count.ts';

const paused = { updateStatus: { state: 'rollback_started', message: '' } };

describe('how a service is counted', () => {
  it.each([
    ['all run', { running: 3, desired: 3 }, '3/3', '3 of 3 running', ''],
    ['one is missing', { running: 2, desired: 3 }, '2/3', '2 of 3 running', '1 coming'],
    ['two have no node', { running: 1, desired: 3, unfit: 2 }, '1/3', '1 of 3 running', '2 fit nowhere'],
    ['one is too many', { running: 4, desired: 3 }, '4/3', '4 of 3 running', '1 going'],
    ['an update says more', { running: 2, desired: 3, ...paused }, '2/3', '2 of 3 running', 'rollback started'],
    ['a job at work', { running: 2, desired: 4, completed: 1 }, '1/4', '1 of 4 completed, 2 running', '2 running'],
    ['a job that waits', { running: 0, desired: 4, completed: 1 }, '1/4', '1 of 4 completed', '3 coming'],
    ['a job that is done', { running: 0, desired: 4, completed: 4 }, '4/4', '4 of 4 completed', 'done'],
  ])('%s', (_, counts, text, words, coming) => {
    const service = { updateStatus: null, ...counts };
    expect([countText(service), countWords(service), comingWords(service)]).toEqual([text, words, coming]);
  });
});
