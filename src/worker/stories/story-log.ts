/**
 * Recognises stories on one branch as its events arrive, and remembers every state of them, so that an earlier moment shows the story as
 * it stood then. One story is told at a time. A failing or returning node outranks everything else.
 */
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import { type Outage, outageOf, type Reachability, reachabilityOf } from '../../protocol/reachability.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { StoryView } from '../../protocol/story.ts';
import { type ContainerStory, noteContainerEvent, readContainerStory } from './container-story.ts';
import { type LostNode, type NodeStory, noteNodeEvent, noteRejoining, readNodeStory } from './node-story.ts';
import { countRequests, type RequestCounts, requestsSince } from './request-counts.ts';
import {
  isShrinking,
  noteServiceEvent,
  readServiceStory,
  type ServiceStory,
  serviceChangeOf,
} from './service-story.ts';
import {
  beginStory,
  eventRefOf,
  type Finished,
  objectId,
  type Pacing,
  type Reading,
  SECOND,
  toSeconds,
} from './story.ts';
import { nameOf } from './task-progress.ts';
import { noteUpdateEvent, readUpdateStory, type UpdateStory } from './update-story.ts';

type Story = NodeStory | ContainerStory | ServiceStory | UpdateStory;

/** The state from an event and a time onwards: a story in progress, the recap of one, or neither. */
interface Entry {
  event: EventId;
  at: Micros;
  story: Story | null;
  requests: RequestCounts | null;
  recap: StoryView | null;
}

/** The story of a moment, and how fast time should pass there. */
export interface StoryState {
  view: StoryView | null;
  pacing: Pacing | null;
}

const MAX_ENTRIES = 20_000;
/** A story in which nothing has happened for this long is dropped. */
const PATIENCE = 300 * SECOND;
/** The request counters describe an event only if they were read this soon after it. */
const COUNTED_WITHIN = 2 * SECOND;

const openers =
  /^(input\.(fault|request)|service\.(created|updated|update\.started)|container\.exited|manager\.|daemon\.)/;
const movers = /^(raft\.(election|vote|leader|stepped)|store\.commit|node\.state|task\.state|service\.update)/;

/** Returns true if the event may start a story, or, with `hasStory`, change the phase of one. */
export function concernsStories({ kind }: TraceEvent, hasStory: boolean): boolean {
  return openers.test(kind) || (hasStory && movers.test(kind));
}

export class StoryLog {
  #entries: Entry[];
  #reach: Reachability;
  #cluster: string | undefined;
  #outages: Map<string, LostNode>;
  /** A service whose containers keep exiting by themselves gets one story, not one per exit. */
  readonly #coveredServices = new Set<string | null>();
  /** The latest commands and faults. A container exit that one of them caused always gets a story. */
  #inputs: EventId[] = [];
  #lastRead: { story: Story; snapshot: Snapshot; reading: Reading } | null = null;

  /** `entries`: the history that a new branch shares with its parent. */
  constructor(snapshot: Snapshot, entries: Entry[] = []) {
    this.#entries = entries;
    this.#reach = reachabilityOf(snapshot);
    this.#cluster = snapshot.cluster?.id;
    const since = { id: snapshot.eventCount, at: snapshot.now };
    this.#outages = new Map(
      [...outagesIn(snapshot, this.#reach)].map(([name, outage]) => [
        name,
        { name, outage, role: 'worker', since, down: null },
      ]),
    );
  }

  /** The log of a branch that begins at this earlier moment. */
  fork(snapshot: Snapshot): StoryLog {
    return new StoryLog(snapshot, this.#entries.slice(0, this.#indexAt(snapshot) + 1));
  }

  /** A story is in progress at the newest moment. */
  get hasStory(): boolean {
    return this.#story !== null;
  }

  get #story(): Story | null {
    return this.#entries.at(-1)?.story ?? null;
  }

  /** Takes the events since the last call, and the snapshot that they led to. */
  observe(events: readonly TraceEvent[], snapshot: Snapshot): void {
    const reach = reachabilityOf(snapshot);
    const change = this.#nodeChange(events, snapshot, reach);
    for (const event of events) {
      if (isInput(event)) this.#inputs = [...this.#inputs.slice(-20), event.id];
      const begun = event === change?.event ? change.begin() : this.#otherStory(event, events, snapshot, reach);
      const before = this.#story;
      const story = begun ?? (before && this.#noteEvent(before, event));
      if (story && story !== before) {
        const isSame = story.trigger.id === before?.trigger.id;
        const counts = snapshot.now - event.at <= COUNTED_WITHIN ? countRequests(snapshot) : null;
        this.#push({ event: event.id, at: event.at, story, requests: isSame ? this.#requests : counts, recap: null });
      } else if (this.#entries.at(-1)?.recap && isInput(event)) {
        // A later command or fault makes the recap stale.
        this.#clear(event.id, event.at);
      }
    }
    if (snapshot.cluster && this.#cluster && snapshot.cluster.id !== this.#cluster)
      this.#clear(snapshot.eventCount, snapshot.now);
    this.#cluster = snapshot.cluster?.id ?? this.#cluster;
    this.#reach = reach;
    this.#settle(snapshot);
  }

  /** Works for the newest moment and for any earlier one. */
  storyAt(snapshot: Snapshot): StoryState {
    const entry = this.#entries[this.#indexAt(snapshot)];
    const story = entry?.story;
    const reading = story && this.#read(story, snapshot);
    if (!reading)
      return { view: entry?.recap && !isOutdated(entry.recap, snapshot) ? entry.recap : null, pacing: null };
    if ('outcome' in reading) return { view: recapOf(story, reading, entry.requests, snapshot), pacing: null };
    const { steps, step, nodes = [], phase, cause, pacing } = reading;
    const { id: trigger, at: startedAt } = story.trigger;
    return {
      view: { trigger, startedAt, steps, step: Math.max(0, steps.indexOf(step)), nodes, phase, cause },
      pacing: pacing ? { ...pacing, key: `${trigger} ${pacing.key}` } : null,
    };
  }

  /** A frame asks for the same reading several times. */
  #read(story: Story, snapshot: Snapshot): Reading {
    if (this.#lastRead?.story !== story || this.#lastRead.snapshot !== snapshot)
      this.#lastRead = { story, snapshot, reading: read(story, snapshot) };
    return this.#lastRead.reading;
  }

  get #requests(): RequestCounts | null {
    return this.#entries.at(-1)?.requests ?? null;
  }

  #indexAt({ eventCount, now }: Snapshot): number {
    return this.#entries.findLastIndex(({ event, at }) => event <= eventCount && at <= now);
  }

  #push(entry: Entry): void {
    this.#entries.push(entry);
    if (this.#entries.length > MAX_ENTRIES) this.#entries.splice(0, MAX_ENTRIES / 5);
  }

  #clear(event: EventId, at: Micros): void {
    this.#push({ event, at, story: null, requests: null, recap: null });
  }

  /** Ends the story if the snapshot shows its outcome. */
  #settle(snapshot: Snapshot): void {
    const before = this.#story;
    if (!before) return;
    const moment = { event: snapshot.eventCount, at: snapshot.now };
    const requests = this.#requests;
    const story = before.kind === 'nodes' ? noteRejoining(before, snapshot) : before;
    if (story !== before) this.#push({ ...moment, story, requests, recap: null });
    const reading = this.#read(story, snapshot);
    if (reading && 'outcome' in reading)
      this.#push({ ...moment, story: null, requests: null, recap: recapOf(story, reading, requests, snapshot) });
    else if (!reading || snapshot.now - story.progress.at > PATIENCE) this.#clear(moment.event, moment.at);
  }

  #noteEvent(story: Story, event: TraceEvent): Story {
    switch (story.kind) {
      case 'nodes':
        return noteNodeEvent(story, event, (node) => this.#outages.has(node));
      case 'container':
        return noteContainerEvent(story, event);
      case 'service':
        return noteServiceEvent(story, event);
      case 'update':
        return noteUpdateEvent(story, event);
    }
  }

  /** Compares who is reachable with the last snapshot, so that it does not matter which fault or command made the difference. */
  #nodeChange(
    events: readonly TraceEvent[],
    snapshot: Snapshot,
    reach: Reachability,
  ): { event: TraceEvent; begin(): NodeStory } | null {
    const fault = events.find(({ kind }) => kind === 'input.fault');
    const event = fault ?? events.find(({ kind }) => kind.startsWith('manager.') || kind.startsWith('daemon.'));
    if (!event) return null;
    const was = this.#reach;
    const outages = outagesIn(snapshot, reach);
    const roleOf = (node: string) => snapshot.machines.find(({ name }) => name === node)?.role ?? null;
    // Without a quorum there is no side to be cut off from, but the partition is still there.
    const staysCutOff = ({ outage }: LostNode): boolean =>
      outage === 'partition' && !reach.hasQuorum && (snapshot.links?.some(({ cut }) => cut) ?? false);
    const gone = [...this.#outages.values()].filter((node) => !outages.has(node.name) && !staysCutOff(node));
    for (const { name } of gone) this.#outages.delete(name);
    // A daemon that restarts is never seen stopped.
    const restarted = fault?.kind === 'input.fault' && fault.data.kind === 'daemon-restart' ? [fault.data.machine] : [];
    // A node that is removed from the swarm no longer has an outage, although it is still off.
    const isUp = (node: string): boolean =>
      snapshot.machines.some(({ name, power, daemon }) => name === node && power && daemon !== 'stopped');
    const returned = [...gone.map(({ name }) => name), ...restarted].filter(
      (name) => roleOf(name) !== null && !outages.has(name) && isUp(name),
    );
    const lost: string[] = [];
    for (const [name, outage] of outages) {
      if (this.#outages.has(name)) continue;
      const role = name === was.leader ? 'leader' : (roleOf(name) ?? 'worker');
      this.#outages.set(name, { name, outage, role, since: eventRefOf(event), down: null });
      lost.push(name);
    }
    const losesQuorum = fault !== undefined && was.hasQuorum && !reach.hasQuorum;
    const regainsQuorum = fault !== undefined && !was.hasQuorum && reach.hasQuorum;
    const losesLeader =
      was.leader !== null && reach.leader === null && reach.hasQuorum && this.#story?.kind !== 'nodes';
    if (lost.length + returned.length === 0 && !losesQuorum && !regainsQuorum && !losesLeader) return null;

    const begin = (): NodeStory => {
      const ongoing = this.#story?.kind === 'nodes' ? this.#story : null;
      const isDown = (node: string) =>
        snapshot.nodes.some(({ machine, state }) => machine === node && state === 'down');
      const awaited = [...this.#outages.values()].flatMap((node) => {
        const known = ongoing?.lost.find(({ name }) => name === node.name);
        return known ? [known] : isDown(node.name) ? [] : [node];
      });
      const back = [...new Set([...(ongoing?.returned ?? []), ...returned])].filter((name) => !this.#outages.has(name));
      const shared = {
        change: { ...eventRefOf(event), lost, returned },
        progress: eventRefOf(event),
        lost: awaited,
        campaign: null,
      };
      // A second failure joins the story. A repair starts a new one, which reads as a recovery.
      if (ongoing && lost.length > 0 && ongoing.returned.length === 0) return { ...ongoing, ...shared };
      return {
        ...beginStory(event, events, snapshot),
        ...(ongoing && { tasks: ongoing.tasks }),
        ...shared,
        kind: 'nodes',
        returned: lost.length > 0 ? [] : back,
        rejoinedAt: null,
        steppedDown: null,
        markedUnknown: null,
        won: null,
      };
    };
    return { event, begin };
  }

  /** The container, service or update story that this event starts or joins, if any. */
  #otherStory(event: TraceEvent, events: readonly TraceEvent[], snapshot: Snapshot, reach: Reachability): Story | null {
    const ongoing = this.#story;
    if (ongoing?.kind === 'nodes' || reach.leader === null || !openers.test(event.kind)) return null;
    const serviceId = objectId(event, 'service') ?? '';
    const change = serviceChangeOf(event);
    if (change) {
      this.#coveredServices.add(serviceId);
      if (ongoing?.kind === 'service' && !ongoing.changes.has(serviceId))
        return { ...ongoing, changes: new Map(ongoing.changes).set(serviceId, change) };
      const begun = { ...beginStory(event, events, snapshot), kind: 'service' } as const;
      const earlier = ongoing?.kind === 'service' ? ongoing.changes.get(serviceId) : undefined;
      // Scaling up twice in a row is told as one change, including the tasks that are still starting.
      if (ongoing?.kind === 'service' && earlier && !isShrinking(earlier) && !isShrinking(change)) {
        const changes = new Map(ongoing.changes).set(serviceId, { ...change, from: earlier.from });
        return { ...begun, tasks: ongoing.tasks, changes };
      }
      return { ...begun, changes: new Map([[serviceId, change]]) };
    }
    if (event.kind === 'service.update.started') {
      this.#coveredServices.add(serviceId);
      const status = event.data.state;
      return {
        ...beginStory(event, events, snapshot),
        kind: 'update',
        serviceId,
        status,
        statusSet: eventRefOf(event),
      };
    }
    if (event.kind !== 'container.exited' || this.#outages.has(event.machine ?? '')) return null;
    const taskId = objectId(event, 'task');
    const task = snapshot.tasks.find(({ id }) => id === taskId);
    // A container that the swarm itself stops is no failure. The task is still wanted, or was until it failed.
    const isFailure = task && (task.desiredState === 'running' || task.state === 'failed');
    if (!isFailure || snapshot.services.find(({ id }) => id === task.serviceId)?.mode.endsWith('job')) return null;
    if (!this.#inputs.includes(event.cause) && (ongoing || this.#coveredServices.has(task.serviceId))) return null;
    this.#coveredServices.add(task.serviceId);
    return { ...beginStory(event, events, snapshot), kind: 'container', task, exitCode: event.data.exitCode };
  }
}

function read(story: Story, snapshot: Snapshot): Reading {
  switch (story.kind) {
    case 'nodes':
      return readNodeStory(story, snapshot);
    case 'container':
      return readContainerStory(story, snapshot);
    case 'service':
      return readServiceStory(story, snapshot);
    case 'update':
      return readUpdateStory(story, snapshot);
  }
}

/** A task must run for this long before its earlier failure counts as over, so that a crash loop keeps its recap. */
const STABLE_AFTER = 10 * SECOND;

/** Returns true if a recap reports a task's problem that has gone away without another command or fault. */
function isOutdated({ phase }: StoryView, { now, services, tasks }: Snapshot): boolean {
  const problem = phase.is === 'recap' && 'problem' in phase.outcome ? phase.outcome.problem : null;
  if (!problem || services.some(({ running, desired }) => running < desired)) return false;
  return tasks.some(
    (task) => task.state === 'running' && now - task.since >= STABLE_AFTER && nameOf(task) === problem.task,
  );
}

function recapOf({ trigger }: Story, finished: Finished, counts: RequestCounts | null, snapshot: Snapshot): StoryView {
  const { steps, stuckAt, nodes = [], outcome, cause, endedAt } = finished;
  return {
    trigger: trigger.id,
    startedAt: trigger.at,
    steps,
    step: stuckAt ? steps.indexOf(stuckAt) : steps.length,
    nodes,
    cause,
    phase: {
      is: 'recap',
      outcome,
      seconds: toSeconds(endedAt - trigger.at),
      requests: counts && snapshot.now - endedAt <= 3 * COUNTED_WITHIN ? requestsSince(counts, snapshot) : null,
    },
  };
}

function isInput(event: TraceEvent): boolean {
  return event.kind === 'input.fault' || event.kind === 'input.request';
}

/** The members of the swarm that the managers cannot hear from. A node whose machine was removed counts as powered off. */
function outagesIn({ machines, nodes, links, quorum }: Snapshot, reach: Reachability): Map<string, Outage> {
  const outages = new Map<string, Outage>();
  const members = new Set(nodes.map(({ id }) => id));
  for (const machine of machines) {
    const isMember = machine.nodeId !== null && (quorum === null || members.has(machine.nodeId));
    const outage = isMember ? outageOf(machine, reach, links) : null;
    if (outage) outages.set(machine.name, outage);
  }
  const names = new Set(machines.map(({ name }) => name));
  for (const { machine } of nodes) if (machine && !names.has(machine)) outages.set(machine, 'power');
  return outages;
}
