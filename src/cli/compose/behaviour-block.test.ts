import { expect, it } from 'vitest';
import { parsed } from '../flags/flag.ts';
import { checkText } from './check-text.ts';

const context = { workingDirectory: '/', lookup: () => undefined, readFile: () => parsed(''), warn: () => {} };
const said = (block: string, top = ''): string =>
  checkText('stack.yml', `${top}services:\n  db:\n    image: a\n    x-swarmscope: ${block}\n`, context)
    .map(({ message }) => message)
    .join();

it.each([
  ['{ data: /db/, exclusive: false, cluster: a, accept: { pinned: backed up } }', /^$/],
  ['{ data: db }', /absolute folder/],
  ['{ cluster: true }', /must be a name/],
  ['{ accept: { pined: x } }', /unknown problem "pined"; the problems are/],
  ['{ accept: { pinned: } }', /needs a reason for "pinned"/],
  ['{ accept: [pinned] }', /mapping from problem to reason.*not a list/],
  ['{ accept: pinned }', /mapping from problem to reason/],
  ['{ visits: [{ request: GET /, counts: orders, count: "{} orders", weight: 2 }] }', /^$/],
  ['{ visits: GET / }', /visits must be a list/],
  ['{ visits: [GET /] }', /visits.0 must be a mapping/],
  ['{ visits: [{ name: Ordering }] }', /visits.0 needs a request/],
  ['{ visits: [{ request: /orders }] }', /request must be a method in capitals and a path/],
  ['{ visits: [{ request: GET /, counts: orders }] }', /counts needs "count"/],
  ['{ visits: [{ request: GET /, expect: 200 }] }', /expect must be a text.*in quotes/],
  ['{ visits: [{ request: GET /, show: "{} {}" }] }', /show must be.*between any two/],
])('checks %s', (block, message) => expect(said(block)).toMatch(message));

it('warns of a top-level acceptance that no service uses', () => {
  const top = 'x-swarmscope: &all { accept: { pinned: backed up } }\n';
  expect(said('{ data: none }', top)).toContain('accept" has no effect');
  expect(said('{ <<: *all, data: none }', top)).toBe('');
});
