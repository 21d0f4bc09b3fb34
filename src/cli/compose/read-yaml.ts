/**
 * Reads YAML as Go's decoder does, including anchors, merge keys, scalar types and duplicate keys. The `yaml` package
 * parses the nodes, and this file gives them yaml.v3's meaning.
 * Source: `gopkg.in/yaml.v3: decode.go`.
 */
import {
  type Alias,
  Composer,
  CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type ParsedNode,
  Parser,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { decodeBase64Text } from '../../lib/base64.ts';
import { quote } from '../../lib/go-template/go-strconv.ts';
import { ParseError, type ParseResult, parsed, tryParse, unparsable } from '../../lib/go-template/parse-result.ts';
import { deepestNesting } from './nesting.ts';
import { resolveScalar } from './resolve-scalar.ts';
import { firstScannerError } from './scanner-errors.ts';
import { goSyntax, isMapping, type Mapping, type Value } from './value.ts';
import { scanner, yamlErrorText } from './yaml-error-text.ts';

/** Returns the first document, or null if there is none. An error message includes the `yaml: ` prefix. */
export function readYaml(source: string): ParseResult<Value> {
  const value = readIndented(source);
  if (value.ok || !value.message.endsWith('unexpected end of stream')) return value;
  const indented = withIndentedQuotes(source);
  const again = indented === source ? value : readIndented(indented);
  return again.ok ? again : value;
}

/** Limits of `withIndentedQuotes`, where each value costs a pass and adds text. Simplified: Docker has none. */
const maxLooseQuotes = 20;
const maxIndentation = 40;

/**
 * Indents the continuation lines of quoted values, which does not change their meaning. Go accepts them at any
 * indentation, but the `yaml` package does not.
 */
export function withIndentedQuotes(source: string): string {
  let text = source;
  for (let pass = 0; pass < maxLooseQuotes; pass++) {
    const quoted = firstLooseQuote(text);
    if (!quoted) break;
    const { index, 0: value } = quoted;
    const column = index - text.lastIndexOf('\n', index);
    const indented = value.replace(/\n(?!---|\.\.\.)[ \t]*/g, `\n${' '.repeat(Math.min(column, maxIndentation))}`);
    text = text.slice(0, index) + indented + text.slice(index + value.length);
  }
  return text;
}

/** Returns the first quoted value that the lexer ends before its closing quote, if it has one. */
function firstLooseQuote(text: string): RegExpExecArray | null {
  const quoted = /'(?:[^']|'')*'(?!')|"(?:[^"\\]|\\[\s\S])*"/y;
  let at = 0;
  let isPlain = false;
  for (const token of new Lexer().lex(text)) {
    if (!isPlain && /^['"]/.test(token)) {
      quoted.lastIndex = at;
      const whole = quoted.exec(text);
      if (whole?.[0] !== token) return whole;
    }
    isPlain = token === CST.SCALAR;
    // The lexer's marks are not in the text.
    if (!isPlain && token !== CST.DOCUMENT && token !== CST.FLOW_END) at += token.length;
  }
  return null;
}

function readIndented(source: string): ParseResult<Value> {
  // A carriage return alone is a line break too.
  const text = source.replace(/\r(?!\n)/g, '\n');
  const lines = new LineCounter();
  if (controlCharacter.test(text)) return unparsable('yaml: control characters are not allowed');
  if (deepestNesting(text) > maxDepth) return unparsable(`yaml: ${tooDeep}`);
  const document = firstDocument(text, lines);
  if (!document) return parsed(null);
  const end = endOfWhole(document.contents as ParsedNode | null);
  const errors = [
    ...document.errors.filter(({ pos }) => pos[0] < end),
    ...document.warnings.filter(({ code }) => code === 'BAD_DIRECTIVE'),
  ];
  const scannerError = firstScannerError(text);
  const lineAt = (offset: number): number => lines.linePos(offset).line;
  // An error that Go's scanner would raise in this document wins, unless the `yaml` package has one on an earlier line.
  if (scannerError && scannerError.offset < Math.min(end, document.range[2]))
    if (errors.every(({ pos }) => lineAt(scannerError.offset) <= lineAt(pos[0])))
      return unparsable(`yaml: ${scanner(lineAt(scannerError.offset), scannerError.problem)}`);
  if (errors.length > 0) return unparsable(`yaml: ${yamlErrorText(text, errors)}`);
  const decoded = tryParse(() => new Decoder(lines).decode(document.contents as ParsedNode | null));
  return decoded.ok ? decoded : unparsable(`yaml: ${decoded.message}`);
}

/** Parses only the first document. `lines` records where lines begin. */
export function firstDocument(text: string, lines: LineCounter): Document.Parsed | undefined {
  const composer = new Composer({
    schema: 'failsafe',
    version: '1.1',
    uniqueKeys: false,
    merge: false,
    logLevel: 'silent',
  });
  const [document] = composer.compose(new Parser(lines.addNewLine).parse(text));
  return document;
}

/** Returns the offset of the first further document that has content, which Docker does not read. */
export function secondDocumentAt(text: string): number | null {
  if (!/^(---|\.\.\.)/m.test(text)) return null;
  const [, ...others] = [...new Parser().parse(text)].filter((token) => token.type === 'document');
  return others.find(({ value }) => value !== undefined)?.offset ?? null;
}

/**
 * A document ends after a top-level scalar or flow collection, whatever follows. A block extends to the end of the
 * text.
 */
function endOfWhole(node: ParsedNode | null): number {
  const isWhole = isScalar(node) || ((isMap(node) || isSeq(node)) && node.flow === true);
  return isWhole ? node.range[1] : Number.POSITIVE_INFINITY;
}

/** Simplified: Docker allows 10000 levels. No stack needs them, and they would overflow the JavaScript call stack. */
const maxDepth = 500;
const tooDeep = 'exceeded max depth of 10000';

/** Walks the nodes of one document. */
class Decoder {
  readonly #lines: LineCounter;
  readonly #anchors = new Map<string, ParsedNode>();
  readonly #targets = new Map<Alias.Parsed, ParsedNode>();
  readonly #diagnostics: string[] = [];
  /** Aliases being followed, to find one that leads to itself. */
  readonly #open = new Set<Alias.Parsed>();
  #level = 0;
  #nodes = 0;
  #nodesOfAliases = 0;

  constructor(lines: LineCounter) {
    this.#lines = lines;
  }

  /** Throws `ParseError`. Duplicate keys are collected, and any other error ends the walk at once, as in Go. */
  decode(contents: ParsedNode | null): Value {
    this.#findAnchors(contents);
    const value = this.#value(contents);
    if (this.#diagnostics.length === 0) return value;
    throw new ParseError(`unmarshal errors:\n${this.#diagnostics.map((line) => `  ${line}`).join('\n')}`);
  }

  /** An alias means the last node before it with that anchor. */
  #findAnchors(node: ParsedNode | null, level = 0): void {
    if (!node) return;
    if (level > maxDepth) throw new ParseError(tooDeep);
    if (isAlias(node)) {
      const target = this.#anchors.get(node.source);
      if (!target) throw new ParseError(`unknown anchor '${node.source}' referenced`);
      this.#targets.set(node as Alias.Parsed, target);
      return;
    }
    if (node.anchor) this.#anchors.set(node.anchor, node);
    if (isSeq(node)) for (const item of node.items) this.#findAnchors(item as ParsedNode | null, level + 1);
    if (!isMap(node)) return;
    for (const pair of node.items) {
      this.#findAnchors(pair.key as ParsedNode | null, level + 1);
      this.#findAnchors(pair.value as ParsedNode | null, level + 1);
    }
  }

  #value(node: ParsedNode | null): Value {
    this.#count();
    this.#level++;
    if (this.#level > maxDepth) throw new ParseError(tooDeep);
    const value = this.#valueHere(node);
    this.#level--;
    return value;
  }

  #valueHere(node: ParsedNode | null): Value {
    if (!node) return null;
    if (isAlias(node)) return this.#ofAlias(node as Alias.Parsed);
    if (isScalar(node)) return scalarValue(node);
    if (isSeq(node)) return node.items.map((item) => this.#value(item as ParsedNode | null));
    return isMap(node) ? this.#mapping(node as YAMLMap.Parsed) : null;
  }

  /** Counts a node. Throws if too many come from aliases, which can expand to huge values ("billion laughs"). */
  #count(): void {
    this.#nodes++;
    if (this.#open.size > 0) this.#nodesOfAliases++;
    const share = this.#nodesOfAliases / this.#nodes;
    if (this.#nodesOfAliases > 100 && this.#nodes > 1000 && share > maxAliasRatio(this.#nodes)) {
      throw new ParseError('document contains excessive aliasing');
    }
  }

  #ofAlias(alias: Alias.Parsed): Value {
    if (this.#open.has(alias)) throw new ParseError(`anchor '${alias.source}' value contains itself`);
    this.#open.add(alias);
    const value = this.#value(this.#targets.get(alias)!);
    this.#open.delete(alias);
    return value;
  }

  #mapping(node: YAMLMap.Parsed): Value {
    const mapping: Mapping = new Map();
    if (this.#hasDuplicateKeys(node)) return null;
    if (!node.items.every((pair) => isTextKey(pair.key as ParsedNode | null))) return this.#nonStringKeyMapping(node);
    this.#fill(mapping, node, new Set());
    return mapping;
  }

  #nonStringKeyMapping(node: YAMLMap.Parsed): Value {
    for (const pair of node.items) {
      const key = this.#value(pair.key as ParsedNode | null);
      if (Array.isArray(key) || isMapping(key)) throw new ParseError(`invalid map key: ${goSyntax(key)}`);
      this.#value(pair.value as ParsedNode | null);
    }
    return { kind: 'odd-mapping' };
  }

  /** Explicit keys override merged ones, wherever `<<` appears. */
  #fill(mapping: Mapping, node: YAMLMap.Parsed, taken: Set<string>): void {
    let merged: ParsedNode | null | undefined;
    for (const pair of node.items) {
      const key = pair.key as ParsedNode | null;
      if (isMergeKey(key)) {
        merged = pair.value as ParsedNode | null;
        continue;
      }
      const name = String(this.#value(key));
      if (taken.has(name)) continue;
      taken.add(name);
      mapping.set(name, this.#value(pair.value as ParsedNode | null));
    }
    if (merged !== undefined) this.#merge(mapping, merged, taken);
  }

  #merge(mapping: Mapping, source: ParsedNode | null, taken: Set<string>): void {
    if (source && isSeq(source)) {
      for (const item of source.items) this.#mergeOne(mapping, item as ParsedNode | null, taken);
    } else this.#mergeOne(mapping, source, taken);
  }

  #mergeOne(mapping: Mapping, source: ParsedNode | null, taken: Set<string>): void {
    this.#count();
    if (source && isAlias(source)) {
      const alias = source as Alias.Parsed;
      const target = this.#targets.get(alias)!;
      if (!isMap(target)) throw new ParseError(noMapToMerge);
      if (this.#open.has(alias)) throw new ParseError(`anchor '${alias.source}' value contains itself`);
      this.#open.add(alias);
      this.#mergeOne(mapping, target, taken);
      this.#open.delete(alias);
      return;
    }
    if (!source || !isMap(source)) throw new ParseError(noMapToMerge);
    const map = source as YAMLMap.Parsed;
    if (!this.#hasDuplicateKeys(map)) this.#fill(mapping, map, taken);
  }

  /** Records an error for each repeated key, and returns true if there is one. */
  #hasDuplicateKeys(node: YAMLMap.Parsed): boolean {
    const keysByText = new Map<string, ParsedNode[]>();
    const duplicates: string[] = [];
    for (const pair of node.items) {
      const key = pair.key as ParsedNode | null;
      const text = key && isScalar(key) ? scalarSource(key) : null;
      if (!key || text === null) continue;
      for (const earlier of keysByText.get(text) ?? []) {
        duplicates.push(
          `line ${this.#line(key)}: mapping key ${quote(text)} already defined at line ${this.#line(earlier)}`,
        );
      }
      keysByText.set(text, [...(keysByText.get(text) ?? []), key]);
    }
    this.#diagnostics.push(...duplicates);
    return duplicates.length > 0;
  }

  #line(node: ParsedNode): number {
    return this.#lines.linePos(node.range[0]).line;
  }
}

const noMapToMerge = 'map merge requires map or sequence of maps as the value';

/** The share of repeated nodes that is allowed falls as the document grows. */
function maxAliasRatio(nodes: number): number {
  const [low, high] = [400_000, 4_000_000];
  if (nodes <= low) return 0.99;
  return nodes >= high ? 0.1 : 0.99 - 0.89 * ((nodes - low) / (high - low));
}

function isPlain(node: Scalar): boolean {
  return node.type === 'PLAIN' || node.type === undefined;
}

/** Returns the scalar's text without quotes and escapes. */
function scalarSource(node: Scalar): string {
  return node.value === null || node.value === undefined ? '' : String(node.value);
}

function isMergeKey(key: ParsedNode | null): boolean {
  return key !== null && isScalar(key) && isPlain(key) && scalarSource(key) === '<<' && !key.tag?.startsWith('tag:');
}

function isTextKey(key: ParsedNode | null): boolean {
  if (!key) return false;
  if (isAlias(key)) return true;
  if (!isScalar(key)) return false;
  if (!isPlain(key) || key.tag === 'tag:yaml.org,2002:str') return true;
  return resolveScalar(scalarSource(key)).tag === '!!str';
}

const tagPrefix = 'tag:yaml.org,2002:';

function scalarValue(node: Scalar): Value {
  const text = scalarSource(node);
  const tag = node.tag?.startsWith(tagPrefix) ? `!!${node.tag.slice(tagPrefix.length)}` : node.tag;
  if (tag === undefined || tag === '' || tag === '!') return isPlain(node) ? resolveScalar(text).value : text;
  if (tag === '!!str') return text;
  if (tag === '!!binary') return binaryText(text);
  if (!/^!!(bool|int|float|null|timestamp)$/.test(tag)) return text;
  const resolved = resolveScalar(text);
  if (resolved.tag === tag) return resolved.value;
  if (tag === '!!float' && typeof resolved.value === 'bigint') return Number(resolved.value);
  throw new ParseError(`cannot decode ${resolved.tag} \`${text}\` as a ${tag}`);
}

function binaryText(base64: string): string {
  const plain = base64.replace(/[\r\n]/g, '');
  if (/^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/.test(plain)) return decodeBase64Text(plain);
  throw new ParseError('!!binary value contains invalid base64 data');
}

/** Docker's parser rejects non-printable characters before it checks anything else. */
const controlCharacter = /[^\t\n\r\x20-\x7e\x85\xa0-\ufffd\u{10000}-\u{10ffff}]/u;
