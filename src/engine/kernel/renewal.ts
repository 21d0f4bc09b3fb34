/**
 * Says when to replace a map or set whose entries come and go with a copy. V8 rebuilds such a table again and again in
 * the generation that it is in. In the old generation the discarded tables pile up until a full collection, by tens of
 * megabytes per virtual hour. A copy starts in the young generation, where they are freed at once.
 */
const MIN_CHANGES = 1024;

export class Renewal {
  /** The first copy comes at once. V8 would otherwise compile the field as a constant, and later discard that code. */
  private changesLeft = 0;

  /** Counts one change of the table. The interval grows with its size, so copying costs constant time per change. */
  isDue({ size }: { readonly size: number }): boolean {
    if (--this.changesLeft > 0) return false;
    this.changesLeft = MIN_CHANGES + 4 * size;
    return true;
  }
}
