/** Keeps the running or latest command in sight above its output, however far that has scrolled. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { create } from 'zustand';
import { shallow } from 'zustand/shallow';
import type { EnteredCommand } from './last-commands.ts';

export interface Pinned extends EnteredCommand {
  /** The other machine whose daemon has got the command. */
  daemon?: string | undefined;
  /** The terminal does not show the command's own line. */
  isOutOfSight: boolean;
}

/** The command of each host's terminal. */
const usePinned = create<Record<string, Pinned | null>>()(() => ({}));

export const usePinnedCommand = (host: string | null): Pinned | null =>
  usePinned((pinned) => (host !== null && pinned[host]?.isOutOfSight ? pinned[host] : null));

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
