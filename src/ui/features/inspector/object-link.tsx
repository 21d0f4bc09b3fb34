/** The name of an object as a link: a click selects it, and hover or focus highlights it in the view. */
import type { ReactNode } from 'react';
import type { ObjectRef } from '../../../protocol/events.ts';
import { useCluster } from '../../state/cluster-store.ts';

export function ObjectLink({ to, children }: { to: ObjectRef; children: ReactNode }) {
  const hover = (ref: ObjectRef | null) => () => useCluster.getState().setHover(ref);
  const select = () => {
    useCluster.getState().setHover(null);
    useCluster.getState().select(to);
    // The link disappears with the selection, so the heading takes the focus.
    document.getElementById('inspector-title')?.focus();
  };
  return (
    <button
      translate="no"
      type="button"
      onClick={select}
      onMouseEnter={hover(to)}
      onMouseLeave={hover(null)}
      onFocus={hover(to)}
      onBlur={hover(null)}
      className="min-h-6 min-w-6 text-left text-t1 underline decoration-line2 underline-offset-2 wrap-anywhere hover:decoration-t1 phone:min-h-11 phone:min-w-11"
    >
      {children}
    </button>
  );
}
