/** An invisible anchor for a menu or tooltip, at a point or box of the window. It stays when the view changes. */
import { type JSX, type ReactNode, useState } from 'react';
import { createPortal } from 'react-dom';

export interface WindowBox {
  x: number;
  y: number;
  width?: number;
  height?: number;
}

export function FixedAnchor({ box, children }: { box: WindowBox; children(anchor: Element): ReactNode }): JSX.Element {
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const style = { left: box.x, top: box.y, width: box.width, height: box.height };
  return (
    <>
      {createPortal(<div ref={setAnchor} className="pointer-events-none fixed" style={style} />, document.body)}
      {anchor && children(anchor)}
    </>
  );
}
