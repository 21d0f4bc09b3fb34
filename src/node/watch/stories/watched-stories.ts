/**
 * Recognises stories in the events of a watched swarm, and picks the one that the caption tells. Several can be in
 * progress at once. Unlike a simulation's stories they do not pace time, and their recaps expire, so that an unattended
 * page does not keep showing old news.
 */
import type { EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';
import type { StoryView } from '../../../protocol/story.ts';
import { eventRefOf, SECOND, toSeconds } from '../../../worker/stories/story.ts';
import { ChangeStory } from './change-story.ts';
import { CrashStory, FailureCounts } from './crash-story.ts';
import { NodeDownStory, nodeReturnStory } from './node-story.ts';
import type { Story, SwarmReader } from './story.ts';

const RECAP_FOR = 15 * SECOND;

/** The kinds of story, most urgent first. */
const kinds = ['down', 'ready', 'change', 'crash'] as const;
type Kind = (typeof kinds)[number];

interface Entry {
  kind: Kind;
  story: Story;
  view: StoryView | null;
  endedAt: Micros | null;
}

export class WatchedStories {
  readonly #swarm: SwarmReader;
  readonly #entries = new Map<string, Entry>();
  readonly #failures = new FailureCounts();
  /** Changes that are found after an outage happened at an unknown time, so they start no story. */
  #isStale = false;

  constructor(swarm: SwarmReader) {
    this.#swarm = swarm;
  }

  /** Takes the events since the last call, and returns the story to tell now. */
  update(events: readonly TraceEvent[]): StoryView | null {
    for (const event of events) this.#note(event);
    const now = this.#swarm.now();
    for (const [key, entry] of this.#entries) {
      if (entry.endedAt === null) this.#read(entry, now);
      if (!entry.view || now - (entry.endedAt ?? now) >= RECAP_FOR) this.#entries.delete(key);
    }
    const [first] = [...this.#entries.values()].sort(
      (a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind) || b.story.trigger.id - a.story.trigger.id,
    );
    return first?.view ?? null;
  }

  #note(event: TraceEvent): void {
    if (event.kind === 'watch.lost') {
      this.#isStale = true;
      this.#entries.clear();
      this.#failures.forget();
    } else if (event.kind === 'watch.began' || event.kind === 'watch.returned') {
      this.#isStale = false;
      for (const { id, updateStatus } of this.#swarm.services())
        if (isRunning(updateStatus?.state)) this.#begin('change', id, new ChangeStory(eventRefOf(event), id, {}));
    } else if (this.#isStale) return;
    else if (event.kind === 'node.state') this.#noteNode(event);
    else if (event.kind === 'service.updated') this.#noteSpec(event);
    else if (event.kind === 'service.update-status') this.#noteStatus(event);
    else if (event.kind === 'task.state') this.#noteTask(event);
  }

  #noteNode(event: EventOf<'node.state'>): void {
    const nodeId = idIn(event, 'node');
    if (event.data.state === 'down') {
      const story =
        this.#ongoing('down', '', NodeDownStory) ?? this.#begin('down', '', new NodeDownStory(eventRefOf(event)));
      story.add(nodeId, eventRefOf(event), this.#swarm);
    } else if (event.data.state === 'ready' && event.data.from === 'down')
      this.#begin('ready', nodeId, nodeReturnStory(eventRefOf(event), nodeId));
  }

  #noteSpec(event: EventOf<'service.updated'>): void {
    const id = idIn(event, 'service');
    const { name: _, ...changes } = event.data;
    const service = this.#swarm.service(id);
    if (!service || service.mode.endsWith('job')) return;
    if (changes.newTemplate) {
      this.#failures.forget(id);
      this.#entries.delete(keyOf('crash', id));
    }
    const ongoing = this.#ongoing('change', id, ChangeStory);
    // A rollback restores the previous spec, and continues the story of the update.
    if (ongoing && changes.rollback) ongoing.changes = changes;
    else this.#begin('change', id, new ChangeStory(eventRefOf(event), id, changes));
  }

  #noteStatus(event: EventOf<'service.update-status'>): void {
    const id = idIn(event, 'service');
    const ongoing = this.#ongoing('change', id, ChangeStory);
    if (ongoing) ongoing.cause = event.id;
    else if (isRunning(event.data.state)) this.#begin('change', id, new ChangeStory(eventRefOf(event), id, {}));
  }

  #noteTask(event: EventOf<'task.state'>): void {
    const { state, from } = event.data;
    if (state === from || (state !== 'failed' && state !== 'rejected' && state !== 'complete')) return;
    const service = this.#swarm.service(idIn(event, 'service'));
    if (!service || service.mode.endsWith('job')) return;
    const tasks = this.#swarm.tasksOf(service.id);
    const task = tasks.find(({ id }) => id === idIn(event, 'task'));
    // A node that returns reports the end of tasks that were replaced long ago.
    const isOld = tasks.some(({ id, state: now }) => id === task?.successor && now === 'running');
    if (!task || task.desiredState === 'remove' || (isOld && this.#entries.has(keyOf('ready', task.nodeId ?? ''))))
      return;
    const failure = { event: eventRefOf(event), task, ...this.#failures.add(task, event.at) };
    const ongoing = this.#ongoing('crash', service.id, CrashStory);
    if (ongoing) ongoing.add(failure);
    else this.#entries.set(keyOf('crash', service.id), entryOf('crash', new CrashStory(failure)));
    // An update reports its own failures. Scaling would wait for these tasks for ever.
    if (!service.updateStatus && this.#ongoing('change', service.id, ChangeStory)?.changes.newTemplate !== true)
      this.#entries.delete(keyOf('change', service.id));
  }

  /** Starts a story, which makes earlier recaps obsolete. */
  #begin<Begun extends Story>(kind: Kind, subject: string, story: Begun): Begun {
    for (const [key, { endedAt }] of this.#entries) if (endedAt !== null) this.#entries.delete(key);
    this.#entries.set(keyOf(kind, subject), entryOf(kind, story));
    return story;
  }

  #ongoing<Found extends Story>(kind: Kind, subject: string, type: new (...args: never[]) => Found): Found | null {
    const entry = this.#entries.get(keyOf(kind, subject));
    return entry?.endedAt === null && entry.story instanceof type ? entry.story : null;
  }

  #read(entry: Entry, now: Micros): void {
    const reading = entry.story.read(this.#swarm);
    entry.view = null;
    if (!reading) return;
    const { id: trigger, at: startedAt } = entry.story.trigger;
    const { steps, step, nodes = [], cause } = reading;
    const phase: StoryView['phase'] =
      'phase' in reading
        ? { is: 'watched', now: reading.phase }
        : {
            is: 'recap',
            outcome: { is: 'watched', result: reading.outcome },
            seconds: toSeconds(now - startedAt),
            requests: null,
          };
    entry.view = { trigger, startedAt, steps, step: step ? steps.indexOf(step) : steps.length, nodes, phase, cause };
    if (phase.is === 'recap') entry.endedAt = now;
  }
}

/** `subject` is the id of a service or node. It is empty for the one story of all nodes that are Down. */
const keyOf = (kind: Kind, subject: string): string => `${kind} ${subject}`;

const entryOf = (kind: Kind, story: Story): Entry => ({ kind, story, view: null, endedAt: null });

const isRunning = (updateState: string | undefined): boolean =>
  updateState === 'updating' || updateState === 'rollback_started';

const idIn = ({ objects }: TraceEvent, kind: 'node' | 'service' | 'task'): string =>
  objects.find((ref) => ref.startsWith(`${kind}:`))?.slice(kind.length + 1) ?? '';
