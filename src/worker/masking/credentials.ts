/** Says which parts of a variable, a secret or a text are private. The rest is what the simulated stack needs to run. */
import { KNOWN_TOKENS, SECRET_NAME } from '../../lib/credential-names.ts';
import { readPem } from '../../lib/tls/pem.ts';

/** `TOKEN_URL` and `PASSWORD_FILE` are about a credential, and are none. */
const ABOUT =
  /(file|path|dir|name|type|method|mode|ttl|ur[il]|host|port|service|server|addr(ess)?|endpoint|user|header|enabled?|length|_tokens)$/i;
const PATH = /^[.~]{0,2}\/([a-z\d_./-]*|[\w./-]*\.\w{2,4})$/;
/** A variable or a template that a program fills in. */
const REFERENCE = /^\$([({]|[A-Z_]+$|[a-z_]+$)|^\{\{/;
const ADDRESS = /^[a-z][\w+:]{0,30}:\/\//i;
/** A word, a quantity, a version, a host name or an address with a port. */
const SETTING = /^([A-Z]?[a-z]{1,14}|[A-Z]{1,14}|\d{1,6}[a-zA-Z]{0,3}|[a-z\d-]+(\.[a-z\d-]+)+|[\w.-]*:\d{1,5})$/;
/** The simulated servers read these, so they must stay valid. */
const CONFIGURATION =
  /^[ \t]*((server|http|events|upstream \S+) *\{|(frontend|backend|listen|requirepass) |#!\/)|entryPoints|routers[.:]/m;

const VALUE = String.raw`(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'=>-][^\s"',;&]*))`;
/** It consumes only the name, because the value may hold further assignments. */
const ASSIGNED = new RegExp(
  String.raw`(?<![\w.-])([\w.-]{1,80})["']?[ \t]*(?:=>|=|:(?!\d{2,5}\b)|(?<=['"]),)[ \t]*(?=${VALUE})`,
  'g',
);
const OPTION = new RegExp(String.raw`(?<![\w-])(--[\w.-]{1,80}) +(?=${VALUE})`, 'g');
const ANNOUNCED = new RegExp(
  String.raw`()(?:\b(?:requirepass|masterauth|insecure-password|stats auth \w+:|Bearer(?= )|Basic(?= \S{12})|(?:password|identified by)(?= ['"])) *|\bredis-cli\b.{0,80}? -a +|\b(?:mysql|mariadb).{0,80}? -p)(?=${VALUE})`,
  'gi',
);

/** Addresses, their queries, Go's connection strings and XML. */
const FORMS = [
  /:\/\/[^\s:/@]{0,200}:(?!\d+\/)([^\s"@]{1,2000}(?:@[^\s"@:,]{1,200})*)@/g,
  /[?&](?:key|sig|signature|code)=([^\s"'&]+)/gi,
  /\w:([^\s:]{1,200})@tcp\(/g,
  /<[\w-]{0,40}(?:password|secret|token)>([^<]+)<\//gi,
  KNOWN_TOKENS,
];

/** Of a name with dots only the end counts, since `routers.auth.rule` is the rule of a service named `auth`. */
export function isCredentialName(whole: string): boolean {
  const name = whole
    .replace(/\.key$/, '_key')
    .split('.')
    .at(-1)!;
  return (SECRET_NAME.test(name) || /(^|_)(PW|PIN|SALT|KEY)$|^[Pp]wd$/.test(name)) && !ABOUT.test(name);
}

const groups = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, part]) => part!);

/** The lines between the armour. A block of the simulated `openssl` holds no real key, and must match its certificate. */
export function pemLines(text: string, kind: 'PRIVATE KEY' | 'CERTIFICATE' = 'PRIVATE KEY'): string[] {
  return readPem(kind, text)
    .filter(({ fields }) => fields === null)
    .flatMap((block) => block.text.replace(/-----[\w ]+-----/g, '').split(/\\[nr]|\s+/))
    .filter((line) => /^[\w+/=]+$/.test(line));
}

/** Without the user and the algorithm, which a proxy needs to accept the entry. */
const hashParts = (text: string): string[] =>
  groups(text, /:(?:\$+(?:apr1|2[abxy]|[156])\$|\{SHA\})([\w./$+=]+)/g).flatMap((hash) => hash.split('$'));

/** Generated tokens, as in the address of a webhook. */
const tokensIn = (text: string): string[] =>
  groups(text, /([\w+-]{16,})/g).filter(
    (run) => /\d[a-z]+\d|[a-z\d]{16}/i.test(run) && /\d|([A-Z][a-z]{0,2}){5}/.test(run),
  );

export interface Credential {
  value: string;
  /** The text that announces it, such as `password: `. */
  before: string;
}

/** Finds credentials by their form, or by the words before them. */
export function credentialsIn(text: string): Credential[] {
  const named = [ASSIGNED, OPTION, ANNOUNCED].flatMap((pattern) =>
    [...text.matchAll(pattern)]
      .filter(([before, name]) => name === '' || (isCredentialName(name!) && !/[a-z]["'],/.test(before)))
      .map(([before, , double, single, bare]) => ({
        value: double ?? single ?? bare!,
        before: before + (double ? '"' : single ? "'" : ''),
      })),
  );
  const byForm = FORMS.flatMap((form) => groups(text, form));
  return [
    ...named.filter(({ value }) => !PATH.test(value) && !ADDRESS.test(value) && !/^[[{|/]|^-----/.test(value)),
    ...[...byForm, ...hashParts(text), ...pemLines(text)].map((value) => ({ value, before: '' })),
  ].filter(({ value }) => !REFERENCE.test(value));
}

const valuesIn = (text: string): string[] => credentialsIn(text).map(({ value }) => value);

/** For a value that is written in a stack file or a command. */
export function credentialsOfSetting(name: string, value: string): string[] {
  if (ADDRESS.test(value)) return [...valuesIn(value), ...groups(value, /:\/\/([^\s:/@]{12,})@/g), ...tokensIn(value)];
  if (!isCredentialName(name) || PATH.test(value) || REFERENCE.test(value)) return valuesIn(value);
  // A connection string also names its server.
  return /dsn$/i.test(name) && valuesIn(value).length > 0 ? valuesIn(value) : credentialsOfSecret(value);
}

/** For a value that the user keeps outside the stack file. It is private unless it is plainly a setting. */
export function credentialsOfVariable(name: string, value: string, isKnown: (value: string) => boolean): string[] {
  const parts = credentialsOfSetting(name, value);
  if (isCredentialName(name) || ADDRESS.test(value)) return parts;
  const isSetting =
    SETTING.test(value) || PATH.test(value) || /^--?[a-z].*[ =]|^--[a-z-]+$|\(`/i.test(value) || isKnown(value);
  return [...parts, ...(isSetting ? tokensIn(value) : credentialsOfSecret(value))];
}

export function credentialsOfSecret(text: string): string[] {
  const parts = valuesIn(text);
  const armoured = [...pemLines(text, 'CERTIFICATE'), ...pemLines(text)];
  if (/^-----BEGIN (\w+ )?(PRIVATE KEY|CERTIFICATE)-/m.test(text)) return [...parts, ...armoured];
  if (CONFIGURATION.test(text) || (/^[\w.@-]+:(\$|\{SHA)/.test(text) && parts.length > 0)) return parts;
  const lines = text
    .trim()
    .split(/[\r\n]+/)
    .map((line) => line.trim());
  // A start script may source it.
  const assigned = groups(text, /^(?:export )?[A-Z][A-Z\d_]*=["']?([^=\s].*?)["']?$/gm);
  if (assigned.length === lines.length) return [...parts, ...assigned];
  // A stack file indents the lines of a value.
  return [text.trim(), ...parts, ...lines.filter((line) => /^\S{12,}$/.test(line))];
}
