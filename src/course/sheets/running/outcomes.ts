/** Judges from its output whether a command of a lab sheet has worked, for its Run button and for "Try this sheet". */
import { t } from '@lingui/core/macro';
import type { CommandTrace, PartVerdict } from '../../../protocol/sheet-trial.ts';
import { looksLikeCommand, normalizeCommand } from '../command-shapes.ts';
import { splitCommands } from '../commands.ts';
import type { FilledPiece, Sheet, SheetPart } from '../sheet.ts';
import { isErrorShown } from './expected-errors.ts';
import { downloadOf, missingDependencyOf } from './missing-dependencies.ts';

export interface CommandOutcome extends Omit<PartVerdict, 'part' | 'cause'> {
  /** The program's own message, if the reason says no more than that. */
  error?: string;
}

export const WORKS: CommandOutcome = { outcome: 'works', reason: '' };
const WORST_FIRST = ['fails', 'needs-user', 'ran'] as const;

/** The outcome `ran` means that it is not known whether the command has worked. */
const inconclusive = (reason: string): CommandOutcome => ({ outcome: 'ran', reason });

export const asInlineCode = (text: string, length = 360): string =>
  `\`${text.trim().slice(0, length).replaceAll('`', "'")}${text.trim().length > length ? '…' : ''}\``;

export const commandCode = (line: string): string => asInlineCode(normalizeCommand(line), 60);

/** Combines the outcomes of several commands into the worst one, with up to three of the reasons. */
export function worstOf(outcomes: readonly CommandOutcome[]): CommandOutcome {
  const problems = outcomes.filter(({ outcome }) => outcome !== 'works');
  if (problems.length === 0) return outcomes.find(({ reason }) => reason) ?? WORKS;
  const reason = [...new Set(problems.map((problem) => problem.reason))].slice(0, 3).join(' ');
  const { lack } = problems[0]!;
  const outcome = WORST_FIRST.find((one) => problems.some((problem) => problem.outcome === one))!;
  return { outcome, reason, ...(lack && { lack }) };
}

export function missingValue(pieces: readonly FilledPiece[]): CommandOutcome {
  const { written, why, choices } = pieces
    .filter((piece) => typeof piece !== 'string')
    .find(({ value }) => value === null)!;
  const placeholder = asInlineCode(written);
  return why && !choices
    ? { outcome: 'fails', reason: why }
    : { outcome: 'needs-user', reason: why ?? t`${placeholder} needs a value.` };
}

const ENDLESS =
  /^(watch|while (true|:|sleep)|docker (container |system )?(events|stats|run|attach))\b|(^|exec .*)ping (?!.*-c)|\b(logs|tail|journalctl)\b.* (-f|--follow)\b|compose .*\bup\b/;

/** Whether the command is meant to run until Ctrl-C. */
export const isEndless = (line: string): boolean => ENDLESS.test(normalizeCommand(line));

/** The output that a sheet shows below a part. Only if the command is the part's last is all of it that command's. */
export interface ExpectedOutput {
  text: string;
  isLastCommand: boolean;
  /** The later output, if the sheet repeats the command at once to watch something change. */
  later?: string | undefined;
}

/** Returns the output that the sheet shows for the command at `index` of this part. */
export function expectedOutputFor({ parts }: Sheet, part: SheetPart, index: number): ExpectedOutput {
  const at = parts.findIndex(({ id }) => id === part.id);
  const next = at < 0 ? undefined : parts[at + 1];
  const isOutput = next?.kind === 'output' && next.page === part.page && !looksLikeCommand(next.text.split('\n')[0]!);
  const commands = splitCommands(part.text);
  const [again, later] = isOutput ? parts.slice(at + 2, at + 4) : [];
  const isRepeated = again?.host === part.host && again.text === commands[index] && later?.kind === 'output';
  return {
    text: isOutput ? next.text : '',
    isLastCommand: index === commands.length - 1,
    later: isRepeated ? later.text : undefined,
  };
}

const ERROR = /error|requires|needs|unknown|invalid|no such|not found|fail/i;
/** A pipeline or a loop succeeds although one of its commands has printed this. */
const HIDDEN_ERROR =
  /^(([\w.-]+: )?Error response from daemon|Error: |docker: |curl: \(\d+\)|no such (service|task)|Nothing found in stack|bash: .*not found|[\w ]+: .*No such file or directory)/;
/**
 * Matches `curl | head` and the like. Empty output is suspect there, as `-s` hides the error and the pipe the status.
 */
const SHOWS_ANSWER = /^curl [^>|]*\| ?(head|tail|cat|jq)\b[^>|]*$/;
const TOLERATES_ERRORS = /\blogs\b|journalctl|\|\|/;
const HTTP_ERROR =
  /\b(40[34] (Forbidden|Not Found|page not found)|50\d (Internal Server|Bad Gateway|Service |Gateway Time))/i;
const LISTS = /^docker[ -](\w+ )?(ls|list|ps|services|images|logs)\b/;
/** Captures the name and the number of running tasks in a row of `docker service ls`. */
const SERVICE_ROW = /^ {0,8}\w{1,25} +([\w.-]+) +(?:(?:replicated|global) +)?(\d+)\/[1-9]/gm;
const TABLE_HEAD = /^\s*([A-Z]{2,}|Name)( [A-Z]+)?\s{2,}[A-Z]/;

export const errorAmong = (lines: readonly string[]): string | undefined => lines.find((line) => ERROR.test(line));

/** Judges a command. `hasSucceeded` means that it exited with 0 or was meant to be stopped, which is not enough. */
export function judgeCommand(
  line: string,
  hasSucceeded: boolean,
  trace: CommandTrace,
  printed: ExpectedOutput,
): CommandOutcome {
  const { lines, facts } = trace;
  const command = commandCode(line);
  const normalized = normalizeCommand(line);
  const download = downloadOf(line);
  const isOffline =
    facts.includes('offline') ||
    (download !== undefined &&
      lines.some((one) => /(not|unable to) resolve/.test(one)) &&
      /\.[a-z]+\//.test(download.url));
  if (isOffline)
    return {
      outcome: 'fails',
      reason: t`${command} does not get the real answer, because there is no internet here.`,
      ...(download && { lack: { kind: 'download', name: download.url } }),
    };
  const error = hasSucceeded ? hiddenError(normalized, lines) : (errorOf(lines) ?? '');
  if (error !== undefined)
    return isErrorShown(error, printed.text)
      ? { outcome: 'works', reason: t`It gets the error that the sheet shows.` }
      : failure(line, error, trace);
  // No error was printed. The remaining tests look for other signs that the command has not done its job.
  const runsInBackground = /[^&>]&$/.test(normalized);
  if (runsInBackground)
    return inconclusive(t`${command} runs in the background. See in the terminal whether it works.`);
  if (lines.length === 0 && SHOWS_ANSWER.test(normalized))
    return inconclusive(t`${command} has printed nothing, so the request may have failed.`);
  if (trace.isUnsaved) return inconclusive(t`${command} was closed without saving.`);
  const [joinedRole, shownRole] = [lines.join('\n'), printed.text].map(
    (text) => /joined a swarm as a (\w+)/.exec(text)?.[1],
  );
  if (printed.isLastCommand && joinedRole && shownRole && joinedRole !== shownRole)
    return {
      outcome: 'fails',
      reason: t`The host has joined in another role than the sheet shows. Undo that, and choose the other token.`,
    };
  const shownOutputs = [printed.text, printed.later ?? printed.text];
  if (printed.isLastCommand && shownOutputs.every((text) => listsNothing(normalized, lines, text)))
    return {
      outcome: 'fails',
      reason: t`${command} lists nothing here, but the sheet shows rows.`,
      ...(/^docker (container )?(ps|ls)\b/.test(normalized) && { lack: { kind: 'containers', name: '' } }),
    };
  if (facts.includes('stand-in'))
    return inconclusive(t`A stand-in has answered ${command}. The real program would answer differently.`);
  const lagging = laggingService(lines, printed);
  if (lagging) {
    const service = asInlineCode(lagging);
    return inconclusive(
      t`No task of ${service} is running, unlike in the sheet. If it is still starting, run this again.`,
    );
  }
  const notes = lines.filter(isNote).map((note) => asInlineCode(note));
  if (facts.includes('skipped'))
    return { outcome: 'fails', reason: notes.at(-1) ?? t`${command} uses something that is not simulated.` };
  return { outcome: 'works', reason: notes[0] ?? '' };
}

/** Returns true for a remark of the simulator, which has this prefix in every language. It is quoted, not parsed. */
const isNote = (line: string): boolean => line.startsWith('swarmscope: ');

function errorOf(lines: readonly string[]): string | undefined {
  const error = lines.slice(-1).find(isNote) ?? errorAmong(lines);
  if (error === undefined) return lines.findLast((one) => !/^(Usage:|Run '|See ')/.test(one));
  return error.endsWith(':') ? `${error} ${lines[lines.indexOf(error) + 1]?.trim() ?? ''}` : error;
}

/** Returns the error in the output of a command that has succeeded, such as a ping without answers. */
function hiddenError(command: string, lines: readonly string[]): string | undefined {
  const isUnanswered =
    /\bping /.test(command) &&
    lines.some((one) => one.startsWith('PING ')) &&
    !lines.some((one) => /bytes from|\b0(\.0)?% packet loss/.test(one));
  if (isUnanswered) return lines.find((one) => one.includes('packet loss')) ?? '100% packet loss';
  if (TOLERATES_ERRORS.test(command)) return undefined;
  const isRequest = /\b(curl|wget) /.test(command);
  return lines.find((one) => HIDDEN_ERROR.test(one) || (isRequest && HTTP_ERROR.test(one)));
}

/** Returns true if a listing has printed no rows (`lines`), although the sheet's output (`text`) has some. */
function listsNothing(command: string, lines: readonly string[], text: string): boolean {
  if (!LISTS.test(command)) return false;
  const shown = text.split('\n').filter((one) => /\w/.test(one));
  const [head, shownHead] = [lines, shown].map(([first = '']) => TABLE_HEAD.exec(first)?.[1]);
  if (lines.length === 0) return shown.length > (shownHead ? 1 : 0);
  // A narrow terminal wraps the head, so a row has something other than capitals.
  const hasRows = shown.slice(1).some((one) => /[a-z\d]/.test(one));
  const hasOnlyHead = lines.length === 1 && head !== undefined;
  return hasOnlyHead && (shownHead ? head === shownHead && hasRows : /^\w{12} /m.test(text));
}

/** Returns the name of a service that a list shows without tasks, and that has some in the sheet's list. */
function laggingService(lines: readonly string[], { text, isLastCommand }: ExpectedOutput): string | undefined {
  const running = (rows: string): Map<string, string> =>
    new Map([...rows.matchAll(SERVICE_ROW)].map(([, name, count]) => [name!, count!]));
  const shown = running(isLastCommand ? text : '');
  return [...running(lines.join('\n'))].find(([name, count]) => count === '0' && Number(shown.get(name)) > 0)?.[0];
}

function failure(line: string, error: string, trace: CommandTrace): CommandOutcome {
  const [command, message] = [commandCode(line), asInlineCode(error)];
  const lack = missingDependencyOf(line, trace);
  const fails = (reason: string): CommandOutcome => ({ outcome: 'fails', reason, ...(lack && { lack }) });
  if (error === '') return fails(t`${command} fails without a message.`);
  if (lack?.kind === 'repository') return fails(t`${command} needs the repository, but there is no internet here.`);
  if (error.includes('property swarmscope'))
    return fails(t`${command} needs a file that the sheet downloads, but there is no internet here.`);
  const reason = lack?.kind === 'file' ? t`${command} lacks a file: ${message}` : t`${command} fails: ${message}`;
  return { ...fails(reason), error };
}
