/**
 * Recognises a loop that changes nothing, such as `while (true) {}`, long before its instructions are used up: the memory is
 * the same much later, and the host has not been asked anything. A built-in function may keep its progress outside the
 * memory, but hardly for that long.
 */

/** In instructions: when the memory is first copied, and how long it must stay the same. */
const FIRST_COPY = 4_000_000;
const SPAN = 20_000_000;
/** A loop has several places at which it is looked at, so one look may miss the place of the copy. */
const LOOKS = 12;

/** Watches one event. */
export class Standstill {
  private copy: { words: Int32Array; hostCalls: number; looks: number } | null = null;
  private dueAt = FIRST_COPY;

  /** `live` returns the memory above the stack pointer. */
  isReached(instructions: number, hostCalls: number, live: () => Int32Array): boolean {
    if (instructions < this.dueAt) return false;
    const { copy } = this;
    if (!copy) {
      this.copy = { words: live().slice(), hostCalls, looks: 0 };
      this.dueAt = instructions + SPAN;
      return false;
    }
    if (++copy.looks === LOOKS) this.copy = null;
    const words = live();
    return (
      hostCalls === copy.hostCalls &&
      words.length === copy.words.length &&
      words.every((word, index) => word === copy.words[index])
    );
  }
}
