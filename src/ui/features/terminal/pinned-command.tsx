/** Keeps the running or latest command in sight above its output, however far that has scrolled. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import { isUndone, useCluster } from '../../state/cluster-store.ts';
import type { EnteredCommand } from './last-commands.ts';

export interface Pinned extends EnteredCommand {
  /** The other machine whose daemon has got the command. */
  daemon?: string | undefined;
  /** The number of its action, by which Undo knows it. */
  serial?: number | undefined;
  /** The terminal does not show the command's own line. */
  isOutOfSight: boolean;
}

/** The command of each host's terminal. */
const usePinned = create<Record<string, Pinned | null>>()(() => ({}));

/** A command that was undone is not pinned, because the picture no longer shows its effect. */
export function usePinnedCommand(host: string | null): Pinned | null {
  const command = usePinned((pinned) => (host !== null && pinned[host]?.isOutOfSight ? pinned[host] : null));
  return useCluster((state) => (command?.serial !== undefined && isUndone(state, command.serial) ? null : command));
}

export function pinCommand(host: string, command: Pinned | null): void {
  if (!shallow(usePinned.getState()[host], command)) usePinned.setState({ [host]: command });
}

export function PinnedCommand({ command, className }: { command: Pinned; className: string }): JSX.Element {
  return (
    <p data-pinned-command translate="no" title={command.text} className={`min-w-0 font-mono font-bold ${className}`}>
      <span className="sr-only">{t`Latest command:`} </span>
      <span className="text-good">{[command.host, command.daemon].filter(Boolean).join(' → ')} $</span> {command.text}
    </p>
  );
}
