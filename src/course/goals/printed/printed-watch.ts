/**
 * Watches the terminals for the text of a `printed` check. The text must be an answer of the cluster, so the output of
 * a command line counts only if the line asks something, and neither writes text of its own nor rewrites the answer.
 *
 * `printed` ignores what stands at the prompt, and the output of a command line that:
 * - contains the text, except after `| grep`;
 * - has an `echo` or `printf` with arguments that is not piped into `docker`, unless it is one of the step's own
 *   commands;
 * - uses `sed`, `awk`, `tr` or `jq` to insert or convert text. Picking lines and fields, deleting, and changing blanks
 *   are allowed, and so is a filter exactly as the step's own commands have it;
 * - pipes into a program other than a filter that picks (such as `grep`, `head`, `cut` or `sort`), one that asks the
 *   cluster, or one that the step's own commands use;
 * - has a `--format` template whose own words are part of the text;
 * - shows a here document, or uses a file, function or alias that got the student's own text earlier in the step;
 * - names neither a program that asks the cluster (such as `docker`, `curl` or `ssh`) nor one that the step's own
 *   commands use. A step without commands accepts any program.
 */
import { t } from '@lingui/core/macro';
import type { Verdict } from '../../../protocol/verdict.ts';
import type { HistoryCheck } from '../../format/check.ts';
import { editsInPlace, filesWrittenBy, rewriterIn, SELECTING_FILTERS, templateSupplies } from './rewriting.ts';
import { baseName, type SimpleCommand, simpleCommands } from './simple-commands.ts';

type PrintedCheck = Extract<HistoryCheck, { printed: string }>;

const ESCAPES = /\u001b\[[0-9;?]*[A-Za-z]/g;
/** The characters of output that are kept, because a text can arrive in several pieces. */
const OUTPUT_TAIL = 400;

/** The programs that get their output from a daemon, a container or the network. */
const QUERYING_PROGRAMS = 'docker docker-compose ssh curl wget nc ping dig nslookup openssl ip ss journalctl'.split(
  ' ',
);
/** Matches `echo` or `printf` with arguments, unless it only feeds Docker, as in `echo secret | docker login`. */
const ECHOES_TEXT = /\b(echo|printf) +(?![ ;&|]|[^;&|\n]*\| *(sudo +)?docker )./;
/** Captures the name of a function or alias that a line defines. */
const DEFINITION = /(?:function|alias) +([\w-]+)|([\w-]+) *\(\) *[{(]/g;

export class PrintedWatch {
  readonly #check: PrintedCheck;
  readonly #stepCommands: readonly string[];
  readonly #stepParts: readonly SimpleCommand[];
  /** The names of the files, functions and aliases that hold the student's own text, on any host. */
  readonly #forged = new Set<string>();
  readonly #outputTails = new Map<string, string>();
  /** The hosts whose latest command line does not count, and the reason. */
  readonly #ignored = new Map<string, string>();
  /** The text has been printed, perhaps before this watch began. */
  wasMet = false;
  #note = '';

  /**
   * `stepCommands` are the step's own commands. Their output counts, and so does that of the programs that they use.
   */
  constructor(check: PrintedCheck, stepCommands: readonly string[]) {
    this.#check = check;
    this.#stepCommands = stepCommands;
    this.#stepParts = stepCommands.flatMap(simpleCommands);
  }

  verdict(): Verdict {
    return { holds: this.wasMet, saw: this.wasMet ? '' : this.#note };
  }

  noteCommand(host: string, command: string): void {
    const reason = this.#rejectionReason(command);
    this.#outputTails.delete(host);
    if (reason) this.#ignored.set(host, reason);
    else this.#ignored.delete(host);
    if (this.#ignored.size === 0) this.#note = '';
  }

  noteOutput(host: string, output: string): void {
    const { printed, on = host } = this.#check;
    const seen = (this.#outputTails.get(host) ?? '') + output.replace(ESCAPES, '');
    this.#outputTails.set(host, seen.slice(-OUTPUT_TAIL));
    if (!seen.replace(/\s+/g, ' ').includes(printed)) return;
    const reason = this.#ignored.get(host);
    if (reason) this.#note = reason;
    else this.wasMet ||= on === host;
  }

  /** Returns why the output of this line does not count, or null if it does. */
  #rejectionReason(command: string): string | null {
    const isStepCommand = this.#stepCommands.includes(command.trim());
    const line = command.replace(/(^|\s)#.*/g, '');
    const commands = isStepCommand ? [] : simpleCommands(command);
    const echoReason =
      !isStepCommand && ECHOES_TEXT.test(line) ? t`The output of a line with echo or printf does not count.` : null;
    const typedReason = containsText(command, this.#check.printed) ? typedTextReason() : echoReason;
    const forgery = this.#trackOwnText(commands, typedReason !== null);
    const reason = typedReason ?? forgery;
    if (reason) for (const [, name, other] of line.matchAll(DEFINITION)) this.#forged.add(name ?? other!);
    if (reason || isStepCommand) return reason;
    const queriesCluster = line.split(/[\s;&|()`"']+/).some((word) => this.#isExpected(baseName(word)));
    return queriesCluster ? null : t`That output does not count, because the command did not ask the cluster.`;
  }

  /** Notes the files that get the student's own text. Returns the reason if such text can reach the terminal. */
  #trackOwnText(commands: readonly SimpleCommand[], writesText: boolean): string | null {
    let firstReason: string | null = null;
    // Set while the data in the current pipeline may be forged. A pipe into `docker` clears it.
    let pipedReason: string | null = null;
    for (const [index, command] of commands.entries()) {
      const passesInputOn = command.isPiped && command.words[0] !== 'docker';
      pipedReason = this.#forgeryReason(command) ?? (passesInputOn ? pipedReason : null);
      for (const file of [...command.writes, ...filesWrittenBy(command.words)]) {
        if (pipedReason || writesText) this.#forged.add(file);
        else this.#forged.delete(file);
      }
      const isShown = command.writes.length === 0 && !editsInPlace(command.words) && !commands[index + 1]?.isPiped;
      if (isShown) firstReason ??= pipedReason;
    }
    return firstReason;
  }

  /** Returns the reason if this command can print text that the cluster has not given. */
  #forgeryReason({ words, isPiped, hasHereDocument }: SimpleCommand): string | null {
    const [program] = words;
    if (!program || this.#stepParts.some((own) => own.words.join() === words.join())) return null;
    const isUnknownFilter = isPiped && !SELECTING_FILTERS.includes(program) && !this.#isExpected(program);
    const filter = rewriterIn(words) ?? (isUnknownFilter ? program : undefined);
    if (filter) return t`That output does not count, because ${filter} can change its text.`;
    // The files and input of a program that asks the cluster are part of the question.
    const queriesCluster = QUERYING_PROGRAMS.includes(program);
    const isTyped =
      (hasHereDocument && !queriesCluster) ||
      (queriesCluster ? [program] : words).some((word) => this.#forged.has(baseName(word))) ||
      words.some((word) => templateSupplies(word, this.#check.printed));
    return isTyped ? typedTextReason() : null;
  }

  /** Returns true if the program queries the cluster, the step's commands use it, or the step has no commands. */
  #isExpected(program: string): boolean {
    const parts = this.#stepParts;
    return parts.length === 0 || QUERYING_PROGRAMS.includes(program) || parts.some(({ words }) => words[0] === program);
  }
}

const typedTextReason = (): string => t`Text that you type yourself does not count.`;

/** Returns true if the command contains the text, other than to search for it. */
function containsText(command: string, text: string): boolean {
  const plain = (words: string): string => words.replace(/["'\\{}]/g, '').replace(/\s+/g, ' ');
  return plain(command.replace(/\|\s*grep [^|;&]*/g, '')).includes(plain(text));
}
