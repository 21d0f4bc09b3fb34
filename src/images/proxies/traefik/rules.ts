/**
 * Parses and evaluates routers' rules and providers' constraints, such as Host(`a.test`) && !PathPrefix(`/api`).
 * Source: Traefik's "Rules and priority".
 */

import type { IncomingRequest } from '../../../engine/runtime/sockets.ts';
import { isWithin } from '../../../lib/subnets.ts';
import { compilePattern, hostName, queryValue, requestHeader, splitTarget } from '../messages.ts';

export type Rule =
  | { readonly operator: '&&' | '||' | '!'; readonly parts: readonly Rule[] }
  | { readonly matcher: string; readonly args: readonly string[] };

class RuleError extends Error {}

const ONE_VALUE_MATCHERS = /^(host|path|pathprefix|method|clientip|(host|path)regexp)$/;
const OTHER_MATCHERS = /^(hostheader|(headers?|query|label)(regexp?)?)$/;
const MAX_TOKENS = 1000;

/** Returns the error's text if the rule is invalid. Since version 3, most matchers take one value. */
export function parseRule(text: string, version: number): Rule | string {
  const tokens: string[] = text.match(/`[^`]*`|"[^"]*"|&&|\|\||\w+|\S/g) ?? [];
  // This is a recursive descent over `tokens`, in which `!` binds tightest, then `&&`, then `||`.
  const take = (token: string): boolean => tokens[0] === token && tokens.shift() !== undefined;
  const expect = (token: string): void => {
    if (!take(token)) throw new RuleError(`expected '${token}', found '${tokens[0] ?? 'EOF'}'`);
  };
  const joined = (operator: '&&' | '||', part: () => Rule): Rule => {
    const parts = [part()];
    while (take(operator)) parts.push(part());
    return { operator, parts };
  };
  const expression = (): Rule => joined('||', () => joined('&&', operand));
  const operand = (): Rule => {
    if (take('!')) return { operator: '!', parts: [operand()] };
    if (take('(')) {
      const inner = expression();
      expect(')');
      return inner;
    }
    const name = tokens.shift() ?? '';
    const matcher = name.toLowerCase();
    if (!ONE_VALUE_MATCHERS.test(matcher) && !OTHER_MATCHERS.test(matcher))
      throw new RuleError(`unsupported function: ${name}`);
    expect('(');
    const args: string[] = [];
    do {
      const token = tokens.shift() ?? '';
      if (!/^[`"]./.test(token))
        throw new RuleError(
          token === "'" ? 'illegal rune literal' : `expected a string in backquotes, found '${token}'`,
        );
      args.push(token.slice(1, -1));
    } while (take(','));
    expect(')');
    if (version >= 3 && ONE_VALUE_MATCHERS.test(matcher) && args.length > 1)
      throw new RuleError(`unexpected number of parameters; got ${args.length}, expected one of [1]`);
    return version >= 3 ? { matcher, args } : fromVersion2(matcher, args);
  };
  try {
    if (tokens.length > MAX_TOKENS) throw new RuleError('the rule is too long');
    const rule = expression();
    if (tokens.length > 0) throw new RuleError(`expected 'EOF', found '${tokens[0]}'`);
    return rule;
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    return `error while parsing rule ${text}: ${error.message}`;
  }
}

/** Converts a matcher of version 2, which writes patterns as `{name:pattern}` and a query as `key=value`. */
function fromVersion2(matcher: string, args: readonly string[]): Rule {
  if (matcher === 'query') return { matcher, args: args[0]!.split('=') };
  if (matcher !== 'hostregexp' && !(matcher.startsWith('path') && args.some((arg) => arg.includes('{'))))
    return { matcher, args };
  const patterns = args.map(
    (arg) =>
      `^${arg.replace(/\{\w*(?::([^}]*))?\}/g, (_, inner = '[^./]+') => `(?:${inner})`)}${matcher === 'pathprefix' ? '' : '$'}`,
  );
  return { matcher: matcher === 'hostregexp' ? matcher : 'pathregexp', args: patterns };
}

function evaluate(rule: Rule, test: (matcher: string, args: readonly string[]) => boolean): boolean {
  if ('matcher' in rule) return test(rule.matcher, rule.args);
  const holds = (part: Rule): boolean => evaluate(part, test);
  if (rule.operator === '||') return rule.parts.some(holds);
  return rule.operator === '!' ? !rule.parts.every(holds) : rule.parts.every(holds);
}

/**
 * Compares a value with `expected`, as a regular expression if the matcher's name contains `regex`. Without `expected`,
 * any value that is present agrees.
 */
function agrees(matcher: string, value: string | undefined, expected: string | undefined): boolean {
  if (value === undefined || expected === undefined) return value !== undefined;
  return matcher.includes('regex') ? (compilePattern(expected)?.test(value) ?? false) : value === expected;
}

export function matchesRequest(rule: Rule, { request, peer }: IncomingRequest): boolean {
  const [path, query] = splitTarget(request.path);
  return evaluate(rule, (matcher, args) => {
    if (matcher.startsWith('header')) return agrees(matcher, requestHeader(request, args[0]!), args[1]);
    if (matcher.startsWith('query')) return agrees(matcher, queryValue(query, args[0]!), args[1]);
    return args.some((arg) => {
      if (matcher === 'clientip') return isWithin(peer.address, arg);
      if (matcher === 'pathprefix') return path.startsWith(arg);
      if (matcher === 'method') return request.method === arg.toUpperCase();
      if (matcher.startsWith('path')) return agrees(matcher, path, arg);
      return (
        matcher.startsWith('host') &&
        agrees(matcher, hostName(request), matcher === 'hostregexp' ? arg : arg.toLowerCase())
      );
    });
  });
}

/** Returns the host and path that a GET request needs to match the rule, or null if it needs more than fixed ones. */
export function exampleOf(rule: Rule): { host?: string; path?: string } | null {
  if ('matcher' in rule) {
    const [first = ''] = rule.args;
    if (/^host(header)?$/.test(rule.matcher)) return { host: first };
    if (/^path(prefix)?$/.test(rule.matcher)) return { path: first };
    return rule.matcher === 'method' && rule.args.includes('GET') ? {} : null;
  }
  if (rule.operator === '!') return {};
  const examples = rule.parts.map(exampleOf);
  if (rule.operator === '||') return examples.find((example) => example !== null) ?? null;
  return examples.includes(null) ? null : Object.assign({}, ...examples);
}

export function matchesLabels(rule: Rule, labels: Readonly<Record<string, string>>): boolean {
  return evaluate(rule, (matcher, [name = '', value]) =>
    agrees(matcher, Object.hasOwn(labels, name) ? labels[name] : undefined, value),
  );
}
