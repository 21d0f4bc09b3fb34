/** Parses and checks `haproxy.cfg`. Source: HAProxy's configuration manual, version 2.8. */

import type { ProgramContext } from '../../../engine/runtime/program.ts';
import { imageParts } from '../../servers/http-server.ts';
import { notModelled } from '../messages.ts';
import { chainOf, keyPairProblem } from '../tls.ts';
import { parseRule, parseTest, testsOf, userlistIn } from './conditions.ts';
import { coverageOf, otherOptions, syntaxError } from './keywords.ts';
import { ADDRESS_AT, type Environment, preprocess } from './preprocessor.ts';
import { isFormat, parseExpression, unknownInFormat } from './samples.ts';

export interface Line {
  readonly words: readonly string[];
  /** `[FILE:LINE]` */
  readonly place: string;
}

export interface Section {
  readonly kind: string;
  readonly name: string;
  /** A proxy's lines begin with those of the `defaults` before it. */
  readonly lines: Line[];
}

export interface Listener {
  /** As written, with its port. */
  readonly address: string;
  readonly port: number;
  readonly frontend: Section;
  readonly certificate: string | null;
}

export interface HaproxyConfig {
  readonly sections: Section[];
  readonly listeners: Listener[];
  readonly errors: string[];
  readonly warnings: string[];
  /** The keywords of the lines that were left out. Checks that depend on them are skipped. */
  readonly skipped: string[];
}

const SECTIONS =
  /^(global|defaults|frontend|backend|listen|resolvers|userlist|peers|mailers|cache|program|ring|http-errors|fcgi-app|log-forward|log-profile|crt-store|traces|acme)$/;
const PROXIES = ['defaults', 'frontend', 'backend', 'listen'];

/** Returns the arguments of each line that begins with these words. */
export function linesOf({ lines }: Section, ...start: string[]): string[][] {
  return lines
    .filter(({ words }) => start.every((word, at) => words[at] === word))
    .map(({ words }) => words.slice(start.length));
}

/** Returns the arguments of the last such line, which overrides the others. */
export function settingOf(section: Section, ...start: string[]): string[] | undefined {
  return linesOf(section, ...start).at(-1);
}

/** Returns the word that follows the last `name`. */
export function wordAfter(words: readonly string[], name: string): string | undefined {
  const at = words.lastIndexOf(name);
  return at < 0 ? undefined : words[at + 1];
}

export function isHttp(section: Section): boolean {
  return settingOf(section, 'mode')?.[0] === 'http';
}

export function isDisabled({ lines }: Section): boolean {
  return lines.findLast(({ words }) => /^(dis|en)abled$/.test(words[0]!))?.words[0] === 'disabled';
}

export function backendNamed({ sections }: HaproxyConfig, name: string | undefined): Section | undefined {
  return sections.find((section) => section.name === name && ['backend', 'listen'].includes(section.kind));
}

/** Loads files, and the `*.cfg` files of directories. */
export function loadConfig(context: ProgramContext, paths: readonly string[]): HaproxyConfig {
  const { files } = context;
  const config: HaproxyConfig = { sections: [], listeners: [], errors: [], warnings: [], skipped: [] };
  const environment: Environment = new Map(
    context.config.env.map((entry) => [entry.split('=')[0]!, entry.slice(entry.indexOf('=') + 1)]),
  );
  const inside = (path: string): string[] | undefined =>
    files
      .list(path)
      ?.filter((name) => name.endsWith('.cfg'))
      .map((name) => `${path}/${name}`);
  for (const path of paths.flatMap((one) => (inside(one)?.length ? inside(one)! : one))) {
    const text = files.read(path);
    const reason = files.isDenied(path) ? 'Permission denied' : 'No such file or directory';
    if (text === null) config.errors.push(`Cannot open configuration file/directory ${path} : ${reason}`);
    else parse(context, config, environment, path, text);
  }
  for (const section of config.sections)
    if (section.kind !== 'defaults' && !isDisabled(section))
      for (const line of section.lines) checkReferences(context, config, section, line);
  if (config.skipped.includes('.if'))
    for (const error of config.errors.splice(0))
      config.warnings.push(`swarmscope: this error is ignored, because an '.if' block was left out: ${error}`);
  return config;
}

function parse(
  context: ProgramContext,
  config: HaproxyConfig,
  environment: Environment,
  path: string,
  text: string,
): void {
  const { sections, errors } = config;
  const rows = text.split('\n');
  const last = rows.at(-1)!;
  // This is an error since version 2.3.
  if (/^\s*[^\s#]/.test(last) && !/^(1|2\.[0-2])\b/.test(imageParts(context).tag))
    errors.push(
      `parsing [${path}:${rows.length}]: Missing LF on last line, file might have been truncated at position ${last.length + 1}.`,
    );
  for (const line of preprocess(config, environment, path, text)) {
    const [keyword = '', name = ''] = line.words;
    const section = sections.at(-1);
    if (SECTIONS.test(keyword)) {
      const isProxy = PROXIES.slice(1).includes(keyword);
      const from = wordAfter(line.words, 'from');
      const defaults = sections.findLast(
        (one) => one.kind === 'defaults' && (from === undefined ? isProxy : one.name === from),
      );
      const twin = sections.find(
        (one) =>
          isProxy &&
          one.name === name &&
          PROXIES.indexOf(one.kind) > 0 &&
          (one.kind === keyword || [one.kind, keyword].includes('listen')),
      );
      if (twin) errors.push(`Parsing ${line.place}: ${keyword} '${name}' has the same name as ${twin.kind} '${name}'.`);
      sections.push({ kind: keyword, name, lines: [...(defaults?.lines ?? [])] });
    } else if (!section) errors.push(`parsing ${line.place}: unknown keyword '${keyword}' out of section.`);
    else if (isModelled(config, section, line)) section.lines.push(line);
  }
}

/** A socket, IPv6, an SRV record, a port offset or the client's destination. */
const OTHER_SERVER_ADDRESS = /^[/*_]|^:\d|^0\.0\.0\.0\b|@|:.*:|:([+-]\d+)?$/;

/** The keywords that HAProxy ignores in a section of this kind. */
const MISPLACED = new Map([
  ['frontend', /^(server(-template)?|balance|cookie)$/],
  ['backend', /^(bind|default_backend|use_backend)$/],
]);

/** Reports a line, or the part of it, that is invalid or not modelled. Returns true if the line takes effect. */
function isModelled({ errors, warnings, skipped }: HaproxyConfig, section: Section, line: Line): boolean {
  const { place } = line;
  const { words, alternatives } = /^(acl|description)$/.test(line.words[0]!)
    ? { words: line.words, alternatives: [] }
    : parseRule(line.words);
  const [keyword = ''] = words;
  const report = (what: string, whose = ''): false => {
    warnings.push(notModelled(`${whose}'${what}' in ${place}`));
    skipped.push(keyword);
    return false;
  };
  const acls = linesOf(section, 'acl');
  const terms = alternatives.flat();
  const undefinedAcl = terms.find((term) => testsOf(term, acls).length === 0)?.acl;
  const error = PROXIES.includes(section.kind) ? syntaxError(words, section.kind) : null;
  if (error !== null || undefinedAcl !== undefined) {
    errors.push(
      `parsing ${place} : ${error ?? `error detected while parsing a condition : no such ACL : '${undefinedAcl}'.`}`,
    );
    return false;
  }
  if (MISPLACED.get(section.kind)?.test(keyword)) {
    const lacking = section.kind === 'frontend' ? 'backend' : 'frontend';
    warnings.push(
      `config : parsing ${place} : '${keyword}' ignored because ${section.kind} '${section.name}' has no ${lacking} capability.`,
    );
    return false;
  }
  const isRead =
    section.kind === 'global'
      ? /^(log|crt-base)$/.test(keyword)
      : [...PROXIES, 'resolvers', 'userlist'].includes(section.kind);
  const coverage = isRead ? coverageOf(words) : 'none';
  const name = words.slice(0, 2).join(' ');
  if (coverage === 'none') return report(name);
  if (keyword.startsWith('server') && OTHER_SERVER_ADDRESS.test(words[ADDRESS_AT.get(keyword)!]!))
    return report(words.join(' '));
  const isResponse = keyword === 'http-response';
  const rule = words.slice(1);
  const formats = rule.filter(
    (_, at) => keyword === 'use_backend' || (keyword.startsWith('http-re') && isFormat(rule, at)),
  );
  const tests = terms.flatMap((term) => testsOf(term, acls));
  // A response rule sees only the response and the connection.
  const ofRequest = isResponse ? /(?:^|%\[)(?:req[._])?(?:hdr|cook|path|url|base|query|method)[^\]]*/ : null;
  const unknown =
    formats
      .map(
        (text) => unknownInFormat(text, isResponse) ?? (text.includes('%[') ? ofRequest?.exec(text)?.[0] : undefined),
      )
      .find(Boolean) ??
    tests.find((test) => !parseTest(test) || ofRequest?.test(test[0]!))?.join(' ') ??
    (name === 'balance hash' && !parseExpression(rule[1] ?? '') ? rule[1] : undefined);
  if (unknown !== undefined) return report(unknown || line.words.at(-1)!, `the '${name}' line with `);
  if (coverage === 'part') report(words.join(' '), 'a part of ');
  for (const run of otherOptions(words)) report(run.join(' '));
  return true;
}

function checkReferences(
  context: ProgramContext,
  config: HaproxyConfig,
  section: Section,
  { words, place }: Line,
): void {
  const { errors, sections, listeners } = config;
  const [keyword = '', first = ''] = words;
  if ((keyword === 'default_backend' || keyword === 'use_backend') && !first.includes('%[')) {
    const backend = backendNamed(config, first);
    if (!backend) errors.push(`Proxy '${section.name}': unable to find required ${keyword}: '${first}'.`);
    else if (isHttp(section) && !isHttp(backend))
      errors.push(
        `http frontend '${section.name}' tries to use incompatible tcp backend '${first}' as its backend (see 'mode').`,
      );
  }
  for (const userlist of words.flatMap((word) => userlistIn(word) ?? []))
    if (!sections.some(({ kind, name }) => kind === 'userlist' && name === userlist))
      errors.push(
        `parsing ${place} : unable to find userlist '${userlist}' referenced in arg 1 of ACL keyword 'http_auth'.`,
      );
  // Resolvers named `default` always exist.
  const resolvers = (keyword.includes('server') && wordAfter(words, 'resolvers')) || 'default';
  if (resolvers !== 'default' && !sections.some(({ kind, name }) => kind === 'resolvers' && name === resolvers))
    errors.push(
      `${place} : backend '${section.name}', server '${first}': unable to find required resolvers '${resolvers}'`,
    );
  if (keyword !== 'bind') return;
  const leaveOut = (address: string): void => {
    config.warnings.push(notModelled(`'bind ${address}' in ${place}`));
    config.skipped.push('bind');
  };
  const [base] = sections.flatMap((one) => settingOf(one, 'crt-base') ?? []);
  const path = wordAfter(words, 'crt')?.replace(/^(?![/@])/, base === undefined ? '' : `${base}/`);
  const names = path === undefined ? [] : (context.files.list(path)?.map((name) => `${path}/${name}`) ?? [path]);
  const pem = names
    .slice(0, 1)
    .flatMap((name) => [name, `${name}.key`])
    .map((name) => context.files.read(name) ?? '')
    .join('');
  const problem = words.includes('ssl') ? keyPairProblem(pem, pem) : null;
  // These are other ways to name or find a certificate.
  const others = /^(@.*|crt-list|default-crt|ssl-f-use|ssl-load-extra-del-ext|default-path|load)$/;
  if (problem !== null && [...words, ...config.skipped].some((word) => others.test(word)))
    return leaveOut(words.slice(1).join(' '));
  if (problem !== null) {
    const reason =
      problem === 'no key'
        ? `No Private Key found in '${path}.key'`
        : `unable to load SSL certificate from file '${path ?? ''}'`;
    errors.push(`parsing ${place} : 'bind ${first}' in section '${section.kind}' : ${reason}.`);
  }
  for (const address of first.split(',')) {
    const port = Number(/:(\d+)$/.exec(address)?.[1]);
    if (/^(\/|(?!ipv6@|tcp6@).+@)|:\d+-\d+$/.test(address)) {
      leaveOut(address);
      continue;
    }
    if (port > 0 && port < 65_536)
      listeners.push({ address, port, frontend: section, certificate: words.includes('ssl') ? chainOf(pem) : null });
    else errors.push(`parsing ${place} : 'bind' : missing port number: '${address}'`);
  }
}
