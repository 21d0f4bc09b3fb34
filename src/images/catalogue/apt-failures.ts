/**
 * Decides whether `apt-get install` certainly fails: for lack of package lists, which the official images delete, or
 * because nobody answers its question in a build.
 * Simplified: only well-known packages are judged, because one that the image already has needs neither.
 */

import type { Image } from '../../engine/runtime/container.ts';
import { assumedCommands } from './assumed-steps.ts';
import { imageLacks } from './image-tools.ts';
import { knownBaseOf } from './known-base.ts';
import { originOf } from './metadata.ts';

/** No official image has these, and no other package brings them along. */
const EXTRAS =
  /^(build-essential|cron|dnsutils|dumb-init|ffmpeg|htop|iputils-ping|jq|nano|net-tools|netcat-(openbsd|traditional)|redis-tools|sudo|telnet|tini|tree|vim)$/;
/** The catalogue knows which images have these. */
const TOOLS = /^(curl|git|wget)$/;
/** Slim images and plain distributions lack these, but other packages depend on them. */
const BASICS =
  /^(ca-certificates|default-mysql-client|g\+\+|gcc|make|openssl|postgresql-client|procps|python3(-pip)?)$/;
/** Of the slim images, only those of Node.js lack these. */
const FOR_TLS = /^(ca-certificates|openssl)$/;
/** Apt asks only if it has to install more than was named. */
const HAS_DEPENDENCIES =
  /^(build-essential|curl|default-mysql-client|dnsutils|ffmpeg|g\+\+|gcc|git|jq|postgresql-client|python3(-pip)?|redis-tools|vim|wget)$/;

const INSTALL = /^(\w+=\S* )*apt(-get)?( -\S+)* install /;
const REMOVES_LISTS = /^rm -\w*r.* \/var\/lib\/apt\/lists(\/\*?)?( |$)/;
/** Any other command may fetch the lists, as many a vendor's setup script does. */
const LEAVES_LISTS =
  /^(adduser|addgroup|cd|chmod|chown|echo|groupadd|mkdir|rm|set|useradd|apt(-get)? clean|(npm|pip3?|yarn) (ci|i|install))( |$)/;
const SAYS_YES = /^(-[a-z]*(y|qq)[a-z]*|-q=?2|--(assume-|force-)?yes|--quiet=2)$/;
/** An answer from a pipe or a file, or a change of apt's settings. */
const MAY_ANSWER = /(?<!\|)\|\s*(\w+=\S*\s+)*apt|<|assume-yes|apt\.conf|APT_CONFIG/i;

/** `script` is the step's command line, and `before` the commands that it has run so far. */
export function aptFailure(
  image: Image,
  words: readonly string[],
  script: string,
  before: readonly string[],
): { text: string; code: number } | null {
  const [name, ...others] = INSTALL.test(words.join(' ')) ? lackingPackages(image, words, before) : [];
  if (name === undefined) return null;
  const steps = stepsOf(image);
  if (!mayHaveLists(steps, before))
    return {
      text: `Reading package lists...\n${[name, ...others].map((one) => `E: Unable to locate package ${one}\n`).join('')}swarmscope: the image has no package lists. Write: RUN apt-get update && apt-get install -y ${[name, ...others].join(' ')}\n`,
      code: 100,
    };
  const isAnswered =
    words.some((word) => SAYS_YES.test(word)) ||
    words.filter((word) => word === '-q').length > 1 ||
    [script, ...steps].some((text) => MAY_ANSWER.test(text));
  if (isAnswered || ![name, ...others].some((one) => HAS_DEPENDENCIES.test(one))) return null;
  return {
    text: 'Do you want to continue? [Y/n] Abort.\nswarmscope: nobody can answer during a build. Add -y after install.\n',
    code: 1,
  };
}

/** Returns the packages that apt cannot find in a new container of the image. */
export const unlocatedPackages = (image: Image, names: readonly string[]): string[] =>
  mayHaveLists(stepsOf(image), []) ? [] : lackingPackages(image, names, []);

const stepsOf = ({ history = [] }: Image): string[] => history.map(({ createdBy }) => createdBy);

function lackingPackages(image: Image, words: readonly string[], before: readonly string[]): string[] {
  const base = knownBaseOf(image);
  const hasOwnSettings = stepsOf(image).some((step) => /#\(nop\).* \/(etc|var\/lib)\/apt/.test(step));
  if (hasOwnSettings || (base !== 'debian' && base !== 'ubuntu')) return [];
  const earlier = [...assumedCommands(image), ...before];
  return words.filter((word) => lacksPackage(image, word, earlier));
}

function lacksPackage(image: Image, name: string, earlier: readonly string[]): boolean {
  if (earlier.some((command) => command.split(/[ =]/).includes(name))) return false;
  if (EXTRAS.test(name) || TOOLS.test(name)) return EXTRAS.test(name) || imageLacks(image, name);
  const { repository, tag } = originOf(image);
  const isSlim = tag.includes('slim') && (repository === 'node' || !FOR_TLS.test(name));
  const isBare = isSlim || repository === 'debian' || (repository === 'ubuntu' && name !== 'procps');
  return (
    BASICS.test(name) && isBare && earlier.every((command) => LEAVES_LISTS.test(command) || / update\b/.test(command))
  );
}

function mayHaveLists(steps: readonly string[], before: readonly string[]): boolean {
  const commands = steps
    .toReversed()
    .flatMap((step) => /^\/bin\/sh -c (?!#\(nop\))(.*)/s.exec(step)?.[1]?.split(/[;&|\n`()]/) ?? otherStep(step))
    .map((command) => command.trim().replace(/\s+/g, ' '))
    .concat(before);
  return commands
    .slice(commands.findLastIndex((command) => REMOVES_LISTS.test(command)) + 1)
    .some((command) => command !== '' && !LEAVES_LISTS.test(command) && !INSTALL.test(command));
}

/** Leaves out the base and the instructions that run no command. */
const otherStep = (step: string): string[] => (/#\(nop\)|^ADD rootfs/.test(step) ? [] : [step]);
