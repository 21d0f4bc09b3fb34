/** Finds the hosts that the text in front of a lab sheet's command names, as in "run this on each worker". */
import { isManagerName } from './command-shapes.ts';

export interface NamedHosts {
  hosts: readonly string[];
  /** The sentence means all of them, and not one of them. */
  isEach: boolean;
}

/** Where a text sends the reader. */
export interface StatedPlace {
  /** The hosts of one list, as in "on node2 and node3". Empty if the text names none. */
  hosts: readonly string[];
  /** True for "On node2, …" or "run this on node2", and false for "the tasks on node2", where it may be a target. */
  isCertain: boolean;
  /** Set for "on the manager" and "on another manager". */
  manager?: 'leader' | 'other';
  /** The text announces an error. */
  expectsError: boolean;
}

// These words are English, French, Spanish, Portuguese, German and Polish.
const PREPOSITION = /on|to|into|from|sur|depuis|en|desde|nos?|em|auf|na/;
const EACH = /\b(each|every|all|both|and|workers|worker nodes|chaque|et|cada|y|jedem|allen|und)\b/i;
const EITHER = /\b(or|one|any|either|ou|un|uno|um|oder|einem)\b/i;
/** Many applications have a component that is called `worker`. */
const COMPONENT = /service|image|container|process|directory|folder|token/;
const ON_WORKER = new RegExp(
  `\\b(?:${PREPOSITION.source}) (?:\\S+ ){0,3}worker[sn]?(?![\\w-]| (?:${COMPONENT.source}))`,
  'i',
);
const MAX_TEXT = 300;

export const sentencesOf = (text: string): string[] => text.trim().split(/\n|[.。] /);

export function hostsInProse(text: string, all: readonly string[], workers: readonly string[]): NamedHosts {
  const sentence = sentencesOf(text.slice(-MAX_TEXT)).at(-1)!;
  const words = new Set(sentence.toLowerCase().match(/\w[\w-]*/g));
  const named = [...words].flatMap((word) => all.find((host) => host.toLowerCase() === word) ?? []);
  const namesRole = named.length === 0 && ON_WORKER.test(sentence) && !isManagerName(sentence);
  return { hosts: namesRole ? workers : named, isEach: EACH.test(sentence) && !EITHER.test(sentence) };
}

/** Hosts that a sentence names one after the other, with the text before and after them in lower case. */
export interface HostList {
  hosts: string[];
  before: string;
  after: string;
}

const CONJUNCTION = /^( \([^()]*\))?(,? (and|und|et|y|e|i|&|\+|then)( then| also)?( on| auf)? |, ?| ?\/ ?)$/;
const RANGE = /^( through | bis | ?– ?)$/;

export function hostLists(sentence: string, all: readonly string[]): HostList[] {
  const text = sentence.toLowerCase().replace(/[*`]/g, '');
  const lists: HostList[] = [];
  let end = 0;
  for (const { 0: word, index } of text.matchAll(/\w[\w-]*/g)) {
    const host = all.find((name) => name.toLowerCase() === word);
    // A host that is called `manager` or `worker` cannot be told from the role.
    if (!host || /^(manager|worker)$/.test(word)) continue;
    const [last, gap] = [lists.at(-1), text.slice(end, index)];
    end = index + word.length;
    const after = text.slice(end);
    const added =
      last && RANGE.test(gap) ? all.slice(all.indexOf(last.hosts.at(-1)!) + 1, all.indexOf(host) + 1) : [host];
    if (last && (RANGE.test(gap) || CONJUNCTION.test(gap)))
      Object.assign(last, { hosts: [...new Set([...last.hosts, ...added])], after });
    else lists.push({ hosts: [host], before: text.slice(0, index), after });
  }
  return lists;
}

/** What may stand between a preposition and a name, as in "on the new manager node2". */
const DESCRIPTION = String.raw`(?:(?:the|both|each|of|new|other|second|third|managers?|workers?|leader|nodes?|hosts?|machines?|terminal|shell|dem|le|el),? ){0,5}\(?`;
const AT = '(?:on|in|from|at|sur|depuis|en|desde|nos?|em|auf|na)';
const OPENING = String.raw`(?:^[\W\d]*|[,;:] |\()(?:(?:now|then|next|first|finally|and|still|back|again|only|step \d+),? )*`;
const RUN_IT = String.raw`\b(?:run|type|execute|enter|paste|try|repeat|do)(?: (?:it|them|this|that|these|the|following|same|commands?|lines?|again|below|join)){0,5} `;
const GO_TO = String.raw`\b(?:ssh|log ?(?:in|on)|switch|go|move|return)(?: back| over)? (?:to|into|onto) `;
const BEFORE_CERTAIN = new RegExp(`(?:(?:${OPENING}|${RUN_IT})${AT} |${GO_TO})${DESCRIPTION}$`);
/** Matches the "on" that begins a clause, or follows "run it". */
export const BEFORE_ON = `(?:${OPENING}|${RUN_IT})(?:on|auf) `;
const ON_ROLE = new RegExp(String.raw`${BEFORE_ON}(?:\S+ ){0,3}(?:manager|leader|master|worker)`, 'i');
const BEFORE_PLACE = new RegExp(`\\b${AT} ${DESCRIPTION}$`);
const ON_MANAGER = /\b(?:on|from|auf|sur) (?:\S+ ){0,3}(?:manager|leader|master)\b/i;
const OTHER = /\b(another|other|second|remaining|surviving|anderen)\b/i;
const ERROR = /\b(fails?|error|refus\w+|rejects?|denied|cannot|can['’]t|not work|n['’]t work)\b/i;

/** Returns true for "On the manager, …" or "Run it on each worker", and false for "Copy it from the manager". */
export const sendsToRole = (text: string): boolean => sentencesOf(text).some((sentence) => ON_ROLE.test(sentence));

/** Reads the last sentence that names a host or a role. An earlier sentence than the last counts only if it is certain. */
export function placeInProse(text: string, all: readonly string[]): StatedPlace {
  const sentences = sentencesOf(text.slice(-MAX_TEXT));
  const at = sentences.findLastIndex(
    (one) => hostLists(one, all).length > 0 || ON_WORKER.test(one) || ON_MANAGER.test(one),
  );
  const sentence = sentences[at] ?? '';
  const lists = hostLists(sentence, all).filter(({ after }) => !/^,? (or|oder|ou) /.test(after));
  const isLabel = ({ before, after }: HostList): boolean =>
    /^[\W\d]*$/.test(before) && /^( \([^()]*\))?\W*(:|$)/.test(after);
  const certain = lists.findLast((list) => BEFORE_CERTAIN.test(list.before) || isLabel(list));
  const possible = at === sentences.length - 1 ? lists.findLast(({ before }) => BEFORE_PLACE.test(before)) : undefined;
  const { hosts = [] } = certain ?? possible ?? {};
  const role = ON_MANAGER.exec(sentence)?.[0];
  return {
    hosts,
    isCertain: certain !== undefined,
    ...(role && !certain && { manager: OTHER.test(role) ? 'other' : 'leader' }),
    expectsError: sentences.slice(Math.max(0, at)).some((one) => ERROR.test(one)),
  };
}
