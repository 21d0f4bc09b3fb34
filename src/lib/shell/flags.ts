/** The options of `set`, `sh` and `declare`, which getopt cannot read: `-e` turns one on, and `+e` turns it off. */

export interface Flag {
  sign: string;
  /** A letter, or `-login` for `--login`. */
  flag: string;
}

/**
 * Removes the leading options from `args`, and a `-` or `--` that ends them. It reads lazily, so that the caller can
 * take the name after `-o` from `args`.
 */
export function* takeFlags(args: string[]): Generator<Flag> {
  while (/^[-+]/.test(args[0] ?? '')) {
    const word = args.shift()!;
    if (word === '-' || word === '--') return;
    const flags = word.startsWith('--') ? [word.slice(1)] : word.slice(1);
    for (const flag of flags) yield { sign: word[0]!, flag };
  }
}
