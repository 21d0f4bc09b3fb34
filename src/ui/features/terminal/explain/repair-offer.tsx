/** Marks the wrong words of the last command, and offers the repaired line at the empty prompt. Taking it runs nothing. */
import { t } from '@lingui/core/macro';
import type { Terminal } from '@xterm/xterm';
import { type JSX, useEffect, useReducer, useState } from 'react';
import type { LineRepair } from '../../../../protocol/line-repair.ts';
import { type Cells, cellsOf, placeOver, screenLines } from './screen-lines.ts';
import { useLineRepair } from './use-line-repair.ts';

/** A command that begins this far above the screen may still reach into it. */
const ROWS_ABOVE = 30;
/** These keys have nothing else to do on an empty line. */
const TAKING_KEYS = ['Tab', 'ArrowRight'];

export function RepairOffer({ terminal, host }: { terminal: Terminal; host: string }): JSX.Element {
  const repair = useLineRepair(terminal, host);
  const repaired = repair?.repaired;
  return (
    <>
      <p aria-live="polite" className="sr-only">
        {repaired && t`Tab takes the repaired line: ${repaired}`}
      </p>
      {repair && <ShownRepair terminal={terminal} repair={repair} />}
    </>
  );
}

function ShownRepair({ terminal, repair }: { terminal: Terminal; repair: LineRepair }): JSX.Element {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const [hasTyped, setHasTyped] = useState(false);
  useEffect(() => {
    // Typing ends the offer at once, because a Tab may follow before the text has been echoed.
    const typing = terminal.onData((data) => /^\P{Cc}/u.test(data) && setHasTyped(true));
    const listeners = [typing, terminal.onRender(redraw), terminal.onScroll(redraw)];
    return () => {
      for (const listener of listeners) listener.dispose();
    };
  }, [terminal]);
  const buffer = terminal.buffer.active;
  const lines = screenLines(buffer, buffer.viewportY - ROWS_ABOVE);
  const commands = lines.filter(({ isCommand }) => isCommand);
  const wrongLine = commands.slice(0, -1).findLast(({ text }) => text.trimEnd() === repair.line.trimEnd());
  const marks = wrongLine ? repair.wrong.flatMap((range) => cellsOf(buffer, wrongLine, range)) : [];
  const [prompt, row, column] = [commands.at(-1), buffer.baseY + buffer.cursorY, buffer.cursorX];
  const isOffered = !hasTyped && prompt?.text === '' && prompt.rows[0]?.row === row;
  return (
    <>
      {marks.map((cells) => (
        <span
          key={`${cells.row} ${cells.column}`}
          data-wrong-word
          style={placeOver(terminal, cells)}
          className="rounded-t-xs border-b-2 border-danger bg-danger/25"
        />
      ))}
      {isOffered && repair.repaired && (
        <Offer
          terminal={terminal}
          line={repair.line}
          repaired={repair.repaired}
          cells={{ row, column: column + 1, width: terminal.cols - column - 1 }}
        />
      )}
    </>
  );
}

interface OfferProps {
  terminal: Terminal;
  line: string;
  repaired: string;
  cells: Cells;
}

function Offer({ terminal, line, repaired, cells }: OfferProps): JSX.Element {
  useEffect(() => {
    const listening = new AbortController();
    const onKey = (event: KeyboardEvent): void => {
      if (!TAKING_KEYS.includes(event.key) || event.shiftKey || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      // The offer stays until the line has been echoed, and must not be taken twice.
      listening.abort();
      terminal.paste(repaired);
    };
    terminal.element?.addEventListener('keydown', onKey, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [terminal, repaired]);
  const [before, changed, after] = aroundChange(line, repaired);
  return (
    <div style={{ ...placeOver(terminal, cells), fontSize: terminal.options.fontSize }} className="flex">
      <button
        type="button"
        tabIndex={-1}
        aria-label={t`Take the repaired line: ${repaired}`}
        onClick={({ detail }) => detail < 2 && terminal.paste(repaired)}
        className="pointer-events-auto relative flex min-w-0 cursor-pointer items-center font-mono leading-none whitespace-pre text-t3 before:absolute before:inset-x-0 before:-inset-y-1 hover:text-t2 phone:before:-inset-y-3.5"
      >
        {/* In a narrow terminal, the unchanged words give way to the changed ones. */}
        <span dir="rtl" className="min-w-0 shrink-[1000] overflow-x-clip text-ellipsis">
          <bdi dir="ltr">{before.replaceAll(' ', '\u00a0')}</bdi>
        </span>
        <b className="min-w-0 overflow-x-clip text-ellipsis text-t1">{changed}</b>
        <span className="min-w-0 shrink-[1000] overflow-x-clip text-ellipsis">{after}</span>
        <span className="ml-3 flex h-full flex-none items-center rounded-xs bg-raise px-1.5 font-ui text-t1">
          <span className="phone:hidden">{t`Tab takes it`}</span>
          <span className="hidden phone:inline">{t`Take it`}</span>
        </span>
      </button>
    </div>
  );
}

/** Splits the repaired line into the words before the first change, those up to the last change, and the rest. */
function aroundChange(line: string, repaired: string): [string, string, string] {
  const wordsOf = (text: string): string[] => text.replace(/\s*\\\n\s*/g, ' ').split(/(?<=\s)|(?=\s)/);
  const [old, words] = [wordsOf(line), wordsOf(repaired)];
  const first = words.findIndex((word, index) => word !== old[index]);
  const last = words.findLastIndex((word, index) => word !== old[index + old.length - words.length]);
  const end = Math.max(first, last + 1);
  const part = (from: number, to?: number): string => words.slice(from, to).join('');
  return [part(0, first), part(first, end), part(end)];
}
