/**
 * Remembers what a lab sheet's text has said so far about where the reader types and which role each host has.
 * `place-commands.ts` shows it each block in turn, and asks it about commands that have no prompt.
 */
import { ACTS_ON_ITS_HOST, isInit, isJoin, needsManager, roleNamed, USES_CONTAINER } from './command-shapes.ts';
import { groupInProse } from './prose-groups.ts';
import { hostLists, placeInProse, type StatedPlace, sentencesOf } from './prose-hosts.ts';
import { joinRoleInProse, rolesInProse } from './prose-roles.ts';
import type { Segment } from './read-code.ts';
import type { Listing } from './read-prose.ts';
import type { Role } from './sheet.ts';

const CUTS_OFF_ITS_HOST = /^(reboot|poweroff|shutdown|halt|iptables|ufw)\b/;
const STOPS = /^(systemctl stop docker|service docker stop|poweroff|shutdown(?! -r)|halt|docker-machine (stop|kill))\b/;
const STARTS = /^(systemctl (re)?start docker|service docker (re)?start|docker-machine (re)?start)\b/;
/** A block with such a command says by itself where it runs. */
const CHOOSES_HOST = /docker-machine |^(eval|for|ssh|vagrant|multipass|exit|logout)\b/;
const REPEATS = /\b(repeat|same|likewise|wiederhol\w+)\b/i;
const ALL_OTHERS = /\b(others?|remaining|each|all|both)\b/i;
const NOWHERE: StatedPlace = { hosts: [], isCertain: false, expectsError: false };

/** The live state of the sheet's swarm. */
interface Swarm {
  hosts: readonly string[];
  members: ReadonlyMap<string, Role>;
  leader(): string;
}

export interface TextKind {
  isComment?: boolean;
  heading?: StatedPlace | undefined;
}

export class ProseGuide {
  /** Where the text sends the reader for the present command. */
  place = NOWHERE;
  /** The role that the text gives a join in the present block. */
  joinRole: Role | undefined;
  /** The manager to which the text has last sent the reader. */
  chosenManager: string | undefined;
  readonly #swarm: Swarm;
  readonly #isMuted: boolean;
  readonly #followsGroups: boolean;
  /** The two hosts that the text has named together last. */
  #pair: readonly string[] = [];
  /** The roles that the text has given by name to hosts that have yet to join. */
  readonly #plannedRoles = new Map<string, Role>();
  /** The joins that the text shows only once, by the further hosts that are to run them. */
  readonly #sharedJoins = new Map<string, Segment>();
  /** The hosts whose daemon the sheet has stopped. */
  readonly #stopped = new Set<string>();

  /** A muted guide learns nothing, so that a sheet saved by an earlier release keeps its parts. */
  constructor(swarm: Swarm, isMuted: boolean, followsGroups: boolean) {
    this.#followsGroups = followsGroups;
    this.#swarm = swarm;
    this.#isMuted = isMuted;
  }

  roleOf(host: string): Role | undefined {
    return this.#swarm.members.get(host) ?? this.#plannedRoles.get(host) ?? roleNamed(host);
  }

  /** Returns the join that the text means for this host too, and its role there. */
  plannedJoin(host: string): { after: Segment | undefined; role: Role | undefined } {
    return { after: this.#sharedJoins.get(host), role: this.#plannedRoles.get(host) };
  }

  isManager(host: string): boolean {
    return (
      (this.#isMuted ? this.#swarm.members.get(host) : this.roleOf(host)) === 'Manager' && !this.#stopped.has(host)
    );
  }

  /** Returns true if a command is meant for the host that its text names, and does not just connect to it. */
  actsOnItsHost(command: string): boolean {
    return ACTS_ON_ITS_HOST.test(command) || (!this.#isMuted && CUTS_OFF_ITS_HOST.test(command));
  }

  /** The running manager that takes a command whose text names no host. */
  get manager(): string {
    const leader = this.#swarm.leader();
    const isUsable = (host: string): boolean => (host === leader ? !this.#stopped.has(host) : this.isManager(host));
    return [this.chosenManager ?? leader, leader, ...this.#swarm.hosts].find(isUsable) ?? leader;
  }

  /** Returns where the reader is, if they began at `home`. */
  terminal(home: string): string {
    return this.chosenManager || this.#stopped.has(home) ? this.manager : home;
  }

  /** The worker to which the text sends the reader, to see a manager's command fail. */
  get refusingWorker(): string | undefined {
    const { hosts, isCertain, expectsError } = this.place;
    return isCertain && expectsError ? hosts.find((host) => this.roleOf(host) === 'Worker') : undefined;
  }

  /**
   * Reads the text above a block, or a comment in it. `heading` says where the block runs, if the text does not. Returns
   * the manager to which it sends the reader, if any.
   */
  read(text: string, { segments }: Listing, { isComment = false, heading }: TextKind = {}): string | undefined {
    if (this.#isMuted) return undefined;
    const { hosts, members } = this.#swarm;
    const commands = segments.map(({ command }) => command);
    if (!commands.some((command) => /node (promote|demote|update)/.test(command)))
      for (const [host, role] of rolesInProse(text, hosts)) if (!members.has(host)) this.#plannedRoles.set(host, role);
    this.joinRole = joinRoleInProse(text) ?? (isComment ? this.joinRole : undefined);
    const own = this.#placeIn(text, commands);
    const place = heading ? { ...heading, expectsError: own.expectsError } : own;
    if (isComment && place.hosts.length === 0 && !place.manager) return undefined;
    if (place.manager === 'leader' && place.hosts.length === 0 && this.#stopped.size === 0)
      this.chosenManager = undefined;
    if (place.manager === 'other')
      this.chosenManager = hosts.find((host) => host !== this.#swarm.leader() && this.isManager(host));

    // A host whose role the sheet never gives is a manager if the reader is told to run a manager's command there.
    const wantsManager = commands.some(needsManager);
    const manager = place.hosts.find(
      (host) => this.isManager(host) || (wantsManager && place.isCertain && !this.roleOf(host)),
    );
    // "On node4, a task runs" does not move a block that only a manager can run.
    const isImpossible = wantsManager && !isComment && !manager && !place.expectsError;
    this.place = isImpossible || commands.some((command) => CHOOSES_HOST.test(command)) ? NOWHERE : place;
    const staysThere = wantsManager || (place.isCertain && place.hosts.length === 1);
    if (!manager || !staysThere || this.place === NOWHERE || commands.some(isJoin)) return undefined;
    if (!this.roleOf(manager)) this.#plannedRoles.set(manager, 'Manager');
    this.chosenManager = manager;
    return manager;
  }

  /** A group is the place of commands that any host can run. */
  #placeIn(text: string, commands: readonly string[]): StatedPlace {
    const { hosts: all } = this.#swarm;
    const place = placeInProse(text, all);
    this.#pair = hostLists(text, all).findLast((list) => list.hosts.length === 2)?.hosts ?? this.#pair;
    const isForOneHost = commands.some((command) => needsManager(command) || isInit(command) || isJoin(command));
    if (!this.#followsGroups || isForOneHost) return place;
    const managers = all.filter((host) => this.roleOf(host) === 'Manager');
    const workers = all.filter((host) => !managers.includes(host));
    const hosts = groupInProse(text, { all, workers, managers, pair: this.#pair });
    return hosts.length > 1 ? { hosts, isCertain: true, expectsError: place.expectsError } : place;
  }

  /** For "on node2 and node3", puts a block's commands on the first host, and returns copies for the others. */
  repetitions({ segments, inline }: Listing): Segment[] {
    const { hosts, isCertain } = this.place;
    const own = segments.filter(({ kind }) => kind === 'command');
    const isForOneHost = ({ command, host, comments = '' }: Segment): boolean =>
      host !== undefined ||
      hostLists(comments, this.#swarm.hosts).length > 0 ||
      [needsManager, isInit, isJoin].some((is) => is(command)) ||
      USES_CONTAINER.test(command) ||
      !(isCertain || this.actsOnItsHost(command));
    const isWrittenOut = new Set(own.map(({ command }) => command)).size < own.length;
    if (hosts.length < 2 || inline || isWrittenOut || own.some(isForOneHost)) return [];
    for (const segment of own) segment.host = hosts[0]!;
    return hosts.slice(1).flatMap((host) => own.map((segment) => ({ ...segment, host })));
  }

  /** Puts the files of a block on the hosts that its heading names for certain, and returns copies for the others. */
  placeFiles({ segments }: Listing): Segment[] {
    const [first, ...others] = this.place.isCertain ? this.place.hosts : [];
    const files = segments.filter(({ kind, host }) => kind === 'file' && host === undefined);
    for (const file of files) file.host = first;
    return others.flatMap((host) => files.map((file) => ({ ...file, host })));
  }

  /** Notes the hosts that are to run a block's join too, by its text or by a "repeat this on node3" below it. */
  noteSharedJoin({ segments, precedingText }: Listing, next: Listing | undefined): void {
    const join = segments.findLast(({ command, kind }) => kind === 'command' && isJoin(command));
    if (!join || this.#isMuted) return;
    const { hosts, members } = this.#swarm;
    const repeats = sentencesOf(next?.precedingText ?? '').filter((sentence) => REPEATS.test(sentence));
    for (const text of [precedingText, ...repeats]) {
      const [byName, forAll, lists] = [rolesInProse(text, hosts), joinRoleInProse(text), hostLists(text, hosts)];
      const meansAll = lists.length === 0 && forAll !== undefined && ALL_OTHERS.test(text);
      const meant = lists.flatMap((list) =>
        text !== precedingText || list.hosts.includes(join.host!) ? list.hosts : [],
      );
      for (const host of meansAll ? hosts.filter((one) => !this.roleOf(one)) : meant) {
        if (members.has(host)) continue;
        this.#sharedJoins.set(host, join);
        this.#plannedRoles.set(
          host,
          byName.get(host) ?? forAll ?? this.roleOf(host) ?? members.get(join.host!) ?? 'Worker',
        );
      }
    }
  }

  /** Notes a command that has got its host. `targets` are the hosts that it acts on. */
  noteCommand(command: string, targets: readonly string[]): void {
    if (this.#isMuted) return;
    for (const host of targets) {
      if (STOPS.test(command)) this.#stopped.add(host);
      if (STARTS.test(command)) this.#stopped.delete(host);
      if (isJoin(command)) this.#plannedRoles.delete(host);
    }
  }
}
