/** Finds the objects that a command creates or changes, as opposed to those that its options and arguments mention. */
import { parseDockerCall } from '../marked-commands.ts';

export interface Subject {
  kind: 'service' | 'stack' | 'container' | 'network' | 'object';
  /** As it is written, so perhaps the beginning of an id. */
  name: string;
  /** The command gives the object this name. Otherwise it may exist already. */
  isNew: boolean;
}

const GIVEN_NAME = /--name[ =]["']?([\w.-]+)/g;
const CALL = /\bdocker (?=(\w+(?: \w+)?))/g;
const KINDS: readonly [path: RegExp, kind: Subject['kind'], isNew: boolean][] = [
  [/^service (update|scale|rollback)$/, 'service', false],
  [/^service create$/, 'service', true],
  [/^stack (deploy|up)$/, 'stack', false],
  [/^(container )?(run|create)\b/, 'container', true],
  [/^network create$/, 'network', true],
  [/^(secret|config|volume) create$/, 'object', true],
];

export function subjectsOf(command: string): Subject[] {
  const line = command.replace(/(?:\\\n|[ \t])+/g, ' ').replace(/[;\n]/g, ' ; ');
  const calls = [...line.matchAll(CALL)];
  return calls.flatMap(({ 1: path, index }, at) => {
    const [, kind, isNew = false] = KINDS.find(([pattern]) => pattern.test(path!)) ?? [];
    if (!kind) return [];
    const call = line.slice(index, calls[at + 1]?.index);
    const hasNameOption = isNew && (kind === 'service' || kind === 'container');
    const names = hasNameOption
      ? [...call.matchAll(GIVEN_NAME)].map(([, name]) => name!)
      : operandsOf(call).flatMap((operand) => namesIn(operand, line.slice(0, index)));
    return names.map((name) => ({ kind, name, isNew }));
  });
}

/** Only the beginning of a long command is parsed. Its operand then is its last word. */
function operandsOf(call: string): string[] {
  const operands = parseDockerCall(call)?.operands.map(([word]) => word) ?? [];
  return operands.length > 0 ? operands : call.trim().split(' ').slice(-1);
}

/** Reads `web` in `web=3`. A variable stands for the words of the loop or assignment that sets it `before`. */
function namesIn(operand: string, before: string): string[] {
  const variable = /^"?\$\{?(\w+)/.exec(operand)?.[1];
  if (!variable) return /^["']?([\w.-]+)/.exec(operand)?.slice(1) ?? [];
  return new RegExp(`\\b${variable}(?: in |=)([^;&]*)`).exec(before)?.[1]?.match(/[\w.-]+/g) ?? [];
}
