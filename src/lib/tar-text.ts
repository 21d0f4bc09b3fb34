/**
 * Encodes a tar archive as a string, for `docker save` and `docker export` in a shell whose files are strings. Its
 * UTF-8 bytes are a valid archive.
 * Source: POSIX `ustar`. Simplified: names of more than 100 bytes use GNU's long form.
 */
import type { Archive, ArchiveEntry } from './archive.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from './base64.ts';

const BLOCK = 512;

export function tarText({ entries }: Archive): string {
  return `${entries.map(entryText).join('')}${'\0'.repeat(2 * BLOCK)}`;
}

function entryText({ path, text, mode }: ArchiveEntry): string {
  const name = text === null ? `${path}/` : path;
  const long = utf8Bytes(name).length > 100 ? header('././@LongLink', 0o644, `${name}\0`, 'L') : '';
  return long + header(name, mode, text ?? '', text === null ? '5' : '0');
}

/** Returns an entry's header block followed by its content. */
function header(name: string, mode: number, content: string, type: string): string {
  const octal = (value: number, length: number): string => `${value.toString(8).padStart(length - 1, '0')}\0`;
  const size = utf8Bytes(content).length;
  const field = (text: string, length: number): string =>
    text + '\0'.repeat(Math.max(0, length - utf8Bytes(text).length));
  const shown = utf8Bytes(name).length > 100 ? [...name].slice(0, 25).join('') : name;
  const before =
    field(shown, 100) + octal(mode & 0o7777, 8) + octal(0, 8) + octal(0, 8) + octal(size, 12) + octal(0, 12);
  const after = field(`${type}${'\0'.repeat(100)}ustar\x0000`, BLOCK - 156);
  const sum = utf8Bytes(`${before}        ${after}`).reduce((total, byte) => total + byte, 0);
  const checksum = `${sum.toString(8).padStart(6, '0')}\0 `;
  return before + checksum + after + content + '\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK);
}

/** Returns null if the text is not an archive. */
export function archiveOfText(text: string): Archive | null {
  const bytes = utf8Bytes(text);
  const entries: ArchiveEntry[] = [];
  let long: string | null = null;
  let at = 0;
  while (at + BLOCK <= bytes.length) {
    if (bytes[at] === 0) return { entries };
    const size = Number.parseInt(fieldOf(bytes, at + 124, 12), 8) || 0;
    if (fieldOf(bytes, at + 257, 5) !== 'ustar' || at + BLOCK + size > bytes.length) return null;
    const content = textOf(bytes.slice(at + BLOCK, at + BLOCK + size));
    const type = String.fromCharCode(bytes[at + 156] || 48);
    const path = cleanPath(long ?? fieldOf(bytes, at, 100));
    const mode = Number.parseInt(fieldOf(bytes, at + 100, 8), 8) & 0o7777;
    at += BLOCK * (1 + Math.ceil(size / BLOCK));
    long = type === 'L' ? content.replace(/\0+$/, '') : null;
    if (path === '' || type === 'L') continue;
    if (type === '0') entries.push({ path, text: content, mode });
    else if (type === '5') entries.push({ path, text: null, mode });
  }
  return entries.length > 0 && at === bytes.length ? { entries } : null;
}

const textOf = (bytes: readonly number[]): string => decodeBase64Text(encodeBase64(bytes));

function fieldOf(bytes: readonly number[], at: number, length: number): string {
  const field = bytes.slice(at, at + length);
  const end = field.indexOf(0);
  return textOf(end < 0 ? field : field.slice(0, end)).trim();
}

/** Makes a path relative and keeps it inside the root. */
function cleanPath(path: string): string {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.' && part !== '..');
  return parts.join('/');
}
