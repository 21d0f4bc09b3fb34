/**
 * Divides a code block of a lab sheet (an imported tutorial) into segments: commands, files and printed output. For
 * example, `me@node1:~$ docker ps` and the table below it become a command on node1 and an output segment.
 */
import {
  isInit,
  isJoin,
  isUsage,
  isWholeCommand,
  looksLikeCommand,
  MAX_EXAMINED_LENGTH,
  normalizeCommand,
  remoteCommand,
} from './command-shapes.ts';
import { CommandScanner } from './commands.ts';
import { dedent, type Fence } from './fences.ts';
import { fileNamesIn, fileTypeOf } from './file-shapes.ts';
import { markedCommand, splitAtArrow } from './marked-commands.ts';
import type { SheetPart } from './sheet.ts';

/** One command with the comments above it, a file, or some output. */
export interface Segment {
  kind: SheetPart['kind'];
  text: string;
  /** A command's flattened text, and otherwise empty. */
  command: string;
  comments?: string;
  /** The host that the prompt or the terminal's number names. `HostAssignment` fills in the others later. */
  host?: string | undefined;
  isHostUnclear?: true;
  path?: string | undefined;
  isInContainer?: boolean;
  /** The name or address to which the command sets `DOCKER_HOST`. Empty if it returns to the reader's own host. */
  dockerHost?: string;
  /** The sheet names its terminal by a number. */
  isAtTerminal?: true;
  /** For a command that is shown as output: true if another button does its work, and false if the user types it. */
  isReplaced?: boolean;
}

/** The patterns of shell prompts. Each captures the host, if it names one. */
const PROMPTS = [
  /^\[([\w.-]+)\] \([\w ]+\) \S+@\S+ [^\s$]+ ?(?:\$ ?|$)/,
  /^(?:\(\w+\) )?\[[\w.-]+@([\w.-]+)[^\]]*\] ?[$#] ?/,
  /^(?:\(\w+\) )?[\w.-]+@([\w.-]+)(?:[: ] ?[^\s$#%]*)? ?[$#%>] ?/,
  /^(?:PS )?[A-Z]:\\[^>]*> ?|^PS> ?/,
  /^[~/][\w/.-]* ?[$#] |^(?:ba)?sh-[\d.]+[$#] /,
  /^[$❯➜λ](?: +|$)/,
];
/** These are prompts only in front of a known command. */
const WEAK_PROMPTS = [/^[[(]?([A-Za-z][\w.-]*)[\])]?(?::[~/][^\s$#]*| ~|:)?(?: ?\$|[#>]) +/, /^(?:\$>|[$>%]) */];

/** Splits a line at its shell prompt, or returns null. With `isHashPrompt`, `#` is a root prompt and not a comment. */
export function promptOf(
  written: string,
  isHashPrompt = false,
): { rest: string; host: string | undefined; isInContainer: boolean } | null {
  const line = written.trimStart();
  const beginning = line.slice(0, MAX_EXAMINED_LENGTH);
  for (const pattern of [...PROMPTS, ...WEAK_PROMPTS, ...(isHashPrompt ? [/^# */] : [])]) {
    const [prompt, host] = pattern.exec(beginning) ?? [];
    if (prompt === undefined) continue;
    const rest = line.slice(prompt.length).trimStart();
    if (!PROMPTS.includes(pattern) && (!looksLikeCommand(rest) || looksLikeCommand(line))) continue;
    const isInContainer =
      /^[\da-f]{12}$/.test(host ?? '') || (/^(\/\S* ?#|(ba)?sh-)/.test(prompt) && !rest.startsWith('docker'));
    return { rest, host: isInContainer ? undefined : host, isInContainer };
  }
  return null;
}

const FILE_ATTRIBUTE = /(save-as|data-filename)=["']?([^\s"']+)/;
/** The sentence that Docker prints in front of a join command. */
const JOIN_ADVICE = /To add a (worker|manager) to this swarm, run the following command:\s*$/;
/** The second line of a join command that was wrapped without a backslash. */
const REST_OF_JOIN = /^\s*(--token |SWMTKN-|[\d.]+:2377$)/;

const isComment = (line: string): boolean => /^\s*(#|\/\/)/.test(line);
const asComment = (line: string): string => line.trim().replace(/^\/\//, '#');
export const commandSegment = (text: string): Segment => ({ kind: 'command', text, command: normalizeCommand(text) });

/** Replaces the marker in front of a command, such as `↳`, with an ordinary prompt. */
function markersAsPrompts(lines: readonly string[]): string[] {
  const markers = new Set(lines.flatMap((line) => markedCommand(line)?.marker || []));
  return lines.map((line) => {
    const found = markers.size === 0 ? null : markedCommand(line, markers);
    // In `me@node1: cat > a`, the prompt ends at the colon.
    if (!found?.marker || (promptOf(line) && !found.marker.endsWith(':'))) return line;
    return `${found.host ? `user@${found.host}:~` : ''}$ ${found.command} ${found.remark}`.trimEnd();
  });
}

/**
 * Returns the segments of a code block. `lead` is the prose in front of it. The fence's attributes decide first, then
 * whether the text looks like a file; all else is a transcript. With `readsMarkers`, a command can
 * follow a marker such as `↳`.
 */
export function readCode({ info, text }: Fence, lead: string, readsMarkers: boolean): Segment[] {
  const file = (path?: string): Segment[] => [{ kind: 'file', text, command: '', path }];
  const [, attribute, path] = FILE_ATTRIBUTE.exec(info) ?? [];
  // A Labspace saves relative to its project, wherever the terminal is.
  if (path) return file(attribute === 'save-as' && !/^[~/]/.test(path) ? `~/${path}` : path);
  if (/no-run-button|^output\b|\{\{\}\}/.test(info)) return [{ kind: 'output', text, command: '' }];
  const lines = text.split('\n');
  const prompted = readsMarkers ? markersAsPrompts(lines) : lines;
  const first = prompted.find((line) => line.trim() && (!isComment(line) || /^# ?(cat|vim?|docker) /.test(line))) ?? '';
  const terminal = /(?:\.term|\bHOST)([1-9])\b/.exec(info)?.[1];
  const isMarkedToRun = terminal !== undefined || /\{\{ ?exec/.test(info);
  if (!isMarkedToRun && JOIN_ADVICE.test(lead) && first.trim().startsWith('docker swarm join '))
    return [{ kind: 'output', text, command: '' }];
  const names = [
    ...fileNamesIn(lead),
    ...fileNamesIn(isComment(lines[0]!) ? lines[0]!.slice(0, 100) : ''),
    ...fileNamesIn(info.replace(/^dockerfile/i, '')),
  ];
  const beginsWithCommand = looksLikeCommand(first) || promptOf(first, true) !== null;
  if (!isMarkedToRun && (!beginsWithCommand || text.startsWith('#!'))) {
    const type = fileTypeOf(text, /^\w*/.exec(info)![0].toLowerCase());
    const name = names.findLast((one) => (type?.names ?? /requirements\.txt$|\.(conf|cfg)$/).test(one));
    if (name || (type && !type.mayBeOutput && !beginsWithCommand)) return file(type?.isExcerpt ? '' : name);
  }
  if (names.at(-1)?.endsWith('.env') && lines.every((line) => /^(\w+=|#|$)/.test(line))) return file(names.at(-1));
  const segments = readTranscript(prompted, lines, isMarkedToRun, readsMarkers);
  return terminal ? segments.map((segment) => ({ ...segment, host: `node${terminal}`, isAtTerminal: true })) : segments;
}

/** Reads a terminal transcript. `lines` have prompts in place of markers. Continuation lines come from `written`. */
function readTranscript(
  lines: readonly string[],
  written: readonly string[],
  isMarkedToRun: boolean,
  readsMarkers: boolean,
): Segment[] {
  const isOtherCommand = (line: string): boolean =>
    /^\$ /.test(line) || (/^\S/.test(line) && looksLikeCommand(line)) || (readsMarkers && !!promptOf(line)?.host);
  const isHashPrompt = !isMarkedToRun && !lines.some(isOtherCommand);
  const isWhole = (line: string): boolean =>
    isWholeCommand(line.slice(0, MAX_EXAMINED_LENGTH)) || (readsMarkers && remoteCommand(line) !== undefined);
  const segments: Segment[] = [];
  // The lines since the last command. Trailing comments go to the next command, and the rest becomes output.
  let pending: string[] = [];
  let isInOutput = false;
  let hasPrompts = false;
  let host: string | undefined;
  const flush = (): void => {
    const text = dedent(pending)
      .join('\n')
      .replace(/^\s*\n/, '')
      .trimEnd();
    if (text) segments.push({ kind: 'output', text, command: '' });
    pending = [];
  };
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at]!;
    const prompt = promptOf(line, isHashPrompt && !(readsMarkers && /^\s{4}/.test(line)));
    const typed = prompt?.rest ?? line.trimStart();
    host = prompt?.host ?? host;
    hasPrompts ||= prompt !== null;
    const previous = segments.at(-1)?.command ?? '';
    // `swarm init` and `join-token` print a join command, which is output.
    const followsInitOrToken = hasPrompts && (isInit(previous) || previous.includes('join-token'));
    const isPrintedJoin =
      /swarm join\s/.test(typed) &&
      !(readsMarkers && remoteCommand(typed)) &&
      (followsInitOrToken || pending.slice(-3).some((above) => /To add a|following command/.test(above)));
    const isUnpromptedCommand = isInOutput || hasPrompts ? isWhole(line) : isMarkedToRun || looksLikeCommand(line);
    if (typed === '' || isComment(typed)) pending.push(prompt ? typed : line);
    else if (isUsage(typed) || !(prompt || (isUnpromptedCommand && !isPrintedJoin))) {
      pending.push(line);
      isInOutput = true;
    } else {
      const comments = pending.splice(pending.findLastIndex((above) => above.trim() !== '' && !isComment(above)) + 1);
      flush();
      const whole = readCommand(withRemarkAsComment(typed), written, at);
      at += whole.length - 1;
      segments.push({
        ...commandSegment(whole.join('\n').trimEnd()),
        comments: comments.map(asComment).join('\n').trim(),
        host,
        isInContainer: prompt?.isInContainer ?? false,
      });
      isInOutput = false;
    }
  }
  const last = segments.at(-1);
  if (last && !isInOutput) last.text = [last.text, ...pending.map(asComment)].join('\n').trimEnd();
  else flush();
  return segments;
}

/** Turns a remark after a command, behind an arrow or in parentheses, into a shell comment. */
function withRemarkAsComment(line: string): string {
  const { command, remark } = splitAtArrow(line);
  return remark ? `${command} # ${remark}` : line.replace(/^(docker [^#'"(]* )(\([^()]* [^() ]*\))$/, '$1# $2');
}

/** Returns the lines of the command that begins at `at`. */
function readCommand(first: string, lines: readonly string[], at: number): string[] {
  const scanner = new CommandScanner();
  const whole: string[] = [];
  const hasContinuationPrompt = /^\s*>( |$)/.test(lines[at + 1] ?? '');
  for (let line = first; ;) {
    // Sheets explain a long command's options after the backslash, where a shell allows nothing.
    whole.push((scanner.isLiteral ? line : line.replace(/ \\\s+#.*/, ' \\')).trimEnd());
    const isRemark = whole.at(-2)?.endsWith('\\') && !scanner.isLiteral && /^\s*#/.test(line);
    if (isRemark) whole[whole.length - 1] = '  \\';
    const next = lines[at + whole.length];
    // Adds the backslash that a wrapped join command lacks.
    if (REST_OF_JOIN.test(next ?? '') && isJoin(normalizeCommand(first)) && !whole.at(-1)!.endsWith('\\'))
      whole[whole.length - 1] += ' \\';
    scanner.read(whole.at(-1)!);
    if (!scanner.isOpen || next === undefined || (!scanner.isLiteral && next.startsWith('$ '))) return whole;
    line = hasContinuationPrompt ? next.replace(/^\s*> ?/, '') : next;
  }
}
