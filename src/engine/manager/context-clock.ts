import type { EventId, Micros } from '../../protocol/events.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { LeaderContext } from './subsystem.ts';

/**
 * The members of `LeaderContext` that change between reads. It is a class because V8 stores an object literal with
 * getters as a hash table, and subsystems read their context constantly.
 */
export class ContextClock implements Pick<LeaderContext, 'now' | 'wallClock' | 'clockRate' | 'cause'> {
  private readonly kernel: Kernel;
  private readonly hardware: Hardware;
  private readonly host: string;

  constructor(kernel: Kernel, hardware: Hardware, host: string) {
    this.kernel = kernel;
    this.hardware = hardware;
    this.host = host;
  }

  get now(): Micros {
    return this.hardware.monotonicClock(this.host);
  }

  get wallClock(): Micros {
    return this.hardware.wallClock(this.host);
  }

  get clockRate(): number {
    return this.hardware.machine(this.host).clock.rate;
  }

  get cause(): EventId {
    return this.kernel.cause;
  }
}
