/** The services that running a simulation needs from its environment. */
import type { Formation } from '../../protocol/earlier-rules.ts';
import type { World } from './world.ts';

export interface SandboxPlatform {
  /** Wall time in milliseconds; only differences count. */
  wallNow(): number;
  /** Resolves after one turn of the event loop. */
  turn(): Promise<void>;
  createWorld(start: Formation): World;
  /** Creates a cluster in steps that yield the progress from 0 to 1. Without it, forming cannot be cancelled. */
  formWorld?(start: Formation): Iterator<number, World>;
  /** Present where the images' programs load lazily. Returns null once they are all there. */
  loadPrograms?(): Promise<unknown> | null;
}
