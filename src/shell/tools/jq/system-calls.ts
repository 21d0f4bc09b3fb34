/**
 * The operating system as jq's C library sees it, for one run: the simulated host's files, environment and clock, in
 * UTC. Source: Emscripten's `libsyscall.js`, `libwasi.js` and `libtime.js`.
 */
import { calendarOf, unixMsOf } from '../../../lib/text/date-format.ts';
import { readDate } from '../../text/date-parser.ts';
import { type Heap, sizeOfTexts } from './heap.ts';

/** What a run of jq can see and do. */
export interface Surroundings {
  args: readonly string[];
  /** As `NAME=VALUE`. */
  env: readonly string[];
  cwd: string;
  /** Unix time in milliseconds. */
  now(): number;
  isTerminal(descriptor: number): boolean;
  file(path: string): Uint8Array | 'directory' | null;
  /** Returns the next piece of stdin, null at its end, or `later` if it has not arrived. */
  readInput(): Uint8Array | null | 'later';
  /** The bytes are valid only during the call. */
  write(descriptor: number, bytes: Uint8Array): void;
}

export type Ending =
  { kind: 'exited'; status: number } | { kind: 'needs-input' } | { kind: 'needs-fuel' } | { kind: 'crashed' };

/** Ends a run from within a system call. */
export class RunEnded extends Error {
  readonly ending: Ending;

  constructor(ending: Ending) {
    super(ending.kind);
    this.ending = ending;
  }
}

/** The unread part of an open file. */
interface OpenFile {
  unread: Uint8Array;
  kind: 'stream' | 'file' | 'directory';
}

const ERRNO = { isDirectory: 31, invalid: 28, noEntry: 44, noTerminal: 59, noSeeking: 70 };
const MODES = { stream: 0o010600, file: 0o100644, directory: 0o040755 };
const FILE_TYPES = { terminal: 2, regular: 4 };
const SIZE_OF_STAT = 96;
const ABORTED = 134;
const NOTHING: Uint8Array = new Uint8Array();

/** `charge` uses up fuel for the work that is done outside of jq. */
export function systemCalls(heap: Heap, around: Surroundings, charge: (bytes: number) => void) {
  const stdin: OpenFile = { unread: NOTHING, kind: 'stream' };
  const open = [stdin, { ...stdin }, { ...stdin }];
  /** The address of the time zone's name, once the C library has asked for it. */
  let zoneName = 0;

  const find = (path: number): OpenFile | null => {
    const name = heap.textAt(path);
    const file = name === '/dev/stdin' ? stdin : around.file(name);
    if (file === 'directory') return { unread: NOTHING, kind: file };
    return file instanceof Uint8Array ? { unread: file, kind: 'file' } : file;
  };
  const stat = (file: OpenFile | null | undefined, address: number): number => {
    if (!file) return -ERRNO.noEntry;
    heap.bytes.fill(0, address, address + SIZE_OF_STAT);
    heap.setWords(address, 1, MODES[file.kind], 1, 0, 0, 0, file.unread.length);
    return 0;
  };
  /** Returns the buffers of a list of `iovec`. */
  const buffersAt = (list: number, count: number): Uint8Array[] =>
    Array.from({ length: count }, (_, index) => {
      const [start = 0, length = 0] = heap.wordsAt(list + 8 * index, 2);
      return heap.bytes.subarray(start, start + length);
    });
  const setTime = (address: number, unixMs: number): void => {
    const { second, minute, hour, day, month, year, weekday, yearDay } = calendarOf(unixMs);
    heap.setWords(address, second, minute, hour, day, month, year - 1900, weekday, yearDay - 1, 0, 0, zoneName);
  };
  const exit = (status: number): never => {
    throw new RunEnded({ kind: 'exited', status: status & 255 });
  };

  return {
    exit,
    abort: (): never => exit(ABORTED),
    succeed: (): number => 0,
    resizeHeap: (size: number): number => Number(heap.growTo(size >>> 0)),
    environSizes(count: number, size: number): number {
      heap.setWords(count, around.env.length);
      heap.setWords(size, sizeOfTexts(around.env));
      return 0;
    },
    environ(pointers: number, address: number): number {
      heap.setTexts(pointers, address, around.env);
      return 0;
    },

    getcwd: (address: number, size: number): number =>
      sizeOfTexts([around.cwd]) > size ? -ERRNO.invalid : heap.setText(address, around.cwd) - address,
    openat(_directory: number, path: number): number {
      const file = find(path);
      return file ? open.push(file) - 1 : -ERRNO.noEntry;
    },
    stat: (path: number, address: number): number => stat(find(path), address),
    statat: (_directory: number, path: number, address: number): number => stat(find(path), address),
    fstat: (descriptor: number, address: number): number => stat(open[descriptor], address),
    readlinkat: (_directory: number, path: number): number => -(find(path) ? ERRNO.invalid : ERRNO.noEntry),
    ioctl: (): number => -ERRNO.noTerminal,
    seek: (): number => ERRNO.noSeeking,
    fdstat(descriptor: number, address: number): number {
      heap.setWords(address, around.isTerminal(descriptor) ? FILE_TYPES.terminal : FILE_TYPES.regular);
      return 0;
    },
    read(descriptor: number, list: number, count: number, result: number): number {
      const file = open[descriptor]!;
      if (file.kind === 'directory') return ERRNO.isDirectory;
      if (file === stdin && file.unread.length === 0) {
        const piece = around.readInput();
        if (piece === 'later') throw new RunEnded({ kind: 'needs-input' });
        file.unread = piece ?? NOTHING;
      }
      const before = file.unread.length;
      for (const buffer of buffersAt(list, count)) {
        buffer.set(file.unread.subarray(0, buffer.length));
        file.unread = file.unread.subarray(buffer.length);
      }
      heap.setWords(result, before - file.unread.length);
      return 0;
    },
    write(descriptor: number, list: number, count: number, result: number): number {
      let written = 0;
      for (const buffer of buffersAt(list, count)) {
        around.write(descriptor, buffer);
        written += buffer.length;
      }
      charge(written);
      heap.setWords(result, written);
      return 0;
    },

    now: (): number => around.now(),
    gmtime: (seconds: bigint, address: number): void => setTime(address, Number(seconds) * 1000),
    timegm(address: number): bigint {
      const [second = 0, minute = 0, hour = 0, day = 1, month = 0, year = 0] = heap.wordsAt(address, 6);
      const unixMs = unixMsOf({ year: year + 1900, month, day, hour, minute, second });
      setTime(address, unixMs);
      return BigInt(Math.floor(unixMs / 1000));
    },
    tzset(_offset: number, _daylight: number, name: number, summerName: number): void {
      zoneName = name;
      for (const address of [name, summerName]) heap.setText(address, 'UTC');
    },
    strptime(text: number, format: number, address: number): number {
      const whole = heap.textAt(text);
      const date = readDate(whole, heap.textAt(format));
      if (!date) return 0;
      setTime(address, date.unixMs);
      return text + sizeOfTexts([whole]) - sizeOfTexts([date.rest]);
    },
  };
}

export type SystemCalls = ReturnType<typeof systemCalls>;
