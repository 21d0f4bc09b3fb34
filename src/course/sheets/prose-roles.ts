/** Finds the roles that a lab sheet's text gives its hosts, as in "so that they become managers". */
import { hostLists, sentencesOf } from './prose-hosts.ts';
import type { Role } from './sheet.ts';

const ROLE = String.raw`(manager|master|worker)[sn]?\b(?![- ](?:token|service|image|container)|['’]s)`;
const ADJECTIVES = '(?:(?:an?|the|our|also|both|all|two|three|new|more|additional|further|second|third|swarm) ){0,3}';
const BECOMES = String.raw`\b(?:as|becomes?|be|(?:makes?|making|turns?) \w+(?: into)?|als|comme|como|jako)`;
const NOT_THE_LEADER = String.raw`(?!(?:the|our) (?:swarm |first )?(?:manager|master)\b)`;
/** Each captures the role. The first two are tested on the text after a list of hosts, and the third before it. */
const IS_ROLE = new RegExp(`^(?: ?[(:–-] ?| (?:is|are|will be|joins? as) )${ADJECTIVES}${ROLE}`);
const BECOMES_ROLE = new RegExp(`${BECOMES} ${NOT_THE_LEADER}${ADJECTIVES}${ROLE}`);
const ROLE_BEFORE = new RegExp(String.raw`\b${ROLE}(?: nodes?)?(?::| are| is)? \(?$`);
const NEW_ROLE = new RegExp(String.raw`\b(?:add|join)(?:ing)? ${ADJECTIVES}${ROLE}`);
/** Such a sentence is about another role than the one in which a host joins. */
const OTHER_TIME = /promot|demot|\binit|\b(not|never|instead|later|already|ha(s|ve) become)\b/i;

const roleIn = (match: RegExpExecArray | null): Role | undefined =>
  match ? (match[1] === 'worker' ? 'Worker' : 'Manager') : undefined;

const statements = (text: string): string[] => sentencesOf(text).filter((sentence) => !OTHER_TIME.test(sentence));

/** Returns the role of each host for which the text gives one by name. */
export function rolesInProse(text: string, all: readonly string[]): Map<string, Role> {
  const roles = new Map<string, Role>();
  for (const sentence of statements(text)) {
    const lists = hostLists(sentence, all);
    for (const [index, { hosts, before, after }] of lists.entries()) {
      const next = lists[index + 1];
      // The text up to the next host belongs to these.
      const clause = next ? next.before.slice(before.length) : after;
      const role = roleIn(IS_ROLE.exec(after) ?? ROLE_BEFORE.exec(before) ?? BECOMES_ROLE.exec(clause));
      if (role) for (const host of hosts) roles.set(host, role);
    }
  }
  return roles;
}

/** Returns the role in which the text in front of a join says that a host joins, unless it gives both. */
export function joinRoleInProse(text: string): Role | undefined {
  const nearby = text.slice(-300).toLowerCase();
  // An earlier sentence, as in "It now acts as a manager", is about this join only if it says so.
  const isAboutJoin = (one: string): boolean => /\b(join|add|run it)/.test(one) || nearby.trim().endsWith(one);
  const sentence = statements(nearby).findLast(
    (one) => isAboutJoin(one) && (BECOMES_ROLE.test(one) || NEW_ROLE.test(one)),
  );
  if (sentence === undefined || /\b(or|oder|ou)\b/.test(sentence)) return undefined;
  const patterns = [BECOMES_ROLE, NEW_ROLE].map(({ source }) => new RegExp(source, 'g'));
  const roles = new Set(patterns.flatMap((pattern) => [...sentence.matchAll(pattern)].map(roleIn)));
  return roles.size === 1 ? [...roles][0] : undefined;
}
