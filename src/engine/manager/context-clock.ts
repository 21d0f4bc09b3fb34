import type { EventId, Micros } from '../../protocol/events.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { LeaderContext } from './subsystem.ts';

/**
 * What of a `LeaderContext` is another each time it is asked for. A class, since an object literal with getters is a hash table to V8,
 * and subsystems read their context all the time.
 */
export class ContextClock implements Pick<LeaderContext, 'now' | 'wallClock' | 'cause'> {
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

  get cause(): EventId {
    return this.kernel.cause;
  }
}
