/** Finds what a line feeds to a command that takes a credential, or to one that may have been meant to. */
import { suggestSpellings } from '../../lib/spelling-suggestions.ts';
import type { Span } from './place.ts';

const WORD = String.raw`(?:"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s"'\x60|;&<>()])+`;
const WORDS = new RegExp(WORD, 'g');
const PIPED = new RegExp(
  String.raw`\b(echo|printf)((?: +${WORD}){1,50}) *(?=((?:\|(?!\|)\n?(?:\\\n|[^|;&\n]){1,200}){1,5}))`,
  'dg',
);
/** A here-string, or a here-document. */
const REDIRECTED = new RegExp(
  String.raw`<<< *(${WORD})|<<-? *["']?(\w+)["']?[^\n]{0,200}\n([\s\S]{1,5000}?)\n\t*\2$`,
  'dgm',
);

const TAKES_CREDENTIAL = /secret create|login\b|passwd\b|\bread\b.* -[a-z]*s/i;
const DOCKER =
  /^(?:\w+=\S* +|sudo +|timeout +\S+ +|(?:docker-machine +)?ssh +\S+ +["']?)*docker(?: +(?:-[Hcl]|--(?:host|context|config|log-level)) +\S+| +-\S+)* +(.*)/s;
/** The commands of Docker whose input is a file, a program's input, or the answer to a question. */
const ORDINARY_INPUT =
  /^((container +)?(run|exec|attach|start|cp)|((image|builder|buildx) +)?(build|load|import)|compose|config +create|stack +(deploy|up|config)|\w+ +prune|swarm +unlock)(\s|["']|$)/;

const mayTakeCredential = (command: string): boolean =>
  TAKES_CREDENTIAL.test(command) || isDockerWithCredential(command);

/** True unless the command is known to take ordinary input, so that no typo lets a credential out. */
function isDockerWithCredential(command: string): boolean {
  const dockerCommand = DOCKER.exec(command)?.[1];
  if (dockerCommand !== undefined) return !ORDINARY_INPUT.test(dockerCommand);
  // `docker` itself may be mistyped too.
  const [program = '', word = ''] = command.split(/ +/);
  return suggestSpellings(program, ['docker']).length > 0 && suggestSpellings(word, ['secret', 'login']).length > 0;
}

/** Returns a word without its quotes, or nothing if the shell fills it in. */
function contentOf(word: string, from: number): Span[] {
  if (/^"?\$(?!')/.test(word)) return [];
  const opening = /^(\$?'(?=[^']*'$)|"(?=(?:[^"\\]|\\.)*"$))/.exec(word)?.[0] ?? '';
  return [{ from: from + opening.length, to: from + word.length - Math.sign(opening.length) }];
}

function printedBy(program: string, args: string, offset: number): Span[] {
  const all = [...args.matchAll(WORDS)];
  const words = all.filter(({ 0: word }, index) =>
    program === 'echo' ? !/^-[neE]+$/.test(word) : word !== '--' && !(word.includes('%') && index < all.length - 1),
  );
  const spans = words.flatMap(({ 0: word, index }) => contentOf(word, offset + index));
  // Bare words are one value, which the request has too.
  const isOneValue = program === 'echo' && spans.length > 1 && !/["'$]/.test(args);
  return isOneValue ? [{ from: spans[0]!.from, to: spans.at(-1)!.to }] : spans;
}

export function pipedCredentialsIn(text: string): Span[] {
  const piped = [...text.matchAll(PIPED)].flatMap(({ 1: program, 2: args, 3: pipeline, indices }) =>
    pipeline!.split('|').some((command) => mayTakeCredential(command.trim()))
      ? printedBy(program!, args!, indices![2]![0])
      : [],
  );
  const redirected = [...text.matchAll(REDIRECTED)].flatMap(({ 1: word, index, indices }) => {
    const before = text.slice(Math.max(0, index - 200), index);
    const command = before
      .split(/[|;&\n]/)
      .at(-1)!
      .trim();
    if (word) return mayTakeCredential(command) ? contentOf(word, indices![1]![0]) : [];
    // A here-document for another program is usually a file, such as `login.html`.
    return isDockerWithCredential(command) ? { from: indices![3]![0], to: indices![3]![1] } : [];
  });
  return [...piped, ...redirected];
}
