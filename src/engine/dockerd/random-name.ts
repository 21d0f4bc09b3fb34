/** Generates names for unnamed services and containers, as Docker does: an adjective and a scientist. */
import type { Random } from '../kernel/random.ts';
import type { DockerdHost } from './host.ts';

const ADJECTIVES =
  'admiring amazing bold brave busy clever compassionate cool dazzling determined eager elegant epic fervent focused friendly gallant gifted gracious happy hopeful inspiring jolly keen kind laughing lucid mystifying nifty nostalgic optimistic peaceful pensive practical quirky relaxed serene sharp stoic sweet tender trusting vibrant vigilant wizardly zealous'.split(
    ' ',
  );
const PEOPLE =
  'banach bardeen bell bohr cerf curie darwin dijkstra einstein engelbart euclid fermat fermi feynman franklin galileo gauss goodall hamilton hawking heisenberg hopper hypatia kepler knuth lamport lovelace maxwell meitner mendel newton noether pascal pasteur ritchie shannon tesla thompson torvalds turing wozniak yonath'.split(
    ' ',
  );

/** Such as `brave_turing`. */
export function randomName(rng: Random): string {
  return `${ADJECTIVES[rng.int(ADJECTIVES.length)]}_${PEOPLE[rng.int(PEOPLE.length)]}`;
}

/**
 * Returns the drawn name if it is free. Otherwise it draws again, and adds a digit. `moby: daemon/names.go`
 * Simplified: Docker takes the id after six attempts, where this adds more digits.
 */
export function freeName(host: DockerdHost, drawn: string, isTaken: (name: string) => boolean): string {
  if (host.runtime.earlier.includes('uncheckedHashesAndNames')) return drawn;
  let name = drawn;
  for (let retry = 1; isTaken(name); retry++) {
    const rng = host.random('names.retry');
    name = `${randomName(rng)}${rng.int(10 ** Math.ceil(retry / 5))}`;
  }
  return name;
}
