/** The divider between two panels. It moves by dragging or with the arrow keys, and a double click resets it. */
import { type KeyboardEvent, type PointerEvent, useRef } from 'react';

export function Splitter(props: {
  name: string;
  orientation: 'horizontal' | 'vertical';
  /** The size in pixels of the panel below or to the right of it. */
  value: number;
  /** The panel is above or to the left of it instead. */
  isReversed?: boolean;
  min: number;
  max: number;
  /** Receives null on a double click, to reset the size. */
  onChange: (value: number | null) => void;
  className?: string;
}) {
  const { name, orientation, value, min, max, onChange, className = '' } = props;
  const sign = props.isReversed ? -1 : 1;
  const drag = useRef<{ from: number; value: number } | null>(null);
  const clamp = (wanted: number) => Math.round(Math.min(max, Math.max(min, wanted)));
  const pointerPosition = (event: PointerEvent) => (orientation === 'horizontal' ? event.clientY : event.clientX);
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowUp: 16, ArrowLeft: 16, ArrowDown: -16, ArrowRight: -16 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    onChange(clamp(value + sign * step));
  };
  // Only a vertical splitter straddles its edge. A horizontal one would cover the outage marks just above it.
  const shape = orientation === 'horizontal' ? 'h-1.5 w-full cursor-row-resize' : 'w-2 h-full cursor-col-resize -ml-1';
  return (
    // biome-ignore lint/a11y/useSemanticElements: a separator that can be moved is a widget; <hr> is not.
    <div
      role="separator"
      tabIndex={0}
      aria-label={name}
      aria-orientation={orientation}
      aria-valuenow={Math.round(value)}
      aria-valuemin={min}
      aria-valuemax={max}
      className={`absolute z-10 touch-none hover:bg-line2/40 ${shape} ${className}`}
      onPointerDown={(event) => {
        drag.current = { from: pointerPosition(event), value };
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) => {
        if (drag.current) onChange(clamp(drag.current.value + sign * (drag.current.from - pointerPosition(event))));
      }}
      onPointerUp={() => {
        drag.current = null;
      }}
      onDoubleClick={() => onChange(null)}
      onKeyDown={onKeyDown}
    />
  );
}
