/**
 * A backtracking matcher for the features that the Pike VM lacks: back references, lookahead, lookbehind and `!(...)`.
 * Backtracking can take exponential time, so it gives up at a work limit, as PCRE does.
 */
import { effort, type Found, holds, MAX_EFFORT, sameLetter, takes } from './pike-vm.ts';
import type { Program } from './program.ts';

/** An alternative to try later, or a slot value to restore first. */
type BacktrackEntry =
  { at: number; position: number } | { slot: number; was: number } | { at: number; ends: Generator<number> };

interface Budget {
  left: number;
}

/** Returns the preferred match at `start` or, with `search`, at the first later position that has one. */
export function runBacktracking(program: Program, text: string, start: number, search: boolean): Found {
  const budget: Budget = { left: MAX_EFFORT };
  for (let from = start; from <= text.length; from++) {
    const slots = new Array<number>(program.slots).fill(-1);
    const end = run(program, text, from, slots, budget);
    if (budget.left <= 0) {
      effort.spent += MAX_EFFORT;
      return 'too-costly';
    }
    if (end !== null) {
      slots[0] = from;
      slots[1] = end;
      return slots;
    }
    if (!search) break;
  }
  effort.spent += MAX_EFFORT - budget.left;
  return null;
}

/** Returns the end of a match from `from`. With `wanted`, only a match that ends there counts. */
function run(
  program: Program,
  text: string,
  from: number,
  slots: number[],
  budget: Budget,
  wanted?: number,
): number | null {
  const { instructions, ignoreCase } = program;
  const later: BacktrackEntry[] = [{ at: 0, position: from }];
  const save = (slot: number, value: number): void => {
    later.push({ slot, was: slots[slot] ?? -1 });
    slots[slot] = value;
  };
  while (later.length > 0) {
    const step = later.pop()!;
    if ('slot' in step) {
      slots[step.slot] = step.was;
      continue;
    }
    let at: number;
    let position: number;
    if ('ends' in step) {
      const end = step.ends.next();
      if (end.done) continue;
      later.push(step);
      at = step.at;
      position = end.value;
    } else ({ at, position } = step);
    for (let alive = true; alive;) {
      if (--budget.left <= 0) return null;
      const instruction = instructions[at]!;
      switch (instruction.type) {
        case 'match':
          if (wanted === undefined || position === wanted) return position;
          alive = false;
          break;
        case 'jump':
          at = instruction.to;
          break;
        case 'split':
          later.push({ at: instruction.second, position });
          at = instruction.first;
          break;
        case 'save':
          save(instruction.slot, position);
          at++;
          break;
        case 'progress':
          alive = slots[instruction.slot] !== position;
          at++;
          break;
        case 'assertion':
          alive = holds(instruction.kind, text, position);
          at++;
          break;
        case 'back-reference': {
          budget.left -= Math.max(0, slots[instruction.index * 2 + 1]! - slots[instruction.index * 2]!);
          const end = endOfRepetition(instruction.index, slots, text, position, ignoreCase);
          alive = end !== null;
          position = end ?? position;
          at++;
          break;
        }
        case 'look': {
          const found = instruction.behind
            ? looksBehind(instruction.program, text, position, slots, budget)
            : run(instruction.program, text, position, instruction.negative ? [...slots] : slots, budget) !== null;
          alive = found !== instruction.negative;
          at++;
          break;
        }
        case 'atomic': {
          const end = run(instruction.program, text, position, slots, budget);
          alive = end !== null;
          position = end ?? position;
          at++;
          break;
        }
        case 'except':
          later.push({ at: at + 1, ends: otherEnds(instruction.program, text, position, slots, budget) });
          alive = false;
          break;
        default: {
          const code = text.codePointAt(position);
          alive = code !== undefined && takes(instruction, code, ignoreCase);
          position += code !== undefined && code > 0xffff ? 2 : 1;
          at++;
        }
      }
    }
  }
  return null;
}

function looksBehind(program: Program, text: string, position: number, slots: number[], budget: Budget): boolean {
  for (let from = position; from >= 0; from--) {
    budget.left--;
    if (run(program, text, from, [...slots], budget, position) !== null) return true;
    if (budget.left <= 0) return false;
  }
  return false;
}

/** Yields every end position at which the program does not match, farthest first. */
function* otherEnds(
  program: Program,
  text: string,
  position: number,
  slots: number[],
  budget: Budget,
): Generator<number> {
  for (let end = text.length; end >= position; end--) {
    if (budget.left <= 0) return;
    if (run(program, text, position, [...slots], budget, end) === null) yield end;
  }
}

function endOfRepetition(
  index: number,
  slots: number[],
  text: string,
  position: number,
  ignoreCase: boolean,
): number | null {
  const [from, to] = [slots[index * 2]!, slots[index * 2 + 1]!];
  if (from < 0 || to < from) return null;
  for (let i = 0; i < to - from; i++) {
    const [wanted, is] = [text.charCodeAt(from + i), text.charCodeAt(position + i)];
    if (Number.isNaN(is) || (wanted !== is && !(ignoreCase && sameLetter(wanted, is)))) return null;
  }
  return position + to - from;
}
