/** Finds the requests in a page's scripts: those of fetch, XMLHttpRequest, axios, jQuery and the lasting connections. */
import { type AnyNode, type Program, parse } from 'acorn';
import { type PageCall, UNKNOWN } from './page-call.ts';
import { type Arguments, dottedName, keyOf, ScriptValues, type Value } from './script-values.ts';

/** Returns null for a text that is no JavaScript, such as JSX. */
export function parseScript(code: string): Program | null {
  for (const sourceType of ['script', 'module'] as const)
    try {
      // An event handler may return.
      return parse(code, { ecmaVersion: 'latest', sourceType, allowReturnOutsideFunction: true });
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
  return null;
}

/** Returns the addresses of the modules that a script imports by their path. */
export const importsOf = ({ body }: Program): string[] =>
  body.flatMap((one) =>
    'source' in one && /^\.{0,2}\//.test(String(one.source?.value)) ? `${one.source!.value}` : [],
  );

/** `programs` are all the scripts of the page at `location`. */
export function callsIn(programs: readonly Program[], location: URL): PageCall[] {
  const values = new ScriptValues(programs, location);
  const calls = values.nodes.flatMap((node) => {
    if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return [];
    const read = (given: Arguments): PageCall | null => callOf(node.callee, node.arguments, values, given);
    return read(new Map()) ? values.contextsOf(node).flatMap((given) => read(given) ?? []) : [];
  });
  return [...new Map(calls.map((call) => [JSON.stringify(call), call])).values()];
}

const VERB = /^(get|head|post|put|patch|delete)$/i;

function callOf(callee: AnyNode, args: readonly AnyNode[], values: ScriptValues, given: Arguments): PageCall | null {
  const [first, second] = args;
  if (!first && dottedName(callee) !== 'io') return null;
  const text = (node: Value): string => values.text(node, given);
  const option = (options: Value, name: string): Value => values.property(options, name, given);
  const methodIn = (options: Value): string => {
    const method = option(options, 'method');
    const named = method === undefined ? option(options, 'type') : method;
    return named === undefined ? 'GET' : text(named).toUpperCase();
  };
  const isBare = (options: Value): boolean => {
    const headers = option(options, 'headers');
    const isUsual = (one: AnyNode): boolean =>
      one.type === 'Property' && /^(accept|content-type)$/i.test(keyOf(one.key));
    return (
      ['params', 'data', 'auth'].every((name) => option(options, name) === undefined) &&
      (headers === undefined || (headers?.type === 'ObjectExpression' && headers.properties.every(isUsual)))
    );
  };
  const call = (method: string, url: string, isKnown: boolean): PageCall => ({
    method,
    url,
    isPlain: isKnown && method === 'GET' && !url.includes(UNKNOWN),
  });
  /** The address comes first, or is among the options. */
  const withOptions = (): PageCall => {
    const isAlone = values.resolve(first, given)?.type === 'ObjectExpression';
    const options = isAlone ? first : second;
    return call(methodIn(options), text(isAlone ? option(first, 'url') : first), isBare(options));
  };
  const name = dottedName(callee).replace(/^jQuery\./, '$.');
  const [, owner = '', member = ''] = /^(.*)\.(\w+)$/.exec(name) ?? [];
  if (name === 'fetch' || name === '$.ajax') return withOptions();
  if (name === 'navigator.sendBeacon' || name === '$.post') return call('POST', text(first), false);
  if (name === '$.get' || name === '$.getJSON')
    return call('GET', text(first), values.resolve(second, given)?.type.includes('Function') ?? !second);
  if (name === 'EventSource' || name === 'WebSocket') return { ...call('GET', text(first), false), isLasting: true };
  if (name === 'io') return { ...call('GET', '/socket.io/', false), isLasting: true };
  const uses = (pattern: RegExp): boolean => values.nodes.some((node) => pattern.test(dottedName(node)));
  if (member === 'open' && second && (VERB.test(text(first)) || isMadeBy('XMLHttpRequest', callee, values, given)))
    return call(text(first).toUpperCase(), text(second), !uses(/\.setRequestHeader$/));
  // The rest is axios, or an instance of it.
  const client = values.resolve(callee.type === 'MemberExpression' ? callee.object : callee, given);
  const isInstance = client?.type === 'CallExpression' && dottedName(client.callee) === 'axios.create';
  if (!isInstance && (owner || name) !== 'axios') return null;
  const settings = isInstance ? client.arguments[0] : undefined;
  const baseUrl = option(settings, 'baseURL');
  const ownBase = baseUrl === undefined ? '' : text(baseUrl).replace(/\/$/, '');
  const base = uses(/\.defaults\.baseURL$/) ? UNKNOWN : ownBase;
  const isUnchanged = isBare(settings) && !uses(/\.(interceptors\.request|defaults\.headers)$/);
  const joined = (url: string): string => (!base || /^https?:/.test(url) ? url : `${base}/${url.replace(/^\//, '')}`);
  if (VERB.test(member)) return call(member.toUpperCase(), joined(text(first)), isUnchanged && isBare(second));
  if (member !== '' && member !== 'request') return null;
  const { method, url, isPlain } = withOptions();
  return call(method, joined(url), isPlain && isUnchanged);
}

function isMadeBy(name: string, callee: AnyNode, values: ScriptValues, given: Arguments): boolean {
  const object = callee.type === 'MemberExpression' ? values.resolve(callee.object, given) : null;
  return object?.type === 'NewExpression' && dottedName(object.callee) === name;
}
