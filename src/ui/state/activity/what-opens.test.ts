import { expect, test } from 'vitest';
import { FREE_PLAY } from './record.ts';
import { whatOpens } from './what-opens.ts';

const recent = { own: null, last: 'last', home: 'home' };

function open(address, known = null) {
  const { search, hash } = new URL(address, 'https://school.test/');
  return whatOpens({ search, hash, known }, recent);
}

test.for(['', '?view=raft', '?utm_source=mail'])('the plain address "%s" continues the last work', (address) => {
  expect(open(address)).toMatchObject({ from: { kept: ['last'] }, followsAutosave: true });
});

test.for([
  ['?start=1+2', 'free', null],
  ['?simulate', 'free', null],
  ['#s=2.abc', 'free', { link: '2.abc' }],
  ['?lesson=https://school.test/a.md', 'free', { copy: 'home' }],
  ['?lesson=a.md&start=blank', 'free', null],
  ['?stack=a.yml', 'free', { copy: 'home' }],
  ['#a=abc', 'free', { copy: 'home' }],
  ['?homework=old#a=abc', 'free', { copy: 'home' }],
  ['?lesson=stack&step=2', 'lesson', null],
  ['?homework=week', 'homework', null],
  ['?sheet=a.md', 'sheet', null],
  ['#s=2.abc&sheet=def', 'sheet', null],
  ['?embed#s=2.abc&sheet=def', 'free', { link: '2.abc' }],
  ['?talk#s=2.abc', 'talk', { link: '2.abc' }],
  ['?scene=leader-dies', 'talk', null],
  ['?compare=managers', 'comparison', null],
])('%s wins over the last work', ([address, kind, from]) => {
  const home = kind === 'free' ? null : 'home';
  expect(open(address)).toMatchObject({ record: { activity: { kind }, home }, from, followsAutosave: false });
});

test("a reload restores its entry of the browser's history, whatever the address names", () => {
  const record = { ...FREE_PLAY, cluster: 'mine' };
  expect(open('?start=1+2#s=2.abc', record)).toEqual({ record, from: { copy: 'mine' }, followsAutosave: false });
});
