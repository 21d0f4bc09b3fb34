/** E6: what is said of a moment does not depend on how often the earlier moments were diagnosed, as after a jump or a rewind. */
import { Violation } from '../violation.ts';
import type { Narration } from './observation.ts';

/** `followed` comes from a diagnosis that has been asked all along, and `rebuilt` from one that is asked for the first time. */
export function checkPace(followed: Narration, rebuilt: Narration): void {
  const parts = ({ story, findings, surprises }: Narration): string[] =>
    [story, ...findings, ...surprises].map((part) => JSON.stringify(part));
  const [own, other] = [parts(followed), parts(rebuilt)];
  for (let at = 0; at < Math.max(own.length, other.length); at++)
    if (own[at] !== other[at])
      throw new Violation('E6 narration is independent of pace', `followed: ${own[at]}, rebuilt: ${other[at]}`);
}
