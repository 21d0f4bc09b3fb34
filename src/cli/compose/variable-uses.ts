/** Finds where the variables of stack files stand. */
import { type Lookup, substitute } from './substitute.ts';
import { isMapping, type Mapping, type Value } from './value.ts';

export interface VariableUse {
  name: string;
  /** `services`, `networks`, and so on. */
  section: string;
  /** The name of the service or object. */
  owner: string;
  /** The keys below the owner, with dots and without list positions: `deploy.replicas`. */
  field: string;
  /** The environment variable or label whose value it is in. Empty elsewhere. */
  key: string;
  /** The rest of the value, with the other variables filled in. */
  before: string;
  after: string;
  /** The mapping that holds the value, or the argument before it. */
  context: Mapping | string;
  /** `inherited` is an entry of `environment` without a value, which takes the shell's. */
  form: 'plain' | 'required' | 'default' | 'inherited';
}

const MARK = '\0';
const PAIRS = /^(environment|labels|deploy\.labels)(?:\.(.*))?$/s;

/** `known` has the values that are settled. */
export function variableUses(configs: readonly Mapping[], known: Lookup): VariableUse[] {
  const uses: VariableUse[] = [];
  const visit = (value: Value, path: readonly string[], context: Mapping | string): void => {
    if (isMapping(value)) for (const [key, item] of value) visit(item, [...path, key], value);
    else if (Array.isArray(value))
      for (const [at, item] of value.entries())
        visit(item, path, typeof value[at - 1] === 'string' ? `${value[at - 1]}` : '');
    else if (typeof value === 'string' || value === null) uses.push(...usesIn(value ?? '', path, context, known));
  };
  for (const config of configs) visit(config, [], '');
  return uses;
}

function usesIn(text: string, path: readonly string[], context: Mapping | string, known: Lookup): VariableUse[] {
  const [section = '', owner = '', ...rest] = path;
  const pair = PAIRS.exec(rest.join('.'));
  const place = { section, owner, field: pair?.[1] ?? rest.join('.'), context };
  const bare = pair?.[2] === undefined ? /^(\w+)=?$/.exec(text)?.[1] : text === '' ? pair[2] : undefined;
  if (place.field === 'environment' && bare !== undefined && isName(bare))
    return [{ ...place, name: bare, key: bare, before: '', after: '', form: 'inherited' }];
  return namesIn(text).map((name) => {
    const filled = substitute(text, (other) => (other === name ? MARK : known(other) || standInFor(other, text)));
    const [head = '', after = ''] = (filled.ok ? filled.value : MARK).split(MARK);
    const equals = pair && pair[2] === undefined ? head.indexOf('=') : -1;
    const key = pair?.[2] ?? head.slice(0, Math.max(0, equals));
    return { ...place, name, key, before: head.slice(equals + 1), after, form: formOf(name, text) };
  });
}

const isName = (name: string): boolean => /^[a-z_]\w*$/i.test(name);

function namesIn(text: string): string[] {
  const names = new Set<string>();
  if (text.includes('$')) substitute(text, (name) => void names.add(name));
  return [...names].filter(isName);
}

/** Another variable keeps its default, and otherwise counts as a word. */
const standInFor = (name: string, text: string): string | undefined =>
  !isName(name) || formOf(name, text) === 'default' ? undefined : 'x';

function formOf(name: string, text: string): VariableUse['form'] {
  const signs = [...text.matchAll(new RegExp(`\\$\\{?${name}\\b:?([-?]?)`, 'g'))].map(([, sign]) => sign);
  if (signs.includes('?')) return 'required';
  return signs.includes('') ? 'plain' : 'default';
}
