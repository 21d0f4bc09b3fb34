/**
 * Keeps a student's work in the browser for as long as the platform may lack it, so that their next launch can send it.
 * Everyone who uses this browser shares that storage, so the key names the student, and sent work is deleted.
 */
import * as v from 'valibot';
import type { MarkingScheme } from '../../../../course/grading/roster.ts';
import { mergeItem } from '../../../player/homework/homework-copy.ts';
import { ownerOf, withStorage, writeStored } from './browser-storage.ts';
import type { PlatformSession } from './platform-session.ts';
import { BadSuspendData, type SuspendedWork, unpackWork } from './suspend-data.ts';

/** Both are suspend data: what the platform was last known to have, and the student's work since. */
const storedSchema = v.fallback(
  v.nullable(v.pipe(v.string(), v.parseJson(), v.object({ base: v.string(), work: v.string() }))),
  null,
);

export class UnsentWork {
  /** True if the browser has the latest work. */
  isKept = false;
  readonly #scheme: MarkingScheme;
  readonly #session: PlatformSession;
  /** Null if nothing may be kept. */
  readonly #key: string | null;
  #base: string;
  #latest: string | null = null;

  constructor(scheme: MarkingScheme, session: PlatformSession) {
    const owner = ownerOf(scheme, session);
    this.#scheme = scheme;
    this.#session = session;
    this.#key = owner && `swarmscope.scorm.unsent.${owner}`;
    this.#base = session.suspendData.trim();
  }

  /** Returns the work to continue with. `readSaved` reads the platform's, and may throw `BadSuspendData`. */
  addTo(readSaved: () => SuspendedWork): SuspendedWork {
    const unsent = this.#read();
    if (!unsent) return readSaved();
    if (unsent.base === this.#base) return unsent.work;
    const saved = readSaved();
    // The platform has begun a new attempt, or the student has finished this one on another computer.
    if (this.#base === '' || this.#session.wasFinished) return saved;
    const [items, reached] = [{ ...saved.items }, { ...saved.reached }];
    for (const [id, item] of Object.entries(unsent.work.items))
      items[id] = Object.hasOwn(items, id) ? mergeItem(items[id]!, item) : item;
    for (const [id, step] of Object.entries(unsent.work.reached))
      reached[id] = Math.max(step, Object.hasOwn(reached, id) ? reached[id]! : 0);
    return { items, reached };
  }

  /** Must be called before the work is sent, because the page may close at any time. */
  keep(work: string): void {
    const key = this.#key;
    if (key === null || work === this.#latest) return;
    this.#latest = work;
    this.isKept = writeStored(key, JSON.stringify({ base: this.#base, work }));
  }

  /** The platform has the latest work. */
  markSent(): void {
    const key = this.#key;
    this.#base = this.#latest ?? this.#base;
    if (key !== null) withStorage((storage) => storage.removeItem(key));
  }

  #read(): { base: string; work: SuspendedWork } | null {
    const key = this.#key;
    const stored = v.parse(storedSchema, key && withStorage((storage) => storage.getItem(key)));
    try {
      return stored && { base: stored.base, work: unpackWork(this.#scheme, stored.work) };
    } catch (error) {
      // The package has been replaced by one with other steps. The platform's own copy then tells the student so.
      if (error instanceof BadSuspendData) return null;
      throw error;
    }
  }
}
