/** Where time stops: conditions in words (`stop-conditions.ts`), and the one that has been met just now. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { CallError } from '../platform.ts';
import type { AdvanceOptions } from '../simulation/world.ts';
import { parseStopCondition, type StopCondition, stopConditionForms } from './stop-conditions.ts';

export interface BreakpointHit {
  condition: string;
  event: TraceEvent;
}

export class Breakpoints {
  #conditions: { condition: string; fits: StopCondition }[] = [];
  #stopped: BreakpointHit | null = null;

  /** Time stops at these from now on, and at no others; throws `Refusal` for words that are no condition. */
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

  /** Asked of every event while the world moves; undefined while there is no condition. */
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

  /** The condition that has been met since the last look; null: none. */
  take(): BreakpointHit | null {
    const stopped = this.#stopped;
    this.#stopped = null;
    return stopped;
  }
}
