/** Finds the names that a lab sheet's text gives its hosts, as in "Paste it on both beta and gamma". */
import { isInit, isJoin } from './command-shapes.ts';
import { BEFORE_ON, sentencesOf } from './prose-hosts.ts';
import type { Listing } from './read-prose.ts';

const NAME = String.raw`[a-z][a-z\d-]*(?:\.[a-z\d-]+)*(?![\w'’-])`;
const LIST = `${NAME}(?:(?:,? (?:and|und)(?: then)?(?: on| auf)?|,(?=[^.:]* (?:and|und) )) ${NAME})*`;
const MACHINE = '(?:host|machine|node|server|vm|rechner)';
/** Both capture a list of names. It must end its clause, as "on Docker Hub" and "on top of it" do not. */
const PLACE = new RegExp(
  String.raw`${BEFORE_ON}(?:both |(?:the )?${MACHINE}s? )?(${LIST})(?= ?[,:.(]|$| (?:to|as|so|run|aus)\b)`,
  'g',
);
const INTRODUCTION = new RegExp(
  String.raw`\b${MACHINE}s(?:,? (?:are |which are )?(?:called|named)|(?<=\b(?:our|your|my|two|three|four|five) \w+)(?: are|:)) (${LIST})(?= ?[.:(]|$)`,
  'g',
);
/** The rule `groups` also finds these: "join both beta and gamma", "log in to alpha" and "three VMs, alpha, beta and gamma". */
const FURTHER_PLACE = new RegExp(
  String.raw`\b(?:(?:on|join) both(?= ${NAME} and )|(?:ssh|log ?(?:in|on)) (?:to|into)) (${LIST})(?= ?[,:.(]|$| (?:and|to|as|so|with)\b)`,
  'g',
);
const FURTHER_INTRODUCTION = new RegExp(
  String.raw`\b(?:two|three|four|five) (?:\w+ )?${MACHINE}s[,:] (?=[^.:]* and )(${LIST})(?= ?[.:]|$)`,
  'g',
);
/** Words that stand where a host's name would: systems, occasions, pronouns, roles and states. */
const NO_NAME = new RegExp(
  `^(?:${`linux mac macos osx windows wsl2? ubuntu.* debian.* centos.* rhel.* fedora alpine arch aws ec2 gcp azure
  digitalocean docker swarm github pwd virtualbox vagrant multipass arm.* amd64 x86.* eth\\d success failure errors? startup
  boot reboot restart exit completion demand average purpose time top disk screen port localhost production it them this
  that these those there here both each all every any either one two three others? another the an? then now also again
  ready active reachable up down running ${MACHINE}s? managers? masters? workers? leader slaves? terminals? beiden allen
  jedem ihnen`
    .split(/\s+/)
    .join('|')})$`,
);
const UNNAMED = new RegExp(
  `${BEFORE_ON}(?:another|(?:the|your|our|a) (?:other|second|third|fourth|last|remaining|new)) ${MACHINE}\\b`,
);

const plain = (text: string): string => text.toLowerCase().replace(/[*`]/g, '');

/** Returns the names of each list, up to the first word that is none, as in "on beta, and then look". */
function listsIn(sentence: string, pattern: RegExp): string[] {
  return [...plain(sentence).matchAll(pattern)].flatMap(([, list]) => {
    const names = list!.split(/,? (?:and|und)(?: then)?(?: on| auf)? |, /);
    const end = names.findIndex((name) => NO_NAME.test(name));
    return end < 0 ? names : names.slice(0, end);
  });
}

/** Returns the hosts that the text introduces by name, or on which it has the swarm created or joined. */
export function hostsNamedInProse(
  listings: readonly Listing[],
  readsGroups: boolean,
): { founder: string | undefined; names: string[] } {
  const namesIn = (sentence: string, pattern: RegExp, further: RegExp): string[] => {
    const names = listsIn(sentence, pattern);
    if (!readsGroups) return names;
    // A remark, as in "alpha (the manager), beta and gamma", must not end the list.
    const bare = sentence.replace(/ \([^()]*\)/g, '');
    return [...new Set([...names, ...listsIn(bare, pattern), ...listsIn(bare, further)])];
  };
  const placesOf = (is: (command: string) => boolean): string[] =>
    listings
      .filter(({ segments }) => segments.some(({ command, host }) => is(command) && host === undefined))
      .flatMap(({ precedingText, headings }) => {
        const sentences = [headings.at(-1) ?? '', ...sentencesOf(precedingText)];
        return sentences.map((one) => namesIn(one, PLACE, FURTHER_PLACE)).findLast((names) => names.length > 0) ?? [];
      });
  const introduced = listings.flatMap(({ precedingText }) =>
    sentencesOf(precedingText).flatMap((one) => namesIn(one, INTRODUCTION, FURTHER_INTRODUCTION)),
  );
  const [[founder], joining] = [placesOf(isInit), placesOf(isJoin)];
  // A single word after "on" may be anything, so it counts only beside further names.
  const names = [...new Set([...(founder ? [founder] : []), ...introduced, ...joining])];
  const isAlone = names.length === 1 && !listings.some(({ segments }) => segments.some(({ host }) => host));
  return isAlone
    ? { founder: undefined, names: [] }
    : { founder: founder ?? introduced.find((name) => !joining.includes(name)), names };
}

/** Returns true if the text's last sentence sends the reader to a host that is none of `all`, or does not say which. */
export function namesUnknownHost(text: string, all: readonly string[]): boolean {
  const sentence = sentencesOf(text).at(-1)!;
  // Among node1 and node2, only a word with a number can be a further host.
  const hasWordsAsNames = all.some((host) => !/\d/.test(host) && !NO_NAME.test(host));
  const isUnknown = (name: string): boolean =>
    (hasWordsAsNames || /\d$/.test(name)) && !all.some((host) => host.toLowerCase() === name);
  return UNNAMED.test(plain(sentence)) || listsIn(sentence, PLACE).some(isUnknown);
}
