/** Guesses the hosts that a lab sheet needs from its prompts, terminals, commands and printed lists of nodes. */
import { maxMachines } from '../../content/scenarios/scenarios.ts';
import { isOneEditApart } from '../../lib/spelling-suggestions.ts';
import { LAPTOP } from '../../protocol/start.ts';
import {
  isInit,
  isJoin,
  isManagerName,
  isWorkerName,
  loginHostOf,
  needsManager,
  sshHostOf,
  withoutCloudId,
} from './command-shapes.ts';
import { hostsNamedInProse } from './prose-names.ts';
import type { Segment } from './read-code.ts';
import type { Listing } from './read-prose.ts';
import type { SheetSetup } from './sheet.ts';
import { isHostName } from './sheet-scenario.ts';

const DEFAULT_HOST_COUNT = 3;
const COMMON_HOST_NAME = /(?<![\w-])(?:node|manager|worker|master)-?0?\d\b/g;
/** Captures the host name in a row of `docker node ls`, and the columns after its status. */
const NODE_ROW = /^ {0,8}[\w.…]{3,30}[ *\t]{1,40}([\w.-]{1,63})[ \t]{1,60}(?:Accepted +)?(?:Ready|Down)\b(.*)/gm;
/** Captures the host in `docker node update NAME`, `node.hostname==NAME`, `docker-machine ssh NAME` and the like. */
const NAMED_NODE =
  /(?:^docker node (?:update|promote|demote|inspect|rm|ps)(?: --(?:pretty|force)| --[\w-]+[ =]\S+)* |node\.hostname ?== ?|docker-machine (?:ssh|env|ip) )([a-z][a-z\d.-]*)(?=$|[ '")])/;

/**
 * `terminals` is the number that the front matter asks for. The first host forms or leads the swarm. `infersHosts` is the
 * reading rule `hosts`, `readsNames` the rule `sections`, and `readsGroups` the rule `groups`.
 */
export function guessSetup(
  listings: readonly Listing[],
  terminals: number,
  { infersHosts, readsNames, readsGroups }: Record<'infersHosts' | 'readsNames' | 'readsGroups', boolean>,
): SheetSetup {
  const segments = listings.flatMap((listing) => listing.segments);
  const commands = segments.filter(({ kind }) => kind === 'command');
  // A sheet that runs `docker-machine create` names its hosts itself, perhaps in a loop up to a variable.
  const numbers = new Map(
    commands
      .map(({ command }) => /^(?:export )?(\w+)=(\d)$/.exec(command) ?? [])
      .map(([, name, value]) => [name, value]),
  );
  const withNumbers = (command: string): string =>
    command.replace(/\$\{?(\w+)\}?/g, (written, name) => numbers.get(name) ?? written);
  const created = distinctHostNames(commands.flatMap(({ command }) => createdMachines(withNumbers(command))));
  if (created.length > 0) return { start: 'laptop', hosts: created };

  // Otherwise the names come from the output of `docker node ls`, from prompts, and from arguments.
  const rows = segments.flatMap(({ text }) => [...text.matchAll(NODE_ROW)]);
  const listedHosts = rows.map((row) => row[1]);
  const init = commands.find(({ command }) => isInit(command));
  const promptHosts = distinctHostNames([
    ...numberedHosts(Math.min(terminals, maxMachines)),
    ...commands.map(({ host, command, isAtTerminal }) =>
      command.includes('docker') || (isAtTerminal && infersHosts) ? host : undefined,
    ),
  ]);
  const mentionedHosts = commands
    .map(({ command }) => NAMED_NODE.exec(command)?.[1] ?? (promptHosts.length > 1 ? undefined : loginHostOf(command)))
    // `self`, ids, and placeholders such as `your-node` are no host names.
    .filter((name = '') => !/^self$|^[a-z\d]{20,}$|^your|(name|(\b|node)id|\bip)$/.test(name));
  const ignoresListedHosts =
    terminals > 0 || (promptHosts.length > 1 && !promptHosts.some((name) => listedHosts.includes(name)));
  // The prompt and the list can have different names for the host that creates the swarm.
  const isLeaderRenamed =
    promptHosts.includes(init?.host ?? '') &&
    distinctHostNames([init?.host, ...listedHosts]).length > distinctHostNames(listedHosts).length;
  const listedLeader = rows.find((row) => row[2]!.includes('Leader'))?.[1];
  const others = listedHosts.filter((name) => !ignoresListedHosts && !(isLeaderRenamed && name === listedLeader));
  let hosts = distinctHostNames([...promptHosts, ...others, ...mentionedHosts]);
  const [firstShown, secondShown] = distinctHostNames([...promptHosts, ...listedHosts]);
  // Names that only the text gives count unless prompts or rows show the hosts under others.
  const inProse = hostsNamedInProse(readsNames && terminals === 0 ? listings : [], readsGroups);
  const agrees = !secondShown || hosts.some((host) => inProse.names.includes(host.toLowerCase()));
  const ownNames = agrees ? inProse.names.filter((name) => !name.match(COMMON_HOST_NAME)) : [];
  hosts = distinctHostNames([...hosts, ...ownNames]);
  // If prompts and rows show at most one host, with a common name such as node1, names in the prose and in URLs count
  // too. A mention of node3 implies node1 and node2.
  if (terminals === 0 && !secondShown && (!firstShown || firstShown.match(COMMON_HOST_NAME))) {
    const urls = segments.flatMap(({ text }) => text.match(/http:\/\/[\w-]+/g) ?? []);
    const mentioned = [...listings.map(({ precedingText }) => precedingText), ...urls].flatMap(
      (text) => text.toLowerCase().match(COMMON_HOST_NAME) ?? [],
    );
    const upToLast = mentioned.flatMap((name) => numberedHosts(Number(/^node(\d)$/.exec(name)?.[1] ?? 0)));
    hosts = distinctHostNames([...mentioned, ...hosts, ...upToLast]);
  }
  // A host that joins the swarm has not created it.
  const joining = commands.flatMap(({ command, host }) => (isJoin(command) && (sshHostOf(command) ?? host)) || []);
  const mayLead = (name: string): boolean => !infersHosts || !joining.includes(name);
  // The clues to the leader, the most reliable first.
  const leader = [
    sshHostOf(init?.command ?? ''),
    (init ?? commands.find(({ command }) => needsManager(command)))?.host,
    listedLeader,
    ownNames.find((name) => name === inProse.founder),
    hosts.toSorted().filter(mayLead).find(isManagerName),
    hosts.filter(mayLead).find((name) => /(?<!worker\W?0?)1$/.test(name)),
    listedHosts.find((name = '') => !isWorkerName(name)),
  ].find((name) => name !== undefined && hosts.includes(name));
  hosts = distinctHostNames([
    leader ?? (hosts.some((name) => name.includes('worker')) ? 'manager1' : 'node1'),
    ...hosts.toSorted(),
  ]);
  // A sheet that prints a join token is taken to have further hosts, unless it shows its hosts.
  const printsToken = infersHosts && !firstShown && commands.some(({ command }) => command.includes('join-token'));
  const joins = printsToken || commands.some(({ command }) => isJoin(command));
  // If the number of hosts is still unknown, they are filled up to the default.
  const isCountKnown =
    terminals > 0 ||
    (hosts.length > 1 && promptHosts.length + listedHosts.length + ownNames.length > 0) ||
    (init && !joins);
  if (!isCountKnown)
    hosts = distinctHostNames([...hosts, ...numberedHosts(DEFAULT_HOST_COUNT).slice(1)]).slice(
      0,
      Math.max(DEFAULT_HOST_COUNT, hosts.length),
    );
  return { start: init ? 'hosts' : 'swarm', hosts };
}

/** Maps the `guessed` hosts onto a running cluster: first to first, others by name, else to an unused or new host. */
export function continuedSetup({ start, hosts: running }: SheetSetup, guessed: readonly string[]): SheetSetup {
  const [leader, ...others] = running;
  const unused = others.filter((host) => !guessed.includes(host, 1));
  const substituteFor = (host: string): string => unused.shift() ?? (host === leader ? guessed[0]! : host);
  const hosts = guessed.map((host, index) => {
    if (index === 0) return leader ?? host;
    return others.includes(host) ? host : substituteFor(host);
  });
  return { start, hosts: [...hosts, ...unused].slice(0, maxMachines) };
}

/** Corrects a host name that only one prompt has, if it is a frequent one with a letter more or less. */
export function correctHostTypos(segments: readonly Segment[]): void {
  const counts = new Map<string, number>();
  for (const { host } of segments) if (host) counts.set(host, (counts.get(host) ?? 0) + 1);
  const frequent = [...counts.keys()].filter((host) => counts.get(host)! > 1).slice(0, maxMachines);
  const numberOf = (host: string): string | undefined => /\d+$/.exec(host)?.[0];
  for (const segment of segments) {
    const { host = '' } = segment;
    const isMeant = (other: string): boolean =>
      other.length !== host.length && numberOf(other) === numberOf(host) && isOneEditApart(other, host);
    if (counts.get(host) === 1 && numberOf(host)) segment.host = frequent.find(isMeant) ?? host;
  }
}

const numberedHosts = (count: number): string[] => Array.from({ length: count }, (_, index) => `node${index + 1}`);

/** Returns the distinct valid host names. Names that differ only in case, or in a domain or cloud id, are merged. */
function distinctHostNames(written: readonly (string | undefined)[]): string[] {
  const all = new Set(written);
  const names = written.map((name) => {
    const short = name && withoutCloudId(name.split('.')[0]!);
    return all.has(short) ? short : name;
  });
  const spellings = new Map(names.toReversed().map((name) => [name?.toLowerCase(), name]));
  return [...new Set(names.map((name) => spellings.get(name?.toLowerCase())))]
    .filter((name): name is string => name !== undefined && isHostName(name) && name !== LAPTOP.name)
    .slice(0, maxMachines);
}

/**
 * Returns the machines that a command creates, with a loop expanded: `for i in 1 2; do docker-machine create node$i;
 * done` gives node1 and node2.
 */
export function createdMachines(command: string): string[] {
  const [, variable, list = ''] = /\bfor (\w+) in (.*?);? do /.exec(command) ?? [];
  const [, from = 1, to] = /(?:\{|seq )(?:(\d)(?:\.\.| ))?(\d)\b/.exec(list) ?? [];
  const values = to ? [...'0123456789'].slice(Number(from), Number(to) + 1) : list.split(' ');
  return [
    ...command
      .replace(/"([^"]*)"/g, (_, words) => words.replaceAll(' ', '_'))
      .replace(/<[^<>]*>/g, (placeholder) => placeholder.replaceAll(' ', '_'))
      .matchAll(/docker-machine create ([^;&|]*?)(?= done|[;&|]|$)/g),
  ].flatMap(([, operands]) => {
    const words = operands!.trim().split(' ');
    const name =
      words.find((word, index) => !word.startsWith('-') && !/^-[^=]*$/.test(words[index - 1] ?? '')) ?? words.at(-1)!;
    return values.map((value) => name.replace(`\${${variable}}`, value).replace(`$${variable}`, value));
  });
}
