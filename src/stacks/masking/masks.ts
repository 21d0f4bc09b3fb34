/** Decides what stands in for a private value: a placeholder in what must run, and its name in a report or an error. */
import { cached } from '../../lib/cached.ts';
import { CallError } from '../../protocol/call-error.ts';
import { isRecord } from '../../protocol/is-record.ts';
import { privateLines } from '../edit/private-lines.ts';
import type { Rewrite } from './place.ts';
import { type Options, PrivateValues, type StandIn } from './private-values.ts';
import { isStackFile, placesInFile } from './reported-files.ts';

/** Equal values get the same placeholder, so a client's password still matches its server's. */
export class Placeholders {
  readonly #given = new Map<string, string>();
  #last = 0;

  /** Returns a function that gives them out. `work` may have some already, from an earlier time that it was shared. */
  for(work: PrivateValues): StandIn {
    for (const [text] of work.places)
      for (const [, number] of text.matchAll(/placeholder(\d{1,6})/gi))
        this.#last = Math.max(this.#last, Number(number));
    // Letters and digits need no quoting, and are valid in a URL and in base64.
    return (value) => cached(this.#given, value, () => `placeholder${++this.#last}`);
  }
}

/** Masks a report about `material`, with `${NAME}` for a variable of an env file and `***` for any other value. */
export function maskReport<Value>(report: Value, material: unknown, options: Options = {}): Value {
  const stacks: string[] = [];
  const values = new PrivateValues(material, {
    ...options,
    open(text, path) {
      if (isStackFile(text, path)) stacks.push(text);
      return placesInFile(text, path);
    },
    isWritten: (word) => stacks.some((text) => text.includes(word)),
  });
  const rewrite = values.rewriter((value) => {
    const name = values.found.get(value)?.variable;
    return name === undefined ? '***' : `\${${name}}`;
  });
  // An error is what a program has printed.
  const kind = typeof report === 'string' ? 'echo' : 'prose';
  return mapTexts(report, (text, key) => (key === 'diff' ? maskDiff(text, stacks, rewrite) : rewrite(text, { kind })));
}

/** A diff must apply, and avoids the lines that have values (`edit/hunks.ts`). Only a hunk that changes one is masked. */
function maskDiff(diff: string, stacks: readonly string[], rewrite: Rewrite): string {
  const withValues = new Set(
    stacks.flatMap((text) => {
      const isPrivate = privateLines(text);
      return text.split('\n').flatMap((line, index) => (isPrivate[index] ? `-${line}` : []));
    }),
  );
  const masked = (line: string): string => rewrite(line.replace(/(?<=(^|\s)#).+/, ' ***'), { kind: 'chosen' });
  const hunks = diff
    .split(/^(?=@@)/m)
    .map((hunk) =>
      hunk.split('\n').some((line) => withValues.has(line)) ? hunk.replace(/(?<=^[-+]).*/gm, masked) : hunk,
    );
  return hunks.join('');
}

/** The fields of reports and events whose values are fixed words. */
const FIXED_WORD = /^(kind|is|finding|problem|severity|method|origin|for|availability|state|role|code)$/;

/** Rewrites the texts of a report or an event. */
export function mapTexts<Value>(value: Value, rewrite: (text: string, key: string) => string): Value {
  // A reviver of `JSON.parse` would take several times as long.
  const mapped = (part: unknown, key: string): unknown => {
    if (typeof part === 'string')
      return FIXED_WORD.test(key) && /^([a-z.-]+|[A-Z]+)$/.test(part) ? part : rewrite(part, key);
    if (Array.isArray(part)) return part.map((item) => mapped(item, ''));
    if (isRecord(part)) for (const name of Object.keys(part)) part[name] = mapped(part[name], name);
    return part;
  };
  return mapped(JSON.parse(JSON.stringify(value)), '') as Value;
}

/** The user's input for a stack. */
export interface StackInput {
  files: Iterable<readonly [path: string, text: string]>;
  env?: Readonly<Record<string, string>> | undefined;
  choices?: Readonly<Record<string, string>> | undefined;
}

/** Docker's refusals quote the values that they refuse. */
export async function maskingRefusals<Result>(input: StackInput, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (!(error instanceof CallError)) throw error;
    const variables = Object.entries(input.env ?? {}).map(
      ([name, value]) => `${name}='${value.replaceAll("'", "'\\''")}'\n`,
    );
    const material = [
      { files: { '.env': variables.join('') } },
      { files: Object.fromEntries(input.files), choices: input.choices },
    ];
    throw new CallError(maskReport(error.message, material));
  }
}
