/**
 * Decodes a daemon's streams, however the connection splits them: lines of JSON, multiplexed container output (one byte
 * for the stream, four for the length), and unframed terminal output.
 * Source: `moby: pkg/stdcopy`, Engine API 1.41, `/events`, `/services/{id}/logs`.
 */
import { StringDecoder } from 'node:string_decoder';
import { parseJson } from '../../lib/parse-json.ts';
import { type ApiChunk, StreamError } from '../../protocol/api.ts';

/** Takes the next bytes. Throws when they cannot be part of such a stream; the stream is to be closed then. */
export type BytesReader = (bytes: Buffer) => void;

/** A line or a frame longer than this is an error. */
const MAX_PIECE_BYTES = 1024 * 1024;
const HEADER_BYTES = 8;
const STDERR = 2;
/** The stream number on which a daemon reports an error. */
const SYSTEM_ERROR = 3;

/** Reads JSON line by line, and skips invalid lines. */
export function jsonLines(onValue: (value: unknown) => void): BytesReader {
  const decoder = new StringDecoder('utf8');
  let rest = '';
  return (bytes) => {
    const lines = (rest + decoder.write(bytes)).split('\n');
    rest = lines.pop() ?? '';
    if (rest.length > MAX_PIECE_BYTES) throw new StreamError('a message without an end');
    for (const line of lines) {
      const value = parseJson(line);
      if (value !== undefined) onValue(value);
    }
  };
}

/** Reads output of containers. Throws `StreamError` with the daemon's words where the daemon says that the stream has failed. */
export function outputPieces(onChunk: (chunk: ApiChunk) => void): BytesReader {
  const decoder = new StringDecoder('utf8');
  let rest: Buffer = Buffer.alloc(0);
  let isTerminal: boolean | null = null;
  /** A terminal's unfinished line. Only whole lines are passed on, so that they can be masked. */
  let line = '';
  return (bytes) => {
    rest = rest.length === 0 ? bytes : Buffer.concat([rest, bytes]);
    // Daemons before API 1.42 do not name the framing in their headers, but no text begins like a frame header.
    if (rest.length >= 4) isTerminal ??= rest[0]! > SYSTEM_ERROR || rest.readUIntBE(1, 3) !== 0;
    if (isTerminal) {
      line += decoder.write(rest);
      rest = Buffer.alloc(0);
      const end = line.lastIndexOf('\n') + 1;
      if (end > 0) onChunk({ stream: 'stdout', text: line.slice(0, end) });
      line = line.slice(end);
      if (line.length > MAX_PIECE_BYTES) throw new StreamError('a line that is too long');
    }
    while (rest.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + rest.readUInt32BE(4);
      if (end > MAX_PIECE_BYTES) throw new StreamError('a piece of output that is too long');
      if (rest.length < end) return;
      const text = rest.toString('utf8', HEADER_BYTES, end);
      if (rest[0] === SYSTEM_ERROR) throw new StreamError(text);
      onChunk({ stream: rest[0] === STDERR ? 'stderr' : 'stdout', text });
      rest = rest.subarray(end);
    }
  };
}
