/**
 * The second rule: a secret's content, and whatever follows a credential's name or flag, is private however short.
 * Only plain words and numbers depend on this list. The third rule finds every other value without it.
 */
import { WELL_KNOWN } from '../../images/catalogue/spelling.ts';
import { decodeBase64Text, encodeBase64, utf8Bytes } from '../../lib/base64.ts';
import { CONNECTION_PASSWORDS, isCredentialPath, SECRET_NAME } from '../../lib/credential-names.ts';
import { readPem } from '../../lib/tls/pem.ts';
import { isBetweenStrings, unenclosed } from './enclosures.ts';
import { isIdentifier } from './harmless-words.ts';
import { pipedCredentialsIn } from './piped-input.ts';
import type { Place, Span } from './place.ts';

const FURTHER_NAMES =
  /(^|_)(PIN|SALT|KEY|ERLANG_COOKIE)$|(^|[_-])(CREDS?|creds?)$|(^|_)PWD?_|PW$|.PWD$|[Pp]wd$|[a-z]Pw$|(db|root|admin|user|bind)pw$|[Kk]ennwort|KENNWORT|LICEN[CS]E$|^[Cc]ookie$/;
/** `TOKEN_URL` and `PASSWORD_FILE` are about a credential, and are none. */
const ABOUT =
  /(file|path|dir|name|type|method|mode|ttl|ur[il]|host|port|service|server|addr(ess)?|endpoint|user|header|enabled?|length|_tokens|stdin|cmd|command|warning|plugin|policy|expiry|timeout|[_-]id|secretid|secrets|(proxy|fastcgi|uwsgi|grpc)_pass|bypass|compass|(allow|random|require|use)_\w+)$/i;
/** These name a user, whose password may follow a colon. */
const LOGIN_NAME = /(log[io]n|account|admin|\w[_-]users?)$/i;
const USER_BEFORE_PASSWORD = /^[\w.@-]+:(?!\/\/|\d+$|\$)(?=\S)/;
/** These flags of Docker take a name, or nothing. */
const DOCKER_FLAG = /^--(secret(-add|-rm)?|with-registry-auth|credential-spec)$/;
const SWITCH = /^(true|false|yes|no|on|off|none|null|required|optional)$/i;
/** A variable or a template that a program fills in. */
const REFERENCE = /^\$+(\(|\{[^}]*\}?$|[A-Z_][A-Z\d_]*$|[a-z]+(_[a-z]+)+$|\d$)|^(\{\{|<[\w -]+>$|`)/;
const DEFAULT = /^(\$\{\w+:?-)([^}]+)\}$/;
/** A visit takes one of several values. */
const CHOICE = /^\{[^{}|]*\|[^{}]*\}$/;
const EXPRESSION = /^[a-z_$][\w$]*(\.[\w$]+)*[([]|^(process|os|req|this|self|config|env)\./i;
const ADDRESS = /^[a-z][\w+:]{0,30}:\/\//i;

const VALUE = String.raw`(?:(?:[bfru@](?=["']\w))?"((?:[^"\\\n]|\\.)+)"|(?:[bfru](?='\w))?'([^'\n]+)'|((?:\$\{[^}\s]*\}|[^\s"'=>\\-])(?:\$\{[^}\s]*\}|[^\s"',;&\\])*))`;
/** After a flag, only a blank ends the value. */
const ARGUMENT = String.raw`(?:"([^"\n]+)"|'([^'\n]+)'|((?:[^\s"'|>-][^\s"']*)?[^\s"',;|>-]))`;

const STRING = String.raw`(?:"[^"\n]*"|'[^'\n]*')`;
const CONTENT = String.raw`(?=(?:<!\[CDATA\[([^\n]{1,2000}?)\]\]>|([^<\s](?:[^<\n]{0,2000}[^<\s])?))\s*</)`;
const NAME_FIELD = String.raw`(?:[Nn]ame|[Kk]ey)["']?\s*[=:] *["']?([\w.-]{1,80})["']?`;
const IMAGE = String.raw`[\w.-]+[/:]|(?:${WELL_KNOWN.join('|')})\s`;

/** Each captures a name and then its value, which it does not consume, because that may hold further assignments. */
const NAMED = [
  String.raw`(?<![\w.-])(?!-)([\w.-]{1,80})\\?["']?\]?[ \t]*(?::=|[=!]==?(?= *["'])|=>?|:(?!\d{2,5}\b))[ \t]*(?:\\(?=")")?(?=${VALUE})`,
  String.raw`(?<![\w-])(--?[\w.-]{2,80})(?:=| +)(?=${ARGUMENT})`,
  String.raw`\$\{(\w{1,80}):?-(?=([^}\n]+)\})`,
  // A connection string of .NET or ODBC, a line of a configuration or Dockerfile, a proxy's directive, a constant of PHP.
  String.raw`(?<=; *)(Password|P[Ww][Dd])=(?=([^;"'\n]+);)`,
  String.raw`^[ \t]*(?:ENV +)?([\w.-]{1,80})[ \t]+(?=${VALUE};?[ \t\r]*$)`,
  String.raw`(?:[_-](?:header|param)|\bset(?:env)?)[ \t]+["'$]?([\w-]{1,80})["']?[ \t]+(?=${VALUE})`,
  String.raw`\bdefine\s*\(\s*["'](\w{1,80})["']\s*,\s*(?=["'])(?=${VALUE})`,
  // An element of XML, and a name and a value that are fields of their own in XML, JSON or YAML.
  String.raw`<(?:\w+:)?([\w.-]{1,80})(?: [^<>]{0,200})?>\s*${CONTENT}`,
  String.raw`\b${NAME_FIELD}[^<>]{0,200}>\s*${CONTENT}`,
  String.raw`\b${NAME_FIELD}(?:,?\s+\w+="[^"]*"){0,3}?,?\s*["']?[Vv]alue["']?\s*[=:] *(?=${VALUE})`,
  String.raw`<(?:[\w-]*name|key)>([\w.-]{1,80})</[\w-]+>\s*<(?:[\w-]*value|string)>\s*${CONTENT}`,
  String.raw`\b[Vv]alue(?=["']?\s*[=:] *(?:"[^"\n]*"|'[^'\n]*'),?[ \t]*["']?${NAME_FIELD})["']?\s*[=:] *(?=${VALUE})`,
  // A variable that lacks its `=`. The image comes later.
  String.raw`(?<= )(?:-e|--env(?:-add)?) +(\w{1,80}) +(?!${IMAGE})(?=${ARGUMENT} +\S)`,
].map((pattern) => new RegExp(pattern, 'dgm'));

/** A list or a call, as in `auth=("admin", "otter")`, `tokens: ['a', 'b']` and `ftp.login("me", "otter")`. */
const LISTED = new RegExp(
  String.raw`(?<![\w.-])([\w.-]{1,80})(?:["']?[ \t]*[=:][ \t]*[([]|\()\s*((?:${STRING}\s*,?\s*){1,20})[)\]]`,
  'dg',
);
const STRINGS = new RegExp(STRING, 'g');

/** The programs that take a password after a flag or word whose name does not say so. */
const FLAGS = [
  ['(?:redis|valkey)-cli', '-a +'],
  [String.raw`(?:mysql|mariadb)[\w-]*`, '-p'],
  [String.raw`sshpass|mongo\w*|login|cqlsh|cypher-shell|rabbitmqadmin`, '-p *(?!-)'],
  [String.raw`sqlcmd|mosquitto_\w+`, '-P *'],
  [String.raw`ldap\w+`, '-w *'],
  ['lftp', String.raw`-u *["']?[^\s,]*,`],
  ['mc', String.raw`(?:alias set|host add)(?: +\S+){3} +`],
  ['htpasswd', String.raw`(?:-\w*(?:n\w*b|b\w*n)\w*|-(?!\w*n)\w*b\w* +\S+) +\S+ +`],
  [String.raw`[\w-]*(?:admin|ctl|cli)`, '(?:[a-z]+-)?password +'],
  ['rabbitmqctl', String.raw`(?:add_user|change_password) +\S+ +`],
  ['curl|etcdctl|ab', String.raw`(?:-[a-zA-Z]*[uU]|-A(?= +\w+:)|--(?:proxy-)?user)[ =]*["']?[^\s:]*:`],
].map(([tool, flag]) => String.raw`\b(?:${tool})(?= )(?:\\\n|[^\n;|]){0,300}? ${flag}(?=${ARGUMENT})`);

/** Each captures only a credential. */
const ANNOUNCED = [
  ...FLAGS.map((pattern) => new RegExp(pattern, 'dg')),
  ...[
    String.raw`\b(?:requirepass|masterauth|auth-pass \S+|insecure-password|login \S+ password|password is) +(?=${VALUE})`,
    String.raw`\b(?:stats auth \w+:|Bearer +|(?:password|identified (?:with \w+ )?by) *(?=['"]))(?=${VALUE})`,
    String.raw`(?:^|redis-cli .{0,100})AUTH +(?:\S+ +)?([^\s"']+)[\r"']*$`,
    String.raw`:\/\/[^\s:/@]{0,200}:(?!\d+\/)([^\s"@]{1,2000}(?:@[^\s"@:,]{1,200})*)@`,
    String.raw`[?&](?:key|sig|signature|code)=([^\s"'&]+)`,
    String.raw`(?:\w:|:thin:\w+\/)([^\s:@]{1,200})@(?:tcp\(|(?<=:thin:\S+))`,
    String.raw`\b(?:mysqli?(?:_p?connect)?|PDO|getConnection)\((?:(?:${STRING}|[\w$]+)\s*,\s*){2}(?=["'])(?=${VALUE})`,
    // An access rule of Redis, and a password hash without its user and algorithm.
    String.raw`>(?<=(?:^[ \t]*user|--user|setuser) .{1,300}[ "']>)([^\s"']+)`,
    String.raw`:(?:\$+(?:apr1|2[abxy]\$+\d\d|[156])\$+|\{SHA\})([\w./+=]+)(?:\$+([\w./+=]+))?`,
    String.raw`\b(SWM(?:TKN|KEY)-[\w+/=-]{8,})`,
  ].map((pattern) => new RegExp(pattern, 'dgim')),
  ...CONNECTION_PASSWORDS.map(({ source }) => new RegExp(source, 'dg')),
];
/** Arguments and variables are no prose, so there the word itself announces one. */
const AFTER_THE_WORD = new RegExp(
  String.raw`(?<![^\s"'])(?:[a-z]+[._-])?pass(?:word|phrase) +(?!is )(?=${ARGUMENT})`,
  'dg',
);
const WRITTEN = new RegExp(String.raw`\b(?:echo|printf)(?: +-\w+)* +${VALUE} *> *(?<path>[\w./~-]+)`, 'dg');
const ENCODED_LOGIN = /(?<=Basic |"auth": ?")[A-Za-z\d+/]{4,}=*/g;

/** Of a name with dots only the end counts, since `routers.auth.rule` is the rule of a service named `auth`. */
export function isCredentialName(whole: string): boolean {
  const name = whole
    .replace(/(?<=[a-z])[_-]?\d{1,2}$/i, '')
    .replace(/\.(key|pin|salt)$/i, (_, word: string) => `_${word.toUpperCase()}`)
    .split('.')
    .at(-1)!;
  return (SECRET_NAME.test(name) || FURTHER_NAMES.test(name)) && !ABOUT.test(name) && !DOCKER_FLAG.test(name);
}

const isPath = (value: string): boolean => /^[.~]{0,2}\/[\w./${}-]*$/.test(value) && isIdentifier(value);

/** Narrows a span to the credential in it. Returns nothing if it only says where one is. */
function credentialAt(text: string, from: number, to: number, isBare = false): Span[] {
  const value = isBare ? unenclosed(text, from, to) : text.slice(from, to);
  const [, reference, fallback] = DEFAULT.exec(value) ?? [];
  if (reference) return credentialAt(text, from + reference.length, from + reference.length + fallback!.length);
  if (CHOICE.test(value))
    return [...value.matchAll(/[^{|}]+/g)].map(({ 0: { length }, index }) => ({
      from: from + index,
      to: from + index + length,
    }));
  const isElsewhere = REFERENCE.test(value) || isPath(value) || ADDRESS.test(value) || value.startsWith('-----');
  if (isElsewhere || SWITCH.test(value) || value.trim() === '') return [];
  if (isBare && (EXPRESSION.test(value) || /^([[{|]|Bearer$|Basic$)/.test(value))) return [];
  return [{ from, to: from + value.replace(/\\n$/, '').length }];
}

function captured(text: string, { indices }: RegExpExecArray, first: number, last = Infinity): Span[] {
  return indices!.slice(first, last).flatMap((range) => {
    if (!range) return [];
    const before = text.slice(Math.max(0, range[0] - 6), range[0]);
    if (/["']$/.test(before)) return isBetweenStrings(text, range[0]) ? [] : credentialAt(text, ...range);
    return credentialAt(text, ...range, !/(\w>|["']>|CDATA\[)$/.test(before));
  });
}

/** Narrows the value of a login to its password. */
function passwordOfLogin(text: string, { from, to }: Span): Span[] {
  const user = USER_BEFORE_PASSWORD.exec(text.slice(from, to))?.[0];
  return user ? credentialAt(text, from + user.length, to) : [];
}

function namedBy(text: string, match: RegExpExecArray): Span[] {
  if (isCredentialName(match[1]!)) return captured(text, match, 2);
  return LOGIN_NAME.test(match[1]!) ? captured(text, match, 2).flatMap((span) => passwordOfLogin(text, span)) : [];
}

function listedBy(text: string, { 0: whole, 1: name, 2: list, indices }: RegExpExecArray): Span[] {
  const strings = [...list!.matchAll(STRINGS)];
  const isPair = strings.length === 2 && /(auth|authenticate|log[io]n|cred(ential)?s?)$/i.test(name!);
  // A function such as `read_secret` takes a name.
  if (!isPair && (whole[name!.length] === '(' || !isCredentialName(name!))) return [];
  return strings.slice(isPair ? 1 : 0).flatMap(({ 0: { length }, index }) => {
    const from = indices![2]![0] + index;
    return credentialAt(text, from + 1, from + length - 1);
  });
}

/** Finds credentials by the words before them, or by their form. */
function announcedIn(text: string, { kind }: Place): Span[] {
  // Docker's errors have the form `no such secret: NAME`.
  const isPhrase = (match: string): boolean => kind === 'output' && /^[a-z]+: /.test(match);
  const logins = [...text.matchAll(ENCODED_LOGIN)].flatMap(({ 0: encoded, index: from }): Span[] => {
    const [, user, value] = /^([\w.@+-]*:)(.+)$/.exec(decodeBase64Text(encoded)) ?? [];
    const encode = (placeholder: string): string => encodeBase64(utf8Bytes(user + placeholder));
    return value ? [{ from, to: from + encoded.length, value, encode }] : [];
  });
  const others = [
    ...NAMED.flatMap((pattern) => [...text.matchAll(pattern)])
      .filter((match) => !isPhrase(match[0]))
      .flatMap((match) => namedBy(text, match)),
    ...[...text.matchAll(LISTED)].flatMap((match) => listedBy(text, match)),
    ...(kind === 'value' ? [...text.matchAll(AFTER_THE_WORD)] : []).flatMap((match) => captured(text, match, 1)),
    ...ANNOUNCED.flatMap((pattern) => [...text.matchAll(pattern)]).flatMap((match) => captured(text, match, 1)),
    ...[...text.matchAll(WRITTEN)]
      .filter(({ groups }) => isCredentialPath(groups!.path!) && !groups!.path!.includes('env'))
      .flatMap((match) => captured(text, match, 1, 4)),
    ...pipedCredentialsIn(text).flatMap((span) => inputAt(text, span)),
    ...keyLines(text),
  ];
  return [...logins, ...others.filter(({ from }) => !logins.some((login) => login.from === from))];
}

/** An input of several lines keeps its form, as the secret that it becomes does. */
function inputAt(text: string, { from, to }: Span): Span[] {
  const input = text.slice(from, to);
  if (!input.includes('\n')) return credentialAt(text, from, to);
  return secretIn(input, { kind: 'secret' }).map((span) => ({ ...span, from: from + span.from, to: from + span.to }));
}

/** The lines between the armour of a real private key. */
function keyLines(text: string): Span[] {
  if (!text.includes('PRIVATE KEY')) return [];
  return readPem('PRIVATE KEY', text)
    .filter(({ fields }) => fields === null || fields.passphrase !== undefined)
    .flatMap((block) => {
      const offset = text.indexOf(block.text.trimEnd());
      return [...block.text.matchAll(/-----[\w ]+-----|\\[nr]|([\w+/=]+)/g)].flatMap(({ 1: line, index }) =>
        line ? { from: offset + index, to: offset + index + line.length } : [],
      );
    });
}

/** Returns the text with blanks for its certificates, which are public, and for the keys of the simulated `openssl`. */
export function withoutPublicPem(text: string): string {
  if (!text.includes('-----BEGIN')) return text;
  const blocks = [
    ...readPem('CERTIFICATE', text),
    ...readPem('CERTIFICATE REQUEST', text),
    ...readPem('PRIVATE KEY', text).filter(({ fields }) => fields !== null && fields.passphrase === undefined),
  ];
  return blocks.reduce(
    (rest, block) => rest.replaceAll(block.text.trimEnd(), ({ length }) => ' '.repeat(length)),
    text,
  );
}

/** A key, a list of password hashes or of variables keeps its form, so that the program that reads it still starts. */
function secretIn(text: string, place: Place): Span[] {
  const lines = text.trim().split(/\s*\n\s*/);
  if (/^-----BEGIN [\w ]*PRIVATE KEY-[\s\S]*-----$/.test(text.trim()) && keyLines(text).length > 0)
    return keyLines(text);
  if (lines.every((line) => /^[\w.@-]+:(\$+(apr1|2[abxy]|[156])\$|\{SHA\})\S+$/.test(line)))
    return announcedIn(text, place);
  const assigned = [...text.matchAll(/^(?:export )?[A-Z][A-Z_]*=["']?([^=\s].*?)["']?\r?$/dgm)];
  if (assigned.length === lines.length)
    return assigned.map(({ indices }) => ({ from: indices![1]![0], to: indices![1]![1] }));
  return text.trim() === '' ? [] : [{ from: text.search(/\S/), to: text.trimEnd().length }];
}

/** Returns the parts of a text that are credentials. */
export function credentialsIn(text: string, place: Place): Span[] {
  const { kind, name = '', before } = place;
  if (kind === 'secret') return secretIn(text, place);
  if (kind === 'name' && !text.includes('@')) return [];
  if (before) {
    // An argument that begins with a credential is one as a whole, even if it has blanks.
    const offset = before.length + 1;
    const inLine = announcedIn(`${before} ${text}`, place).filter(({ from }) => from >= offset);
    return inLine.flatMap((span) =>
      span.from === offset && !span.encode
        ? credentialAt(text, 0, text.length)
        : { ...span, from: span.from - offset, to: span.to - offset },
    );
  }
  const announced = announcedIn(text, place);
  if (!isCredentialName(name) && !/^authorization$/i.test(name))
    return announced.length === 0 && LOGIN_NAME.test(name)
      ? passwordOfLogin(text, { from: 0, to: text.length })
      : announced;
  // A connection string also names its server, and a header its scheme.
  if (announced.length > 0 && (/dsn$/i.test(name) || /^(Basic|Bearer) /.test(text))) return announced;
  const [whole] = text.startsWith('-----') ? [{ from: 0, to: text.length }] : credentialAt(text, 0, text.length);
  if (!whole) return announced;
  const isForm = /\n|^-----|:\$/.test(text) && whole.from === 0;
  return isForm ? secretIn(text, place) : [whole];
}
