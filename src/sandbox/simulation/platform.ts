/** The services that running a simulation needs from its environment. */
import type { Start } from '../../protocol/start.ts';
import type { World } from './world.ts';

export interface SandboxPlatform {
  /** Wall time in milliseconds; only differences count. */
  wallNow(): number;
  /** Resolves after one turn of the event loop. */
  turn(): Promise<void>;
  createWorld(start: Start): World;
  /** Creates a cluster in steps that yield the progress from 0 to 1. Without it, forming cannot be cancelled. */
  formWorld?(start: Start): Iterator<number, World>;
  /** Present where the images' programs load lazily. Returns null once they are all there. */
  loadPrograms?(): Promise<unknown> | null;
}
