/** Loads the code of commands on first use, with the virtual clock paused, so that loading takes no simulated time. */

import { requiredCode } from '../../lib/required-code.ts';
import type { HostContext, Process, Program } from '../process.ts';
import { INTERRUPTED } from './exit-status.ts';

export class LazyCode<Code> {
  readonly #load: () => Promise<Code>;
  #code: Code | null = null;

  constructor(load: () => Promise<Code>) {
    this.#load = load;
  }

  /** Makes one attempt, ahead of the first use. */
  async fetch(): Promise<Code> {
    this.#code ??= await this.#load();
    return this.#code;
  }

  neededBy({ clock }: HostContext): Promise<Code> {
    const code = requiredCode(() => this.fetch());
    return clock.standStillFor?.(code) ?? code;
  }

  /** Runs a process's work with the code. Once that is there, the work starts without delay. */
  run(process: Process, work: (code: Code) => Promise<number>): Promise<number> {
    if (this.#code) return work(this.#code);
    return this.neededBy(process.host).then((code) => (process.signal.aborted ? INTERRUPTED : work(code)));
  }

  program(choose: (code: Code) => Program): Program {
    return (process) => this.run(process, (code) => choose(code)(process));
  }
}
