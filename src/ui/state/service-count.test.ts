import { expect, it } from 'vitest';
import { countText, countWords } from './service-count.ts';

it.each([
  ['a service', { running: 2, desired: 3 }, '2/3', '2 of 3 running'],
  ['a running job', { running: 2, desired: 4, completed: 1 }, '1/4', '1 of 4 completed, 2 running'],
  ['a finished job', { running: 0, desired: 4, completed: 4 }, '4/4', '4 of 4 completed'],
])('counts the tasks of %s', (_, service, text, words) => {
  expect([countText(service), countWords(service)]).toEqual([text, words]);
});
