/** Replaces the placeholders in a lab sheet, and its author's tokens, addresses and ids, with this swarm's values. */
import { ADDRESS, ID_PREFIX, TOKEN } from './authors-swarm.ts';
import { chosenValue } from './chosen-values.ts';
import {
  isInit,
  isJoin,
  JOIN_PLACEHOLDER,
  looksLikeCommand,
  MAX_EXAMINED_LENGTH,
  normalizeCommand,
  sshHostOf,
  withoutCloudId,
} from './command-shapes.ts';
import { CommandScanner } from './commands.ts';
import { objectKindAfter, objectValue } from './object-values.ts';
import type { FilledPiece } from './sheet.ts';
import {
  addressValue,
  BEFORE_TARGET,
  type FillContext,
  IN_CONTAINER,
  joinValue,
  type Replacement,
  simulatedHostName,
  tokenValue,
  type WordInContext,
} from './swarm-values.ts';

/** Matches `[[HOST_IP]]`, `<<name>>` or `<name>`, and `[name]`, `{name}` or `(node-ip)` after a space, `=` or `/`. */
const BRACKETED_PLACEHOLDER =
  /\[\[HOST\d?_IP\]\]|<<[\w -]{0,60}\w>>|(?<!<)<\p{L}(?:[\p{L}\d _.:/'’#|-]{0,78}[\p{L}\d])?>|(?<=[ =/])(?:\[\p{L}[\p{L}\d _-]{1,40}\]|\{\p{L}[\p{L}\d_-]{1,40}\}|\(\p{L}[\p{L}\d_-]{0,40}(?:[Nn]ame|NAME|[_-]i[dp]|I[DP])\))/u;
/** A join command that leaves out the address, or all of its arguments. */
const SHORT_JOIN = /docker swarm join(?: --token [\w<>.…-]{1,120})?(?: ?(?:\.{3,9}|…))?(?= ?$)/;
const LABSPACE_VARIABLE = /\$\$\w+\$\$/;
/** Matches each word that might need replacing. `replacementFor` decides whether it does. */
const CANDIDATE = new RegExp(
  [
    SHORT_JOIN.source,
    TOKEN.source,
    BRACKETED_PLACEHOLDER.source,
    LABSPACE_VARIABLE.source,
    ADDRESS.source,
    /\$\{\w+\}|\$?\w[\w.-]*|\*{3,}|\.{3,}/.source,
  ].join('|'),
  'gu',
);
const NAMES_ADDRESS = /(?<![a-z])ip(?![a-z])|addr|adresse|(manager|master|node|host|public|private)ip/i;
/** Matches a placeholder without brackets, such as `MANAGER_IP` or `container_id`. */
const BARE_PLACEHOLDER =
  /^(?:(?:[a-z\d]+[_-]){1,3}ip|ip(?:[_-][a-z\d]+){1,3}|(?:your|container|node|service|task)[\w-]{0,20}(?:id|name)\d?|[\w-]*(?:your[_-][\w-]+|[_-]here))$/i;
const CAPITAL_PLACEHOLDER = /^([A-Z\d]+[_-])*(IP|HOST|PORT|NODE|SERVICE|CONTAINER|STACK|ID|NAME)([_-][A-Z\d]+)*$/;
const WHOLE_ID = /^(?=.*\d)(?:[\da-f]{12}|[\da-f]{64}|(?:[\w-]+\.\w+\.)?[a-z\d]{25})$/;
const CONTAINER_ID = /^[\da-f]{12}$/;
const ABBREVIATED_ID = /^[\da-f]{3,11}$/;
/** A network interface that the simulated hosts do not have. */
const OTHER_INTERFACE = /^(eth[1-9]|en[ops]\d\w*)$/;
const BEFORE_INTERFACE = /(^|\(|sudo )(ifconfig|ip [^|;]*(show|dev|ls|s)) $/;
const BEFORE_URL_HOST = /^(curl|wget) (-\S+ )*(http:\/\/)?$/;
/** Matches a name that only describes a host, as in `http://address-of-a-node`. */
const DESCRIBES_HOST =
  /^(?=.*[_-])(?=(.*[_-])?(address|addr|ip|node|host|server|machine|vm|manager|worker)([_-]|$))[a-z_-]+$/i;

/**
 * Splits a text into literal pieces and replacements, as for `<manager-ip>`. A value that the user has chosen wins,
 * unless it is the id of a container that is gone.
 */
export function fillIn(text: string, context: FillContext): FilledPiece[] {
  const pieces: FilledPiece[] = [];
  const lines = text.split(/(?<!\\)\n/);
  const isLink = /^https?:\/\/.*$/.test(text);
  const isScript = isLink || looksLikeCommand(lines.find((line) => !/^\s*(#|$)/.test(line)) ?? '');
  const hasMarkup = /<\\?\/\w|<\?|<(br|title|h1)>|#include/.test(text);
  const scanner = new CommandScanner();
  let offset = 0;
  let consumed = 0;
  for (const line of lines) {
    const command = isScript && !scanner.isInHereDocument ? normalizeCommand(line) : '';
    const remote = sshHostOf(command) ?? context.sheet.author.daemons.get(command);
    const daemon = remote ? simulatedHostName(remote, context) : context.host;
    const commentStart = line.search(/(^|\s)#(\s|$)|^#|$/);
    for (const { 0: written, index } of line.slice(0, commentStart).matchAll(CANDIDATE)) {
      const isHtmlTag = hasMarkup && /^<\w+>$/.test(written) && !NAMES_ADDRESS.test(written);
      if (isHtmlTag) continue;
      const before = line.slice(Math.max(0, index - MAX_EXAMINED_LENGTH / 2), index).replace(/(?:\\\n|\s)+/g, ' ');
      const after = line.slice(index + written.length, index + written.length + 10);
      const word = { ...context, written, before, after, command, daemon };
      const replacement = written.length > MAX_EXAMINED_LENGTH ? null : (chosenValue(word) ?? replacementFor(word));
      if (!replacement || replacement.value === written) continue;
      const key = replacement.key ?? written;
      const chosen = Object.hasOwn(context.values, key) ? context.values[key] : undefined;
      const isContainerGone =
        CONTAINER_ID.test(chosen ?? '') && replacement.choices?.every(({ value }) => value !== chosen);
      const userValue = isContainerGone ? undefined : chosen;
      pieces.push(text.slice(consumed, offset + index), {
        ...replacement,
        key,
        written,
        value: userValue || replacement.value,
      });
      consumed = offset + index + written.length;
    }
    scanner.read(line);
    offset += line.length + 1;
  }
  return [...pieces, text.slice(consumed)].filter((piece) => piece !== '');
}

const placeholderAddress = (word: WordInContext): Replacement | null => addressValue(word, /* isPlaceholder */ true);

/** Joins the pieces of a text. Returns null while a value is missing. */
export function filledText(pieces: readonly FilledPiece[]): string | null {
  const texts = pieces.map((piece) => (typeof piece === 'string' ? piece : piece.value));
  return texts.includes(null) ? null : texts.join('');
}

/**
 * Returns the replacement for a word, or null if it stays as it is. `{ value: null }` is a placeholder that the user
 * must fill in. The first rule that matches decides. `before` and `after` are the text around the word.
 */
function replacementFor(word: WordInContext): Replacement | null {
  const { written, before, after, command, sheet } = word;
  if (LABSPACE_VARIABLE.test(written)) return { value: null };
  // Shell variables that the sheet sets itself stay, except that an init always gets an address of this swarm.
  const isVariable = written.startsWith('$');
  if (isVariable && sheet.author.computed.has(written.replace(/\W/g, ''))) return null;
  if (isInit(command) && /-addr[ =]"?$/.test(before) && !/^(eth0|lo|(0|127)\..*)$/.test(written))
    return placeholderAddress(word);
  if (isVariable && (!command || sheet.author.variables.has(written.replace(/\W/g, '')))) return null;
  if (SHORT_JOIN.test(written) || (written === command && JOIN_PLACEHOLDER.test(written))) return joinValue(word);
  if (written.startsWith('SWMTKN-') || (isJoin(command) && /--token[ =]$/.test(before))) return tokenValue(word);
  if (written.match(ADDRESS)?.[0] === written) return addressValue(word, /* isPlaceholder */ false);
  // The author's host names, also with a domain or in another case.
  const isQualified =
    /^[\w-]+(\.[a-z][\w-]*){2,}$/.test(written) && /(docker node .*|hostname\W+|:\/\/|curl )$/.test(before);
  const host = sheet.author.hosts.find(
    (name) =>
      name === written ||
      name === withoutCloudId(written) ||
      (isQualified && written.startsWith(`${name}.`)) ||
      (/\d/.test(written) && name.toLowerCase() === written.toLowerCase()),
  );
  if (host) {
    const isRoleOrOtherName = /(join-token( -\S+)* |role\W{1,4}|--name[ =]|[\w-]\/|-)$/.test(before);
    const meansHost = !isRoleOrOtherName && (command !== '' || before.includes('hostname'));
    return meansHost ? { value: simulatedHostName(host, word) } : null;
  }
  // Placeholders, in brackets (`<ip>`) or bare (`MANAGER_IP`). Those for an address, port or token come first.
  const isQuoted = before.split(/['"]/).length % 2 === 0;
  const isBracketed = written.startsWith('<') || (command !== '' && !isQuoted && /^[[{(]/.test(written));
  const isBare =
    command !== '' &&
    !isQuoted &&
    /( |\/\/|@|addr=)$/.test(before) &&
    (!after.startsWith('=') || before.includes('service scale ')) &&
    (BARE_PLACEHOLDER.test(written) || CAPITAL_PLACEHOLDER.test(written));
  // In Katacoda's tutorials, `curl docker` requests the host, which had that name.
  if (written === 'docker' && BEFORE_URL_HOST.test(before)) return placeholderAddress(word);
  const isTarget = BEFORE_TARGET.test(before) && !IN_CONTAINER.test(before);
  if (isTarget && BEFORE_URL_HOST.test(before) && DESCRIBES_HOST.test(written) && !sheet.author.names.has(written))
    return placeholderAddress(word);
  if (OTHER_INTERFACE.test(written) && BEFORE_INTERFACE.test(before)) return { value: 'eth0' };
  if ((isJoin(command) || isInit(command)) && before.endsWith(':') && /port/i.test(written)) return { value: '2377' };
  const isAdvertised = /-addr[ =]$/.test(before);
  if (isAdvertised && OTHER_INTERFACE.test(written)) return placeholderAddress(word);
  const isAddress = isAdvertised || after.startsWith(':2377') || before.endsWith('://');
  if (isJoin(command) && before.endsWith(' ') && after.startsWith(':2377')) return placeholderAddress(word);
  if (isVariable) return (isAddress || isTarget) && NAMES_ADDRESS.test(written) ? placeholderAddress(word) : null;
  if (isBracketed && /token/i.test(written) && isJoin(command)) return tokenValue(word);
  if (isBracketed && (isAddress || isJoin(command) || NAMES_ADDRESS.test(written))) return placeholderAddress(word);
  const isClientTarget = /^(curl|ping|nc|wget) [^|]*$/.test(before) && NAMES_ADDRESS.test(written);
  if (isBare && (isAddress || isJoin(command) || isClientTarget)) return placeholderAddress(word);
  // Ids from the author's swarm, and placeholders where the command expects a container, node or service.
  const row = sheet.author.rows.get(written.slice(0, ID_PREFIX));
  const isPrinted = row?.[0]?.startsWith(written.slice(0, 12)) === true;
  const isAbbreviated =
    ABBREVIATED_ID.test(written) &&
    !sheet.author.names.has(written) &&
    !before.endsWith(' -t ') &&
    objectKindAfter(before, written) === 'container';
  const isId = isPrinted || isAbbreviated || WHOLE_ID.test(written);
  const kind = (isBracketed || isBare || isId) && command ? objectKindAfter(before, written) : null;
  if (kind) return objectValue(word, kind, isPrinted ? row!.slice(1) : []);
  return isBracketed ? { value: null } : null;
}
