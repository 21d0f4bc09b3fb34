import { expect, test } from 'vitest';
import { decodeTextFile } from './text-file.ts';

const TEXT = 'größe: 5 €\r\n';
const utf16 = Buffer.from(`\uFEFF${TEXT}`, 'utf16le');

test.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a byte order mark', Buffer.from(`\uFEFF${TEXT}`)],
  ['UTF-16', utf16],
  ['big-endian UTF-16', Buffer.from(utf16).swap16()],
])('%s is decoded', (_, bytes) => expect(decodeTextFile(bytes)).toBe(TEXT));

test.each([
  ['Windows-1252', Buffer.from('größe', 'latin1')],
  ['UTF-16 without a byte order mark', Buffer.from('size', 'utf16le')],
  ['UTF-16 that ends within a character', utf16.subarray(0, 5)],
])('%s is not guessed', (_, bytes) => expect(decodeTextFile(bytes)).toBeNull());

test('the start of a file may end within a character', () => {
  expect(decodeTextFile(Buffer.from(TEXT).subarray(0, 3), { isCut: true })).toBe('gr');
  expect(decodeTextFile(utf16.subarray(0, 7), { isCut: true })).toBe('gr');
});
