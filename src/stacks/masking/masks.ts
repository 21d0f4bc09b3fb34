/** Decides what stands in for each private value: its name in a report or an error, and a placeholder in what must run. */
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { CallError } from '../../protocol/call-error.ts';
import { isCredentialName } from './credentials.ts';
import { findPrivateValues, type Material, type PrivateValues } from './private-values.ts';
import { type Mask, occursIn, replaceInOutput } from './replace-values.ts';

/** These hide nothing, and are also the words and figures of reports and configurations. */
const HARMLESS =
  /^(.{0,3}|\d{4}|true|false|null|none|http|127\.0\.0\.1|node\d+|(# |-- )?placeholder(\d*|-password)|root|admin|user|test|password|secret|default|example|basic|bearer)$/is;

/** The fields of reports, events and recordings whose values are fixed words. */
const FIXED_WORDS = [
  'kind',
  'is',
  'finding',
  'problem',
  'severity',
  'method',
  'profile',
  'lens',
  'origin',
  'for',
  'availability',
];

/** The ways in which JSON, YAML, `.env`, a shell and a URL spell a value. */
function spellings(value: string): string[] {
  const json = JSON.stringify(value).slice(1, -1);
  const quoted = [value, json, ...["'\\''", "''", "\\'"].map((quote) => value.replaceAll("'", quote))];
  const dollars = quoted.flatMap((text) => ['$', '$$', '\\$'].map((dollar) => text.split('$').join(dollar)));
  return [...new Set([...dollars, encodeURIComponent(value.replace(/\p{Cs}/gu, '\ufffd'))])];
}

/**
 * A value that the stack files spell out is left alone: if a service and a database user are both called `shop`, the
 * report must still name the service.
 */
export function reportMask({ holders, published, writtenStructure, structure }: PrivateValues): Mask {
  const names = new Map<string, string>();
  const add = (value: string, name: string, known: string): void => {
    if (names.has(value) || HARMLESS.test(value) || occursIn(known, value)) return;
    for (const spelling of spellings(value)) names.set(spelling, name);
  };
  for (const { kind, name, value, credentials, isUnpublished } of holders) {
    const shown = kind === 'variable' ? `\${${name}}` : '***';
    if (isUnpublished) for (const part of [value, ...value.split('\n')]) add(part.trim(), shown, published);
    for (const { value: part, before = '' } of credentials)
      add(
        before + part,
        before + (isUnpublished && part === value ? shown : '***'),
        isCredentialName(name) ? writtenStructure : structure,
      );
  }
  return replaceInOutput(names);
}

/** Equal values get the same placeholder, so a client's password still matches its server's. */
export function placeholdersFor({ holders, structure }: PrivateValues): Map<string, string> {
  const numbers = new Map<string, number>();
  const placeholders = new Map<string, string>();
  for (const { value, before = '' } of holders.flatMap(({ credentials }) => credentials)) {
    if (placeholders.has(before + value) || HARMLESS.test(value) || occursIn(structure, value)) continue;
    if (!numbers.has(value)) numbers.set(value, numbers.size + 1);
    // Letters and digits need no quoting, and are valid in a URL and in base64.
    for (const spelling of spellings(value))
      placeholders.set(before + spelling, `${before}placeholder${numbers.get(value)}`);
  }
  return placeholders;
}

/** Masks every text of a JSON value, also where the Engine API or HTTP carries it as base64. */
export function maskJson<Value>(value: Value, mask: Mask): Value {
  const encoded = (base64: string): string => {
    const text = decodeBase64Text(base64.replaceAll('-', '+').replaceAll('_', '/'));
    const masked = mask(text);
    return masked === text ? base64 : encodeBase64(utf8Bytes(masked));
  };
  // Every host has a copy of each file.
  const done = new Map<string, string>();
  return JSON.parse(JSON.stringify(value), (key, part: unknown) => {
    if (typeof part !== 'string' || (FIXED_WORDS.includes(key) && /^([a-z.-]+|[A-Z]+)$/.test(part))) return part;
    if (/^(Data|X-Registry-(Auth|Config))$/i.test(key)) return mask(encoded(part));
    if (!done.has(part)) done.set(part, mask(part.replace(/(?<=Basic )[\w+/]+=*/g, encoded)));
    return done.get(part);
  }) as Value;
}

/** Docker's refusals quote the values that they refuse. */
export async function maskingRefusals<Result>(material: Material, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof CallError ? new CallError(reportMask(findPrivateValues(material))(error.message)) : error;
  }
}
