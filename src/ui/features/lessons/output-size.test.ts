import { expect, it } from 'vitest';
import { needsTallTerminal } from './output-size.ts';

it.each([
  ['a table', 'NAME\r\nweb\r\ndb\r\n', true],
  ['a short answer', 'web scaled to 5\r\n', false],
  ['progress bars', '0 out of 1 tasks\r\n1/1: new\r\n\u001b[2A1 out of 1 tasks\r\n1/1: running\r\n', false],
])('decides whether %s needs a tall terminal', (_, output, expected) => {
  expect(needsTallTerminal(`docker …\r\n${output}docker@node1:~$ `)).toBe(expected);
});
