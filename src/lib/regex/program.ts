/**
 * Compiles a regular expression to a program for two matchers: `pike-vm.ts`, whose time is at most text length times
 * program length, and `backtracking.ts`, for features such as back references.
 * Source of the idea: R. Cox, "Regular Expression Matching: the Virtual Machine Approach".
 */
import type { RegexNode } from './syntax-tree.ts';

export type Instruction =
  | Extract<RegexNode, { type: 'char' | 'set' | 'any' | 'assertion' | 'back-reference' }>
  /** Two ways; `first` is preferred. */
  | { type: 'split'; first: number; second: number }
  | { type: 'jump'; to: number }
  | { type: 'save'; slot: number }
  /** Leaves a loop whose last round matched nothing. */
  | { type: 'progress'; slot: number }
  | { type: 'look'; program: Program; behind: boolean; negative: boolean }
  | { type: 'atomic'; program: Program }
  | { type: 'except'; program: Program }
  | { type: 'match' };

export interface Program {
  instructions: Instruction[];
  /** The number of slots: two per group (the whole match first), then one per loop that can match the empty string. */
  slots: number;
  ignoreCase: boolean;
  /** The slot for the position that `\K` marks, or null. */
  restart: number | null;
  /** True if the program uses features that only backtracking supports. */
  needsBacktracking: boolean;
}

/** Longer programs are refused. */
const MAX_INSTRUCTIONS = 20_000;

/** The program of a tree; null if it would be too long. */
export function compile(node: RegexNode, groups: number, ignoreCase: boolean): Program | null {
  const program: Program = {
    instructions: [],
    slots: (groups + 1) * 2,
    ignoreCase,
    restart: null,
    needsBacktracking: false,
  };
  const compiler = new Compiler(program);
  compiler.emit(node);
  compiler.add({ type: 'match' });
  return compiler.isTooLong ? null : program;
}

class Compiler {
  readonly program: Program;
  isTooLong = false;

  constructor(program: Program) {
    this.program = program;
  }

  add(instruction: Instruction): number {
    const { instructions } = this.program;
    if (instructions.length >= MAX_INSTRUCTIONS) this.isTooLong = true;
    else instructions.push(instruction);
    return instructions.length - 1;
  }

  get #next(): number {
    return this.program.instructions.length;
  }

  emit(node: RegexNode): void {
    if (this.isTooLong) return;
    switch (node.type) {
      case 'char':
      case 'set':
      case 'any':
      case 'assertion':
        this.add(node);
        return;
      case 'sequence':
        for (const part of node.nodes) this.emit(part);
        return;
      case 'alternatives':
        return this.#emitAlternatives(node.nodes);
      case 'repeat':
        return this.#emitRepeat(node);
      case 'group':
        this.add({ type: 'save', slot: node.index * 2 });
        this.emit(node.node);
        this.add({ type: 'save', slot: node.index * 2 + 1 });
        return;
      case 'back-reference':
        this.program.needsBacktracking = true;
        this.add(node);
        return;
      case 'restart':
        this.program.restart ??= this.program.slots++;
        this.add({ type: 'save', slot: this.program.restart });
        return;
      case 'look':
        this.add({ type: 'look', program: this.#inner(node.node), behind: node.behind, negative: node.negative });
        return;
      case 'atomic':
      case 'except':
        this.add({ type: node.type, program: this.#inner(node.node) });
        return;
    }
  }

  /** Compiles a subprogram that shares this program's slots. */
  #inner(node: RegexNode): Program {
    this.program.needsBacktracking = true;
    const inner: Program = { ...this.program, instructions: [] };
    const compiler = new Compiler(inner);
    compiler.emit(node);
    compiler.add({ type: 'match' });
    this.isTooLong ||= compiler.isTooLong;
    this.program.slots = inner.slots;
    return inner;
  }

  #emitAlternatives(nodes: readonly RegexNode[]): void {
    const ends: number[] = [];
    for (const node of nodes.slice(0, -1)) {
      const split = this.add({ type: 'split', first: this.#next + 1, second: 0 });
      this.emit(node);
      ends.push(this.add({ type: 'jump', to: 0 }));
      this.#aim(split, this.#next);
    }
    this.emit(nodes.at(-1)!);
    for (const end of ends) this.#aim(end, this.#next);
  }

  #emitRepeat({ node, min, max, lazy }: Extract<RegexNode, { type: 'repeat' }>): void {
    for (let i = 0; i < min && !this.isTooLong; i++) this.emit(node);
    if (max === Number.POSITIVE_INFINITY) return this.#emitStar(node, lazy);
    const splits: number[] = [];
    for (let i = min; i < max && !this.isTooLong; i++) {
      splits.push(this.add({ type: 'split', first: 0, second: 0 }));
      this.emit(node);
    }
    for (const split of splits) this.#branch(split, split + 1, this.#next, lazy);
  }

  #emitStar(node: RegexNode, lazy: boolean): void {
    const split = this.add({ type: 'split', first: 0, second: 0 });
    const slot = canBeEmpty(node) ? this.program.slots++ : null;
    if (slot !== null) this.add({ type: 'save', slot });
    this.emit(node);
    if (slot !== null) this.add({ type: 'progress', slot });
    this.add({ type: 'jump', to: split });
    this.#branch(split, split + 1, this.#next, lazy);
  }

  #branch(at: number, into: number, past: number, lazy: boolean): void {
    const instruction = this.program.instructions[at];
    if (instruction?.type !== 'split') return;
    instruction.first = lazy ? past : into;
    instruction.second = lazy ? into : past;
  }

  /** Patches the target of a jump, or of a split's second branch. */
  #aim(at: number, to: number): void {
    const instruction = this.program.instructions[at];
    if (instruction?.type === 'split') instruction.second = to;
    else if (instruction?.type === 'jump') instruction.to = to;
  }
}

/** Returns true if the node can match the empty string. */
function canBeEmpty(node: RegexNode): boolean {
  switch (node.type) {
    case 'char':
    case 'set':
    case 'any':
      return false;
    case 'sequence':
      return node.nodes.every(canBeEmpty);
    case 'alternatives':
      return node.nodes.some(canBeEmpty);
    case 'repeat':
      return node.min === 0 || canBeEmpty(node.node);
    case 'group':
    case 'atomic':
      return canBeEmpty(node.node);
    default:
      return true;
  }
}
