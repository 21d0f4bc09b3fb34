/**
 * Decides on which host each command and file of a lab sheet belongs. It follows the sheet from top to bottom as a
 * reader would, and tracks logins, `DOCKER_HOST` and which hosts have joined the swarm.
 */
import { t } from '@lingui/core/macro';
import { maxMachines } from '../../content/scenarios/scenarios.ts';
import { LAPTOP } from '../../protocol/start.ts';
import {
  isInit,
  isJoin,
  isWorkerName,
  loginHostOf,
  NAMES_ITS_SOURCE,
  needsManager,
  roleNamed,
  sshHostOf,
  USES_CONTAINER,
  withoutCloudId,
} from './command-shapes.ts';
import { createdMachines } from './guess-setup.ts';
import { removeRunButton } from './name-files.ts';
import { ProseGuide, type TextKind } from './prose-guide.ts';
import { hostsInProse, type NamedHosts, placeInProse, type StatedPlace } from './prose-hosts.ts';
import { namesUnknownHost } from './prose-names.ts';
import { commandSegment, type Segment } from './read-code.ts';
import type { Listing } from './read-prose.ts';
import { Sections } from './sections.ts';
import type { Role, SheetSetup } from './sheet.ts';

const JOIN_COMMAND = 'docker swarm join --token <token> <manager-ip>:2377';
const LISTS_CONTAINERS = /^docker (ps|container (ls|ps))\b/;
const CREATES_CONTAINER = /^docker[ -](container )?(run|create|compose) /;
const PRINTS_REMARK = /^echo [^|>$`;&]*$/;
const ADVERTISED_MACHINE = /-addr[ =]"?(?:\$\(|`)docker-machine ip ([\w.-]+)/;
const LEAVES = /^docker swarm leave( -f| --force)?$/;

/** The constructor does all the work: it sets `host` on every segment in place, and may add or disable commands. */
export class HostAssignment {
  /** The hosts' names. The list grows if more hosts join than the sheet has named. */
  readonly hosts: string[];
  /** The role in which each host first joins. */
  readonly roles = new Map<string, Role>();
  /** The machine whose daemon a command talks to, where that is not its host. */
  readonly daemons = new Map<string, string>();
  /** The hosts that the sheet uses as managers. */
  readonly managers = new Set<string>();
  /** The role that the text gives a join, by `joinKey`. It wins over what the token suggests. */
  readonly statedRoles = new Map<string, Role>();
  readonly #guide: ProseGuide;
  readonly #followsProse: boolean;
  readonly #tokens: ReadonlyMap<string, Role>;
  readonly #members = new Map<string, Role>();
  /** The `joinKey` of each join so far. */
  readonly #joins = new Set<string>();
  readonly #founders = new Set<string>();
  /** The hosts whose join command has a prompt that names them. */
  readonly #prompted: ReadonlySet<string | undefined>;
  /** The values that `DOCKER_HOST` has had. */
  readonly #addresses: string[] = [];
  #hasMachines: boolean;
  readonly #isLaptop: boolean;
  readonly #infersHosts: boolean;
  #leader: string;
  /** The terminal in which the swarm was created. */
  #formedFrom: string | undefined;
  /** The host to which the reader has logged in, and the one at which `DOCKER_HOST` points. */
  #login: string | undefined;
  #dockerHost: string | undefined;
  /** Where the reader has last seen a container's id. */
  #containerHost: string | undefined;
  /** The role of the latest `join-token`, which a join without a recognisable token gets. */
  #askedRole: Role = 'Worker';
  /** The text of the present block sends the reader to a host that cannot be identified. */
  #isHostUnclear = false;

  constructor(
    listings: readonly Listing[],
    setup: SheetSetup,
    tokens: ReadonlyMap<string, Role>,
    {
      infersHosts,
      followsProse,
      followsSections,
      followsGroups,
    }: Record<'infersHosts' | 'followsProse' | 'followsSections' | 'followsGroups', boolean>,
  ) {
    this.#infersHosts = infersHosts;
    this.#followsProse = followsProse;
    this.hosts = [...setup.hosts];
    const swarm = { hosts: this.hosts, members: this.#members, leader: (): string => this.#leader };
    this.#guide = new ProseGuide(swarm, /* isMuted */ !this.#followsProse, followsGroups);
    this.#tokens = tokens;
    this.#isLaptop = setup.start === 'laptop';
    this.#hasMachines = !this.#isLaptop;
    this.#prompted = new Set(
      listings.flatMap(({ segments }) =>
        segments.flatMap(({ command, host }) => (isJoin(command) && this.#hostNamed(host)) || []),
      ),
    );
    this.#leader = this.hosts[0]!;
    if (!this.#isLaptop) this.#members.set(this.#leader, 'Manager');
    const sections = followsSections ? new Sections(this.hosts) : undefined;
    // Each command gets its host. A listing is one code block, and `named` has the hosts that the text above it names.
    for (const [index, listing] of listings.entries()) {
      const showsNotManagerError = [listing, listings[index + 1]].some((one) =>
        one?.segments.some(({ text }) => text.includes('not a swarm manager')),
      );
      // An `echo` that only prints a remark is moved, below, to the host of its block's first real command.
      const echoes = listing.segments.filter(({ command, host }) => !host && PRINTS_REMARK.test(command));
      const heading = sections?.headingFor(listing);
      const lead = heading ?? listing.precedingText;
      let named = this.#namedIn(lead);
      this.#readProse(listing.precedingText, listing, { heading: heading ? this.#placeIn(heading) : undefined });
      this.#isHostUnclear = followsSections && named.hosts.length === 0 && namesUnknownHost(lead, this.hosts);
      const files = heading ? this.#guide.placeFiles(listing) : [];
      const repeated = this.#login || this.#dockerHost ? [] : this.#guide.repetitions(listing);
      listing.segments = [...listing.segments, ...files, ...repeated].flatMap((segment) => {
        if (segment.comments) this.#readProse(segment.comments, listing, { isComment: true });
        const inComments = this.#namedIn(segment.comments ?? '');
        if (inComments.hosts.length > 0) [named, this.#isHostUnclear] = [inComments, false];
        if (segment.kind !== 'command') return [segment];
        // "On each worker, run `docker swarm leave`" becomes one command per host.
        const isRepeated = named.isEach && named.hosts.length > 1 && !named.hosts.includes(this.#leader);
        const hasHost = Boolean(segment.host ?? this.#login ?? this.#dockerHost);
        if (isRepeated && repeated.length === 0 && LEAVES.test(segment.command) && !listing.inline && !hasHost)
          return named.hosts.flatMap((host) => this.#assignHost({ ...segment, host }, [], showsNotManagerError));
        return this.#assignHost(segment, named.hosts, showsNotManagerError);
      });
      this.#guide.noteSharedJoin(listing, listings[index + 1]);
      const firstRealCommand = listing.segments.find(({ command }) => command !== '' && !PRINTS_REMARK.test(command));
      for (const echoSegment of echoes) echoSegment.host = firstRealCommand?.host ?? echoSegment.host;
    }
    if (setup.start !== 'swarm') this.#joinTheRest(listings);
    // Files and output go to the host of the next command that is not a join.
    let next = this.defaultHost;
    for (const segment of listings.flatMap(({ segments }) => segments).reverse()) {
      if (segment.kind !== 'command') segment.host = this.#hostNamed(segment.host) ?? next;
      else if (!isJoin(segment.command)) next = segment.host!;
    }
  }

  /** Where a command runs if nothing says otherwise. */
  get defaultHost(): string {
    return this.#isLaptop ? LAPTOP.name : this.hosts[0]!;
  }

  #hostNamed(name: string | undefined): string | undefined {
    return this.hosts.find((host) => host.toLowerCase() === name?.toLowerCase());
  }

  #namedIn(text: string): NamedHosts {
    const workers = this.hosts.filter(
      (host) => host !== this.#leader && (this.#members.get(host) ?? roleNamed(host)) !== 'Manager',
    );
    return hostsInProse(text, this.hosts, workers);
  }

  /** A heading such as "On each worker" is as certain as one with their names. */
  #placeIn(heading: string): StatedPlace {
    const [place, { hosts, isEach }] = [placeInProse(heading, this.hosts), this.#namedIn(heading)];
    if (place.hosts.length > 0 || hosts.length === 0) return place;
    return { ...place, hosts: isEach ? hosts : hosts.slice(0, 1), isCertain: true };
  }

  /** A text that sends the reader to a manager ends a login elsewhere. */
  #readProse(text: string, listing: Listing, options: TextKind): void {
    const manager = this.#guide.read(text, listing, options);
    if (manager && manager !== this.#login) this.#login = undefined;
  }

  /**
   * Sets a command's host, and returns it with any command that must be added before it. `showsNotManagerError` means
   * that the sheet runs it on a worker on purpose.
   */
  #assignHost(segment: Segment, named: readonly string[], showsNotManagerError: boolean): Segment[] {
    const { command } = segment;
    const login = loginHostOf(command);
    if (segment.dockerHost !== undefined) {
      this.#login = this.#hostNamed(segment.dockerHost) ?? this.#hostAt(segment.dockerHost);
      removeRunButton(segment);
      return [segment];
    }
    if (login || /^(exit|logout)$/.test(command)) {
      // Each host has a terminal of its own here, so logging in only says where the next commands run.
      this.#login = this.#hostNamed(login) ?? this.#namedIn(withoutCloudId(login ?? '')).hosts[0];
      removeRunButton(segment);
      return [segment];
    }
    const environment = /^eval .*docker-machine env ([^\s)`]+)/.exec(command);
    if (command.startsWith('docker-machine') || environment) this.#login = undefined;
    if (environment) this.#dockerHost = this.#hostNamed(environment[1]);
    if (command.includes('join-token')) this.#askedRole = /join-token.* manager/.test(command) ? 'Manager' : 'Worker';
    if (needsManager(command) && !showsNotManagerError && !this.#guide.isManager(this.#login ?? ''))
      this.#login = undefined;
    const given = this.#hostNamed(segment.host);
    const isAccountedFor = (host: string): boolean => this.#members.has(host) || this.#prompted.has(host);
    if (!given && isJoin(command) && this.#prompted.size > 0 && this.hosts.every(isAccountedFor)) {
      // The sheet only explains the command here.
      removeRunButton(segment);
      return [segment];
    }
    this.#hasMachines ||= command.includes('docker-machine create');
    const staysOnDefaultHost =
      !this.#hasMachines || this.#dockerHost !== undefined || /docker-machine |^(eval|for|ssh) /.test(command);
    // A manager's command needs no answer, and any free host can take a join.
    const fitsAnyHost = [needsManager, isInit, isJoin].some((is) => is(command));
    if (this.#isHostUnclear && !given && !this.#login && !staysOnDefaultHost && !fitsAnyHost)
      segment.isHostUnclear = true;
    segment.host =
      given ??
      (staysOnDefaultHost ? (this.#login ?? this.defaultHost) : this.#guess(command, named, showsNotManagerError));
    // Through `docker-machine ssh` or `DOCKER_HOST`, the command can act on another host than the one it is typed on.
    const daemon =
      this.#hostNamed(sshHostOf(command)) ??
      (segment.host === this.defaultHost ? this.#dockerHost : undefined) ??
      segment.host;
    const targetsRemoteWorker = daemon !== segment.host && this.#members.get(daemon) === 'Worker';
    if (targetsRemoteWorker && needsManager(command) && !showsNotManagerError)
      return this.#redirected(segment, this.#leader, t`Added, because the next command needs a manager.`);
    const advertised = this.#hostNamed(ADVERTISED_MACHINE.exec(command)?.[1]);
    if (advertised && isInit(command) && daemon === LAPTOP.name && this.#infersHosts) {
      this.daemons.set(command, advertised);
      this.#trackMembership(command, advertised);
      return this.#redirected(segment, advertised, t`Added, because the next command is meant for this machine.`);
    }
    if (daemon !== segment.host) this.daemons.set(command, daemon);
    // Sheets list the nodes on a worker to show that it refuses.
    const mayBeRefused = command === 'docker node ls' && daemon !== this.#guide.chosenManager;
    const isRefused = showsNotManagerError || daemon === this.#guide.refusingWorker;
    if (needsManager(command) && !isRefused && !mayBeRefused) this.managers.add(daemon);
    if (isInit(command)) this.#formedFrom = segment.host;
    if (LISTS_CONTAINERS.test(command) || CREATES_CONTAINER.test(command)) this.#containerHost = segment.host;
    this.#trackMembership(command, daemon);
    return [segment];
  }

  /** Puts a command in front of the segment that points `DOCKER_HOST` at the machine. */
  #redirected(segment: Segment, machine: string, reason: string): Segment[] {
    this.#dockerHost = machine;
    const added = commandSegment(`eval $(docker-machine env ${machine})`);
    return [{ ...added, host: segment.host, comments: `# ${reason}` }, segment];
  }

  /** Returns the host for a `DOCKER_HOST` address. Addresses are assigned to hosts in the order of their first use. */
  #hostAt(address: string): string | undefined {
    if (address !== '' && !this.#addresses.includes(address)) this.#addresses.push(address);
    return this.hosts[this.#addresses.indexOf(address)];
  }

  /**
   * Chooses a host for a command whose prompt names none, from its kind, the login and the hosts that the text names.
   */
  #guess(command: string, named: readonly string[], showsNotManagerError: boolean): string {
    const { hosts: stated, isCertain } = this.#guide.place;
    const candidates = [...(this.#login ? [this.#login] : []), ...(isCertain ? stated : []), ...named];
    const worker = this.hosts.find((host) => this.#members.get(host) === 'Worker');
    if (isInit(command))
      return (this.#isLaptop ? candidates.find((host) => !isWorkerName(host)) : undefined) ?? this.#leader;
    if (isJoin(command))
      return candidates.find((host) => !this.#members.has(host)) ?? this.#nextToJoin(this.#roleIn(command) ?? 'Worker');
    if (needsManager(command) && showsNotManagerError) return candidates[0] ?? worker ?? this.#leader;
    if (needsManager(command)) return this.#login ?? this.#guide.refusingWorker ?? this.#guide.manager;
    if (isCertain && stated.length > 0) return stated[0]!;
    if (command.endsWith('swarm leave'))
      return candidates.find((host) => this.#members.get(host) !== 'Manager') ?? worker ?? this.hosts.at(-1)!;
    const isOnNamed =
      (named.length === 1 || (named.length > 1 && !named.includes(this.#leader))) && this.#guide.actsOnItsHost(command);
    if (!this.#login && stated.length === 1 && this.#guide.actsOnItsHost(command)) return stated[0]!;
    const ofContainer = USES_CONTAINER.test(command) ? this.#containerHost : undefined;
    return (
      this.#login ??
      (isOnNamed ? named[0]! : (ofContainer ?? this.#guide.terminal(this.#formedFrom ?? this.defaultHost)))
    );
  }

  /** Returns the role of a join. The text wins over an abbreviated token, which can stand for both roles. */
  #roleIn(command: string): Role | undefined {
    const token = /--token[ =](<[^>]*>|[^\s"']+)/.exec(command)?.[1] ?? '';
    const ofToken = this.#tokens.get(token) ?? roleNamed(token);
    const isCertain = /^SWMTKN-1-[a-z\d]{20}/.test(token) || (roleNamed(token) && !NAMES_ITS_SOURCE.test(token));
    return isCertain ? (ofToken ?? this.#guide.joinRole) : (this.#guide.joinRole ?? ofToken);
  }

  /** Returns a host outside the swarm whose name suits the role or suggests none. Adds a host if necessary. */
  #nextToJoin(role: Role): string {
    const free = this.hosts.filter((host) => !this.#members.has(host) && !this.#prompted.has(host));
    const fitting =
      free.find((host) => this.#guide.roleOf(host) === role) ?? free.find((host) => !this.#guide.roleOf(host));
    if (fitting || this.#isLaptop || this.hosts.length >= maxMachines) return fitting ?? free[0] ?? this.hosts.at(-1)!;
    let number = this.hosts.length + 1;
    while (this.#hostNamed(`node${number}`)) number++;
    this.hosts.push(`node${number}`);
    return `node${number}`;
  }

  #trackMembership(command: string, daemon: string): void {
    if (isInit(command)) {
      this.#leader = daemon;
      this.#founders.add(daemon);
      this.#members.set(daemon, 'Manager');
    } else if (isJoin(command)) {
      const key = joinKey(daemon, command);
      const role = this.#roleIn(command) ?? this.#guide.roleOf(daemon) ?? this.#askedRole;
      // The same command cannot have two tokens on one host, so the first stands.
      if (!this.#joins.has(key) && (this.#guide.joinRole || (this.#followsProse && this.roles.has(daemon))))
        this.statedRoles.set(key, role);
      this.#joins.add(key);
      this.#members.set(daemon, role);
      if (!this.roles.has(daemon)) this.roles.set(daemon, role);
    } else if (command.includes('swarm leave')) this.#members.delete(daemon);
    else if (command.includes('node promote'))
      for (const host of this.#namedIn(command).hosts) this.#members.set(host, 'Manager');
    else if (command.includes('node demote'))
      for (const host of this.#namedIn(command).hosts) this.#members.set(host, 'Worker');
    this.#guide.noteCommand(command, /^docker-machine (?!ssh)/.test(command) ? this.#namedIn(command).hosts : [daemon]);
    const successor = this.hosts.find((host) => this.#members.get(host) === 'Manager');
    if (successor && this.#members.get(this.#leader) !== 'Manager') this.#leader = successor;
  }

  /** Adds a join command for each remaining host, where a sheet only says "repeat this on the other hosts". */
  #joinTheRest(listings: readonly Listing[]): void {
    const all = listings.flatMap((listing) => listing.segments.map((segment) => ({ listing, segment })));
    const joins = all.filter(
      ({ segment }) => /swarm join\s/.test(segment.kind === 'command' ? segment.text : '') || isJoin(segment.command),
    );
    const anchor = joins[0] ?? all.find(({ segment }) => isInit(segment.command));
    const joinsByScript = joins.some(({ segment }) => /^(for|while|ssh|docker -)/.test(segment.command));
    if (!anchor || anchor.listing.inline || joinsByScript) return;
    const createdLater = new Set(
      all.slice(all.indexOf(anchor)).flatMap(({ segment }) => createdMachines(segment.command)),
    );
    const unjoined = this.hosts.filter(
      (host) => !createdLater.has(host) && !this.#founders.has(host) && !this.roles.has(host),
    );
    const comments = `# ${t`Added, because the sheet has no command that joins this host.`}`;
    for (const host of unjoined.toReversed()) {
      const { after, role } = this.#guide.plannedJoin(host);
      if (role || this.managers.has(host)) this.roles.set(host, role ?? 'Manager');
      const { listing, segment } = joins.find((join) => join.segment === after && !join.listing.inline) ?? anchor;
      const at = listing.segments.indexOf(segment) + 1;
      const added = { ...commandSegment(JOIN_COMMAND), host, comments };
      listing.segments.splice(listing.segments[at]?.kind === 'output' ? at + 1 : at, 0, added);
    }
  }
}

export const joinKey = (host: string, command: string): string => `${host} ${command}`;
