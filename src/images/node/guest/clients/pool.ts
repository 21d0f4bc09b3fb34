/** Lends a limited number of connections. The one that was returned last is lent first. */
import type { Callback } from './common.ts';

export interface Source<Member> {
  readonly limit: number;
  open(done: Callback<Member>): void;
  close(member: Member): void;
}

export class Lender<Member> {
  readonly idle: Member[] = [];
  readonly waiting: Callback<Member>[] = [];
  /** Also counts those that are still connecting. */
  size = 0;
  readonly #members = new Set<Member>();
  readonly #source: Source<Member>;
  #ended: (() => void) | undefined;

  constructor(source: Source<Member>) {
    this.#source = source;
  }

  borrow(done: Callback<Member>): void {
    this.waiting.push(done);
    process.nextTick(() => this.#serve());
  }

  giveBack(member: Member): void {
    if (!this.#members.has(member) || this.idle.includes(member)) return;
    this.idle.push(member);
    this.#serve();
  }

  discard(member: Member): void {
    if (!this.#members.delete(member)) return;
    if (this.idle.includes(member)) this.idle.splice(this.idle.indexOf(member), 1);
    this.size--;
    this.#source.close(member);
    this.#serve();
  }

  /** Closes each connection when it is returned, or with `isForced` at once. */
  end(done: () => void, isForced: boolean): void {
    this.#ended = done;
    if (isForced) for (const member of this.#members) this.discard(member);
    this.#serve();
  }

  #serve(): void {
    while (this.waiting.length > 0 && (this.idle.length > 0 || this.size < this.#source.limit)) {
      const done = this.waiting.shift()!;
      if (this.idle.length > 0) done(null, this.idle.pop());
      else this.#open(done);
    }
    if (!this.#ended) return;
    if (this.idle[0]) return this.discard(this.idle[0]);
    if (this.size > 0) return;
    process.nextTick(this.#ended);
    this.#ended = undefined;
  }

  #open(done: Callback<Member>): void {
    this.size++;
    this.#source.open((error, member) => {
      if (error) this.size--;
      else this.#members.add(member!);
      done(error, member);
      if (error) this.#serve();
    });
  }
}
