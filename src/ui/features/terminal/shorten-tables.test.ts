import { expect, test } from 'vitest';
import { shortenTables } from './shorten-tables.ts';

const ID = 'ywjdf04r41lazpomgfcnm6ujk';
const row = (...cells: string[]): string =>
  cells
    .map((cell, index) => cell.padEnd([28, 85, 8, 0][index]!))
    .join('')
    .trimEnd();
const OUTPUT = [
  'A remark',
  row('TASK ID', 'IMAGE', 'ERROR', 'NAMES'),
  row(ID, `nginx:1.27@sha256:${'0a'.repeat(32)}`, '', `frontend.1.${ID}`),
];

test('a table that fits stays as it is', () => {
  expect(shortenTables(OUTPUT, 200)).toEqual(OUTPUT);
});

test('hashes and empty columns go first', () => {
  expect(shortenTables(OUTPUT, 80)).toEqual([
    'A remark',
    'TASK ID  IMAGE         NAMES',
    'ywjdf0…  nginx:1.27@…  frontend.1.ywjdf0…',
  ]);
});

test('then the widest column is cut', () => {
  expect(shortenTables(OUTPUT, 36).at(-1)).toBe('ywjdf0…  nginx:1.27@…  frontend.1.y…');
});
