/** Finds a docker command in a line of a lab sheet, between any marker (such as `↳`) and any remark that follows. */
import { isUsage, isWholeCommand, looksLikeCommand, MAX_EXAMINED_LENGTH } from './command-shapes.ts';
import { DOCKER_GRAMMAR } from './docker-grammar.ts';

export interface MarkedCommand {
  /** Such as `↳`, `build :-` or `me@node1:`. Empty if the line begins with the command. */
  marker: string;
  host: string | undefined;
  command: string;
  remark: string;
}

const GRAMMAR = new Map(
  DOCKER_GRAMMAR.split('\n').map((row) => {
    const [path = '', minOperands, maxOperands, switches = ''] = row.split('|');
    return [
      path,
      {
        minOperands: Number(minOperands),
        maxOperands: maxOperands ? Number(maxOperands) : Infinity,
        switches: switches.split(' '),
      },
    ];
  }),
);

const MAX_MARKER = 60;
/** Matches a few words that end in a symbol or a list number. Quotes and the shell's operators do not count. */
const MARKER =
  /^(?![#+]|\/\/)(?:[^\s'"`“‘]+ +){0,3}[^\s'"`“‘]*(?:[^\p{L}\d\s'"`“‘([{=,.|&;/\\_-]|(?<![\p{L}\d])-|\d\.)$/u;
/** Matches the labels that begin a line of help, of an error or of a YAML file. */
const LABELS_OTHER_TEXT = /^(usage|aliases|error|warning|(- )?(command|entrypoint|run|script|test|cmd|shell)) ?:$/i;
const NAMES_HOST = /\w@([\w.-]*\w)|^\W*((?:node|manager|worker|master)-?\d+)\W*$/;
const WORD = /(?:<[^<>]{1,60}>|\$\([^()]*\)|"[^"]*"|'[^']*'|\S)+/g;
const ARROW = /^(?:[\u2190-\u21FF\u2794-\u27BE\u27F5-\u27FF]|-+>$|<-+$|=>$|<=$|:-$)/;
/** In these scripts, a remark needs no sign and no space. */
const UNSPACED_REMARK =
  /^(.{0,60}?docker[^"'<#]*?)([\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\uFF01-\uFF20].*)/u;
/** Matches a word of a sentence, which cannot be the name of a service or container. */
const IN_SENTENCE = /^(the|for|of|to|and|is)$|\w,$/;
const SHELL_OPERATOR = /^(?:[|;&#]|\d?>|<+$|<<)|;$/;

/** `known` are markers that stand in front of a `docker` command nearby. Any program may follow those. */
export function markedCommand(written: string, known: ReadonlySet<string> = new Set()): MarkedCommand | null {
  const line = written.trim();
  // Each word near the beginning is tried as the start of the command. The text before it must be a marker.
  for (const { index } of line.slice(0, MAX_MARKER).matchAll(/(?<![\w./=@-])\w/g)) {
    const marker = line.slice(0, index).trim();
    if (marker !== '' && (!MARKER.test(marker) || LABELS_OTHER_TEXT.test(marker))) continue;
    const rest = line.slice(index);
    const host = NAMES_HOST.exec(marker)?.slice(1).join('');
    const isCommand = parseDockerCall(rest) !== null || isWholeCommand(rest.slice(0, MAX_EXAMINED_LENGTH));
    if (isCommand || ((host || known.has(marker)) && looksLikeCommand(rest)))
      return isUsage(rest) ? null : { marker, host, ...splitAtArrow(rest) };
    // The line is another command, such as `echo: docker ps`, with `docker` among its arguments.
    if (marker === '' && looksLikeCommand(line)) return null;
  }
  return null;
}

/** As `markedCommand`, for a line of prose. There, words may follow a command without any sign, or merely name it. */
export function commandInProse(line: string): MarkedCommand | null {
  const [, words = line, sentence = ''] = UNSPACED_REMARK.exec(line) ?? [];
  const marked = markedCommand(words);
  const candidate = marked && { ...marked, remark: `${marked.remark} ${sentence}`.trim() };
  const call = candidate && parseDockerCall(candidate.command);
  if (!candidate || candidate.host) return candidate;
  const isLabelled = /\p{L}/u.test(candidate.marker);
  if (!call) return isLabelled && candidate.command.endsWith('.') ? null : candidate;
  // The number of operands tells a command from a sentence: with too few, the line only names the command.
  const { minOperands, maxOperands, operands, hasFlags } = call;
  if (operands.length < minOperands && !hasFlags) return null;
  const hasProse = isLabelled || operands.some(({ 0: word }) => IN_SENTENCE.test(word));
  const isSentence = hasProse && !hasFlags && operands.length > minOperands + 1;
  if (maxOperands === Infinity) return isSentence ? null : candidate;
  // A single surplus word is the author's mistake.
  if (operands.length <= maxOperands + 1) return candidate;
  if (candidate.marker === '' || operands.slice(minOperands).some(({ 0: word }) => word.startsWith('-'))) return null;
  // After a marker, the surplus words are a remark, as in `↳ docker node ls lists all nodes`.
  const end = operands[minOperands]!.index;
  return {
    ...candidate,
    command: candidate.command.slice(0, end).trim(),
    remark: `${candidate.command.slice(end)} ${candidate.remark}`.trim(),
  };
}

/** Splits a line at an arrow, which begins a remark because no shell command has one between its words. */
export function splitAtArrow(line: string): Pick<MarkedCommand, 'command' | 'remark'> {
  const words = wordsOf(line).filter(({ index }) => index > 0);
  const end = words.find(({ 0: word }) => ARROW.test(word) || word.startsWith('#'));
  if (!end || end[0].startsWith('#') || /^(echo|printf) /.test(line)) return { command: line, remark: '' };
  return { command: line.slice(0, end.index).trim(), remark: line.slice(end.index) };
}

const wordsOf = (line: string): RegExpExecArray[] => [...line.slice(0, MAX_EXAMINED_LENGTH).matchAll(WORD)];

interface DockerCall {
  minOperands: number;
  maxOperands: number;
  /** The arguments up to the first shell operator. They are exact only if `maxOperands` is finite. */
  operands: RegExpExecArray[];
  hasFlags: boolean;
}

/** Parses a line that begins with a command of `docker`. Returns null for any other line. */
export function parseDockerCall(line: string): DockerCall | null {
  const [program, ...words] = wordsOf(line).slice(line.startsWith('sudo ') ? 1 : 0);
  if (program?.[0] !== 'docker') return null;
  const pathOf = (length: number): string =>
    words
      .slice(0, length)
      .map(([word]) => word)
      .join(' ');
  // A command's name has one word (`run`) or two (`service create`).
  const length = [1, 2].find((count) => GRAMMAR.has(pathOf(count)));
  if (!length) return null;
  const { minOperands, maxOperands, switches } = GRAMMAR.get(pathOf(length))!;
  const call: DockerCall = { minOperands, maxOperands, operands: [], hasFlags: false };
  let isFlagValue = false;
  for (const word of words.slice(length)) {
    const [text] = word;
    if (SHELL_OPERATOR.test(text) || text === '\\') break;
    const isFlag: boolean = !isFlagValue && /^--?\w/.test(text);
    if (!isFlag && !isFlagValue) call.operands.push(word);
    call.hasFlags ||= isFlag;
    isFlagValue = isFlag && maxOperands !== Infinity && /^(--[\w-]+|-\w)$/.test(text) && !switches.includes(text);
  }
  return call;
}
