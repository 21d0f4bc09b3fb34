/** Says how a flag's value is written, where its help has only the name of a type. */
import type { Flag } from './flag.ts';

/** By a flag's name or else its type: the form, and a pattern for the values that can hardly be anything else. */
const FORMS: Readonly<Record<string, readonly [form: string, looks?: RegExp]>> = {
  'advertise-addr': ['IP', /^\d+(\.\d+){3}(:\d+)?$/],
  args: ['"COMMAND"', /^(sleep|ping|sh|bash|node|npm|python3?)$/],
  'compose-file': ['FILE', /\.ya?ml$/],
  constraint: ['KEY==VALUE', /[=!]=/],
  driver: ['DRIVER', /^(overlay|bridge)$/],
  env: ['NAME=VALUE', /^[A-Z_]+=/],
  file: ['FILE', /\.ya?ml$|Dockerfile/],
  format: ["'{{.FIELD}}'"],
  image: ['IMAGE:TAG', /^[a-z][\w./-]*:[\w.-]+$/],
  label: ['KEY=VALUE', /^[a-z][\w.-]*=[^=]/],
  'placement-pref': ['spread=node.labels.KEY'],
  publish: ['PUBLISHED_PORT:CONTAINER_PORT', /^\d+:\d+$/],
  replicas: ['NUMBER', /^\d+$/],
  subnet: ['IP/PREFIX_LENGTH', /^[\d.]+\/\d+$/],
  token: ['TOKEN', /^SWMTKN-/],
  volume: ['VOLUME:/PATH'],

  bytes: ['NUMBER(K|M|G)'],
  decimal: ['NUMBER'],
  duration: ['NUMBER(ms|s|m|h)'],
  filter: ['KEY=VALUE', /^\w+=/],
  float: ['NUMBER'],
  int: ['NUMBER'],
  mount: ['type=volume|bind,source=SOURCE,target=/PATH'],
  uint: ['NUMBER'],
};

export const baseName = ({ name }: Flag<unknown>): string => name.replace(/-add$/, '');

/** Returns undefined if nothing is known beyond that it takes a text. */
export const valueForm = (flag: Flag<unknown>): string | undefined =>
  flag.values?.join('|') ?? (FORMS[baseName(flag)] ?? FORMS[flag.valueWord])?.[0];

/** `--replicas NUMBER`. */
export const flagForm = (flag: Flag<unknown>): string =>
  flag.noValueText === undefined ? `--${flag.name} ${valueForm(flag) ?? 'VALUE'}` : `--${flag.name}`;

export const looksLikeValue = (flag: Flag<unknown>, word: string): boolean =>
  flag.values?.includes(word) ?? FORMS[baseName(flag)]?.[1]?.test(word) ?? false;
