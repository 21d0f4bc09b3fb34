/**
 * Tells whether the user has turned from the pointer to the keyboard. The browser reports a pointer that stands still
 * as entering whatever moves under it, such as the time bar's marks, and that is no request for a hint.
 */
let position = '';
let isLeftAlone = false;

/** Returns true if a key was pressed since the pointer last moved. */
export const isPointerLeftAlone = (): boolean => isLeftAlone;

export function watchPointer(): void {
  const onMove = ({ clientX, clientY }: PointerEvent): void => {
    const before = position;
    position = `${clientX} ${clientY}`;
    if (position !== before) isLeftAlone = false;
  };
  const onKey = (): void => {
    isLeftAlone = true;
  };
  addEventListener('pointermove', onMove, { capture: true, passive: true });
  addEventListener('keydown', onKey, { capture: true, passive: true });
}
