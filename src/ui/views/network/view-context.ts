/** Gives every part of the Network view what it is about, and the space that the view has. */
import { createContext, use } from 'react';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import type { StageSplit } from '../parts/columns/use-stage.ts';
import type { Subject } from './subject.ts';

interface ViewContextValue {
  snapshot: Snapshot;
  /** The rows that pass the filter. */
  shown: Pick<Snapshot, 'machines' | 'services' | 'tasks'>;
  subject: Subject;
  stage: StageSplit;
  /** The view is so low that it must save height. */
  isCompact: boolean;
  /** The user may send requests from this view. */
  canSend: boolean;
}

export const ViewContext = createContext<ViewContextValue | null>(null);

export const useViewContext = (): ViewContextValue => use(ViewContext)!;
