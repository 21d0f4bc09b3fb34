/**
 * A Pike VM, which runs all threads of a program in lockstep, so that matching takes at most text length times program
 * length. It finds the longest match (POSIX), the preferred one (Perl) or the shortest.
 */
import type { Instruction, Program } from './program.ts';
import { type AssertionKind, isInSet, isWordCode } from './syntax-tree.ts';

/** The instructions executed so far. Callers that match in a loop use it to decide when to yield. */
export const effort = { spent: 0 };

/** The work limit for one search. */
export const MAX_EFFORT = 5_000_000;

/** Group offsets by slot (-1 if a group did not participate), null for no match, or `too-costly` at the work limit. */
export type Found = number[] | null | 'too-costly';

export type Preference = 'longest' | 'preferred' | 'shortest';

interface Thread {
  at: number;
  slots: number[];
}

/** Matches at `start` or, with `search`, at the first later position that has a match. */
export function runPikeVm(
  program: Program,
  text: string,
  start: number,
  preference: Preference,
  search: boolean,
): Found {
  const { instructions } = program;
  const visited = new Int32Array(instructions.length).fill(-1);
  let ways: Thread[] = [];
  let next: Thread[] = [];
  let best: number[] | null = null;
  let work = 0;
  const stack: Thread[] = [];

  const enter = (into: Thread[], at: number, slots: number[], position: number): void => {
    stack.push({ at, slots });
    while (stack.length > 0) {
      const way = stack.pop()!;
      if (visited[way.at] === position) continue;
      visited[way.at] = position;
      work++;
      const instruction = instructions[way.at]!;
      switch (instruction.type) {
        case 'jump':
          stack.push({ at: instruction.to, slots: way.slots });
          break;
        case 'split':
          stack.push({ at: instruction.second, slots: way.slots }, { at: instruction.first, slots: way.slots });
          break;
        case 'save': {
          const saved = way.slots.slice();
          saved[instruction.slot] = position;
          stack.push({ at: way.at + 1, slots: saved });
          break;
        }
        // An iteration that consumed nothing reaches a state that another thread has already visited.
        case 'progress':
          stack.push({ at: way.at + 1, slots: way.slots });
          break;
        case 'assertion':
          if (holds(instruction.kind, text, position)) stack.push({ at: way.at + 1, slots: way.slots });
          break;
        default:
          into.push(way);
      }
    }
  };

  const blank = new Array<number>(program.slots).fill(-1);
  for (let position = start; ;) {
    if (best === null && (search || position === start)) {
      const slots = blank.slice();
      slots[0] = position;
      enter(ways, 0, slots, position);
    }
    if (ways.length === 0 && (best !== null || !search)) break;
    const code = text.codePointAt(position);
    const after = position + (code !== undefined && code > 0xffff ? 2 : 1);
    next = [];
    for (const way of ways) {
      work++;
      const instruction = instructions[way.at]!;
      if (instruction.type === 'match') {
        // Threads that started earlier, or that Perl prefers, have priority, so a surviving one may still replace this
        // match.
        if (best === null || way.slots[0]! < best[0]! || preference === 'preferred' || position > best[1]!) {
          best = way.slots.slice();
          best[1] = position;
        }
        if (preference === 'preferred') break;
        if (preference === 'shortest') return best;
      } else if (
        code !== undefined &&
        takes(instruction, code, program.ignoreCase) &&
        (best === null || way.slots[0]! <= best[0]!)
      ) {
        enter(next, way.at + 1, way.slots, after);
      }
    }
    if (work > MAX_EFFORT) {
      effort.spent += work;
      return 'too-costly';
    }
    if (code === undefined) break;
    ways = next;
    position = after;
  }
  effort.spent += work;
  return best;
}

/** Returns true if the instruction accepts this character. */
export function takes(instruction: Instruction, code: number, ignoreCase: boolean): boolean {
  switch (instruction.type) {
    case 'char':
      return instruction.code === code || (ignoreCase && sameLetter(instruction.code, code));
    case 'set':
      return isInSet(instruction.set, code, ignoreCase);
    case 'any':
      return instruction.newline || code !== 10;
    default:
      return false;
  }
}

export function sameLetter(a: number, b: number): boolean {
  const [first, second] = [String.fromCodePoint(a), String.fromCodePoint(b)];
  return first.toLowerCase() === second.toLowerCase() || first.toUpperCase() === second.toUpperCase();
}

/** Returns true if the assertion holds at this position. */
export function holds(kind: AssertionKind, text: string, at: number): boolean {
  const before = at > 0 ? text.charCodeAt(at - 1) : undefined;
  const after = at < text.length ? text.charCodeAt(at) : undefined;
  switch (kind) {
    case 'text-start':
      return at === 0;
    case 'text-end':
      return at === text.length;
    case 'last-line-end':
      return at === text.length || (at === text.length - 1 && after === 10);
    case 'line-start':
      return at === 0 || before === 10;
    case 'line-end':
      return at === text.length || after === 10;
    case 'word-boundary':
      return isWordCode(before) !== isWordCode(after);
    case 'no-word-boundary':
      return isWordCode(before) === isWordCode(after);
    case 'word-start':
      return !isWordCode(before) && isWordCode(after);
    case 'word-end':
      return isWordCode(before) && !isWordCode(after);
    case 'no-word-before':
      return !isWordCode(before);
    case 'no-word-after':
      return !isWordCode(after);
  }
}
