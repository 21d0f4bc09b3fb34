/**
 * Replaces placeholders in the text of a lab sheet, such as IP addresses and join tokens, with the values of the
 * current cluster. The result is a list of pieces, each either literal text or a substituted value.
 */
import { useMemo } from 'react';
import { create } from 'zustand';
import { fillIn } from '../../../course/sheets/fill-in.ts';
import type { FilledPiece } from '../../../course/sheets/sheet.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { useSheet } from '../../player/sheet/sheet-store.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { throttled } from '../../state/throttle.ts';

export type ValuePiece = Exclude<FilledPiece, string>;

export const valuesIn = (pieces: readonly FilledPiece[]): ValuePiece[] =>
  pieces.filter((piece) => typeof piece !== 'string');

/**
 * Splits `text` into pieces. A name that the swarm lacks normally stays literal until the user has replaced it. Pass
 * its key (such as `service web`) as `missingNameKey` to get it as a piece before that, with the choices to offer.
 */
export function piecesOf(
  text: string,
  host: string,
  snapshot: Snapshot | null,
  open = useSheet.getState().open,
  missingNameKey?: string,
): FilledPiece[] {
  if (!open || !snapshot) return [text];
  const values = { ...(missingNameKey && { [missingNameKey]: '' }), ...open.saved.document.values };
  return fillIn(text, { sheet: open.sheet, host, snapshot, values });
}

const REFRESH_MS = 400;

/** Counts throttled snapshots, because a long sheet has hundreds of parts that must not update on each one. */
const useRefreshCount = create(() => 0);
useCluster.subscribe(throttled(() => useRefreshCount.setState((count) => count + 1), REFRESH_MS));

/** Returns `piecesOf` for the current cluster, throttled. The array keeps its identity while its values are equal. */
export function usePieces(text: string, host: string, missingNameKey?: string): FilledPiece[] {
  const open = useSheet((state) => state.open);
  // The selector caches `pieces`, and refills them at most once per refresh count, or never if they are all literal.
  const select = useMemo(() => {
    const fill = (): FilledPiece[] => piecesOf(text, host, useCluster.getState().snapshot, open, missingNameKey);
    let pieces = fill();
    let filledAt = useRefreshCount.getState();
    const hasNoValues = valuesIn(pieces).length === 0;
    return (refreshes: number): FilledPiece[] => {
      if (hasNoValues || refreshes === filledAt) return pieces;
      filledAt = refreshes;
      const next = fill();
      if (JSON.stringify(next) !== JSON.stringify(pieces)) pieces = next;
      return pieces;
    };
  }, [text, host, open, missingNameKey]);
  return useRefreshCount(select);
}
