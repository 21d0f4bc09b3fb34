/** Plays a terminal recording, from this page or from an asciicast file. */

import { t } from '@lingui/core/macro';
import { Terminal } from '@xterm/xterm';
import { Pause, Play } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { create } from 'zustand';
import { IconButton } from '../../../components/button.tsx';
import { Dialog } from '../../../components/dialog.tsx';
import { Select } from '../../../components/fields.tsx';
import { well } from '../../../components/surfaces.ts';
import { fontMono } from '../../../look/palette.ts';
import { terminalThemeOf } from '../../../look/terminal-theme.ts';
import { timeText } from '../../../narration/time-text.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { closeDialog, openDialog } from '../../../state/dialog.ts';
import type { Cast } from './read-cast.ts';

const useCast = create<Cast | null>()(() => null);

export function playCast(cast: Cast): void {
  useCast.setState(cast, true);
  openDialog('cast');
}

/** The ratio of a character's width to its height. */
const CHARACTER_ASPECT = 0.6;
/** The horizontal padding plus the scrollbar. */
const PADDING = 34;
const SPEEDS = [0.5, 1, 2, 4];

export default function CastPlayer() {
  const cast = useCast();
  const host = cast?.title;
  return (
    <Dialog title={host ? t`Terminal of ${host}` : t`Terminal`} onClose={() => closeDialog()} width="w-[1000px]">
      {cast && <Player cast={cast} />}
    </Dialog>
  );
}

function Player({ cast }: { cast: Cast }) {
  const { written } = cast;
  const end = written.at(-1)?.at ?? 0;
  const container = useRef<HTMLDivElement>(null);
  const terminal = useRef<Terminal | null>(null);
  /** The number of entries written to the terminal so far. */
  const writtenCount = useRef(0);
  const [at, setAt] = useState(0);
  const [isPlaying, setPlaying] = useState(true);
  const [speed, setSpeed] = useState(1);
  useEffect(() => {
    const parent = container.current!;
    const xterm = new Terminal({
      cols: cast.columns,
      rows: cast.rows,
      fontFamily: fontMono,
      theme: terminalThemeOf(useCluster.getState().theme),
      disableStdin: true,
      cursorInactiveStyle: 'outline',
      minimumContrastRatio: 4.5,
      screenReaderMode: true,
    });
    xterm.open(parent);
    // The dialog's width is known only once it is open.
    const fit = new ResizeObserver(() => {
      const fontSize = (parent.clientWidth - PADDING) / cast.columns / CHARACTER_ASPECT;
      xterm.options.fontSize = Math.max(7, Math.min(15, Math.floor(fontSize * 2) / 2));
    });
    fit.observe(parent);
    terminal.current = xterm;
    writtenCount.current = 0;
    return () => {
      fit.disconnect();
      xterm.dispose();
    };
  }, [cast]);
  useEffect(() => {
    if (!isPlaying) return;
    let last = performance.now();
    const timer = setInterval(() => {
      const now = performance.now();
      const elapsed = ((now - last) / 1000) * speed;
      last = now;
      setAt((before) => Math.min(end, before + elapsed));
    }, 50);
    return () => clearInterval(timer);
  }, [isPlaying, speed, end]);
  useEffect(() => {
    if (at >= end) setPlaying(false);
    const count = written.findLastIndex((one) => one.at <= at) + 1;
    // Seeking backwards replays the recording from its start.
    if (count < writtenCount.current) {
      terminal.current?.reset();
      writtenCount.current = 0;
    }
    for (const { text } of written.slice(writtenCount.current, count)) terminal.current?.write(text);
    writtenCount.current = count;
  }, [at, end, written]);
  const toggle = () => {
    if (!isPlaying && at >= end) setAt(0);
    setPlaying(!isPlaying);
  };
  return (
    <>
      <div ref={container} translate="no" className={`${well} overflow-x-auto p-2`} />
      <div className="mt-3 flex items-center gap-3">
        <IconButton icon={isPlaying ? Pause : Play} aria-label={isPlaying ? t`Pause` : t`Play`} onClick={toggle} />
        <input
          type="range"
          aria-label={t`Position`}
          aria-valuetext={timeText(at * 1e6, 1)}
          min={0}
          max={end}
          step={0.1}
          value={at}
          onChange={(event) => setAt(Number(event.target.value))}
          className="min-w-0 flex-1 accent-(--t1)"
        />
        <span className="flex-none font-mono text-small text-t2">
          {timeText(at * 1e6, 0)} / {timeText(end * 1e6, 0)}
        </span>
        <Select
          aria-label={t`Speed`}
          value={speed}
          options={SPEEDS.map((one) => [String(one), `×${one}`])}
          onChange={(chosen) => setSpeed(Number(chosen))}
          className="desktop:h-9"
        />
      </div>
    </>
  );
}
