/** Measures texts in the interface font for the layout. */
import { useEffect, useState } from 'react';
import { fontUi } from '../../look/palette.ts';
import { hasFonts, loadFonts } from '../../state/fonts.ts';
import type { Measure } from './geometry.ts';

const MAX_CACHED_WIDTHS = 5000;

function createMeasure(): Measure {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('The browser provides no 2D canvas for measuring text.');
  const widths = new Map<string, number>();
  return (text, size, weight) => {
    const key = `${weight} ${size} ${text}`;
    let width = widths.get(key);
    if (width === undefined) {
      if (widths.size >= MAX_CACHED_WIDTHS) widths.clear();
      context.font = `${weight} ${size}px ${fontUi}`;
      // The page sets tabular figures, which a canvas cannot: every digit is as wide as a zero.
      width = context.measureText(text.replace(/\d/g, '0')).width + 1;
      widths.set(key, width);
    }
    return width;
  };
}

/** Returns a new function once the web font has replaced the fallback font. */
export function useMeasure(): Measure {
  const [measure, setMeasure] = useState(createMeasure);
  const [isFallback] = useState(() => !hasFonts());
  useEffect(() => {
    if (isFallback) void loadFonts().then(() => setMeasure(createMeasure));
  }, [isFallback]);
  return measure;
}
