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
])('checks %s', (block, message) => expect(said(block)).toMatch(message));

it('warns of a top-level acceptance that no service uses', () => {
  const top = 'x-swarmscope: &all { accept: { pinned: backed up } }\n';
  expect(said('{ data: none }', top)).toContain('accept" has no effect');
  expect(said('{ <<: *all, data: none }', top)).toBe('');
});
