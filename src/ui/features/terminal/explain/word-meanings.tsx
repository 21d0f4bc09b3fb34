/** Says what a word in the terminal means, when the pointer rests on it, a finger taps it, or F1 reaches it. */
import type { Terminal } from '@xterm/xterm';
import { type JSX, Suspense, useCallback, useEffect, useId, useState } from 'react';
import { TooltipOverlay } from '../../../components/lazy-overlays.ts';
import { type HintFinder, PointerTooltip } from '../../../components/pointer-tooltip.tsx';
import { call } from '../../../state/worker-client.ts';
import { meaningsInRows, type ShownMeaning } from './meanings-on-screen.ts';
import { placeOver, screenOf } from './screen-lines.ts';

type FindMeanings = (firstRow: number, lastRow: number) => Promise<ShownMeaning[]>;

export function WordMeanings({ terminal, host }: { terminal: Terminal; host: string }): JSX.Element {
  const find: FindMeanings = useCallback(
    (first, last) =>
      meaningsInRows(terminal.buffer.active, first, last, async (line) => {
        const { words } = await call<'line-help'>({ call: 'line-help', host, line });
        return words;
      }),
    [terminal, host],
  );
  const pointedAt: HintFinder = useCallback(
    async (target, at) => {
      const screen = screenOf(terminal);
      if (!at || !screen.contains(target) || target.closest('button')) return undefined;
      const box = screen.getBoundingClientRect();
      const x = ((at.x - box.x) / box.width) * terminal.cols;
      const row = terminal.buffer.active.viewportY + Math.floor(((at.y - box.y) / box.height) * terminal.rows);
      return (await find(row, row)).find(({ column, width }) => x >= column && x < column + width)?.text;
    },
    [terminal, find],
  );
  return (
    <>
      <PointerTooltip find={pointedAt} theme="dark" />
      <AskedWord terminal={terminal} find={find} />
    </>
  );
}

function AskedWord({ terminal, find }: { terminal: Terminal; find: FindMeanings }): JSX.Element {
  const [word, setWord] = useState<ShownMeaning | null>(null);
  useEffect(() => listenForHelpKey(terminal, find, setWord), [terminal, find]);
  return (
    <>
      <p aria-live="polite" className="sr-only">
        {word?.text}
      </p>
      {word && <OutlinedWord key={`${word.row} ${word.column}`} terminal={terminal} word={word} />}
    </>
  );
}

function OutlinedWord({ terminal, word }: { terminal: Terminal; word: ShownMeaning }): JSX.Element {
  const id = useId();
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  // A wide table scrolls sideways.
  const reveal = useCallback((element: HTMLElement | null) => {
    element?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
    setAnchor(element);
  }, []);
  return (
    <>
      <span
        ref={reveal}
        style={placeOver(terminal, word)}
        className="rounded-xs outline -outline-offset-1 outline-accent bg-accent/25"
      />
      {anchor && (
        <Suspense fallback={null}>
          {/* React Aria would close it on that scroll. The next key or click ends it instead. */}
          <TooltipOverlay id={id} anchor={anchor} theme="dark" onClose={() => {}}>
            {word.text}
          </TooltipOverlay>
        </Suspense>
      )}
    </>
  );
}

/**
 * F1 shows the word at or before the cursor, and each further F1 the one before that. Shift reverses the direction. A
 * Mac's keyboard hides F1, so Alt+H does the same, as in fish. Any other key ends it. Returns a function that stops it.
 */
function listenForHelpKey(
  terminal: Terminal,
  find: FindMeanings,
  onWord: (word: ShownMeaning | null) => void,
): () => void {
  let tour: { words: Promise<ShownMeaning[]>; index: number } | null = null;
  const end = (): void => {
    tour = null;
    onWord(null);
  };
  const wordsBeforeCursor = async (): Promise<ShownMeaning[]> => {
    const { viewportY, baseY, cursorY, cursorX } = terminal.buffer.active;
    const words = await find(viewportY, Math.min(baseY + cursorY, viewportY + terminal.rows - 1));
    const before = words.filter(({ row, column }) => row < baseY + cursorY || column <= cursorX);
    // A state that fills a column is visited once.
    return before.reverse().filter(({ text }, index, all) => all.findIndex((one) => one.text === text) === index);
  };
  const step = async (by: number): Promise<void> => {
    tour = tour ? { ...tour, index: tour.index + by } : { words: wordsBeforeCursor(), index: 0 };
    const asked = tour;
    const words = await asked.words;
    if (asked === tour) onWord(words.at(asked.index % words.length) ?? null);
  };
  const onKey = (event: KeyboardEvent): void => {
    if (['Alt', 'Shift'].includes(event.key)) return;
    const isHelp = event.key === 'F1' || (event.altKey && !event.ctrlKey && event.code === 'KeyH');
    if (isHelp || (event.key === 'Escape' && tour && !event.shiftKey)) {
      event.preventDefault();
      event.stopPropagation();
    }
    if (isHelp) void step(event.shiftKey ? -1 : 1);
    else end();
  };
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  terminal.element?.addEventListener('keydown', onKey, options);
  for (const type of ['focusout', 'pointerdown']) terminal.element?.addEventListener(type, end, options);
  const scrolling = terminal.onScroll(end);
  return () => {
    listening.abort();
    scrolling.dispose();
  };
}
