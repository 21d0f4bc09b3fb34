import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { unpackFiles } from './unpack.ts';

const limits = { files: 10, fileBytes: 1000, totalBytes: 5000 };
const text = (length) => strToU8('a'.repeat(length));

async function list(files) {
  const chosen = Object.entries(files).map(([path, bytes]) => ({ path, file: bytes && new Blob([bytes]) }));
  const found = {};
  for await (const one of unpackFiles(chosen, limits)) found[one.file] = one.reason ?? (await one.blob.text());
  return found;
}

test('a platform’s zip is opened with its folders and a student’s own zip, without system files', async () => {
  const zip = zipSync({
    Zoë_1: { 'r.json': text(1), '.DS_Store': text(1) },
    'Li_2\\r.ZIP': zipSync({ './r.json': text(2), 'deeper.zip': text(3) }),
    '__MACOSX/Zoë_1/._r.json': text(1),
  });
  expect(await list({ 'all.zip': zip })).toEqual({
    'all.zip/Zoë_1/r.json': 'a',
    'all.zip/Li_2/r.ZIP/r.json': 'aa',
    'all.zip/Li_2/r.ZIP/deeper.zip': 'aaa',
  });
});

test('a file that is too large, unreadable or damaged does not stop the others', async () => {
  const zip = zipSync({ broken: text(500), large: text(1001), good: text(1) });
  // The first entry's data follows its header of 30 bytes and its name. No block has the type that these bits state.
  zip[30 + 'broken'.length] = 0xff;
  expect(await list({ 'cut.zip': zip.slice(0, 50), 'all.zip': zip, link: null })).toEqual({
    'cut.zip': 'This zip is damaged or incomplete.',
    link: 'This file cannot be read.',
    'all.zip/broken': 'This file cannot be read.',
    'all.zip/large': 'This file is too large.',
    'all.zip/good': 'a',
  });
});

test.each([
  ['size', 8, 1000, 'all.zip/5'],
  ['number', 20, 1, 'all.zip/9'],
])('the limit on the %s of all files ends the list, and says so', async (_, count, length, last) => {
  const zip = zipSync(Object.fromEntries(Array.from({ length: count }, (_, n) => [n, text(length)])));
  expect(Object.entries(await list({ 'all.zip': zip })).at(-1)).toEqual([
    last,
    expect.stringContaining('were not read'),
  ]);
});

test('a zip with far too many entries is not opened', async () => {
  const zip = zipSync(Object.fromEntries(Array.from({ length: 41 }, (_, n) => [n, text(0)])));
  expect(await list({ 'all.zip': zip })).toEqual({ 'all.zip': 'This zip holds too many files.' });
});

test.each(['NFC', 'NFD'])('a name in UTF-8 (%s) is read without the flag that `zip -r` leaves out', async (form) => {
  const zip = zipSync({ ['Zoë Łukasz/r.json'.normalize(form)]: text(1) });
  const directory = zip.findIndex((_, at) => [0x50, 0x4b, 1, 2].every((byte, n) => zip[at + n] === byte));
  for (const highByteOfFlags of [7, directory + 9]) zip[highByteOfFlags] = 0;
  expect(await list({ 'all.zip': zip })).toEqual({ 'all.zip/Zoë Łukasz/r.json': 'a' });
});
