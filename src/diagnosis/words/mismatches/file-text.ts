/** Words the line of a file that was refused: what it has, what the schema wants, and the repair that was tried. */
import { t } from '@lingui/core/macro';
import { type Edit, type FileMismatch, SLIPS, type Slip, type ValueType } from '../../../protocol/mismatch.ts';
import { type FindingText, sentences } from '../findings/words.ts';
import { code } from '../wording.ts';
import { slipText } from './slip-text.ts';

const isSlip = (is: Slip | Edit): is is Slip => SLIPS.includes(is as Slip);

/** Returns the parts of the refusal's text that the line improves. */
export function fileMismatchText(mismatch: FileMismatch): Partial<FindingText> {
  const { file, line, types, suitsCompose } = mismatch;
  const where = file !== '-' && t`The line is in ${file}.`;
  const origin =
    types && suitsCompose && t`\`docker compose\` accepts it, but a stack file has the older version 3 format.`;
  return { ...linesOf(mismatch), details: sentences(where, origin), command: where ? `sed -n ${line}p ${file}` : '' };
}

function linesOf(mismatch: FileMismatch): Partial<FindingText> {
  const { line, types, repair, suitsCompose } = mismatch;
  const key = code(mismatch.key ?? '');
  if (repair && isSlip(repair.is)) {
    const [symptom, cause] = slipText(repair.is, line);
    const form = repair.form && code(repair.form);
    return { symptom, cause: form ? t`Write ${form}, without the colon.` : cause };
  }
  if (types) {
    const [given, wanted] = [typeName(types.given), typeName(types.wanted)];
    const symptom = types.isItem
      ? t`Line ${line} has ${given} as an item of ${key}, which needs ${wanted}.`
      : t`Line ${line} has ${given} for ${key}, which needs ${wanted}.`;
    return { symptom, misfit: mismatch.key, cause: editText(mismatch) ?? formOf(types, suitsCompose) };
  }
  if (repair?.is === 'indent') return { symptom: t`Line ${line} is indented wrongly.`, cause: editText(mismatch) };
  if (mismatch.key === undefined) return {};
  if (!suitsCompose) return { symptom: t`The file allows no key ${key} in line ${line}.` };
  const counterpart = mismatch.counterpart && code(mismatch.counterpart);
  return {
    symptom: t`Only \`docker compose\` knows the key ${key} in line ${line}.`,
    misfit: mismatch.key,
    cause: counterpart
      ? t`A stack file has the older version 3 format, so use ${counterpart}.`
      : repair
        ? t`A stack file has the older version 3 format, so remove that key.`
        : t`A stack file has the older version 3 format, which lacks it.`,
  };
}

function editText({ repair, suitsCompose }: FileMismatch): string | undefined {
  const form = repair?.form ? code(repair.form) : '';
  switch (repair?.is) {
    case 'indent': {
      const spaces = String(repair.spaces);
      return t`The number of spaces before it has to be ${spaces}.`;
    }
    case 'unquote':
      return suitsCompose
        ? t`Only \`docker compose\` accepts the quotes, so write ${form}.`
        : t`Remove the quotes: ${form}.`;
    case 'quote':
      return form ? t`Put it in quotes: ${form}.` : t`Put it in quotes.`;
    case 'rewrite':
      return t`Add a unit: ${form}.`;
    case 'value-only':
      return t`Write only the value after the dash, without a key and a colon.`;
    case 'add-dashes':
      return t`Put each item on a line of its own, after a dash and a space.`;
    case 'remove-dashes':
      return t`Remove the dashes below it, and give each key a colon.`;
    default:
      return undefined;
  }
}

/** Describes the wanted type, if no repair has helped. */
function formOf({ given, wanted }: NonNullable<FileMismatch['types']>, suitsCompose = false): string {
  if (suitsCompose) return t`\`docker compose\` accepts it, but a stack file has the older version 3 format.`;
  if (wanted === 'array') return t`A list has a dash and a space before each item.`;
  if (wanted === 'object') return t`A mapping is \`key: value\` lines without dashes, indented below its key.`;
  if (wanted === 'boolean') return t`That is \`true\` or \`false\`.`;
  if (wanted !== 'string') return t`Write it in digits, without quotes.`;
  return given === 'object'
    ? t`A colon after a word makes a mapping, so write plain text, such as \`NAME\` or \`NAME=value\`.`
    : t`Write a single value right there.`;
}

function typeName(type: ValueType): string {
  switch (type) {
    case 'string':
      return t`a string`;
    case 'number':
      return t`a number`;
    case 'integer':
      return t`an integer`;
    case 'boolean':
      return t`a boolean`;
    case 'null':
      return t`no value`;
    case 'object':
      return t`a mapping`;
    case 'array':
      return t`a list`;
  }
}
