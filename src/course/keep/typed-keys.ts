/** Writes a line so that it gets, without a keyboard, what the teacher typed at its prompts. */
import { parseShell } from '../../lib/shell/syntax.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';

/** A login that asks for its password, up to the end of its arguments. */
const ASKING_LOGIN = /\bdocker login\b(?![^;&|\n]* (-p|--password))[^;&|#\n]*?(?= *([;&|#\n]|$))/;
/** The options of a command that can ask for a terminal. The container's own command comes after them. */
const TERMINAL_OPTIONS =
  /\bdocker (container )?(run|exec)( +(-[it]+|--(rm|tty|interactive|init|privileged)|-\S+=\S+|-\S+ +(?!-)("[^"]*"|'[^']*'|\S)+|-\S+)(?= ))+/g;

export function withKeys(command: string, keys: string): string {
  if (keys === '') return command;
  const lines = linesOf(keys);
  if (lines.length > 0 && ASKING_LOGIN.test(command)) {
    // Without a terminal, `docker login` reads a password only if it is told to.
    const [password, user] = lines.map(quoteForTrace).toReversed();
    return command.replace(
      ASKING_LOGIN,
      (login) => `echo ${password} | ${login}${user ? ` -u ${user}` : ''} --password-stdin`,
    );
  }
  const plain = command.replace(TERMINAL_OPTIONS, (options, _container, verb: string) => {
    // Ctrl-C at a terminal reaches every process, whereas the signal of `timeout` reaches only the first.
    const init = verb === 'run' && keys.endsWith('\x03') && !options.includes(' --init') ? ' --init' : '';
    return options.replace(/ (--tty|-t)(?= |$)/g, '').replace(/ -(it|ti)(?= |$)/, ' -i') + init;
  });
  const isSimple = isSimpleCommand(plain);
  if (lines.length > 0 && isSimple && /^(sudo )?(docker|cat)\b/.test(plain))
    return `printf '%s\\n' ${lines.map(quoteForTrace).join(' ')} | ${plain}`;
  // A pipe would feed only the first command, and run it in a subshell, where `read` loses its variable.
  const input = lines.length > 0 ? `<<< ${quoteForTrace(lines.join('\n'))}` : '< /dev/null';
  if (/[#\n]|[;&]$/.test(plain)) return `{ ${plain}\n} ${input}`;
  return isSimple ? `${plain} ${input}` : `{ ${plain}; } ${input}`;
}

/** Applies Enter, Backspace, Ctrl-C and Ctrl-D. */
function linesOf(keys: string): string[] {
  let text = keys.replace(/\r\n?/g, '\n').replace(/\x1b\[[\d;]*[A-Za-z~]|[^\n]*\x03|\x04/g, '');
  for (let longer = ''; longer !== text;) [longer, text] = [text, text.replace(/[^\n\x7f]\x7f/, '')];
  return text === '' ? [] : text.replaceAll('\x7f', '').replace(/\n$/, '').split('\n');
}

function isSimpleCommand(line: string): boolean {
  const parsed = parseShell(line);
  return parsed.ok && parsed.script.commands.length === 1 && parsed.script.commands[0]!.command.type === 'Command';
}
