/**
 * Encodes a tar archive as a string, for `docker save` and `docker export` in a shell whose files are strings. Its
 * UTF-8 bytes are a valid archive.
 * Source: POSIX `ustar`. Simplified: names of more than 100 bytes use GNU's long form.
 */
import type { Archive, ArchiveEntry } from './archive.ts';
import { decodeUtf8, encodeUtf8 } from './decode-text.ts';

const BLOCK = 512;

export function tarText({ entries }: Archive): string {
  return `${entries.map(entryText).join('')}${'\0'.repeat(2 * BLOCK)}`;
}

function entryText({ path, text, mode }: ArchiveEntry): string {
  const name = text === null ? `${path}/` : path;
  const long = encodeUtf8(name).length > 100 ? header('././@LongLink', 0o644, `${name}\0`, 'L') : '';
  return long + header(name, mode, text ?? '', text === null ? '5' : '0');
}

/** Returns an entry's header block followed by its content. */
function header(name: string, mode: number, content: string, type: string): string {
  const octal = (value: number, length: number): string => `${value.toString(8).padStart(length - 1, '0')}\0`;
  const size = encodeUtf8(content).length;
  const field = (text: string, length: number): string =>
    text + '\0'.repeat(Math.max(0, length - encodeUtf8(text).length));
  const shown = encodeUtf8(name).length > 100 ? [...name].slice(0, 25).join('') : name;
  const before =
    field(shown, 100) + octal(mode & 0o7777, 8) + octal(0, 8) + octal(0, 8) + octal(size, 12) + octal(0, 12);
  const after = field(`${type}${'\0'.repeat(100)}ustar\x0000`, BLOCK - 156);
  const sum = encodeUtf8(`${before}        ${after}`).reduce((total, byte) => total + byte, 0);
  const checksum = `${sum.toString(8).padStart(6, '0')}\0 `;
  return before + checksum + after + content + '\0'.repeat((BLOCK - (size % BLOCK)) % BLOCK);
}

/** Returns null if the text is not an archive. */
export function archiveOfText(text: string): Archive | null {
  return decodeTar(encodeUtf8(text));
}

/** Returns null if the bytes are not an archive. Links and devices are left out. */
export function decodeTar(bytes: Uint8Array): Archive | null {
  const entries: ArchiveEntry[] = [];
  let long: string | null = null;
  let at = 0;
  while (at + BLOCK <= bytes.length) {
    const block = bytes.subarray(at, at + BLOCK);
    if (block.every((byte) => byte === 0)) return { entries };
    const size = Number.parseInt(fieldOf(block, 124, 12), 8) || 0;
    if (fieldOf(block, 257, 5) !== 'ustar' || size < 0 || at + BLOCK + size > bytes.length) return null;
    const content = decodeUtf8(bytes.subarray(at + BLOCK, at + BLOCK + size));
    const type = String.fromCharCode(block[156] || 48);
    const path = cleanPath(long ?? `${fieldOf(block, 345, 155)}/${fieldOf(block, 0, 100)}`);
    const mode = Number.parseInt(fieldOf(block, 100, 8), 8) & 0o7777;
    at += BLOCK * (1 + Math.ceil(size / BLOCK));
    // GNU and pax each put a long name into an entry of its own, before the file.
    if (type === 'x') long = /^\d+ path=(.*)/m.exec(content)?.[1] ?? long;
    else long = type === 'L' ? content.split('\0', 1)[0]! : null;
    if (path !== '' && (type === '0' || type === '5'))
      entries.push({ path, text: type === '0' ? content : null, mode });
  }
  return entries.length > 0 && at === bytes.length ? { entries } : null;
}

function fieldOf(block: Uint8Array, at: number, length: number): string {
  const [text = ''] = decodeUtf8(block.subarray(at, at + length)).split('\0');
  return text.trim();
}

/** Makes a path relative and keeps it inside the root. */
function cleanPath(path: string): string {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.' && part !== '..');
  return parts.join('/');
}
