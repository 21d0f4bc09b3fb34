/**
 * Splittable seeded randomness with a plain, serialisable state.
 * Generator: xoshiro128** (Blackman and Vigna); seeding: splitmix32 over the seed and the stream's name.
 * Streams are split by purpose (elections, latency, placement ...), so that an extra draw from one does not shift the
 * others.
 */

/** Four 32-bit words, never all zero, and the number of draws so far. */
export type RandomState = [number, number, number, number, number];

/** One random stream. It updates `state` in place, so a copy of the state is a copy of the stream. */
export class Random {
  readonly state: RandomState;

  constructor(state: RandomState) {
    this.state = state;
  }

  /** 32 random bits, as an unsigned integer. */
  next(): number {
    const s = this.state;
    const result = Math.imul(rotateLeft(Math.imul(s[1], 5), 7), 9) >>> 0;
    const t = s[1] << 9;
    s[2] ^= s[0];
    s[3] ^= s[1];
    s[1] ^= s[2];
    s[0] ^= s[3];
    s[2] ^= t;
    s[3] = rotateLeft(s[3], 11);
    s[4]++;
    return result;
  }

  /** Discards draws up to this position. */
  skipTo(position: number): void {
    while (drawn(this.state) < position) this.next();
  }

  /** A number in [0, 1). */
  float(): number {
    return this.next() / 0x1_0000_0000;
  }

  /** A whole number in [0, n). `n` must be at least 1. */
  int(n: number): number {
    return Math.floor(this.float() * n);
  }

  /** A whole number in [low, high], both included. */
  between(low: number, high: number): number {
    return low + this.int(high - low + 1);
  }

  /** True with this probability. */
  chance(probability: number): boolean {
    return probability > 0 && this.float() < probability;
  }

  /** Puts the items in random order (Fisher-Yates), and returns the same list. */
  shuffle<Item>(items: Item[]): Item[] {
    for (let i = items.length - 1; i > 0; i--) {
      const j = this.int(i + 1);
      [items[i], items[j]] = [items[j]!, items[i]!];
    }
    return items;
  }
}

/** Returns the initial state of the stream called `name` for this seed. */
export function seedStream(seed: number, name: string): RandomState {
  let h = (seed ^ 0x9e3779b9) >>> 0;
  for (let i = 0; i < name.length; i++) h = Math.imul(h ^ name.charCodeAt(i), 0x01000193) >>> 0;
  const word = (): number => {
    h = (h + 0x9e3779b9) >>> 0;
    let z = h;
    z = Math.imul(z ^ (z >>> 16), 0x21f0aaad);
    z = Math.imul(z ^ (z >>> 15), 0x735a2d97);
    return z ^ (z >>> 15);
  };
  return [word(), word(), word(), word() | 1, 0];
}

/** The position of a stream: how many draws it has given. */
export function drawn(state: RandomState): number {
  return state[4];
}

/** Returns a stream as it is after this many draws. */
export function streamAt(seed: number, name: string, position: number): Random {
  const stream = new Random(seedStream(seed, name));
  stream.skipTo(position);
  return stream;
}

function rotateLeft(x: number, k: number): number {
  return (x << k) | (x >>> (32 - k));
}
