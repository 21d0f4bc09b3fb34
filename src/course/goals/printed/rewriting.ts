/**
 * Detects filters and Go templates that could forge a command's output instead of only selecting from it. A lesson's
 * goal can ask that a terminal shows a text, such as "Ready" (`printed-watch.ts`). `docker node ls | grep Ready` may
 * meet that goal, but `docker node ls | sed s/Down/Ready/` must not.
 */
import { baseName } from './simple-commands.ts';

/** The filters that may follow a pipe. They only select, sort or format, unless `REWRITES` says otherwise. */
export const SELECTING_FILTERS =
  'grep egrep fgrep head tail cut sort uniq wc column cat tac tee less more nl fold fmt read sed awk tr jq'.split(' ');

/** For each filter that can also write text of its own, tests whether it does so with these arguments. */
const REWRITES = new Map<string, (args: readonly string[]) => boolean>([
  ['sed', sedRewrites],
  // `tr` rewrites if its second operand, the replacement, has anything but whitespace.
  ['tr', (args) => /\S/.test(operands(args)[1]?.replace(/\\[nrt]/g, '') ?? '')],
  ['awk', scriptRewrites],
  ['jq', scriptRewrites],
]);

/** Returns the filter with which a command rewrites text, wherever it stands, as in `docker exec web sed ...`. */
export function rewriterIn(words: readonly string[]): string | undefined {
  if (words[0]?.endsWith('grep')) return undefined;
  return words.map(baseName).find((name, index) => REWRITES.get(name)?.(words.slice(index + 1)));
}

/** Returns the names of the files that `sed -i` or `tee` writes. */
export function filesWrittenBy(words: readonly string[]): string[] {
  const files = operands(words.slice(1)).map(baseName);
  if (words[0] === 'tee') return files;
  return editsInPlace(words) ? files.slice(1) : [];
}

export const editsInPlace = ([program, ...args]: readonly string[]): boolean =>
  program === 'sed' && args.some((arg) => /^(-[Enr]*i|--in-place)/.test(arg));

const operands = (args: readonly string[]): string[] => args.filter((arg) => !/^-./.test(arg));

/** Matches a substitution that puts back only blanks and what it has matched, or else an address. */
const SED_SELECTION = /s([^\w\s\\])(?:\\.|(?!\1)[^\\])*\1(?:\s|&|\\[\dnt])*\1[gipI\d]*|\/(?:\\.|[^\\/])*\/I?/g;

/** Returns false for a script that only prints or deletes, such as `-n 2p`, and true for `s/Down/Ready/`. */
function sedRewrites(args: readonly string[]): boolean {
  // A script in a file, or one attached to its option, is not examined and counts as rewriting.
  if (args.some((arg) => /^(-[Enr]*f|--file|--expression=|-[Enr]*e.)/.test(arg))) return true;
  const named = args.filter((_, index) => /^(-[Enr]*e|--expression)$/.test(args[index - 1] ?? ''));
  const scripts = named.length > 0 ? named : operands(args).slice(0, 1);
  // Apart from the selections, only line numbers, punctuation and the commands d, n, p and q may remain.
  return scripts.some((script) => /[^\d\s;,$!{}+~dnpq]/.test(script.replace(SED_SELECTION, '')));
}

/** Matches the constants in awk and jq that only select: comparisons, searches, indexes and field numbers. */
const SELECTING_CONSTANT =
  /([=!]=|[<>]=?|~)\s*("[^"]*"|[\d.]+)|\b(test|contains|startswith|endswith|has|split)\("[^"]*"\)|\/(\\.|[^\\/"])+\/|\[("[^"]*"|[\d:-]+)\]|\$\d+|NF\s*-\s*\d+/g;
/** Matches the interpolations, escapes and placeholders of a string. */
const NOT_LITERAL = /\\\([^)]*\)|\\[nt]|%[-\d.]*[sdf]/g;
const CONVERTING_FUNCTION =
  /\b(g?sub|gensub|to(upper|lower)|ascii_\w+case|implode|system|getline|ENVIRON|ENV|env)\b|@base64d/;

/** Returns true if an awk or jq script has text or numbers of its own: `{print "Ready"}`, but not `{print $2}`. */
function scriptRewrites(args: readonly string[]): boolean {
  // Variables and script files can bring in any text, so they count as rewriting.
  if (args.some((arg) => /^(-v|-f|--arg|--from-file|\w+=[^=])/.test(arg))) return true;
  const [script = ''] = operands(args.filter((_, index) => args[index - 1] !== '-F'));
  const rest = script.replace(SELECTING_CONSTANT, '').replace(NOT_LITERAL, '');
  const strings = rest.match(/"[^"]*"/g) ?? [];
  return CONVERTING_FUNCTION.test(rest) || /\b\d/.test(rest) || strings.some((string) => /\w/.test(string));
}

const TEMPLATE_ACTION = /\{\{.*?\}\}/g;

/** Returns true if this argument is a Go template whose own words make up some of the text. */
export function templateSupplies(argument: string, text: string): boolean {
  const actions = argument.match(TEMPLATE_ACTION);
  if (!actions) return false;
  // The template's own words are the text between its `{{...}}` actions, and the strings in them other than map keys.
  const literals = argument.replace(/^(--format=|-f=?)?(table )?/, '').split(TEMPLATE_ACTION);
  const constants = actions.flatMap((action) => (action.includes('index ') ? [] : (action.match(/"[^"]*"/g) ?? [])));
  const pieces = [...literals, ...constants].map((piece) =>
    piece
      .replace(/\\[nt]|"/g, ' ')
      .trim()
      .toLowerCase(),
  );
  const wanted = text.toLowerCase();
  return (
    literals.join('').toLowerCase().includes(wanted) ||
    pieces.some((piece) => /\w/.test(piece) && (wanted.includes(piece) || piece.includes(wanted)))
  );
}
