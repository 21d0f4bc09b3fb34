/** Converts a lab sheet to the draft of a lesson: a step for each heading, and a button for each command and file. */

import { t } from '@lingui/core/macro';
import { hostsNamed, scenarios } from '../../content/scenarios/scenarios.ts';
import { isLaptop } from '../../protocol/start.ts';
import { newFileId } from '../format/lesson-id.ts';
import { MAX_STEPS } from '../format/lesson-schema.ts';
import { DEEP_NESTING, MAX_LINE, MAX_PROSE } from '../format/markdown/check-support.ts';
import { lineCount } from '../format/markdown/read-blocks.ts';
import { MAX_BODY, MAX_LINES } from '../format/markdown/read-markdown.ts';
import { backquotesAround, paragraph } from '../format/markdown/write-markdown.ts';
import { isMove } from '../format/move.ts';
import { splitCommands } from './commands.ts';
import { shellQuote } from './container-shells.ts';
import { filledText, fillIn } from './fill-in.ts';
import type { Sheet, SheetBlock, SheetDocument, SheetPart, SheetText } from './sheet.ts';
import { scenarioOfSheet } from './sheet-scenario.ts';

/** Returns a part's host in the lesson, and a text with its values. The text is null if one is missing. */
type Adapt = (part: SheetPart, text: string) => { host: string; text: string | null };

export function lessonDraft(sheet: Sheet, document: SheetDocument): string {
  const { title, hosts, managers, workers, files = {} } = scenarioOfSheet(sheet, document);
  const isOnLaptop = sheet.setup.start === 'laptop';
  const clusterSetting = isOnLaptop
    ? `start: ${scenarios.find((scenario) => scenario.hosts.every(isLaptop))!.name}`
    : `cluster: { managers: ${managers}, workers: ${workers}, blank: ${hosts.length - managers - workers} }`;
  // A lesson cannot name its hosts.
  const nameOf = (host: string): string =>
    isOnLaptop ? host : `node${hosts.findIndex(({ name }) => name === host) + 1}`;
  const adapt = adapter(sheet, document, nameOf);

  const budget = new SizeBudget();
  const texts = stepsOf(sheet.blocks, title, adapt);
  const firstOmitted = texts.findIndex((text) => !budget.take(text));
  const supplied = Object.entries(files)
    .filter(([path, text]) => /^\w[\w.-]*(\/\w[\w.-]*)*$/.test(path) && text !== document.source && canShow(text))
    .map(([path, text]) => fenced(`text file=${path}`, text.replace(/\r?\n$/, '')))
    .filter((text) => budget.take(text));
  const lacksFiles = supplied.length < Object.values(files).filter((text) => text !== document.source).length;
  return `${[
    `---\nswarmscopeLesson: 2\nid: ${newFileId()}\ntitle: ${JSON.stringify(title.slice(0, 100))}\n${clusterSetting}\n---`,
    ...supplied,
    ...(firstOmitted < 0
      ? texts
      : [...texts.slice(0, firstOmitted), `> ${t`The rest of the sheet does not fit into one lesson.`}`]),
    ...(lacksFiles ? [`> ${t`Some of the folder's files do not fit into a lesson.`}`] : []),
  ].join('\n\n')}\n`;
}

/** The characters and lines that a lesson may still take, less a reserve for the front matter and the notes. */
class SizeBudget {
  #characters = MAX_BODY - 1000;
  #lines = MAX_LINES - 20;

  /** Deducts a text and the blank line after it. Returns false, and deducts nothing, if it does not fit. */
  take(text: string): boolean {
    const characters = this.#characters - text.length - 2;
    const lines = this.#lines - lineCount(text) - 2;
    if (characters < 0 || lines < 0) return false;
    this.#characters = characters;
    this.#lines = lines;
    return true;
  }
}

/** Fills in placeholders against a made-up snapshot of the lesson's hosts, whose tokens are a lesson's placeholders. */
function adapter(original: Sheet, { values }: SheetDocument, nameOf: (host: string) => string): Adapt {
  const names = original.setup.hosts.map(nameOf);
  const sheet = { ...original, setup: { ...original.setup, hosts: names } };
  const machines = hostsNamed(names.length).map(({ name, address }, index) => ({
    name: sheet.setup.start === 'laptop' ? names[index]! : name,
    address,
    power: true,
    role: index === 0 ? ('manager' as const) : ('worker' as const),
    containers: [],
  }));
  const joinTokens = { worker: '{{worker-token}}', manager: '{{manager-token}}' };
  const snapshot = { machines, nodes: [], services: [], tasks: [], cluster: { joinTokens } };
  return (part, text) => {
    const host = nameOf(part.host);
    return { host, text: filledText(fillIn(text, { sheet, host, snapshot, values })) };
  };
}

function stepsOf(blocks: readonly SheetBlock[], title: string, adapt: Adapt): string[] {
  const texts: string[][] = [];
  let heading: string | null = title;
  let steps = 0;
  for (const block of blocks) {
    if (block.kind === 'heading' && steps < MAX_STEPS) {
      heading = block.text;
      continue;
    }
    if (heading !== null) {
      texts.push([`## ${heading.slice(0, 100)}`]);
      steps++;
      heading = null;
    }
    texts.push(writeBlock(block, adapt));
  }
  return steps > 0 ? texts.flat() : [`## ${title}`];
}

/** A lesson's lists and quotes hold only text, so nested blocks follow one another. */
function writeBlock(block: SheetBlock, adapt: Adapt): string[] {
  switch (block.kind) {
    case 'heading':
      return writeText([{ kind: 'text', text: block.text }]);
    case 'paragraph':
      return writeText(block.text);
    case 'quote':
      return block.blocks.flatMap((inner) => writeBlock(inner, adapt));
    case 'list':
      return block.items.flat().flatMap((inner) => writeBlock(inner, adapt));
    case 'table':
      return asTextBlock(
        [block.head, ...block.rows]
          .map((row) => row.map((cell) => cell.map(({ text }) => text).join('')).join(' | '))
          .join('\n'),
      );
    case 'image':
      // The image becomes a link, because a lesson would load it without asking.
      return writeText([
        { kind: 'link', text: block.alt, url: block.address.startsWith('data:') ? '' : block.address },
      ]);
    case 'code':
      return block.parts.flatMap((part) => writePart(part, adapt));
  }
}

function writeText(text: SheetText): string[] {
  const written = paragraph(
    text.map((inline) => ({
      kind: ['code', 'command'].includes(inline.kind) && !inline.text.includes('`') ? 'code' : 'text',
      text:
        inline.kind === 'link' && inline.url && inline.url !== inline.text
          ? `${inline.text} (${inline.url})`
          : inline.text,
    })),
  );
  return written.length < MAX_PROSE - 2 ? [written] : asTextBlock(text.map((inline) => inline.text).join(''));
}

/** A command becomes a button, and a file its text plus a button that writes it. The rest is only shown. */
function writePart(part: SheetPart, adapt: Adapt): string[] {
  const button = (host: string, command: string | null): string[] | null => {
    const move = `${host}: ${command}`;
    return command !== null && isMove(move) && canShow(move) ? [fenced('do', move)] : null;
  };
  if (part.kind === 'command')
    return splitCommands(part.text).flatMap((command) => {
      const { host, text } = adapt(part, command);
      return button(host, text && onOneLine(text)) ?? asTextBlock(command);
    });
  if (part.kind === 'output' || !/^[\w~./-]+$/.test(part.path)) return asTextBlock(part.text);
  const { host, text } = adapt(part, part.text);
  const folder = part.path.slice(0, part.path.lastIndexOf('/') + 1);
  const save =
    text &&
    `${folder && `mkdir -p ${folder} && `}printf '%s\\n' ${text.split('\n').map(shellQuote).join(' ')} > ${part.path}`;
  return [...asTextBlock(part.text), ...(button(host, save) ?? [])];
}

/** Rewrites a command as one line, which is all that a lesson's button holds. */
function onOneLine(command: string): string {
  if (!/(?<!\\)\n/.test(command)) return command.replace(/ ?\\\n\s*/g, ' ');
  return `eval $'${command.replace(/[\\']/g, '\\$&').replaceAll('\n', '\\n')}'`;
}

const canShow = (text: string): boolean =>
  text.split('\n').every((line) => line.length < MAX_LINE - 10 && !DEEP_NESTING.test(line));

const asTextBlock = (text: string): string[] => [
  canShow(text) ? fenced('text', text) : `> ${t`A block of the sheet does not fit into a lesson.`}`,
];

function fenced(info: string, text: string): string {
  const fence = backquotesAround(text, 3);
  return `${fence}${info}\n${text}\n${fence}`;
}
