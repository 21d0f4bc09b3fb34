/**
 * Finds the line for which Docker refuses a stack or Compose file, compares it with the schema, and tries repairs on a
 * copy. The result is recorded and shared, so it quotes only keys, and values that the schema takes for numbers.
 */
import { isMap, isSeq, type ParsedNode } from 'yaml';
import { type FileMismatch, VALUE_TYPES, type ValueType } from '../../protocol/mismatch.ts';
import { keysAt, rulesAt } from './key-misfit.ts';
import { blankRepairs, nearbyRepairs, type Proposal, removal, valueRepairs } from './line-repairs.ts';
import { projectRules } from './project/schema.ts';
import { forbiddenProperties } from './property-notes.ts';
import { readYaml } from './read-yaml.ts';
import { newestVersion, rulesFor } from './schema.ts';
import { findSlip, type ProblemOf } from './slips.ts';
import { SourcePositions } from './source-positions.ts';
import { fits, typeOf, typeWord } from './validate.ts';
import { isMapping } from './value.ts';

/** Each repair costs a load of the file. */
const MAX_CHARACTERS = 50_000;
const WRONG_TYPE = /^(\S+) (?:must be a |Invalid type\. Expected: \[?)(\w+)/;
const PAIR_LIST = /^\s*(environment|labels|args|sysctls|extra_hosts|x-[\w-]*):/;
const UNKNOWN_KEY = /^(\S+) Additional property (.+) is not allowed$/;

/** The stack file's equivalents of Compose-only keys, by section. */
const COUNTERPARTS: ReadonlyMap<string, string> = new Map([
  ...['cpus', 'cpu_quota', 'cpu_shares'].map((key) => [`services ${key}`, 'deploy.resources.limits.cpus'] as const),
  ['services mem_limit', 'deploy.resources.limits.memory'],
  ['services mem_reservation', 'deploy.resources.reservations.memory'],
  ['services pids_limit', 'deploy.resources.limits.pids'],
  ['services scale', 'deploy.replicas'],
  ['secrets environment', 'file: PATH'],
  ['configs environment', 'file: PATH'],
  ['configs content', 'file: PATH'],
]);

type Found = Omit<FileMismatch, 'of' | 'file'>;

/** A file that is refused with `problem`. */
interface Refused {
  lines: readonly string[];
  positions: SourcePositions;
  problem: string;
  problemOf: ProblemOf;
  isStack: boolean;
}

/** Returns undefined if the file loads, or its error says all that is known. */
export function fileMismatchOf(
  file: string,
  text: string,
  problemOf: ProblemOf,
  format: 'stack' | 'compose',
): FileMismatch | undefined {
  if (text.length > MAX_CHARACTERS) return undefined;
  const lines = text.replace(/^\ufeff/, '').split(/\r\n?|\n/);
  const problem = problemOf(lines);
  if (problem === null) return undefined;
  const positions = new SourcePositions(lines.join('\n'));
  const refused = { lines, positions, problem, problemOf, isStack: format === 'stack' };
  const found = slipIn(refused) ?? syntaxErrorIn(refused) ?? wrongTypeIn(refused) ?? unknownKeyIn(refused);
  return found && { of: 'file', file, ...found };
}

const isSyntaxError = (problem: string | null): boolean => /^yaml:|^not a mapping/.test(problem ?? '');

/** Returns the first repair with which the file loads. Failing that, the first that leaves only an error elsewhere. */
function tried(
  proposals: readonly Proposal[],
  { problem, problemOf }: Refused,
): Pick<Found, 'line' | 'repair'> | undefined {
  const results = proposals.map((proposal) => ({ ...proposal, after: problemOf(proposal.lines) }));
  const isProgress = ({ repair, after, line, lines }: (typeof results)[number]): boolean => {
    if (after === problem || isSyntaxError(after)) return false;
    // A shifted line changes the meaning of the lines around it, so the next error may be its own.
    if (repair.is === 'indent') return false;
    const positions = new SourcePositions(lines.join('\n'));
    const [, dotted] = WRONG_TYPE.exec(after!) ?? [];
    const next = dotted ? positions.find(dotted).line : positions.ofMessage(after!);
    const isBelow = !isSyntaxError(problem) && after!.startsWith(`${problem.split(' ')[0]}.`);
    return (
      next !== line &&
      !isBelow &&
      /^\S+ (must be|Additional property|Does not match)|^(Configuration|open) /.test(after!)
    );
  };
  const best = results.find(({ after }) => after === null) ?? results.find(isProgress);
  return best && { line: best.line, repair: best.repair };
}

function slipIn(refused: Refused): Found | undefined {
  const { lines, problemOf } = refused;
  const blanks = tried(blankRepairs(lines), refused);
  const slip = blanks ? undefined : findSlip(lines, problemOf);
  if (!slip) return blanks;
  const { is, line } = slip;
  if (is !== 'dash-and-colon') return { line, repair: { is } };
  // Any string would load, but only some lists have items with an equals sign.
  const list = lines.slice(0, line).findLast((one) => /^\s*[\w-]+:/.test(one)) ?? '';
  const sign = /^\s*constraints:/.test(list) ? '==' : PAIR_LIST.test(list) ? '=' : null;
  const name = /[\w.-]+(?=:)/.exec(lines[line - 1]!)?.[0];
  return sign ? { line, repair: { is, form: `- ${name}${sign}…` } } : undefined;
}

function syntaxErrorIn(refused: Refused): Found | undefined {
  const { lines, positions, problem } = refused;
  if (!isSyntaxError(problem)) return undefined;
  const named = Number(/\bline (\d+)/.exec(problem)?.[1] ?? 1);
  const suspects = [...new Set([positions.brokenLine ?? named, named])];
  const proposals = suspects.flatMap((line) => nearbyRepairs(lines, line));
  // A missing sign is the likelier cause, where both would do.
  return tried(
    proposals.toSorted((a, b) => Number(a.repair.is === 'indent') - Number(b.repair.is === 'indent')),
    refused,
  );
}

function wrongTypeIn(refused: Refused): Found | undefined {
  const { lines, positions, problem, isStack } = refused;
  const [, dotted, word] = WRONG_TYPE.exec(problem) ?? [];
  const wanted = VALUE_TYPES.find((type) => type === word || typeWord(type) === word);
  if (!dotted || !wanted) return undefined;
  const { node, line, path } = positions.find(dotted);
  // The value comes from an anchor or a merge, so the line is not its own.
  if (path.join('.') !== dotted || !node) return undefined;
  const text = lines.join('\n');
  const isItem = /^\d+$/.test(path.at(-1)!);
  const key = path.at(isItem ? -2 : -1)!;
  const given = typeOfNode(node, text);
  const values = valueRepairs(text, node, line, key, isItem);
  const nearby = given === 'string' || given === 'null' ? nearbyRepairs(lines, line) : [];
  const isDash = ({ repair }: Proposal): boolean => repair.is === 'no-space-after-dash';
  const found = tried([...nearby.filter(isDash), ...values, ...nearby.filter((one) => !isDash(one))], refused);
  if (found && !values.some(({ repair }) => repair === found.repair)) return found;
  const suitsCompose = isStack && rulesAt(projectRules, path).some(({ types }) => types && fits(types, given));
  return {
    line,
    key,
    types: { given, wanted: found?.repair?.is === 'add-dashes' ? 'array' : wanted, ...(isItem && { isItem }) },
    // Compose takes a string for most numbers, but only one that it can convert.
    ...(suitsCompose && (found || given !== 'string') && { suitsCompose }),
    ...found,
  };
}

function typeOfNode(node: ParsedNode, text: string): ValueType {
  if (isSeq(node) || isMap(node)) return isSeq(node) ? 'array' : 'object';
  const value = readYaml(text.slice(node.range[0], node.range[1]));
  return value.ok ? typeOf(value.value) : 'string';
}

function unknownKeyIn(refused: Refused): Found | undefined {
  const { lines, positions, problem, isStack } = refused;
  const [, dotted, key = forbiddenKeyIn(refused)] = UNKNOWN_KEY.exec(problem) ?? [];
  if (key === undefined) return undefined;
  const { line, path } = dotted
    ? positions.find(dotted, key)
    : { line: positions.ofServiceKey(key)[0] ?? 1, path: ['services', 'NAME'] };
  // Only the file's version is too old.
  if (isStack && keysAt(rulesFor(newestVersion)!, path).includes(key)) return undefined;
  if (!isStack || !keysAt(projectRules, path).includes(key)) return dotted ? { line, key } : undefined;
  const counterpart = path.length === 2 && COUNTERPARTS.get(`${path[0]} ${key}`);
  const isAlone = lines[line - 1]!.trimStart().startsWith(key);
  const repair = counterpart ? { counterpart } : isAlone && tried([removal(lines, line)], refused);
  return { line, key, suitsCompose: true, ...repair };
}

function forbiddenKeyIn({ lines, isStack }: Refused): string | undefined {
  const config = readYaml(lines.join('\n'));
  return isStack && config.ok && isMapping(config.value)
    ? [...forbiddenProperties([config.value]).keys()][0]
    : undefined;
}
