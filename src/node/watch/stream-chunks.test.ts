// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { ApiChunk } from '../../protocol/api.ts';
import { jsonLines, outputPieces } from './stream-chunks.ts';

const frame = (stream: number, text: string) => {
  const bytes = Buffer.from(text);
  return Buffer.concat([Buffer.from([stream, 0, 0, 0, 0, 0, bytes.length >> 8, bytes.length & 255]), bytes]);
};

/** Decodes the bytes in pieces of this length. */
function output(bytes: Buffer, length: number): ApiChunk[] {
  const chunks: ApiChunk[] = [];
  const read = outputPieces((chunk) => chunks.push(chunk));
  for (let at = 0; at < bytes.length; at += length) read(bytes.subarray(at, at + length));
  return chunks;
}

describe('a stream in pieces', () => {
  it.each([1, 3, 8, 1000])('of %i bytes gives the same output', (length) => {
    expect(output(Buffer.concat([frame(1, 'grün\n'), frame(2, 'rot\n')]), length)).toEqual([
      { stream: 'stdout', text: 'grün\n' },
      { stream: 'stderr', text: 'rot\n' },
    ]);
  });

  it.each([1, 5, 1000])('of %i bytes gives what a terminal shows', (length) => {
    const text = output(Buffer.from('$ größer\r\n'), length).map((chunk) => ('text' in chunk ? chunk.text : ''));
    expect(text.join('')).toBe('$ größer\r\n');
  });

  it.each([1, 4, 1000])('of %i bytes gives the same messages, and skips invalid lines', (length) => {
    const bytes = Buffer.from('{"a":"ä"}\r\n{broken\n\n[1]\n{"unfinished"');
    const values: unknown[] = [];
    const read = jsonLines((value) => values.push(value));
    for (let at = 0; at < bytes.length; at += length) read(bytes.subarray(at, at + length));
    expect(values).toEqual([{ a: 'ä' }, [1]]);
  });

  it("reports the daemon's error", () => {
    expect(() => output(frame(3, 'node gone'), 1000)).toThrow('node gone');
  });

  it('does not wait for a frame of 4 GB', () => {
    expect(() => output(Buffer.from([1, 0, 0, 0, 255, 255, 255, 255]), 8)).toThrow('too long');
  });
});
