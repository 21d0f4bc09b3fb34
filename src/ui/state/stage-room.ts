/** The strips at the right edge of the stage that the picture has given up to floating panels. */
import { create } from 'zustand';

/** The width of each strip by its panel's id, from the edge inwards. */
export const useStageRoom = create<{ strips: ReadonlyMap<string, number> }>()(() => ({ strips: new Map() }));

/** Returns how far from the edge a panel's strip begins. For a panel without one, that is the width of all strips. */
export function roomBeside(panel: string, strips = useStageRoom.getState().strips): number {
  let total = 0;
  for (const [id, width] of strips) {
    if (id === panel) break;
    total += width;
  }
  return total;
}

/** A width of 0 gives the strip back. `look/page.css` narrows the stage by `--room`. */
export function setStageRoom(panel: string, width: number): void {
  const strips = new Map(useStageRoom.getState().strips);
  if ((strips.get(panel) ?? 0) === width) return;
  if (width > 0) strips.set(panel, width);
  else strips.delete(panel);
  useStageRoom.setState({ strips });
  document.documentElement.style.setProperty('--room', `${roomBeside('')}px`);
}
