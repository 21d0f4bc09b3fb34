/** What a session needs of where it runs: a worker of a browser, `npm run serve`, or a test that is its own clock. */
import type { Start } from '../protocol/start.ts';
import type { AutosavePlatform } from './persistence/autosave/autosave-api.ts';
import type { World, WorldCheckpoint } from './simulation/world.ts';

/** The wall: its clock, its event loop. */
export interface SessionPlatform extends AutosavePlatform {
  /** Wall time in milliseconds; only differences count. */
  wallNow(): number;
  later(callback: () => void, ms: number): void;
  /** A turn of the event loop. */
  turn(): Promise<void>;
  /** Unix time in milliseconds, if the hosts' clocks are to follow the wall's: real clients reckon ages by it. */
  unixNow?(): number;
  /** A large world takes long: how much of it is there is told, from 0 to 1. */
  createWorld(start: Start, onFormed?: (share: number) => void): World;
  /** A world as it was when it was kept. */
  restoreWorld(checkpoint: WorldCheckpoint): World;
  startNamed(name: string): Start | null;
  /** What runs commands. It comes after the first picture, so that this one need not wait for it. */
  loadCommands(): Promise<CommandModule>;
  /** Where present, a violated invariant is reported here and time goes on: real clients would hang on a stopped clock. */
  logViolation?(message: string): void;
  /** Another world has taken the place of the one before. */
  onLoaded?(start: Start): void;
}

/** The module `commands.ts`. */
export type CommandModule = typeof import('./commands.ts');

/** What the page asked for cannot be done; it is told why, and the world goes on. */
export class CallError extends Error {}
