/**
 * Reads a talk from Markdown (`docs/presenting.md`). A talk is a list of stops, like slides. A scene is a stop with a
 * live cluster, and is written like a lesson.
 */
import { t } from '@lingui/core/macro';
import type { Tokens } from 'marked';
import * as v from 'valibot';
import { formatVersion, MAX_LESSON, MAX_STEPS, name, text } from '../format/lesson-schema.ts';
import { BadLesson, LessonMistake } from '../format/markdown/mistake.ts';
import { fenceName, type Located, lineCount, locateTokens } from '../format/markdown/read-blocks.ts';
import { FRONT_MATTER, readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { readStep } from '../format/markdown/read-step.ts';
import { readYaml } from '../format/markdown/read-yaml.ts';
import { incidentWithId } from '../incidents/incident.ts';
import { MERGED_LESSONS, outline } from '../outline.ts';
import { demoOf } from './demo.ts';
import { SCENE_IDS, type Scene } from './scene.ts';
import { type Stop, type Talk, talkOfScene } from './talk.ts';

/** Finds a scene that comes with Swarmscope. */
export type SceneLookup = (id: string) => Scene | undefined;

const MAX_LINES = 10_000;
/** The longest address whose QR code can be scanned across a classroom. */
const MAX_ADDRESS = 300;

const isWebAddress = (address: string): boolean =>
  /^https?:\/\//.test(address) && v.is(v.pipe(v.string(), v.url()), address);
const isLesson = (id: string): boolean =>
  outline.some(({ lessons }) => lessons.includes(id)) || MERGED_LESSONS.has(id) || incidentWithId(id) !== undefined;

const frontMatterSchema = v.strictObject({
  swarmscopeTalk: formatVersion([1], () => t`This talk was made with a different version of Swarmscope.`),
  title: name,
  about: v.optional(name, ''),
  address: v.optional(
    v.pipe(
      text(MAX_ADDRESS),
      v.check(isWebAddress, () => t`“address” must begin with https:// or http://.`),
    ),
  ),
});

const minutes = v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(600)));

const stopSchema = v.strictObject({
  scene: v.optional(name),
  lesson: v.optional(
    v.pipe(
      text(MAX_ADDRESS),
      v.check(
        (lesson) => isLesson(lesson) || isWebAddress(lesson),
        ({ input: lesson }) => t`“${lesson}” is neither a lesson, nor an exercise, nor the address of a lesson file.`,
      ),
    ),
  ),
  break: minutes,
  minutes,
});

/** The blocks of a lesson that need a cluster. */
const SCENE_BLOCKS = ['step', 'setup', 'do', 'run', 'goals', 'hints', 'solution', 'alternative', 'wrong'];

/** A file with neither `swarmscopeTalk` nor a `stop` or `scene` block is one scene. Throws `BadLesson`. */
export function readTalk(file: string, id: string, sceneWithId: SceneLookup): Talk {
  const source = file.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  if (!/^(swarmscopeTalk *:|`{3,}(stop|scene) *$)/m.test(source)) return talkOfScene(readScene(source, id));
  if (source.length > MAX_LESSON || lineCount(source) > MAX_LINES) throw new BadLesson(t`This file is too large.`);
  const [head, opening = '', yaml = ''] = FRONT_MATTER.exec(source) ?? [];
  if (head === undefined) throw new LessonMistake(1, t`A talk begins with its title between two lines of “---”.`);
  const { title, about, address } = readYaml(frontMatterSchema, yaml, lineCount(opening) + 1);
  const firstLine = lineCount(head) + 1;
  const tokens = locateTokens(source.slice(head.length), firstLine);
  const headings = tokens.flatMap(({ token }, index) => (token.type === 'heading' && token.depth === 2 ? [index] : []));
  if (headings[0] !== 0)
    throw new LessonMistake(tokens[0]?.line ?? firstLine, t`Begin each stop of a talk with “## Title”.`);
  if (headings.length > MAX_STEPS)
    throw new LessonMistake(tokens[headings[MAX_STEPS]!]!.line, t`A talk can have at most ${MAX_STEPS} stops.`);
  const stops = headings.map((at, index) =>
    readStop(tokens[at] as Located<Tokens.Heading>, tokens.slice(at + 1, headings[index + 1]), sceneWithId),
  );
  return { id, title, about, ...(address && { address }), stops };
}

/** A kept lecture is played from its recording. */
function readScene(source: string, id: string): Scene {
  const lesson = readMarkdownLesson(source, id);
  return lesson.isLecture ? demoOf(lesson) : lesson;
}

function readStop(heading: Located<Tokens.Heading>, tokens: readonly Located[], sceneWithId: SceneLookup): Stop {
  const misplaced = tokens.find(({ token }) => SCENE_BLOCKS.includes(fenceName(token)));
  if (misplaced)
    throw new LessonMistake(
      misplaced.line,
      t`This block needs a cluster. Put it into a “scene” block of four backquotes.`,
    );
  const settings = onlyBlock(tokens, 'stop');
  const inline = onlyBlock(tokens, 'scene');
  const fields = readYaml(stopSchema, settings?.token.text ?? '', (settings ?? heading).line + 1);
  const rest = tokens.filter((located) => located !== settings && located !== inline);
  const { title, predict, blocks = [] } = readStep(heading, rest, null);
  if ([fields.scene, inline, fields.lesson, fields.break, predict].filter((one) => one !== undefined).length > 1)
    throw new LessonMistake(
      heading.line,
      t`A stop can be only one of these: a scene, a lesson, a question or a break.`,
    );
  const length = fields.break ?? fields.minutes;
  const stop = {
    title,
    ...(length !== undefined && { minutes: length }),
    blocks: blocks.filter(({ kind }) => kind !== 'note' && kind !== 'question'),
    notes: blocks.filter(({ kind }) => kind === 'note'),
  };
  if (fields.lesson !== undefined) return { ...stop, kind: 'lesson', lesson: fields.lesson };
  if (predict) return { ...stop, kind: 'question', predict };
  if (!inline && fields.scene === undefined) return { ...stop, kind: fields.break ? 'break' : 'statement' };
  const scene = inline ? readInlineScene(inline) : sceneWithId(fields.scene!);
  const ids = SCENE_IDS.join(', ');
  if (!scene) throw new LessonMistake(settings!.line + 1, t`There is no such scene. The scenes are: ${ids}.`);
  return { ...stop, kind: 'scene', scene, blocks: [], notes: blocks };
}

function onlyBlock(tokens: readonly Located[], name: string): Located<Tokens.Code> | undefined {
  const [first, second] = tokens.filter(({ token }) => fenceName(token) === name);
  if (second) throw new LessonMistake(second.line, t`A stop can have only one “${name}” block.`);
  return first as Located<Tokens.Code> | undefined;
}

/** Reads a scene within a talk. The blank lines in front make a mistake name its line in the whole talk. */
function readInlineScene({ token, line }: Located<Tokens.Code>): Scene {
  if (!FRONT_MATTER.test(token.text))
    throw new LessonMistake(line + 1, t`A scene begins with its title and settings between two lines of “---”.`);
  return readScene(`${'\n'.repeat(line)}${token.text}\n`, `line-${line}`);
}
