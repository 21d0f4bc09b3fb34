/** A teacher who types and clicks in a session without a page, and then keeps the lecture as the Keep screen does. */

import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Lesson } from '../../course/format/lesson.ts';
import { readWithSource } from '../../course/format/lesson-formats.ts';
import { type Draft, draftOf, planOf, tickedOf } from '../../course/keep/draft.ts';
import { writeKeptLesson } from '../../course/keep/write-lesson.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Lecture, LectureReplay } from '../../protocol/kept-lecture.ts';
import type { KeptValues, SharedItem } from '../../protocol/own-text.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import type { Start } from '../../protocol/start.ts';
import type { PageMessage, WorkerMessage } from '../../protocol/worker-messages.ts';
import { recapOf } from '../../ui/app/course/chapter-recap.ts';
import * as commands from '../../worker/commands.ts';
import type { SessionPlatform } from '../../worker/platform.ts';
import { Session } from '../../worker/session/session.ts';
import type { Call } from '../saved-work/page-calls.ts';

await commands.fetchTools();

export interface Kept {
  lecture: Lecture;
  draft: Draft;
  replay: LectureReplay;
  source: string;
  lesson: Lesson;
}

export class Teacher {
  /** The terminal that is open. */
  host = 'node1';
  readonly received: WorkerMessage[] = [];
  readonly send: (message: PageMessage) => void;
  readonly #waiting = new Map<number, { resolve(result: never): void; reject(error: Error): void }>();

  constructor(platform: Partial<SessionPlatform> = {}) {
    const page = new Session({
      wallNow: () => 0,
      later: () => {},
      turn: () => new Promise((resolve) => void setImmediate(resolve)),
      createWorld: (start) => createCluster(start),
      startNamed: scenarioNamed,
      loadCommands: async () => commands,
      hasTimeBar: false,
      ...platform,
    }).attach((message) => {
      if (message.type === 'result') this.#waiting.get(message.id)?.resolve(message.result as never);
      else if (message.type === 'failed') this.#waiting.get(message.id)?.reject(new Error(message.message));
      else if (message.type === 'editor-open' || message.type === 'terminal-output') this.received.push(message);
    });
    this.send = (message) => page.receive(message);
  }

  static async at(start: Start | string, host = 'node1'): Promise<Teacher> {
    const teacher = new Teacher();
    teacher.host = host;
    await teacher.call({ call: 'load', start, clients: true, paused: true });
    return teacher;
  }

  readonly call: Call = (call) =>
    new Promise((resolve, reject) => {
      const id = this.#waiting.size + 1;
      this.#waiting.set(id, { resolve, reject });
      this.send({ type: 'call', id, call });
    });

  async snapshot(): Promise<Snapshot> {
    return (await this.call({ call: 'snapshot' })).snapshot;
  }

  async talk(seconds: number): Promise<void> {
    await this.call({ call: 'advance', seconds });
  }

  /** Presses these keys, and talks. Reads go to the live end, as they do while time plays. */
  async press(data: string, seconds = 1): Promise<void> {
    this.send({ type: 'terminal-input', host: this.host, data, live: 'all' });
    await this.call({ call: 'read-file', host: this.host, path: '-' });
    await this.talk(seconds);
  }

  /** Types a line, talks, and then waits for the prompt. A command that does not end gets Ctrl-C. */
  async type(line: string, seconds = 6, host = this.host): Promise<void> {
    this.host = host;
    await this.press(`${line.replaceAll('\n', '\r')}\r`, seconds);
    for (let left = 120; (await this.call({ call: 'running-command', host })).command !== null; left--)
      if (left > 0) await this.talk(1);
      else await this.press('\x03');
  }

  /** Writes a file with nano. */
  async edit(name: string, text: string): Promise<void> {
    await this.press(`nano ${name}\r`);
    const editor = this.received.findLast((message) => message.type === 'editor-open')!.document.id;
    await this.call({ call: 'editor', editor, question: { ask: 'save', text } });
    this.send({ type: 'editor-close', editor, exit: 0 });
    await this.talk(1);
  }

  async texts(): Promise<SharedItem[]> {
    return (await this.call({ call: 'list-texts', isLecture: true, view: '' })).contents;
  }

  /** Without a choice, the teacher takes the texts that begin ticked. */
  async keep(edit = (draft: Draft): Draft => draft, choice?: KeptValues): Promise<Kept> {
    const privateValues = choice ?? (await this.texts()).flatMap(({ id, beginsTicked }) => (beginsTicked ? id : []));
    const lecture = (await this.call({ call: 'read-lecture', run: '', privateValues })).lecture!;
    const draft = edit(draftOf(lecture, 'A lecture'));
    const replay = (await this.call({ call: 'replay-lecture', run: '', plan: planOf(lecture, draft) })).replay!;
    const chapters = tickedOf(draft).map((chapter, index) => {
      const replayed = replay.chapters[index]!;
      return [chapter, { ...replayed, recap: recapOf(replayed) }] as const;
    });
    const source = writeKeptLesson({
      id: 'lecture',
      title: draft.title,
      opening: lecture.opening,
      recorded: replay.recorded,
      chapters,
    });
    return { lecture, draft, replay, source, lesson: readWithSource(source, 'own-lecture') };
  }
}
