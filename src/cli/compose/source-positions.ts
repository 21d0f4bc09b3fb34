/**
 * Finds the line of a YAML text that an error refers to, from the line number, path or quoted words in its message.
 * Docker's loader does not track lines, so they are recovered afterwards.
 */
import { isMap, isScalar, isSeq, LineCounter, type Node, type ParsedNode } from 'yaml';
import { firstDocument } from './read-yaml.ts';

interface NodePosition {
  /** The node itself; null where a key has no value. */
  node: ParsedNode | null;
  /** The offset of its key, or of the node itself in a list. */
  offset: number;
}

export class SourcePositions {
  readonly #text: string;
  readonly #lines = new LineCounter();
  readonly #root: ParsedNode | null;

  /** The line of the first syntax error. Docker may name the line on which its block began. */
  readonly brokenLine: number | undefined;

  constructor(text: string) {
    this.#text = text;
    const document = firstDocument(text, this.#lines);
    this.#root = document?.contents ?? null;
    this.brokenLine = document?.errors[0] && this.#line(document.errors[0].pos[0]);
  }

  /** Clamps a line number to the text, because messages may name the line after the last. */
  inText(line: number): number {
    const count = this.#text.split('\n').length;
    return Math.min(Math.max(1, line), count);
  }

  /** Returns the line of a key, or of its nearest existing ancestor. */
  ofPath(path: readonly string[]): number {
    let position: NodePosition = { node: this.#root, offset: 0 };
    for (const part of path) {
      const next = child(position.node, part);
      if (!next) break;
      position = next;
    }
    return this.#line(position.offset);
  }

  has(path: readonly string[]): boolean {
    let node = this.#root;
    return path.every((part) => {
      const next = child(node, part);
      node = next?.node ?? null;
      return Boolean(next);
    });
  }

  /** Lines on which services have this key. */
  ofServiceKey(key: string): number[] {
    const services = child(this.#root, 'services')?.node;
    if (!services || !isMap(services)) return [];
    return services.items.flatMap((pair) => {
      const found = child(pair.value as ParsedNode | null, key);
      return found ? [this.#line(found.offset)] : [];
    });
  }

  /** Returns the line that a loader error refers to. */
  ofMessage(message: string): number {
    const extra = /^(\S+) Additional property (.+) is not allowed$/.exec(message);
    if (extra) return this.find(extra[1]!, extra[2]).line;
    const among = /(?:^|for |interpolating )((?:services|networks|volumes|secrets|configs)\.[^\s:]+)/.exec(message);
    if (among) return this.find(among[1]!).line;
    const named = /^(service|network|volume|secret|config) ([^\s:]+):/.exec(message);
    if (named) return this.ofWords(message, [`${named[1]}s`, named[2]!]);
    if (/^unsupported Compose file version/.test(message)) return this.ofPath(['version']);
    return this.ofWords(message, []);
  }

  /** Returns the first line under `path` that contains a word quoted in the message, or else the line of `path`. */
  ofWords(message: string, path: readonly string[]): number {
    const from = this.ofPath(path);
    const lines = this.#text.split('\n');
    const words = [...message.matchAll(/"([^"]+)"|(?:spec|format|proto|file|variable|mode|policy):? (\S+)/g)]
      .map((match) => match[1] ?? match[2] ?? '')
      .filter((word) => word.length > 0);
    const opened = /\bopen (\S+): /.exec(message)?.[1];
    if (opened) words.unshift(opened.slice(opened.lastIndexOf('/') + 1));
    for (const word of words) {
      const at = lines.findIndex((line, index) => index >= from - 1 && line.includes(word));
      if (at >= 0) return at + 1;
    }
    return from;
  }

  /** Returns the value that an error's dotted path names, or its key `last`, with the line and the keys on the way. */
  find(dotted: string, last?: string): { node: ParsedNode | null; line: number; path: string[] } {
    const path: string[] = [];
    const parts = dotted === '(root)' ? [] : dotted.split('.');
    let position: NodePosition = { node: this.#root, offset: 0 };
    while (parts.length > 0) {
      // Names may have dots in them: the longest that fits is taken at each step.
      let taken = parts.length;
      let next: NodePosition | null = null;
      for (; taken > 0 && !next; taken--) next = child(position.node, parts.slice(0, taken).join('.'));
      if (!next) break;
      position = next;
      path.push(parts.splice(0, taken + 1).join('.'));
    }
    const extra = last === undefined ? null : child(position.node, last);
    const { node, offset } = extra ?? position;
    return { node, line: this.#line(offset), path };
  }

  #line(offset: number): number {
    return this.#lines.linePos(offset).line || 1;
  }
}

function child(node: ParsedNode | null, name: string): NodePosition | null {
  if (node && isSeq(node) && /^\d+$/.test(name)) {
    const item = node.items[Number(name)] as ParsedNode | undefined;
    return item ? { node: item, offset: start(item) } : null;
  }
  if (!node || !isMap(node)) return null;
  const pair = node.items.find(
    ({ key }) => isScalar(key as Node) && String((key as { value: unknown }).value) === name,
  );
  return pair ? { node: pair.value as ParsedNode | null, offset: start(pair.key as ParsedNode) } : null;
}

function start(node: ParsedNode): number {
  return node.range[0];
}
