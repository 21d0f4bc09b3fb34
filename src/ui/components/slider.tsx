/** A slider with fixed stops, and its value as text. It takes effect on release, or after the last key press. */
import { type JSX, useEffect, useRef, useState } from 'react';
import { InputDebouncer } from './input-debouncer.ts';

interface Props {
  label: string;
  /** In ascending order. `value` need not be among them. */
  stops: readonly number[];
  value: number;
  text(value: number): string;
  onChoose(stop: number): void;
  textClassName: string;
}

export function Slider({ label, stops, value, text, onChoose, textClassName }: Props): JSX.Element {
  // The chosen stop is shown until `value` has caught up with it.
  const [shown, setShown] = useState(value);
  const [debouncer] = useState(() => new InputDebouncer('keys'));
  // Null unless the pointer is down. `stop` is the one to choose on release.
  const drag = useRef<{ stop?: number } | null>(null);
  const applied = useRef(value);
  useEffect(() => {
    applied.current = value;
    if (!drag.current && !debouncer.isPending) setShown(value);
  }, [value, debouncer]);

  const choose = (stop: number): void => {
    if (stop !== applied.current) onChoose(stop);
    applied.current = stop;
  };
  const move = (stop: number): void => {
    setShown(stop);
    debouncer.cancel();
    if (drag.current) drag.current.stop = stop;
    else debouncer.noteEvent(() => choose(stop));
  };
  const release = (): void => {
    if (drag.current?.stop !== undefined) choose(drag.current.stop);
    drag.current = null;
  };
  const position = stops.findIndex((stop) => stop >= shown);
  return (
    <>
      <input
        type="range"
        min={0}
        max={stops.length - 1}
        value={position < 0 ? stops.length - 1 : position}
        aria-label={label}
        aria-valuetext={text(shown)}
        onChange={({ target }) => move(stops[target.valueAsNumber]!)}
        onPointerDown={({ button }) => {
          if (button === 0) drag.current = {};
        }}
        onPointerUp={release}
        onPointerCancel={release}
        className="h-7 min-w-0 flex-1 cursor-pointer accent-accent phone:h-11"
      />
      <span className={textClassName}>{text(shown)}</span>
    </>
  );
}
