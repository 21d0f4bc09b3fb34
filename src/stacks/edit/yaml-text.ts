/** Splices entries of a YAML text in the text's own style. Each splice returns the whole new text. */
import {
  type Alias,
  isCollection,
  isMap,
  isScalar,
  type ParsedNode,
  stringify,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { isMapping, type Value } from '../../cli/compose/value.ts';
import { privateLines } from './private-lines.ts';

export type Collection = YAMLMap.Parsed | YAMLSeq.Parsed;

export class YamlText {
  readonly #text: string;
  readonly #indent: number;
  readonly #indentsLists: boolean;
  readonly #isJson: boolean;

  constructor(text: string) {
    const code = text.replace(/(^|\s)#.*/g, '');
    this.#text = text;
    this.#indent = /^( +)[^\s-]/m.exec(code)?.[1]?.length ?? 2;
    this.#indentsLists = !/^( *)\S.*:\s*\n\1- /m.test(code);
    this.#isJson = /^\s*\{\s*"/.test(code);
  }

  /** Returns the last position for new keys whose diff needs no private line, or else the mapping's end. */
  placeForKeys(map: YAMLMap.Parsed): number {
    const { items, flow } = map;
    if (flow) return items.length;
    const hidden = privateLines(this.#text);
    const lineAt = (offset: number): number => this.#text.slice(0, offset).split('\n').length - 1;
    const merge = items.findLastIndex(({ key }) => String(key) === '<<');
    for (let at = items.length; at > merge; at--) {
      const next = at === 0 ? lineAt(this.#span(map, 0)[0]) : lineAt(this.#span(map, at - 1)[1]) + 1;
      // A last line without a line break would get one, and so be quoted.
      if (!(hidden[next] ?? hidden.at(-1))) return at;
    }
    return items.length;
  }

  /** Inserts the entries of a mapping or list before the entry `at`. */
  insert(parent: Collection, at: number, entries: Value): string {
    const neighbour = Math.max(at - 1, 0);
    const printed = this.#print(entries, parent, parent.items[neighbour]);
    const added = parent.flow ? printed.slice(1, -1).trim() : printed;
    if (parent.items.length === 0) return this.#splice(parent.range[0] + 1, parent.range[0] + 1, added);
    const [start, end] = this.#span(parent, neighbour);
    const margin = this.#margin(start);
    const lines = added.replaceAll('\n', margin);
    const isInline = parent.flow && this.#before(start).trim() !== '';
    if (at === 0) return this.#splice(start, start, lines + (parent.flow ? ',' : '') + (isInline ? ' ' : margin));
    const rest = this.#after(end);
    if (!parent.flow) return this.#splice(end, end + rest.length, rest + margin + lines);
    // Docker would take `key:,` for a key that ends in a colon.
    const comma = this.#text[end - 1] === ':' ? ' ,' : ',';
    if (isInline || !/^\s*,?\s*(#|$)/.test(rest)) return this.#splice(end, end, `${comma} ${added}`);
    const line = rest + margin + added;
    return this.#splice(end, end + rest.length, /^\s*,/.test(rest) ? `${line},` : comma + line);
  }

  remove(parent: Collection, at: number): string {
    if (!parent.flow && parent.items.length === 1) return this.#splice(...this.#span(parent, at), '{}');
    const [start, end] = this.#span(parent, at);
    const [before, rest] = [this.#before(start), this.#after(end)];
    const comma = /^\s*, */.exec(rest)?.[0] ?? '';
    const isAlone = before.trim() === '' && /^\s*,?\s*(#|$)/.test(rest);
    const above = this.#text.slice(0, start - before.length).replace(/\r?\n$/, '');
    const below = this.#text.slice(end + rest.length);
    const text = isAlone
      ? above + (start === 0 ? below.replace(/^\r?\n/, '') : below)
      : this.#splice(start, end + comma.length, '');
    if (!parent.flow || comma || at === 0) return text;
    const previous = this.#span(parent, at - 1)[1];
    return text.slice(0, previous) + text.slice(previous).replace(/^\s*,( (?! *#))?/, '');
  }

  replace(parent: Collection, at: number, node: ParsedNode, value: Value): string {
    const isBlock = isMapping(value) ? value.size > 0 : Array.isArray(value) && value.length > 0;
    return this.#overwrite(parent, at, node, this.#print(value, parent, node), isBlock);
  }

  /** Turns an alias into a mapping that can take overrides. */
  inherit(parent: Collection, at: number, alias: Alias.Parsed): string {
    const merge = `<<: *${alias.source}`;
    return this.#overwrite(parent, at, alias, parent.flow ? `{ ${merge} }` : merge, true);
  }

  #overwrite(parent: Collection, at: number, node: ParsedNode, printed: string, isBlock: boolean): string {
    const [start, end] = this.#span(parent, at);
    const lead = this.#text.slice(start, Math.min(node.range[0], end));
    const gap = /(\s+#.*)*\s*$/.exec(lead)!;
    const from = start + gap.index;
    if (parent.flow) return this.#splice(start + lead.length, end, (lead.endsWith(':') ? ' ' : '') + printed);
    const rest = this.#after(end);
    const comment = gap[0].trimEnd() + rest;
    const step = !isMap(parent) ? 2 : printed.startsWith('- ') && !this.#indentsLists ? 0 : this.#indent;
    const margin = this.#margin(start) + ' '.repeat(step);
    const lines = printed.replaceAll('\n', margin);
    const space = /^ +$/.test(gap[0]) ? gap[0] : ' ';
    const value = isBlock && isMap(parent) ? comment + margin + lines : (lines && space + lines) + comment;
    return this.#splice(from, end + rest.length, value);
  }

  #print(value: Value, parent: Collection, model: unknown): string {
    const quotes = isScalar(model) && model.type?.startsWith('QUOTE') ? model.type : 'PLAIN';
    // A scalar needs more quotes inside brackets than on its own.
    const printed = stringify(parent.flow ? [value] : value, {
      compat: 'yaml-1.1',
      collectionStyle: parent.flow ? 'flow' : 'any',
      defaultKeyType: this.#isJson ? 'QUOTE_DOUBLE' : 'PLAIN',
      defaultStringType: this.#isJson ? 'QUOTE_DOUBLE' : quotes,
      nullStr: parent.flow ? 'null' : '',
      indent: this.#indent,
      blockQuote: false,
      doubleQuotedAsJSON: true,
      lineWidth: 0,
    }).trim();
    if (parent.flow) return printed.slice(1, -1).trim();
    return this.#indentsLists ? printed : this.#outdentLists(printed);
  }

  /** The package's `indentSeq` puts dashes under their key only at an indentation of two. */
  #outdentLists(printed: string): string {
    return printed.replace(/(?<=:)\n( +)-(?!\S).*(\n\1.*)*/g, (list) =>
      this.#outdentLists(list.replaceAll(`\n${' '.repeat(this.#indent)}`, '\n')),
    );
  }

  /** An entry reaches from its key or dash to the last character of its value, without the comments that follow. */
  #span(parent: Collection, at: number): [start: number, end: number] {
    const [first, last] = isMap(parent) ? [parent.items[at]!.key, parent.items[at]!.value] : [parent.items[at]!, null];
    const node = last ?? first;
    const dash = parent.srcToken?.items[at]?.start.find(({ type }) => type === 'seq-item-ind');
    const start = dash?.offset ?? first.range[0];
    if (isCollection(node) && !node.flow) return [start, this.#span(node, node.items.length - 1)[1]];
    const source = this.#text.slice(start, node.range[1]);
    // Trailing white space belongs to the value of a block scalar.
    const isBlockScalar = node.srcToken?.type === 'block-scalar';
    return [start, start + (isBlockScalar ? source.replace(/\r?\n$/, '') : source.trimEnd()).length];
  }

  #before(offset: number): string {
    return this.#text.slice(this.#text.lastIndexOf('\n', offset) + 1, offset);
  }

  #after(offset: number): string {
    return /^[^\r\n]*/.exec(this.#text.slice(offset))![0];
  }

  #margin(offset: number): string {
    return `\n${this.#before(offset).replace(/\S/g, ' ')}`;
  }

  #splice(start: number, end: number, added: string): string {
    const lineBreak = /\r?\n/.exec(this.#text)?.[0] ?? '\n';
    return this.#text.slice(0, start) + added.replace(/\r?\n/g, lineBreak) + this.#text.slice(end);
  }
}
