/**
 * Shows Compose's progress with one line per container, network or image. A terminal is redrawn in place. Other outputs
 * get a line for every change.
 * Source: `compose: pkg/progress/writer.go, event.go, tty.go, plain.go`.
 */
import type { CancelSignal, VirtualClock } from '../../../protocol/api.ts';
import { CancelSource } from '../../../shell/os/cancel.ts';
import type { OutputStream } from '../../../shell/process.ts';
import { textWidth } from '../../../shell/text/character-width.ts';

export type ProgressStatus = 'working' | 'done' | 'warning' | 'error';

/** A status change of one resource. */
export interface ProgressEvent {
  /** `Container shop-web-1`. */
  id: string;
  status: ProgressStatus;
  /** The current or finished action: `Starting`. */
  statusText?: string;
  /** For images, the text shown next to the ID. */
  text?: string;
  /** The ID of the parent resource: layers belong to an image. */
  parent?: string;
}

/** A sink for progress events. */
export interface Progress {
  event(event: ProgressEvent): void;
  /** Erases the display, calls `write`, and redraws the display below its output. */
  aside(write: () => void): void;
  /** Leaves the current display on screen. Later events are drawn below it. */
  close(): void;
}

/** Shows nothing. */
export const quietProgress: Progress = { event: () => undefined, aside: (write) => write(), close: () => undefined };

export type ProgressMode = 'auto' | 'tty' | 'plain' | 'quiet' | 'json';

/** Shows progress on a stream. `title` stands above it on a terminal: `Running`. */
export function createProgress(stream: OutputStream, clock: VirtualClock, mode: ProgressMode, title: string): Progress {
  if (mode === 'quiet') return quietProgress;
  if (mode === 'json') return lines((event) => stream.write(`${JSON.stringify(jsonEvent(event))}\n`));
  if (mode === 'tty' || (mode === 'auto' && stream.terminal)) return new TtyProgress(stream, clock, title);
  return lines(({ id, text = '', statusText = '' }) => stream.write(` ${id} ${text} ${statusText}\n`));
}

function lines(event: Progress['event']): Progress {
  return { ...quietProgress, event };
}

function jsonEvent({ id, parent, text, statusText, status }: ProgressEvent): object {
  return { id, parent_id: parent, text, status: statusText, ...(status === 'error' && { error: true }) };
}

interface Line extends ProgressEvent {
  startedAt: number;
  endedAt: number | null;
}

const REDRAW_MS = 100;
const SPINNER = '⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏';
const MARKS = { done: '\x1b[32m✔\x1b[0m', warning: '\x1b[33;1m!\x1b[0m', error: '\x1b[31;1m✘\x1b[0m' };
const COLORS = { working: '', done: '\x1b[32m', warning: '\x1b[33;1m', error: '\x1b[31;1m' };
const BLUE = '\x1b[34m';
const RESET = '\x1b[0m';

class TtyProgress implements Progress {
  readonly #stream: OutputStream;
  readonly #clock: VirtualClock;
  readonly #title: string;
  readonly #lines = new Map<string, Line>();
  /** Cancels the redraw loop. */
  #end: CancelSource | null = null;
  /** The number of lines that the display occupies. */
  #height = 0;
  #frame = 0;

  constructor(stream: OutputStream, clock: VirtualClock, title: string) {
    this.#stream = stream;
    this.#clock = clock;
    this.#title = title;
  }

  event(event: ProgressEvent): void {
    const now = this.#clock.now();
    const known = this.#lines.get(event.id);
    const endedAt = event.status === 'working' ? null : (known?.endedAt ?? now);
    this.#lines.set(event.id, { ...event, startedAt: known?.startedAt ?? now, endedAt });
    if (this.#end) return;
    this.#end = new CancelSource();
    void this.#redraw(this.#end.signal);
  }

  aside(write: () => void): void {
    this.#erase();
    write();
  }

  close(): void {
    this.#end?.abort();
    this.#end = null;
    this.#draw();
    this.#height = 0;
    this.#lines.clear();
  }

  async #redraw(signal: CancelSignal): Promise<void> {
    while (!signal.aborted) {
      this.#draw();
      await this.#clock.sleep(REDRAW_MS, signal);
    }
  }

  #erase(): void {
    if (this.#height > 0) this.#stream.write(`\x1b[${this.#height}A\r\x1b[J`);
    this.#height = 0;
  }

  #draw(): void {
    if (this.#lines.size === 0) return;
    const all = [...this.#lines.values()];
    const finished = all.filter(({ status }) => status !== 'working').length;
    const head = `[+] ${this.#title} ${finished}/${all.length}`;
    const rows = [finished === all.length ? `${BLUE}${head}${RESET}` : head, ...this.#rows(all)];
    this.#frame++;
    const up = this.#height > 0 ? `\x1b[${this.#height}A` : '';
    this.#stream.write(`${up}\r\x1b[?25l${rows.map((row) => `${row}\x1b[K\n`).join('')}\x1b[J\x1b[?25h`);
    this.#height = rows.length;
  }

  /** Lists children under their parent while they fit on the screen. */
  #rows(all: readonly Line[]): string[] {
    const { columns = 80, rows = 24 } = this.#stream.terminal ?? {};
    const hasRoom = all.length <= rows - 2;
    const whole = all.filter(({ parent }) => parent === undefined);
    const width = Math.max(...all.map(({ id, text = '' }) => textWidth(`${id} ${text}`)));
    return whole
      .flatMap((line) => [line, ...(hasRoom ? all.filter(({ parent }) => parent === line.id) : [])])
      .slice(0, Math.max(1, rows - 2))
      .map((line) => this.#row(line, width, columns));
  }

  /** Formats the name, the status and the right-aligned duration, truncated on a narrow terminal. */
  #row(line: Line, width: number, columns: number): string {
    const { id, text = '', statusText = '', status, parent, startedAt, endedAt } = line;
    const lead = parent === undefined ? ' ' : '   ';
    const mark = status === 'working' ? `\x1b[33m${SPINNER[this.#frame % SPINNER.length]}${RESET}` : MARKS[status];
    let room = columns - 1 - lead.length - 2;
    const take = (wanted: string): string => {
      const shown = wanted.slice(0, Math.max(0, room));
      room -= textWidth(shown);
      return shown;
    };
    const name = take(`${id} ${text}`.padEnd(width));
    const seconds = `${(((endedAt ?? this.#clock.now()) - startedAt) / 1000).toFixed(1)}s`;
    const becomes = take(` ${statusText}`);
    const timer = room > seconds.length ? `${' '.repeat(room - seconds.length)}${BLUE}${seconds}${RESET}` : '';
    return `${lead}${mark} ${name}${COLORS[status]}${becomes}${RESET}${timer}`;
  }
}
