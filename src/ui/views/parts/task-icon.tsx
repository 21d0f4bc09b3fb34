/** The icons for kinds of images and for task states, and the components that draw them in a service's colour. */
import {
  Activity,
  Box,
  Braces,
  Check,
  CircleHelp,
  Cog,
  Database,
  Globe,
  Hourglass,
  Layers,
  type LucideIcon,
  Minus,
  Pause,
  Plus,
  Power,
  Split,
  SquareTerminal,
  TriangleAlert,
  Unplug,
  VenetianMask,
} from 'lucide-react';
import type { JSX } from 'react';
import type { ImageKind } from '../../../images/kinds/image-kind.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import type { TaskLook } from '../shared/task-condition.ts';
import { useTaskStyle } from './task-style.ts';
import { kindOf } from './tile.ts';
import './parts.css';

export const KIND_ICONS: Record<ImageKind, LucideIcon> = {
  web: Globe,
  proxy: Split,
  database: Database,
  queue: Layers,
  worker: Cog,
  code: Braces,
  monitor: Activity,
  shell: SquareTerminal,
  other: Box,
};

/** One of these replaces the image's icon when the state's text does not fit. */
export const STATE_ICONS: Record<TaskLook, LucideIcon> = {
  pending: Hourglass,
  starting: Hourglass,
  running: Check,
  unhealthy: TriangleAlert,
  paused: Pause,
  stranded: Unplug,
  unconfirmed: CircleHelp,
  stopping: Hourglass,
  failed: TriangleAlert,
  ended: Power,
  comes: Plus,
  goes: Minus,
};

export const MARK_ICONS = { 'stand-in': VenetianMask } as const;

/** It takes its colours and its size from the element around it. */
export function TaskIcon({ kind, state }: { kind: ImageKind; state?: TaskLook | undefined }): JSX.Element {
  const Icon = state ? STATE_ICONS[state] : KIND_ICONS[kind];
  return (
    <span className="task-icon">
      <Icon aria-hidden="true" strokeWidth={2.1} />
    </span>
  );
}

export function ServiceIcon({ hueIndex, image }: Pick<ServiceView, 'hueIndex' | 'image'>): JSX.Element {
  return (
    <span className="contents" style={useTaskStyle({ look: 'running', hueIndex }, 'line')}>
      <TaskIcon kind={kindOf(image)} />
    </span>
  );
}
