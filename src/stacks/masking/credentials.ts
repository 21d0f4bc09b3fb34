/** Says which parts of a variable, a secret or a text are private. The rest is what the simulated stack needs to run. */
import { CONNECTION_PASSWORDS, KNOWN_TOKENS, SECRET_NAME } from '../../lib/credential-names.ts';
import { readPem } from '../../lib/tls/pem.ts';

/** `TOKEN_URL` and `PASSWORD_FILE` are about a credential, and are none. */
const ABOUT =
  /(file|path|dir|name|type|method|mode|ttl|ur[il]|host|port|service|server|addr(ess)?|endpoint|user|header|enabled?|length|_tokens)$/i;
const PATH = /^[.~]{0,2}\/([a-z\d_./-]*|[\w./-]*\.\w{2,4})$/;
/** A variable or a template that a program fills in. */
const REFERENCE = /^\$([({]|[A-Z_]+$|[a-z_]+$)|^\{\{/;
/** A random choice in a visit. */
const CHOICE = /^\{([^{}|]*\|[^{}]*)\}/;
const ADDRESS = /^[a-z][\w+:]{0,30}:\/\//i;
/** A quantity, a version, a host name, an address with a port, or a word that is plainly no password. */
const SETTING =
  /^((\d{1,6}[a-zA-Z]{0,3}|(\d+[hms])+)|[a-z\d-]+(\.[a-z\d-]+)+|[\w.-]*:\d{1,5}|production|staging|development|localhost)$/;
const WORD = /^([A-Z]?[a-z]{1,14}|[A-Z]{1,14})$/;
/** With `ABOUT`, the variables in which a modelled image may expect a certain word. */
const TAKES_WORD = /^(TRAEFIK|REGISTRY|NGINX)_|(^|_)(DB|DATABASE|ENV|LEVEL)$/;
/** The simulated servers read these, so they must stay valid. */
const CONFIGURATION =
  /^[ \t]*((server|http|events|upstream \S+) *\{|(frontend|backend|listen|requirepass) |#!\/)|entryPoints|routers[.:]/m;

const VALUE = String.raw`(?:"([^"\n]+)"|'([^'\n]+)'|([^\s"'=>-][^\s"',;&]*))`;
/** It consumes only the name, because the value may hold further assignments. */
const ASSIGNED = new RegExp(
  String.raw`(?<![\w.-])([\w.-]{1,80})["']?\]?[ \t]*(?:=|:(?!\d{2,5}\b))[ \t]*(?=${VALUE})`,
  'g',
);
const OPTION = new RegExp(String.raw`(?<![\w-])(--?[\w.-]{2,80}) +(?=${VALUE})`, 'g');
/** A Java system property, whose value ends only with its word. */
const PROPERTY = /(?<![\w-])-D([\w.-]{1,80})=(?="([^"\n]+)"|'([^'\n]+)'|([^\s"']*[^\s"',;\]]))/g;
/** A proxy's directive that sets a header, parameter or variable. */
const DIRECTIVE = new RegExp(
  String.raw`(?:[_-](?:header|param)|\bset(?:env)?)[ \t]+["'$]?([\w-]{1,80})["']?[ \t]+(?!["']?(?:Bearer|Basic)\b)(?=${VALUE})`,
  'g',
);
/** A constant in PHP. */
const DEFINED = new RegExp(String.raw`\bdefine\s*\(\s*["'](\w{1,80})["']\s*,\s*(?=["'])(?=${VALUE})`, 'g');
const ANNOUNCED = new RegExp(
  String.raw`()\b(?:requirepass|masterauth|auth-pass \S+|insecure-password|stats auth \w+:|Bearer(?= )|Basic(?= \S{12})|(?:password|identified by)(?= ['"])) *(?=${VALUE})`,
  'gi',
);
/** The programs that take a password after a flag whose name does not say so. */
const FLAGS: readonly RegExp[] = [
  ['(?:redis|valkey)-cli', '-a +'],
  [String.raw`(?:mysql|mariadb)[\w-]*`, '-p'],
  [String.raw`sshpass|mongo\w*|login|cqlsh|cypher-shell|rabbitmqadmin`, '-p *'],
  [String.raw`sqlcmd|mosquitto_\w+`, '-P *'],
  [String.raw`ldap\w+`, '-w *'],
  ['lftp', String.raw`-u *["']?[^\s,]*,`],
  ['mc', String.raw`(?:alias set|host add)(?: +\S+){3} +`],
  ['curl|etcdctl', String.raw`(?:-[a-zA-Z]*[uU]|--(?:proxy-)?user)[ =]*["']?[^\s:]*:`],
].map(([tool, flag]) => new RegExp(String.raw`()\b(?:${tool})(?= )(?:\\\n|[^\n;|]){0,300}? ${flag}(?=${VALUE})`, 'g'));

/** Addresses, their queries, connection strings and Redis's access rules. */
const FORMS = [
  /:\/\/[^\s:/@]{0,200}:(?!\d+\/)([^\s"@]{1,2000}(?:@[^\s"@:,]{1,200})*)@/g,
  /[?&](?:key|sig|signature|code)=([^\s"'&]+)/gi,
  /\w:([^\s:]{1,200})@tcp\(/g,
  ...CONNECTION_PASSWORDS,
  />(?<=(?:^[ \t]*user|--user|setuser) .{1,300}[ "']>)([^\s"']+)/gim,
  KNOWN_TOKENS,
];

/** Of a name with dots only the end counts, since `routers.auth.rule` is the rule of a service named `auth`. */
export function isCredentialName(whole: string): boolean {
  const name = whole
    .replace(/\.(key|pin|salt)$/i, (_, word: string) => `_${word.toUpperCase()}`)
    .split('.')
    .at(-1)!;
  return (
    (SECRET_NAME.test(name) ||
      /(^|_)(PIN|SALT|KEY|ERLANG_COOKIE)$|PW$|.PWD$|[Pp]wd$|[a-z]Pw$|(db|root|admin|user|bind)pw$/.test(name)) &&
    !ABOUT.test(name)
  );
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
  const named = [PROPERTY, ASSIGNED, OPTION, DIRECTIVE, DEFINED, ANNOUNCED, ...FLAGS].flatMap((pattern) =>
    [...text.matchAll(pattern)]
      .filter(([, name]) => name === '' || isCredentialName(name!))
      .map(([before, , double, single, bare]) => ({
        value: double ?? single ?? bare!,
        before: before + (double ? '"' : single ? "'" : ''),
      })),
  );
  const byForm = FORMS.flatMap((form) => groups(text, form));
  const choices = named.flatMap(({ value }) => CHOICE.exec(value)?.[1]?.split('|').filter(Boolean) ?? []);
  return [
    ...named.filter(({ value }) => !PATH.test(value) && !ADDRESS.test(value) && !/^[[{|/]|^-----/.test(value)),
    ...[...byForm, ...choices, ...hashParts(text), ...pemLines(text)].map((value) => ({ value, before: '' })),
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

/** The stack's use of a variable. */
export interface Usage {
  /** `command` is a whole command or health check. An `argument` is part of one, or of a script, template or label. */
  as: 'command' | 'argument' | 'value';
  /** The stack files spell the value out, or it names a service. */
  isKnown: boolean;
  /** The value also has a meaning elsewhere in the cluster. */
  isKeyword(): boolean;
}

/** For a value that the user keeps outside the stack file. It is private unless it is run, or is plainly a setting. */
export function credentialsOfVariable(name: string, value: string, usage: Usage): string[] {
  if (usage.as === 'command') return [...valuesIn(value), ...tokensIn(value)];
  const parts = credentialsOfSetting(name, value);
  if (isCredentialName(name) || ADDRESS.test(value)) return parts;
  const isSetting =
    SETTING.test(value) ||
    PATH.test(value) ||
    /^--?[a-z].*[ =]|^--[a-z-]+$|\(`/i.test(value) ||
    usage.isKnown ||
    (usage.as === 'argument' && (WORD.test(value) || /^.* .*$|^[a-z_,-]+(=\w+)?$/.test(value))) ||
    (WORD.test(value) && (ABOUT.test(name) || TAKES_WORD.test(name) || usage.isKeyword()));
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
