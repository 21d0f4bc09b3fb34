/** Measures an element, for views that lay themselves out to fit their container. */
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';

export interface Size {
  width: number;
  height: number;
}

/** Returns a ref for the element and the size of one of its boxes, which is zero before the first layout. */
export function useElementSize<Element extends HTMLElement>(
  box: 'content' | 'border' = 'content',
): [RefObject<Element | null>, Size] {
  const ref = useRef<Element>(null);
  const [size, setSize] = useState<Size>({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = (content: Size): void => {
      const width = box === 'border' ? element.offsetWidth : Math.floor(content.width);
      const height = box === 'border' ? element.offsetHeight : Math.floor(content.height);
      setSize((before) => (before.width === width && before.height === height ? before : { width, height }));
    };
    measure({ width: element.clientWidth, height: element.clientHeight });
    const observer = new ResizeObserver(([entry]) => entry && measure(entry.contentRect));
    observer.observe(element);
    return () => observer.disconnect();
  }, [box]);
  return [ref, size];
}
