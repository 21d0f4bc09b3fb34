import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readSheet } from '../../../course/sheets/read-sheet.ts';
import { readSavedSheet } from './saved-sheet.ts';

const source = '$N=1$ is a formula.\n\n↳ docker info\n\n~~~\ndocker node lss\n~~~';
const partsOf = (swarmscopeSheet, corrections, hasTicks) =>
  readSheet(
    readSavedSheet({ swarmscopeSheet, address: '', document: { source, corrections, values: {} } }, hasTicks).document,
  ).parts.map(({ id, text }) => `${id} ${text}`);

test('the corrections and ticks of format 1 stay on their blocks', () => {
  expect(partsOf(1, { '1.1': { text: 'echo' } })).toEqual(['1.1 echo', '2.1 docker node lss']);
  expect(partsOf(1, {}, true)).toEqual(['1.1 N=1$ is a formula.', '2.1 docker node lss']);
});

test('any other sheet gets the commands behind markers', () => {
  expect(partsOf(1, {})).toEqual(['1.1 docker info', '2.1 docker node lss']);
  expect(partsOf(2, { '2.1': { text: 'echo' } }, true)).toEqual(['1.1 docker info', '2.1 echo']);
  expect(() => partsOf(7, {})).toThrow('newer version');
});

test('the corrections of format 2 stay on their parts, also when it is saved again', () => {
  const saved = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/format-2-parts.json', 'utf8'));
  const lastParts = (sheet: unknown) =>
    readSheet(readSavedSheet(sheet).document).parts.filter(({ id }) => id[0] === '3');
  const corrected = [
    { host: 'node2', text: 'docker ps' },
    { host: 'node2', text: 'docker node ls -q' },
  ];
  expect(lastParts(saved)).toMatchObject(corrected);
  const savedAgain = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/skipped-rules.json', 'utf8'));
  expect(lastParts(savedAgain)).toMatchObject(corrected);
  expect(
    lastParts({ ...saved, swarmscopeSheet: 2, document: { ...saved.document, hasFormat2Parts: undefined } }),
  ).toMatchObject(corrected);
  const uncorrected = {
    ...saved,
    swarmscopeSheet: 2,
    document: { source: saved.document.source, corrections: {}, values: {} },
  };
  expect(lastParts(uncorrected)).toMatchObject([{ host: 'node2', text: 'docker ps\ndocker node ls' }]);
});

test('every format becomes today’s, which names the rules that the sheet is read without', () => {
  const read = (swarmscopeSheet, marks) =>
    readSavedSheet({ swarmscopeSheet, address: '', document: { source, corrections: {}, values: {}, ...marks } }, true);
  const document = { source, corrections: {}, values: {} };
  const [first, second, third] = [['markers', 'hosts', 'prose'], ['prose'], []].map((rules) => ({
    swarmscopeSheet: 6,
    address: '',
    document: { ...document, skippedRules: [...rules, 'sections', 'groups'] },
  }));
  // Format 2 and 3 have marked the sheets that they took over.
  const ofFirst = [read(1, {}), read(2, { hasFormat1Parts: true }), read(3, { hasFormat1Parts: true })];
  expect(ofFirst).toEqual([first, first, first]);
  expect([read(2, {}), read(3, { hasFormat2Parts: true })]).toEqual([second, second]);
  expect([read(3, {}), read(4, {}), read(4, { skippedRules: ['prose'] })]).toEqual([third, third, second]);
  expect([read(6, {}).document, readSavedSheet(first)]).toEqual([document, first]);
});

test('only a sheet of format 5 has the hosts that its text names, and follows its headings', () => {
  const saved = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/sections.json', 'utf8'));
  const hostsIn = (sheet) => readSheet(readSavedSheet(sheet).document).parts.map(({ host }) => host);
  expect(hostsIn(saved)).toEqual(['alpha', 'beta', 'gamma', 'gamma', 'gamma']);
  expect(hostsIn({ ...saved, swarmscopeSheet: 4 })).toEqual(['node1', 'node2', 'node3', 'node1', 'node1']);
});

test('only a sheet of format 6 sends a block to each host of a group', () => {
  const saved = JSON.parse(readFileSync('src/testing/testdata/saved-sheets/groups.json', 'utf8'));
  const hostsIn = (sheet) => readSheet(readSavedSheet(sheet).document).parts.map(({ host }) => host);
  expect(hostsIn(saved)).toEqual(['alpha', 'beta', 'gamma', 'beta', 'gamma']);
  expect(hostsIn({ ...saved, swarmscopeSheet: 5 })).toEqual(['node1', 'node2', 'node3', 'node1']);
});
