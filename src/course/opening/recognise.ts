/**
 * Detects the format of a file or text that a user has opened, dropped or pasted. A damaged file is still recognised,
 * so that its parser can report the mistake. The file name decides only if the content is ambiguous.
 */
import { parseJson } from '../../lib/parse-json.ts';
import { composeText } from '../../stacks/docker-output/compose-text.ts';
import { objectOfRow } from '../../stacks/docker-output/listings.ts';
import { cleanPastedText } from '../../stacks/docker-output/pasted-text.ts';
import { isDockerfile, isManifest } from '../../stacks/import/project-marks.ts';
import { isSheet, splitFrontMatter } from '../sheets/is-sheet.ts';
import { inReadingOrder, MAX_PAGES, readScenarioIndex } from '../sheets/tutorial-pages.ts';

export type ContentKind =
  | 'cluster'
  /** A link to a Swarmscope page, wherever that is hosted. */
  | 'link'
  /** The address of a file, or those of a stack file and its overrides. */
  | 'address'
  | 'cast'
  | 'stack'
  /** Docker's listings or inspect output from a real swarm. */
  | 'swarm'
  | 'sheet'
  /** A lesson, or a scene of a talk, which has the same format. */
  | 'lesson'
  | 'talk'
  | 'assignment'
  | 'results'
  | 'progress';

export interface Recognised {
  kind: ContentKind;
  /** Empty for pasted text, and for what several files make up. */
  path: string;
  text: string;
  /** The paths of a tutorial's further pages. */
  pages?: readonly string[];
}

/** The marker of each JSON format. Containers come first, because a result holds lessons and clusters. */
const JSON_MARKERS: readonly (readonly [ContentKind, RegExp])[] = [
  ['results', /"swarmscopeResult"\s*:/],
  ['progress', /"swarmscopeProgress"\s*:/],
  ['lesson', /"swarmscopeLesson"\s*:/],
  ['cluster', /^\{\s*"swarmscope"\s*:|"swarmscope"\s*:\s*\d/],
  ['cast', /^(?=.*"version"\s*:\s*\d)(?=.*"(width|term)"\s*:|.*\n\[\d)/],
];
/** Matches the address of a Swarmscope page by its query, such as `?lesson=drain`. */
const PAGE_QUERY =
  /^([^?]*(\/|\.html)|https?:\/\/[^/?]+)?\?(.*&)?(lesson|sheet|homework|talk|scene|compare|start|stack)=/;
/** Matches a URL, a path, or the name of a YAML, Markdown, text or JSON file. */
const ADDRESS = /^(\w+:\/\/|\.{0,2}\/|[\w-]+(\.[\w-]+)+(:\d+)?\/)|\.(ya?ml|md|markdown|txt|json)$/i;
/** Matches the output of `docker inspect`, `--format json` and `--pretty`. */
const INSPECT_OUTPUT = /["“](TaskTemplate|Availability|Replicas)["”]\s*:|^[ \t]*(Service Mode|Joined at):/m;
/** Matches a docker command that changes something, which suggests a tutorial and not a listing. */
const CHANGING_COMMAND = /\bdocker(-machine|-compose)? (?!(\w+ )?(ls|list|ps|inspect|info|version|services)\b)[a-z]/;
const UNCOMMENTED_COMMAND = /^(?!#|\/\/)(.*[\s`$])?docker[ -][a-z]/m;
const FENCE = /^ *(```|~~~)/m;

export const isMarkdownName = (name: string): boolean => /\.(md|mdx|markdown)$/i.test(name);
export const isYamlName = (name: string): boolean => /\.ya?ml$/i.test(name);

/** Returns the possible formats, the likeliest first. With several, the user chooses. Pasted text has no name. */
export function recognise(given: string, name = ''): ContentKind[] {
  const text = bareJson(cleanPastedText(given));
  const trimmed = text.trim();
  if (trimmed === '') return [];
  const isJson = /^(\{(?![%{:])|\[\s*[{"])/.test(trimmed);
  // The tests go from certain to vague: our own formats, links, Docker's data, and last a tutorial (`sheet`).
  const nativeFormat = isJson ? JSON_MARKERS.find(([, mark]) => mark.test(trimmed))?.[0] : markdownFormat(text);
  if (nativeFormat) return [nativeFormat];
  if (isJson && readScenarioIndex(text)) return ['sheet'];
  if (!isJson && linkIn(text)) return ['link'];
  if (!isJson && !name && trimmed.split(/\s+/).every((word) => ADDRESS.test(word))) return ['address'];
  const compose = composeText(text);
  if (compose || describesSwarm(text)) {
    const data = compose ? 'stack' : 'swarm';
    if (isJson) return isOtherJson(text) ? [] : [data];
    return dataOrSheet(data, text, compose?.rest ?? text, name);
  }
  if (isJson) return [];
  if (/\.(lesson|scene)\.md$/i.test(name) && trimmed.startsWith('---')) return ['lesson'];
  if (/^<(!doctype|html|\?xml|svg)/i.test(trimmed)) return [];
  if (FENCE.test(text) || UNCOMMENTED_COMMAND.test(text) || isMarkdownName(name)) return ['sheet'];
  if (isYamlName(name)) return ['stack'];
  return /^$|\.txt$/i.test(name) && /^#+ \S/m.test(text) ? ['sheet'] : [];
}

/** Removes a code fence around a JSON object, or a comment above it. Any other text stays as it is. */
export function bareJson(text: string): string {
  const inner = text
    .trim()
    .replace(/^(```\w*|\/\/.*)\r?\n/, '')
    .replace(/\n```$/, '');
  return inner.startsWith('{') && !FENCE.test(inner) ? inner : text;
}

/** Returns which of our own Markdown formats the text has, or undefined for any other text. */
function markdownFormat(text: string): ContentKind | undefined {
  if (isSheet(text)) return undefined;
  const { front } = splitFrontMatter(text);
  if (/^(assignment|lessons) *:/m.test(front) || /^swarmscopeAssignment *:/m.test(text)) return 'assignment';
  return /^(swarmscopeTalk *:|`{3,}(stop|scene) *$)/m.test(text) ? 'talk' : 'lesson';
}

/** Returns true for JSON without the top-level keys of a stack or a swarm. Any settings may have them further down. */
function isOtherJson(text: string): boolean {
  const value = parseJson(text);
  const keys = [value].flat().flatMap((one) => Object.keys(one ?? {}));
  return value !== undefined && !keys.some((key) => ['services', 'Spec', 'Availability', 'Replicas'].includes(key));
}

const describesSwarm = (text: string): boolean =>
  INSPECT_OUTPUT.test(text) || text.split('\n').some((line) => objectOfRow(line) !== null);

/** Decides between data and a tutorial that quotes such data. `around` is the text outside the stack file. */
function dataOrSheet(data: ContentKind, text: string, around: string, name: string): ContentKind[] {
  const count = (lines: readonly string[]): number => lines.filter((line) => CHANGING_COMMAND.test(line)).length;
  // Without fences, the prose after a stack file counts as part of it. Its own commands are indented or in comments.
  const instructions = Math.max(count(around.split('\n')), count(text.match(/^[^\s#].*/gm) ?? []));
  const hasHeading = /^#+ (?!docker )\S/m.test(around);
  const isMarkdownWithCode = isMarkdownName(name) && FENCE.test(around);
  if (instructions === 0 && !hasHeading && !isMarkdownWithCode) return [data];
  const maxInstructionsInData = hasHeading && FENCE.test(around) ? 0 : 4;
  if (isMarkdownName(name) || instructions > maxInstructionsInData) return ['sheet'];
  return isYamlName(name) && !FENCE.test(around) ? [data] : ['sheet', data];
}

/** Returns the Swarmscope link that is the whole text, even if wrapped, or stands in a short message, or else null. */
export function linkIn(text: string): string | null {
  const link = cleanPastedText(text)
    .trim()
    .replace(/^[<("']+|[>"']+$/g, '')
    .split('\n')
    .map((line) => line.trim())
    .join('');
  if (!/\s/.test(link)) return /^[^#]*#[sal]=/.test(link) || PAGE_QUERY.test(link) ? link : null;
  const isMessage = !text.trim().includes('\n');
  return (isMessage && link.split(/\s+/).find((word) => /^https?:[^#]*#[sal]=/.test(word))) || null;
}

/** Returns true if the text has a code fence outside a here-document or stack file, and so is no command or stack. */
export function isTutorial(text: string): boolean {
  const fence = text.search(FENCE);
  return fence > 0 && !/<<-? *['"]?\w|^services:/m.test(text.slice(0, fence));
}

const recogniseEach = (files: Readonly<Record<string, string>>): Recognised[] =>
  Object.entries(files).flatMap(([path, text]) =>
    recognise(text, path)
      .slice(0, 1)
      .map((kind) => ({ kind, path, text })),
  );

const PROGRAMS = ['app.js', 'server.js', 'index.js'];

const isScenarioIndex = ({ path }: Recognised): boolean => /(^|\/)index\.json$/.test(path);
const isProse = ({ path }: Recognised): boolean => isMarkdownName(path) || /\.txt$/i.test(path);

/** Returns all that can be opened among several files. Stack files count as one, and so do the parts of a swarm. */
export function recogniseFolder(files: Readonly<Record<string, string>>): Recognised[] {
  const all = recogniseEach(files);
  const ofKind = (...kinds: ContentKind[]): Recognised[] => all.filter(({ kind }) => kinds.includes(kind));
  // Source code and settings can look like any of these, so here the name counts too.
  const stacks = ofKind('stack').filter(
    ({ path, text }) => /\.(ya?ml|json)$/i.test(path) && (composeText(text) || /compose|stack/i.test(path)),
  );
  const swarm = ofKind('swarm')
    .filter(({ path }) => /\.(jsonl?|txt|log|out)$/i.test(path))
    .map(({ text }) => text)
    .join('\n');
  const scenarios = ofKind('sheet').filter(isScenarioIndex);
  // The other files of a Killercoda scenario are its steps and their assets.
  if (scenarios.length > 0) return scenarios;
  const texts = ofKind('sheet').filter(isProse);
  const sheets = texts.filter(
    ({ path, text }) =>
      (texts.length === 1 && isMarkdownName(path)) || /^readme\./i.test(path) || CHANGING_COMMAND.test(text),
  );
  const tutorial = wholeTutorial(texts, files);
  // Pages that each create a swarm may be separate labs.
  const offersPages =
    !tutorial || stacks.length > 0 || sheets.filter(({ text }) => /^[^`\n]*docker swarm init/m.test(text)).length > 1;
  // The import writes the stack file of an application that has none.
  const hasStack =
    stacks.length > 0 ||
    Object.entries(files).some(([path, text]) => isDockerfile(path, text) || isManifest(path)) ||
    (!tutorial && PROGRAMS.some((name) => Object.hasOwn(files, name)));
  return [
    ...(hasStack ? [{ kind: 'stack' as const, path: '', text: '' }] : []),
    ...(swarm ? [{ kind: 'swarm' as const, path: '', text: swarm }] : []),
    ...(tutorial ? [tutorial] : []),
    ...(offersPages ? sheets : []),
    ...all.filter(({ kind }) => !['stack', 'swarm', 'sheet'].includes(kind)),
  ];
}

const NOT_A_PAGE = /(^|\/)(\.|(licen[cs]e|changelog|contributing|code_of_conduct|security)\.\w+$)/i;

/** Returns the files that make up one tutorial, or none unless several have commands. */
function tutorialPages(texts: readonly Recognised[]): Recognised[] {
  const pages = texts.filter(
    ({ path, text }) => (isMarkdownName(path) || CHANGING_COMMAND.test(text)) && !NOT_A_PAGE.test(path),
  );
  return pages.filter(({ text }) => /\bdocker[ -][a-z]/.test(text)).length < 2 ? [] : pages;
}

/** Returns the number of pages if only that keeps the files from being one tutorial, and otherwise null. */
export function excessivePageCount(files: Readonly<Record<string, string>>): number | null {
  if (Object.keys(files).length <= MAX_PAGES) return null;
  const sheets = recogniseEach(files).filter(({ kind }) => kind === 'sheet');
  const { length } = sheets.some(isScenarioIndex) ? [] : tutorialPages(sheets.filter(isProse));
  return length > MAX_PAGES ? length : null;
}

/** Joins the pages of a folder into one tutorial, in reading order. Returns null if there are too few or too many. */
function wholeTutorial(texts: readonly Recognised[], files: Readonly<Record<string, string>>): Recognised | null {
  const pages = tutorialPages(texts);
  if (pages.length === 0 || pages.length > MAX_PAGES) return null;
  const [path = '', ...others] = inReadingOrder(
    files,
    pages.map((page) => page.path),
  );
  return { kind: 'sheet', path, text: files[path]!, pages: others };
}
