/**
 * Says which places a typed line has. Its values are found by their position in its commands. If any other word has
 * led to no successful request, and is not known to be a name, the whole line is a value.
 */
import { type Command, forEachChild, type Redirection, type SyntaxNode, type Word, type WordPart } from 'unbash';
import { parseShell } from '../../lib/shell/syntax.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import { asSetting, dockerArguments, httpArguments, type WordMap } from './client-arguments.ts';
import { PRINTED_WORDS } from './known-fields.ts';
import {
  type Edit,
  INPUT,
  type Place,
  type Rewrite,
  respelled,
  SILENT_INPUT,
  settingPlace,
  withEdits,
} from './place.ts';
import { variablesIn } from './templates.ts';
import { type IsKnown, unsentEdits } from './unsent-words.ts';

const listOf = (words: string): readonly string[] => words.trim().split(/\s+/);

const HTTP_CLIENTS = listOf('curl wget ab hey');
/** These send requests or cause faults, and their other arguments are names. */
const CLIENTS =
  listOf(`docker docker-compose docker-machine ssh scp systemctl service journalctl iptables ufw tc ip ping
  nc dig nslookup getent poweroff reboot shutdown halt exportfs timedatectl date kill pkill ${HTTP_CLIENTS.join(' ')}`);
/** These send nothing, so a request in the same line does not vouch for their words. */
const HELPERS =
  listOf(`echo printf sleep seq cd pushd popd ls cat mkdir rmdir rm cp mv touch tar chmod test [ true false :
  wait source . set unset shift break continue exit hostname tee nano vi vim edit pwd clear jobs fg base64`);
/** The same holds for these, if a pipe feeds them. */
const FILTERS = listOf('grep egrep awk sed jq head tail cut sort uniq wc tr column tac paste less more');
/** These take numbers. */
const COUNTERS = listOf('sleep seq');
const DECLARATIONS = listOf('export declare local readonly');
/** These run the rest of their words, after this many of their own. */
const WRAPPERS: Readonly<Record<string, number>> = {
  sudo: 0,
  time: 0,
  nohup: 0,
  eval: 0,
  xargs: 0,
  watch: 0,
  timeout: 1,
  ssh: 1,
};
const WRAPPER_OPTION = /^-[nIiopuPl]$/;
const COMMENT: Place = { kind: 'value', holder: { kind: 'comment', name: 'comment' } };
const MAX_DEPTH = 8;

/** Where a command's output goes. */
type Output = { to: 'screen' } | { to: 'command' } | { to: 'file'; path: string };

export interface LineWords {
  text: string;
  /** The words that are no values and need no request, if they are all names. */
  loose: string[];
  /** The arguments of programs that nobody has classified, or all of a line that cannot be read. */
  opaque: string[];
  /** The folders that it changes to. They exist if it has succeeded, and are names then. */
  folders: string[];
  hasClient: boolean;
  /** The variables that it fills into the names and images of its requests. */
  sent: string[];
}

/** `isKnown` says whether a word is a name, or a word of the commands in published content. */
export function mapLine(line: string, place: Place, isKnown: IsKnown, rewrite: Rewrite): string {
  const { loose, opaque, folders, hasClient } = readLine(line, (text) => text);
  const inside = (inner: Rewrite): string => readLine(line, inner).text;
  const isAccountedFor =
    opaque.length === 0 &&
    ((place.isSuccessful && hasClient) ||
      loose.every((word) => isKnown(word) || (place.isSuccessful && folders.includes(word))));
  if (isAccountedFor)
    return rewrite(readLine(line, rewrite, place.isSuccessful && hasClient ? isKnown : undefined).text, {
      kind: 'typed',
    });
  // The line's error may quote any of its words.
  if (!place.isSuccessful) for (const word of loose) if (!isKnown(word)) rewrite(word, { kind: 'quote' });
  return rewrite(line, { ...place, kind: 'value', holder: { kind: 'line', name: 'typed line' }, inside });
}

/** Rewrites the values of a line, and lists its other words. An unknown word that is in no request is a value. */
export function readLine(line: string, rewrite: Rewrite, isKnown: IsKnown = () => true, depth = 0): LineWords {
  const reader = new LineReader(line, rewrite, isKnown, depth);
  const parsed = parseShell(line);
  if (parsed.ok && depth < MAX_DEPTH) reader.read(parsed.script, { to: 'screen' }, false);
  else reader.words.opaque.push(line);
  const comments = parsed.ok ? commentsIn(line, parsed.script) : [];
  const edits = comments.map(({ from, to, text }) => ({ from, to, text: rewrite(text, COMMENT) }));
  return { ...reader.words, text: withEdits(line, [...reader.edits, ...edits]) };
}

/** Returns what follows each `#` that is in no word or here-document. */
function commentsIn(line: string, script: SyntaxNode): Edit[] {
  if (!line.includes('#')) return [];
  const characters = line.split('');
  const blank = (node: SyntaxNode): void => {
    if (node.type === 'Word' || node.type === 'Assignment' || node.type === 'ArithmeticCommand')
      characters.fill('_', node.pos, node.end);
    else if (node.type === 'HereDoc') characters.fill('_', node.body.pos, node.body.end);
    else forEachChild(node, blank);
  };
  blank(script);
  return [...characters.join('').matchAll(/#.*/g)].map(({ 0: { length }, index }) => ({
    from: index + 1,
    to: index + length,
    text: line.slice(index + 1, index + length),
  }));
}

/** The literal pieces of a word, between its expansions. */
function piecesOf(word: Pick<Word, 'value' | 'parts'>): string[] {
  const literal = (part: WordPart): string => {
    if ('value' in part) return part.value;
    return part.type === 'DoubleQuoted' || part.type === 'LocaleString'
      ? part.parts.map(literal).join('')
      : part.type === 'BraceExpansion'
        ? part.text
        : '\0';
  };
  return (word.parts?.map(literal).join('') ?? word.value).split('\0');
}

const argumentOf = (program: string): Place => ({ kind: 'value', holder: { kind: 'argument', name: program } });

const withEscapes = (text: string): string => text.replaceAll('\\n', '\n').replaceAll('\\t', '\t');

class LineReader {
  readonly edits: Edit[] = [];
  readonly words: Omit<LineWords, 'text'> = { loose: [], opaque: [], folders: [], hasClient: false, sent: [] };
  readonly #sentWords = new Set<string>();
  readonly #line: string;
  readonly #rewrite: Rewrite;
  readonly #isKnown: IsKnown;
  readonly #depth: number;

  constructor(line: string, rewrite: Rewrite, isKnown: IsKnown, depth: number) {
    this.#line = line;
    this.#rewrite = rewrite;
    this.#isKnown = isKnown;
    this.#depth = depth;
  }

  read(node: SyntaxNode, output: Output, isFed: boolean): void {
    switch (node.type) {
      case 'Command':
        return this.#command(node, output, isFed);
      case 'Pipeline':
        for (const [index, command] of node.commands.entries()) {
          const next = node.commands[index + 1];
          this.read(command, next ? (teedBy(next) ?? { to: 'command' }) : output, isFed || index > 0);
        }
        return;
      case 'Redirected': {
        const redirected = outputOf(node.redirects, output);
        this.#redirects(node.redirects, redirected, 'input');
        return this.read(node.command, redirected, isFed);
      }
      case 'For': {
        const { name, wordlist = [], body } = node;
        const before = this.words.sent.length;
        this.#loose(name);
        this.read(body, output, isFed);
        for (const word of wordlist) {
          this.#loose(word);
          if (!this.words.sent.includes(name.value, before)) this.#unsent([word], settingPlace('variable', name.value));
        }
        return;
      }
      case 'Word':
        this.#loose(node);
        return this.#unsent([node], argumentOf('bash'));
      default:
        return forEachChild(node, (child) => this.read(child, output, isFed));
    }
  }

  #command({ name, prefix, args, redirects }: Command, outer: Output, isFed: boolean): void {
    const output = outputOf(redirects, outer);
    const words: Word[] = name ? [name] : [];
    for (const part of [...prefix, ...args]) {
      if (part.type === 'Word') words.push(part);
      if (part.type !== 'Assignment') continue;
      const values = part.value.type === 'Word' ? [part.value] : part.value.elements;
      for (const value of values)
        this.#map(value, (text, rewrite) => rewrite(text, settingPlace('variable', part.name)));
    }
    this.#redirects(
      redirects,
      (name?.value === 'tee' && teedBy({ type: 'Command', name, args } as Command)) || output,
      name?.value ?? '',
    );
    if (words.length > 0) this.#run(words, output, isFed);
  }

  #run([name, ...args]: readonly Word[], output: Output, isFed: boolean): void {
    const program = name!.value;
    const texts = args.map(({ value }) => value);
    const isRemote = program === 'docker-machine' && texts[0] === 'ssh';
    const script = /^(ba)?sh$/.test(program) ? texts.indexOf('-c') + 1 : 0;
    this.words.hasClient ||= CLIENTS.includes(program);
    if (Object.hasOwn(WRAPPERS, program) || isRemote || script > 0) {
      let [at, own] = [script, isRemote ? 2 : (WRAPPERS[program] ?? 0)];
      for (; at < args.length && (texts[at]!.startsWith('-') || own-- > 0); at++)
        if (WRAPPER_OPTION.test(texts[at]!)) at++;
      for (const word of args.slice(0, at)) this.#sent(word);
      const rest = args.slice(at);
      if (rest.length === 1 && /\s/.test(rest[0]!.value)) this.#nested(rest[0]!);
      else if (rest.length > 0) this.#run(rest, output, isFed);
      return;
    }
    if ((program === 'echo' || program === 'printf') && output.to !== 'screen')
      return this.#printed(program, args, output);
    // It takes a prompt and the names of variables.
    if (program === 'read') return;
    if (program === 'cd' || program === 'pushd') this.words.folders.push(...texts);
    const isHelper = HELPERS.includes(program) || (isFed && FILTERS.includes(program));
    if (DECLARATIONS.includes(program)) {
      for (const word of args)
        if (word.value.includes('=')) this.#map(word, asSetting('variable'));
        else if (!/^-|^[A-Z][A-Z\d_]*$/.test(word.value)) this.words.opaque.push(word.value);
      return;
    }
    if (!isHelper && !CLIENTS.includes(program)) {
      for (const word of args) if (piecesOf(word).join('') !== '') this.words.opaque.push(word.value);
      // Its name may be a password that was typed at the wrong prompt.
      this.#loose(name!);
      if (!FILTERS.includes(program)) this.#unsent([name!], argumentOf('bash'));
    }
    if (!CLIENTS.includes(program)) return this.#helper(program, args);
    const maps =
      program === 'docker' ? dockerArguments(texts) : HTTP_CLIENTS.includes(program) ? httpArguments(texts) : [];
    for (const [index, word] of args.entries()) {
      const map = maps[index];
      if (map) this.#map(word, map);
      else this.#sent(word);
    }
  }

  #helper(program: string, args: readonly Word[]): void {
    for (const word of args) this.#loose(word);
    if (program === 'cd' || program === 'pushd') return;
    if (program === 'echo') return this.#unsent(args, argumentOf(program));
    // `grep web-$i` looks for a name that the line has sent.
    const unsent = args.filter(({ value }) => !this.#sentWords.has(value));
    const isKnown: IsKnown = (word) =>
      this.#isKnown(word) ||
      (word.startsWith('-') && (word.length <= 4 || word.startsWith('--'))) ||
      (FILTERS.includes(program) && PRINTED_WORDS.has(word.toLowerCase())) ||
      (COUNTERS.includes(program) && Number.isFinite(Number(word)));
    for (const word of unsent) this.#unsent([word], argumentOf(program), isKnown);
  }

  #unsent(words: readonly Word[], place: Place, isKnown = this.#isKnown): void {
    this.edits.push(...unsentEdits(words, isKnown, (text) => this.#rewrite(text, place)));
  }

  #sent(word: Word): void {
    this.#loose(word);
    this.#sentWords.add(word.value);
    this.words.sent.push(...variablesIn(word.value));
  }

  /** A command line in one word, as `ssh` and `bash -c` take it. */
  #nested(word: Word): void {
    const { text, loose, opaque, hasClient, sent } = readLine(
      word.value,
      this.#rewrite,
      this.#isKnown,
      this.#depth + 1,
    );
    this.words.sent.push(...sent);
    this.words.loose.push(...loose);
    this.words.opaque.push(...opaque);
    this.words.hasClient ||= hasClient;
    this.#replace(word, word.value, text);
  }

  /** What `echo` or `printf` gives to a file or another command is that file, or a value. */
  #printed(program: string, args: readonly Word[], output: Output): void {
    const flags = program === 'echo' ? args.findIndex(({ value }) => !/^-[neE]+$/.test(value)) : 0;
    const words = flags < 0 ? [] : args.slice(flags);
    const isFormat = program === 'printf' && /^(%[sbd]|\\n|\s)+$/.test(words[0]?.value ?? '');
    const hasEscapes = program === 'printf' ? !isFormat : args.slice(0, flags).some(({ value }) => value.includes('e'));
    const place: Place = output.to === 'file' ? { kind: 'file', key: output.path, isPartOfFile: true } : INPUT;
    const map: WordMap = (text, rewrite) => {
      if (!hasEscapes) return rewrite(text, place);
      const masked = rewrite(withEscapes(text), place);
      return masked === withEscapes(text) ? text : masked.replaceAll('\n', '\\n');
    };
    if (program === 'printf' || words.length < 2) {
      for (const word of words.slice(Number(isFormat))) this.#map(word, map);
      return;
    }
    const [pos, end] = [words[0]!.pos, words.at(-1)!.end];
    const parts = words.flatMap((word) => word.parts ?? []);
    const value = words.map((word) => word.value).join(' ');
    this.#map({ type: 'Word', pos, end, text: this.#line.slice(pos, end), value, parts }, map);
  }

  #redirects(redirects: readonly Redirection[], output: Output, program: string): void {
    const place: Place =
      output.to === 'file' && /^(cat|tee)$/.test(program)
        ? { kind: 'file', key: output.path, isPartOfFile: true }
        : program === 'read'
          ? SILENT_INPUT
          : { kind: 'file', key: 'input' };
    for (const redirect of redirects) {
      if (redirect.type === 'HereString' && redirect.target)
        this.#map(redirect.target, (text, rewrite) => rewrite(text, place));
      if (redirect.type !== 'HereDoc') continue;
      const { pos, end, text, parts } = redirect.body;
      const pieces = piecesOf({ value: text, parts });
      const masked = this.#rewrite(text, pieces.length > 1 || pieces[0] !== text ? { ...place, pieces } : place);
      if (masked !== text)
        this.edits.push({ from: pos, to: end, text: masked.endsWith('\n') ? masked : `${masked}\n` });
    }
  }

  /** Rewrites the values in a word. One that the shell fills in is judged as what it has become. */
  #map(word: Word, map: WordMap): void {
    const expansions = this.#expansionsOf(word);
    const rewrite: Rewrite = (text, place) => {
      if (place.kind === 'image') this.words.sent.push(...variablesIn(text));
      const pieces = expansions.reduce((rest, expansion) => rest.replaceAll(expansion, '\0'), text).split('\0');
      if (pieces.length === 1) return this.#rewrite(text, place);
      return pieces.join('').trim() === '' || place.kind === 'image' ? text : this.#rewrite(text, { ...place, pieces });
    };
    this.#replace(word, word.value, map(word.value, rewrite));
  }

  /** Reads the commands and defaults inside a word, and returns the texts that the shell fills in, longest first. */
  #expansionsOf(word: Word): string[] {
    const parts = (word.parts ?? []).flatMap((part): readonly WordPart[] =>
      part.type === 'DoubleQuoted' ? part.parts : [part],
    );
    const expansions = parts.filter((part) => !('value' in part) && part.type !== 'BraceExpansion');
    for (const part of expansions) {
      if (part.type === 'ParameterExpansion' && part.operation?.type === 'Default')
        this.#map(part.operation.operand, (text, rewrite) => rewrite(text, settingPlace('variable', part.parameter)));
      if (part.type !== 'CommandExpansion' && part.type !== 'ProcessSubstitution') continue;
      if (part.script) this.read(part.script, { to: 'command' }, false);
      else this.words.opaque.push(part.text);
    }
    return expansions.map(({ text }) => text).sort((a, b) => b.length - a.length);
  }

  #loose(word: Word): void {
    this.#expansionsOf(word);
    this.words.loose.push(
      ...piecesOf(word)
        .flatMap((piece) => piece.split(/[=,]/))
        .filter((piece) => piece !== ''),
    );
  }

  #replace({ pos, end, text: written }: Word, text: string, masked: string): void {
    if (masked !== text) this.edits.push({ from: pos, to: end, text: respelled(written, text, masked, quoteForTrace) });
  }
}

function outputOf(redirects: readonly Redirection[], otherwise: Output): Output {
  const file = redirects.findLast(
    (one) =>
      one.type === 'Redirect' && /^&?>[>|]?$/.test(one.operator) && (one.descriptor as { value?: number })?.value !== 2,
  );
  return file && 'target' in file && file.target ? { to: 'file', path: file.target.value } : otherwise;
}

/** The file that `tee` or `sudo tee` writes. */
function teedBy(node: SyntaxNode): Output | null {
  if (node.type !== 'Command') return null;
  const words = [node.name, ...node.args].flatMap((word) => (word?.type === 'Word' ? word.value : []));
  return /^(sudo )?tee /.test(words.join(' ')) ? { to: 'file', path: words.at(-1)! } : null;
}
