/**
 * Splits the code of a lab sheet into shell commands. The shell's parser cannot do that here: placeholders such as
 * `<token>` are syntax errors, and asking it after every line would take quadratic time.
 */

/** Returns the whole commands of a text, without the comments and blank lines between them. */
export function splitCommands(text: string): string[] {
  const commands: string[][] = [];
  let scanner = new CommandScanner();
  for (const line of text.split(/\r?\n/)) {
    if (scanner.isOpen) commands.at(-1)!.push(line);
    else if (/^\s*(#|$)/.test(line)) continue;
    else {
      commands.push([line]);
      scanner = new CommandScanner();
    }
    scanner.read(line);
  }
  return commands.map((lines) => lines.join('\n').trim());
}

/** Whether `body` is the whole here-document that a command of one line opens. */
export function isHereDocumentOf(command: string, body: string): boolean {
  if (command.includes('\n')) return false;
  const scanner = new CommandScanner();
  scanner.read(command);
  if (!scanner.isInHereDocument) return false;
  scanner.read(body.slice(body.lastIndexOf('\n') + 1));
  return !scanner.isOpen;
}

/** Matches an escape, a here-document's opener, a placeholder such as `<ip>`, an operator, a quote, or a word. */
const TOKEN =
  /\\.?|<<<|<<[\w -]{0,60}\w>>|<<-? ?['"\\]?[A-Za-z_][\w-]*['"]?|<\p{L}[^<>"]{0,60}[^\s<>"]>|&&|[;&|()'"`<]|[^\s\\;&|()'"`<]+/gu;
const OPENERS = ['if', 'for', 'while', 'until', 'case', '{'];
const CLOSERS = ['fi', 'done', 'esac', '}'];
const BEFORE_COMMAND = [';', '&', '&&', '|', '(', ')', '{', 'do', 'then', 'else'];

/** Reads one command line by line. */
export class CommandScanner {
  #openQuote = '';
  #openBlocks = 0;
  #openParentheses = 0;
  #lastToken = '';
  #delimiter = '';

  /** The next line belongs to this command. */
  get isOpen(): boolean {
    return (
      this.isLiteral || this.#openBlocks > 0 || this.#openParentheses > 0 || ['\\', '|', '&&'].includes(this.#lastToken)
    );
  }

  get isInHereDocument(): boolean {
    return this.#delimiter !== '' && this.#lastToken !== '\\';
  }

  /** True if the next line is inside a here-document or a quoted string. */
  get isLiteral(): boolean {
    return this.isInHereDocument || this.#openQuote !== '';
  }

  read(line: string): void {
    if (this.isInHereDocument) {
      if (line.trim() === this.#delimiter) this.#delimiter = '';
      return;
    }
    let beginsCommand = this.#lastToken !== '\\';
    this.#lastToken = '';
    for (const { 0: token, index } of line.matchAll(TOKEN)) {
      if (this.#openQuote) {
        if (token === this.#openQuote || (this.#openQuote === "'" && token === "\\'")) this.#openQuote = '';
        continue;
      }
      if (token.startsWith('#') && /\s/.test(line[index - 1] ?? ' ')) return;
      if (/^['"`]$/.test(token)) this.#openQuote = token;
      else if (/^<<[^<>]+$/.test(token)) this.#delimiter = token.replace(/^<<-?|[ '"\\]/g, '');
      else if (token === '(') this.#openParentheses++;
      else if (token === ')') this.#openParentheses = Math.max(0, this.#openParentheses - 1);
      else if (beginsCommand && OPENERS.includes(token)) this.#openBlocks++;
      else if (beginsCommand && CLOSERS.includes(token)) this.#openBlocks--;
      beginsCommand = BEFORE_COMMAND.includes(token);
      this.#lastToken = token;
    }
  }
}
