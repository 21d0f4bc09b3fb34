/** Writes a kept lecture in the Markdown format of lessons. */
import { t } from '@lingui/core/macro';
import type { LectureChapter, Opening, RecordedDecisions, ReplayedChapter } from '../../protocol/kept-lecture.ts';
import type { AskedNote, ShownNote } from '../../protocol/lecture-note.ts';
import { MANAGERS_TABLE } from '../../protocol/what-if.ts';
import { splitCode } from '../format/blocks.ts';
import { writeRecorded } from '../format/markdown/decisions.ts';
import { OUTPUT, RECAP_MARK } from '../format/markdown/derived-parts.ts';
import { actionLines, fenced, oneLine, paragraph, tabNameOf, yaml } from '../format/markdown/write-markdown.ts';
import { type Layer, type RequestedLayers, SWITCHED_LAYERS } from '../format/page-parts.ts';
import { wrongAnswersToChapter, wrongAnswersToQuestion } from './wrong-answers.ts';

/** A question's wrong answers are the teacher's, and its right one is what happened. */
export interface Prediction {
  question: string;
  /** Absent until the teacher has edited the proposed ones. */
  wrong?: readonly string[];
}

export interface KeptChapter extends LectureChapter {
  /** The teacher's own words. */
  words: string;
  form: 'plain' | 'prediction' | 'exercise';
  prediction: Prediction;
}

/** A chapter's result in the replay. `recap` is the caption's headline and its second line. */
export interface ChapterResult extends Pick<ReplayedChapter, 'lines' | 'commands' | 'tried' | 'recaps' | 'began'> {
  recap: readonly [lead: string, rest: string];
}

export interface KeptLesson {
  id: string;
  title: string;
  opening: Opening;
  recorded: RecordedDecisions;
  chapters: readonly (readonly [KeptChapter, ChapterResult])[];
}

const MAX_NAME = 200;
const MAX_PARAGRAPHS = 30;
const MAX_OUTPUT_LINES = 12;
const MAX_OUTPUT_WIDTH = 200;

const name = (text: string): string => oneLine(text).slice(0, MAX_NAME);
const document = (front: object, parts: readonly string[]): string =>
  `${[`---\n${yaml({ swarmscopeLesson: 2, ...front })}\n---`, ...parts].join('\n\n')}\n`;
const startOf = (opening: Opening, recorded: RecordedDecisions): object => ({
  lecture: true,
  ...('moment' in opening ? { moment: opening.moment } : { start: opening.start }),
  recording: writeRecorded(recorded),
});
const actions = (block: string, moves: readonly string[]): string[] =>
  moves.length > 0 ? [fenced(block, actionLines(moves))] : [];
const setupOf = ({ setup = [] }: Opening): string[] => actions('setup', setup);

/** Only the start, and the lines of each chapter. */
export function writeBareLesson(
  opening: Opening,
  recorded: RecordedDecisions,
  chapters: readonly (readonly string[])[],
): string {
  const steps = chapters.flatMap((lines) => ['## -', ...actions('do', lines)]);
  return document({ title: '-', ...startOf(opening, recorded) }, [...setupOf(opening), ...steps]);
}

export function writeKeptLesson({ id, title, opening, recorded, chapters }: KeptLesson): string {
  let view = 'cluster';
  const steps = chapters.flatMap(([chapter, result], index) => {
    const before = view;
    view = chapter.shown?.view ?? view;
    const settings = settingsOf(chapter, view === before ? undefined : view);
    const isRepeated = chapter.asked && chapter.form === 'prediction' && chapter.title === chapter.prediction.question;
    const heading = isRepeated ? t`What would have happened?` : name(chapter.title) || t`Step ${index + 1}`;
    return [`## ${heading}`, ...(settings ? [fenced('step', settings)] : []), ...bodyOf(chapter, result)];
  });
  return document({ id, title: name(title) || t`Untitled lesson`, ...startOf(opening, recorded) }, [
    ...setupOf(opening),
    ...steps,
  ]);
}

function settingsOf({ form, shown, follows, url, moves }: KeptChapter, view: string | undefined): string | null {
  const hasCommand = form === 'exercise' || moves.some((move) => /^[\w-]+: /.test(move));
  // Whoever solves an exercise must see all of the cluster.
  const layers = layersOf(shown && form === 'exercise' ? { ...shown, off: [] } : shown);
  const settings = {
    ...(form === 'exercise' && { kind: 'challenge' }),
    ...(tabNameOf(view) && { view: tabNameOf(view) }),
    // The student can type at any point.
    ...(!hasCommand && { panels: ['terminal'] }),
    ...(url && url.length <= MAX_NAME && { url }),
    ...(follows && form !== 'exercise' && { follow: true }),
    ...(Object.keys(layers).length > 0 && { layers }),
    show: ['caption'],
  };
  return yaml(settings);
}

/** The switches that the teacher had set. */
export function layersOf(shown: ShownNote | null): RequestedLayers {
  const modeOf = (layer: Layer) => (['on', 'off'] as const).find((mode) => shown?.[mode].includes(layer));
  return Object.fromEntries(SWITCHED_LAYERS.flatMap((layer) => (modeOf(layer) ? [[layer, modeOf(layer)]] : [])));
}

function bodyOf(chapter: KeptChapter, result: ChapterResult): string[] {
  const { form, asked } = chapter;
  const { lines, recap, commands, tried } = result;
  const prediction = { ...chapter.prediction, wrong: wrongAnswersOf(chapter, result) };
  const words = paragraphsOf(chapter.words).map(prose);
  const goals = tried && tried.fault === null ? [fenced('goals', yaml(tried.goals))] : [];
  if (asked)
    return [
      ...words,
      // The question only says "these commands".
      ...(asked.commands ? [fenced('text', withoutFences(asked.commands.trim().split('\n')))] : []),
      form === 'prediction'
        ? predict(
            prediction,
            [asked.answer[0] ?? '', [...asked.answer.slice(1), ...ofTheClass(asked)].join(' ')],
            asked,
          )
        : prose(asked.answer.join(' ')),
    ];
  if (form === 'prediction')
    return [...words, predict(prediction, answerOf(result)), ...actions('do', lines), ...goals];
  if (form === 'exercise')
    return [
      ...(words.length > 0 ? words : [t`Meet the goals with commands of your own.`]),
      ...actions('do', tried?.preparation ?? []),
      ...goals,
      ...(tried?.hints.length ? [fenced('hints', yaml(tried.hints))] : []),
      ...actions('solution', [...(tried?.preparation ?? []), ...lines]),
    ];
  const summary = recap.join(' ').trim();
  return [
    ...words,
    ...actions('do', lines),
    ...(summary ? [`${RECAP_MARK}\n${prose(summary)}`] : []),
    ...outputOf(commands),
  ];
}

/** A student's experiment repeats their own history, whose tasks and timers are not those of the class. */
const ofTheClass = ({ setting }: AskedNote): string[] =>
  setting === MANAGERS_TABLE ? [] : [t`This was the result in class. An experiment on your own cluster can differ.`];

/** The right answer to a chapter's prediction, and its explanation. Without a recap, it is the last line of output. */
export function answerOf({ recap, commands }: ChapterResult): ChapterResult['recap'] {
  if (recap[0] !== '') return recap;
  const line = commands.flatMap(({ output }) => output).findLast((one) => one.trim() !== '');
  const printed = oneLine(line ?? '')
    .replaceAll('`', "'")
    .slice(0, MAX_NAME / 2);
  return [printed ? t`It prints \`${printed}\`.` : t`It succeeds without any output.`, ''];
}

/** The teacher's wrong answers, or else the proposed ones. */
export function wrongAnswersOf({ prediction, asked, topic }: KeptChapter, result?: ChapterResult): readonly string[] {
  if (prediction.wrong) return prediction.wrong;
  if (asked) return wrongAnswersToQuestion(asked);
  return result ? wrongAnswersToChapter(answerOf(result)[0], topic, result) : [];
}

/** A line is a paragraph, as far as a step has room for them. */
function paragraphsOf(words: string): string[] {
  const lines = words.split('\n').filter((line) => line.trim() !== '');
  return lines.length > MAX_PARAGRAPHS
    ? [...lines.slice(0, MAX_PARAGRAPHS), lines.slice(MAX_PARAGRAPHS).join(' ')]
    : lines;
}

/** The text is literal, except for code in backquotes. */
const prose = (text: string): string => paragraph(splitCode(text));

function predict(
  { question, wrong }: Required<Prediction>,
  [lead, rest]: ChapterResult['recap'],
  asked?: AskedNote,
): string {
  const right = { say: name(lead), right: true, feedback: rest || lead };
  const answers = wrong
    .map(name)
    .filter((say) => say !== '' && say !== right.say)
    .map((say) => ({ say }));
  const { about, setting, value, commands } = asked ?? {};
  const experiment = asked && {
    ...(setting !== MANAGERS_TABLE && { action: 'latest' }),
    about,
    ...(commands ? { commands, ...(value && { value }) } : { setting, value }),
  };
  // Only tests and the course shuffle their answers.
  const place = lead.length % (answers.length + 1);
  return fenced('predict', yaml({ question, experiment, answers: answers.toSpliced(place, 0, right) }));
}

function outputOf(commands: ChapterResult['commands']): string[] {
  const lines = transcriptOf(commands.filter(({ output }) => output.some((line) => line.trim() !== '')));
  return lines.length > 0 ? [fenced(OUTPUT, withoutFences(lines))] : [];
}

/** A line must not close its block. */
const withoutFences = (lines: readonly string[]): string =>
  lines.map((line) => line.replace(/^(\s*)```/, "$1'''")).join('\n');

/** The commands as a terminal shows them, with long output shortened. */
export function transcriptOf(commands: ChapterResult['commands']): string[] {
  const shortened = (lines: readonly string[]): string[] =>
    (lines.length > MAX_OUTPUT_LINES ? [...lines.slice(0, MAX_OUTPUT_LINES - 1), '…'] : lines).map((line) =>
      line.length > MAX_OUTPUT_WIDTH ? `${line.slice(0, MAX_OUTPUT_WIDTH)}…` : line,
    );
  return commands.flatMap(({ host, command, output }) => [
    ...shortened(`${host} $ ${command}`.split('\n')),
    ...shortened(output),
  ]);
}
