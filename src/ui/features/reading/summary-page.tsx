/** A printable two-page summary of the core lessons: their recaps, a glossary and the commands that they use. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import type { Block } from '../../../course/format/blocks.ts';
import type { Lesson } from '../../../course/format/lesson.ts';
import { readableSteps } from '../../../course/reading/readable.ts';
import { CodeText, PlainBlock } from './plain-block.tsx';
import { TermList, termsOf } from './term-list.tsx';

export function SummaryPage({
  title,
  about,
  lessons,
}: {
  title: string;
  about: string;
  lessons: readonly Lesson[];
}): JSX.Element {
  return (
    <main id="content" className="summary">
      <button type="button" id="print">{t`Print`}</button>
      <h1>{title}</h1>
      <p className="about">{about}</p>
      <div className="side">
        {lessons.map((lesson) => (
          <section key={lesson.id}>
            <h2>
              <a href={`${lesson.id}.html`}>{lesson.title}</a>
            </h2>
            {[...recapBlocks(lesson).entries()].map(([index, block]) => (
              <PlainBlock key={index} block={block} />
            ))}
          </section>
        ))}
        <section>
          <h2>
            <a href="ports.html">{t`Ports between the nodes`}</a>
          </h2>
          <PlainBlock block={{ kind: 'figure', name: 'swarm-ports' }} />
        </section>
      </div>
      <div className="side">
        <TermList terms={termsOf(lessons)} isBrief />
        <section>
          <h2>
            <a href="odd-numbers.html">{t`Quorum and fault tolerance`}</a>
          </h2>
          <PlainBlock block={{ kind: 'figure', name: 'quorum-table' }} />
        </section>
        <section className="commands">
          <h2>{t`Commands`}</h2>
          {commandsOf(lessons).map((command) => (
            <p key={command} translate="no">
              <kbd>
                <CodeText text={command} />
              </kbd>
            </p>
          ))}
        </section>
      </div>
    </main>
  );
}

/** Returns a lesson's recap. Paragraphs without a bold term only suggest further reading, and are left out. */
function recapBlocks(lesson: Lesson): Block[] {
  return readableSteps(lesson)
    .flatMap(({ kind, blocks }) => (kind === 'recap' ? blocks : []))
    .filter((block) => block.kind !== 'paragraph' || block.text.some(({ kind }) => kind === 'strong'));
}

const SWARM_OBJECTS = ['swarm', 'node', 'service', 'network', 'stack'];

/** Returns each command of swarm mode that brings a new verb or flag, grouped by what it manages. */
function commandsOf(lessons: readonly Lesson[]): string[] {
  // Takes the commands of all buttons, except pipelines and lists of commands.
  const commands = lessons
    .flatMap(readableSteps)
    .flatMap(({ blocks }) => blocks.flatMap((block) => (block.kind === 'buttons' ? block.moves : [])))
    .flatMap((move) => (move.kind === 'command' && !/[|;&]/.test(move.command) ? [move.command] : []));
  const seenUsages = new Set<string>();
  const isNew = (command: string): boolean => {
    const [, object, verb, ...rest] = command.split(' ');
    const before = seenUsages.size;
    for (const flag of ['', ...rest.filter((word) => word.startsWith('--'))])
      seenUsages.add(`${object} ${verb} ${flag}`);
    return seenUsages.size > before;
  };
  // A placeholder such as `{{worker-token}}` is printed as `WORKER-TOKEN`.
  return SWARM_OBJECTS.flatMap((object) =>
    commands
      .filter((command) => command.startsWith(`docker ${object} `))
      .filter(isNew)
      .sort(),
  ).map((command) => command.replace(/\{\{([\w-]+)\}\}/g, (_, name: string) => name.toUpperCase()));
}
