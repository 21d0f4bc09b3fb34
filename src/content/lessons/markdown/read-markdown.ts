/** Reads a lesson that is written in Markdown. `docs/writing-lessons.md` describes the format. */
import { t } from '@lingui/core/macro';
import type { Tokens } from 'marked';
import type * as v from 'valibot';
import type { Start } from '../../../protocol/start.ts';
import { lessonScenario } from '../../scenarios/lesson-scenario.ts';
import { scenarioNamed, scenarios } from '../../scenarios/scenarios.ts';
import type { Lesson } from '../lesson.ts';
import { MAX_LESSON, MAX_STEPS } from '../lesson-schema.ts';
import { BadLesson, LessonMistake } from './mistake.ts';
import { fenceName, type Hosts, type Located, lineCount, locateTokens, readMoves } from './read-blocks.ts';
import { readStep } from './read-step.ts';
import { readYaml } from './read-yaml.ts';
import { frontMatterSchema } from './schemas.ts';

/** Limits that keep parsing quick. Only the saved cluster in the front matter may be larger. */
const MAX_LINES = 5000;
const MAX_BODY = 200_000;

export const FRONT_MATTER = /^(\s*---[ \t]*\n)([\s\S]*?\n)---[ \t]*(?:\n|$)/;

/** Gives the lesson this `id`. Throws `BadLesson`, with the line of the mistake if it has one. */
export function readMarkdownLesson(file: string, id: string): Lesson {
  if (file.length > MAX_LESSON) throw new BadLesson(t`This lesson file is too large.`);
  const source = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  const [head, opening = '', yaml = ''] = FRONT_MATTER.exec(source) ?? [];
  if (head === undefined)
    throw new LessonMistake(1, t`A lesson begins with its title and settings between two lines of “---”.`);
  if (lineCount(source) > MAX_LINES || source.length - head.length > MAX_BODY)
    throw new BadLesson(t`This lesson file is too large.`);
  const front = readYaml(frontMatterSchema, yaml, lineCount(opening) + 1);
  const { title, about, minutes, view, moment, images } = front;
  const start = startOf(front);
  const hosts: Hosts =
    moment !== undefined || source.includes('machine create') || source.includes('!machine-create')
      ? null
      : new Set(start.hosts.map(({ name }) => name));

  const tokens = locateTokens(source.slice(head.length), lineCount(head) + 1);
  const headings = tokens.flatMap(({ token }, index) => (token.type === 'heading' && token.depth === 2 ? [index] : []));
  if (headings.length === 0)
    throw new LessonMistake(lineCount(head) + 1, t`This lesson has no steps. Begin each step with “## Title”.`);
  if (headings.length > MAX_STEPS)
    throw new LessonMistake(tokens[headings[MAX_STEPS]!]!.line, t`A lesson can have at most ${MAX_STEPS} steps.`);
  const { setup, files } = readPreparation(tokens.slice(0, headings[0]), hosts);
  return {
    id,
    title,
    about,
    start: { ...start, ...(Object.keys(files).length > 0 && { files }), ...(images && { standIns: images }) },
    ...(minutes !== undefined && { minutes }),
    ...(moment !== undefined && { moment }),
    ...(view && { lens: view }),
    ...(setup.length > 0 && { setup }),
    steps: headings.map((at, index) =>
      readStep(tokens[at] as Located<Tokens.Heading>, tokens.slice(at + 1, headings[index + 1]), hosts),
    ),
  };
}

function startOf({ title, start, cluster, moment }: v.InferOutput<typeof frontMatterSchema>): Start {
  if ([start, cluster, moment].filter((given) => given !== undefined).length > 1)
    throw new LessonMistake(1, t`Give only one of “start”, “cluster” and “moment”.`);
  if (cluster) return lessonScenario(title, cluster);
  return start === undefined ? scenarios[0]! : scenarioNamed(start)!;
}

/** Reads what precedes the first step: the setup, and files for the home directories. */
function readPreparation(tokens: readonly Located[], hosts: Hosts): { setup: string[]; files: Record<string, string> } {
  const setup: string[] = [];
  const files: [string, string][] = [];
  for (const { token, line } of tokens) {
    const name =
      token.type === 'code' ? /\sfile=((?:\w[\w.-]*\/)*\w[\w.-]*)(?:\s|$)/.exec(token.lang ?? '')?.[1] : undefined;
    if (files.some(([other]) => other === name))
      throw new LessonMistake(line, t`There is already a file with this name.`);
    if (token.type === 'code' && fenceName(token) === 'setup') setup.push(...readMoves({ token, line }, hosts));
    else if (token.type === 'code' && name !== undefined) files.push([name, `${token.text}\n`]);
    else
      throw new LessonMistake(
        line,
        t`Only a “setup” block and blocks with “file=NAME” can come before the first step. Begin a step with “## Title”.`,
      );
  }
  return { setup, files: Object.fromEntries(files) };
}
