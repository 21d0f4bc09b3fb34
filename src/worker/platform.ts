/**
 * The services that a session needs from its environment: a Web Worker, `npm run serve`, or a test with its own clock.
 */
import type { Start } from '../protocol/start.ts';
import type { SandboxPlatform } from '../sandbox/simulation/platform.ts';
import type { AutosavePlatform } from './autosave/autosave-api.ts';

export interface SessionPlatform extends AutosavePlatform, SandboxPlatform {
  later(callback: () => void, ms: number): void;
  /**
   * Unix time in milliseconds. If present, the hosts' clocks follow it, because real clients compute ages from their
   * own clock.
   */
  unixNow?(): number;
  /** False if no page will ever attach. The time bar's beats are then not recorded. */
  hasTimeBar?: boolean;
  startNamed(name: string): Start | null;
  /** Loads the code that runs commands. It is lazy, so that the first snapshot does not wait for it. */
  loadCommands(): Promise<CommandModule>;
  /** Where present, a violated invariant is reported here and time goes on: real clients would hang on a stopped clock. */
  logViolation?(message: string): void;
}

/** The module `commands.ts`. */
export type CommandModule = typeof import('./commands.ts');
