/** Guesses the hosts that a lab sheet needs from its prompts, terminals, commands and printed lists of nodes. */
import { maxMachines } from '../../content/scenarios/scenarios.ts';
import { isOneEditApart } from '../../lib/spelling-suggestions.ts';
import { LAPTOP } from '../../protocol/start.ts';
import {
  isInit,
  isJoin,
  isManagerName,
  isWorkerName,
  loginOf,
  needsManager,
  remoteOf,
  withoutCloudId,
} from './command-shapes.ts';
import type { Stretch } from './read-code.ts';
import type { Listing } from './read-prose.ts';
import type { Setup } from './sheet.ts';
import { isHostName } from './sheet-start.ts';

const USUAL_HOSTS = 3;
const USUAL_NAME = /(?<![\w-])(?:node|manager|worker|master)-?0?\d\b/g;
const NODE_ROW = /^ {0,8}[\w.…]{3,30}[ *\t]{1,40}([\w.-]{1,63})[ \t]{1,60}(?:Accepted +)?(?:Ready|Down)\b(.*)/gm;
const NAMED_NODE =
  /(?:^docker node (?:update|promote|demote|inspect|rm|ps)(?: --(?:pretty|force)| --[\w-]+[ =]\S+)* |node\.hostname ?== ?|docker-machine (?:ssh|env|ip) )([a-z][a-z\d.-]*)(?=$|[ '")])/;

/** `terminals` is the number that the front matter asks for. The first host forms or leads the swarm. */
export function guessSetup(listings: readonly Listing[], terminals: number, hasFormat1Parts = false): Setup {
  const stretches = listings.flatMap((listing) => listing.stretches);
  const commands = stretches.filter(({ kind }) => kind === 'command');
  const numbers = new Map(
    commands
      .map(({ command }) => /^(?:export )?(\w+)=(\d)$/.exec(command) ?? [])
      .map(([, name, value]) => [name, value]),
  );
  const withNumbers = (command: string): string =>
    command.replace(/\$\{?(\w+)\}?/g, (written, name) => numbers.get(name) ?? written);
  const created = namesAmong(commands.flatMap(({ command }) => createdMachines(withNumbers(command))));
  if (created.length > 0) return { start: 'laptop', hosts: created };

  const rows = stretches.flatMap(({ text }) => [...text.matchAll(NODE_ROW)]);
  const listed = rows.map((row) => row[1]);
  const init = commands.find(({ command }) => isInit(command));
  const prompted = namesAmong([
    ...numbered(Math.min(terminals, maxMachines)),
    ...commands.map(({ host, command, isAtTerminal }) =>
      command.includes('docker') || (isAtTerminal && !hasFormat1Parts) ? host : undefined,
    ),
  ]);
  const used = commands
    .map(({ command }) => NAMED_NODE.exec(command)?.[1] ?? (prompted.length > 1 ? undefined : loginOf(command)))
    .filter((name = '') => !/^self$|^[a-z\d]{20,}$|^your|(name|(\b|node)id|\bip)$/.test(name));
  const hasOtherNames = terminals > 0 || (prompted.length > 1 && !prompted.some((name) => listed.includes(name)));
  // The prompt and the list can have different names for the host that creates the swarm.
  const isLeaderRenamed =
    prompted.includes(init?.host ?? '') && namesAmong([init?.host, ...listed]).length > namesAmong(listed).length;
  const listedLeader = rows.find((row) => row[2]!.includes('Leader'))?.[1];
  const others = listed.filter((name) => !hasOtherNames && !(isLeaderRenamed && name === listedLeader));
  let hosts = namesAmong([...prompted, ...others, ...used]);
  // The prompt or row of a single host, such as node1, says nothing about the others.
  const [shown, another] = namesAmong([...prompted, ...listed]);
  if (terminals === 0 && !another && (!shown || shown.match(USUAL_NAME))) {
    const urls = stretches.flatMap(({ text }) => text.match(/http:\/\/[\w-]+/g) ?? []);
    const mentioned = [...listings.map(({ lead }) => lead), ...urls].flatMap(
      (text) => text.toLowerCase().match(USUAL_NAME) ?? [],
    );
    const upToLast = mentioned.flatMap((name) => numbered(Number(/^node(\d)$/.exec(name)?.[1] ?? 0)));
    hosts = namesAmong([...mentioned, ...hosts, ...upToLast]);
  }
  // A host that joins the swarm has not created it.
  const joining = commands.flatMap(({ command, host }) => (isJoin(command) && (remoteOf(command) ?? host)) || []);
  const mayLead = (name: string): boolean => hasFormat1Parts || !joining.includes(name);
  const leader = [
    remoteOf(init?.command ?? ''),
    (init ?? commands.find(({ command }) => needsManager(command)))?.host,
    listedLeader,
    hosts.toSorted().filter(mayLead).find(isManagerName),
    hosts.filter(mayLead).find((name) => /(?<!worker\W?0?)1$/.test(name)),
    listed.find((name = '') => !isWorkerName(name)),
  ].find((name) => name !== undefined && hosts.includes(name));
  hosts = namesAmong([
    leader ?? (hosts.some((name) => name.includes('worker')) ? 'manager1' : 'node1'),
    ...hosts.toSorted(),
  ]);
  // A token is printed for other hosts, unless the sheet shows that it has none.
  const printsToken = !hasFormat1Parts && !shown && commands.some(({ command }) => command.includes('join-token'));
  const joins = printsToken || commands.some(({ command }) => isJoin(command));
  const isKnown = terminals > 0 || (hosts.length > 1 && prompted.length + listed.length > 0) || (init && !joins);
  if (!isKnown)
    hosts = namesAmong([...hosts, ...numbered(USUAL_HOSTS).slice(1)]).slice(0, Math.max(USUAL_HOSTS, hosts.length));
  return { start: init ? 'hosts' : 'swarm', hosts };
}

/** Maps the `guessed` hosts onto a running cluster: first to first, others by name, else to an unused or new host. */
export function continuedSetup({ start, hosts: running }: Setup, guessed: readonly string[]): Setup {
  const [leader, ...others] = running;
  const unused = others.filter((host) => !guessed.includes(host, 1));
  const instead = (host: string): string => unused.shift() ?? (host === leader ? guessed[0]! : host);
  const hosts = guessed.map((host, index) =>
    index === 0 ? (leader ?? host) : others.includes(host) ? host : instead(host),
  );
  return { start, hosts: [...hosts, ...unused].slice(0, maxMachines) };
}

/** Corrects a host name that only one prompt has, if it is a frequent one with a letter more or less. */
export function correctHostTypos(stretches: readonly Stretch[]): void {
  const counts = new Map<string, number>();
  for (const { host } of stretches) if (host) counts.set(host, (counts.get(host) ?? 0) + 1);
  const frequent = [...counts.keys()].filter((host) => counts.get(host)! > 1).slice(0, maxMachines);
  const numberOf = (host: string): string | undefined => /\d+$/.exec(host)?.[0];
  for (const stretch of stretches) {
    const { host = '' } = stretch;
    const isMeant = (other: string): boolean =>
      other.length !== host.length && numberOf(other) === numberOf(host) && isOneEditApart(other, host);
    if (counts.get(host) === 1 && numberOf(host)) stretch.host = frequent.find(isMeant) ?? host;
  }
}

const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => `node${index + 1}`);

/** Returns the distinct valid host names, ignoring their case and domain. */
function namesAmong(written: readonly (string | undefined)[]): string[] {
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
