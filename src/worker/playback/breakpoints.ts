/** Holds the active breakpoints (see `stop-conditions.ts`) and the one that has just been hit. */
import { t } from '@lingui/core/macro';
import type { AdvanceOptions } from '../../engine/cluster.ts';
import { CallError } from '../../protocol/call-error.ts';
import type { TraceEvent } from '../../protocol/events.ts';
import { parseStopCondition, type StopCondition, stopConditionForms } from './stop-conditions.ts';

export interface BreakpointHit {
  condition: string;
  event: TraceEvent;
}

export class Breakpoints {
  #conditions: { condition: string; fits: StopCondition }[] = [];
  #stopped: BreakpointHit | null = null;

  /** Replaces all breakpoints. Throws `CallError` if a text is not a condition. */
  set(texts: readonly string[]): void {
    this.#conditions = texts.map((condition) => {
      const fits = parseStopCondition(condition);
      if (!fits)
        throw new CallError(
          t`"${condition}" is not a stop condition; valid forms are: ${stopConditionForms.join(', ')}`,
        );
      return { condition, fits };
    });
  }

  /** The predicate to call for every event. Undefined while there are no breakpoints. */
  get stopOn(): AdvanceOptions['stopOn'] {
    if (this.#conditions.length === 0) return undefined;
    return (event) => {
      const stop = this.#conditions.find(({ fits }) => fits(event));
      if (stop) this.#stopped ??= { condition: stop.condition, event };
      return stop !== undefined;
    };
  }

  get isMet(): boolean {
    return this.#stopped !== null;
  }

  /** Returns and clears the breakpoint hit since the last call, if any. */
  take(): BreakpointHit | null {
    const stopped = this.#stopped;
    this.#stopped = null;
    return stopped;
  }
}
