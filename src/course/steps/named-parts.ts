/**
 * Finds the parts of the page (controls and layers) that a step's text names, in English or German, so that
 * `step-parts.ts` does not hide them. For example, “click **Kill**” names `faults`. A false match only shows more.
 */
import { plainText, textsOf } from '../format/blocks.ts';
import { blocksOf, buttonsOf, type Lesson, type Step } from '../format/lesson.ts';
import { PAGE_PARTS, type PagePart } from '../format/page-parts.ts';
import { CONTROL_LABELS, FORMER_LABELS } from './control-labels.ts';

/** The words for each part, and the labels that released lessons rely on. Labels match only with their capital. */
const NAMES: Readonly<Record<PagePart, readonly RegExp[]>> = {
  tasks: [/task|container|service|repli[ck]|stack|dienst/i],
  managers: [/manager|worker|leader|follower|raft|quorum|crown|krone|\belect|\bwahl/i],
  network: [/network|netz|ingress|overlay|\bports?\b|request|anfrage|client|\bmesh|packet|paket/i, /visitor|besuch/i],
  faults: [
    /(power|kill|start)\W+button|(power|ein|aus)\W*(schalt)?(knopf|taste|schalter)/i,
    /\*\*(Kill|Start|Abschalten|Starten)\b/,
  ],
  // `start` needs no patterns, because naming Start matches `faults`, which implies it.
  start: [],
  moves: [
    /\*\*(Time ?out|Write an entry|Hold messages|Deliver|Drop|Eintrag schreiben|Nachrichten anhalten|Zustellen|Verwerfen|Alle (zustellen|verwerfen))/,
  ],
  // A lone + or −, as in "click +", or the button's name in bold.
  scale: [/(^|[\s*`])[+−]([\s*`.,]|$)/, /\*\*(Scale (up|down)|\w+skalieren)/],
  add: [/Add (service|node)|(Service|Knoten) hinzufügen/],
  filter: [/\bFilter\b/],
  clients: [/req\/s|requests per second|Anfragen pro Sekunde/i],
  story: [/Replay|Step by step|Caption options|Wiederholen|Schrittweise/],
  history: [/Timeline|\bEvents\b|Zeitleiste|Ereignisse/],
  suggestions: [/suggest|vorschl[aä]g|vorgeschlagen/i],
  views: [
    /\b(views?|tabs)\b|ansicht/i,
    /Overview|Übersicht|\*\*(Application|Anwendung|Raft|Net(work|zwerk)|Scheduler)\*\*/,
  ],
  tools: [/\bTools\b|Werkzeuge|Invariant/],
  scenario: [/s[cz]enario/i],
  share: [/\*\*(Share|Teilen)\*\*/],
  caption: [/caption|narrator|bildunterschrift/i],
  problems: [/problem (list|count)|problemliste/i, /\*\*(Why|Warum)\?/],
  'kill-leader': [/\*\*(Kill the leader|Leader aus)\b/],
  send: [
    /\*\*(Examples|Follow|Beispiele|Abstimmen|Cast a vote)|Send a request|Other requests|Anfrage (senden|verfolgen)|Andere Anfragen/,
    /(click|klicke)[^.]*\bport/i,
    /load generator|lastgenerator|start load|last starten/i,
  ],
  cluster: [],
};

/** The stems of the verbs that operate a control. */
export const CLICK_VERBS: string = '[Cc]lick|[Pp]ress|[Tt]ap|[Hh]it|[Kk]lick|[Dd]rück|[Tt]ippe';
const USE_VERBS = `${CLICK_VERBS}|[Cc]hoose|[Ss]elect|[Oo]pen|[Uu]s(e|ing)|[Uu]n[dt]er|[Ww]ähle|[Öö]ffne|([Bb]en|[Nn])utze|Menü`;

/** A class of all letters would take longer to compile than a lesson takes to open. */
const LETTER = '[A-Za-zÀ-ÖØ-öø-ÿ]';

/** Returns patterns for a part's labels used as controls. Many are also everyday words, as in "Add a label". */
function mentionsOf(part: PagePart): RegExp[] {
  const labels = Object.entries({ ...CONTROL_LABELS[part], ...FORMER_LABELS[part] }).flat();
  if (labels.length === 0) return [];
  // Any label as a whole word, up to its first `?`, `…` or `:`.
  const label = `(?<!${LETTER})(${labels.map((one) => one.replace(/[?…:].*/, '')).join('|')})(?!${LETTER})`;
  return [
    // In bold or quotes: **Share**, "Share".
    new RegExp(`(\\*\\*|["'“„‘»])(\\+ )?${label}`),
    // Soon after a verb in the same sentence: open the menu and then Share.
    new RegExp(`(?<!${LETTER})(${USE_VERBS})(e|en|ing)?[ :][^.!?\\n]{0,60}${label}`),
    // Also in lower case, if it is clearly a control: click on share, the share button, share > link.
    new RegExp(`(${CLICK_VERBS})e? (on |auf )?${label}|${label}[ -](button|menu|menü|knopf|schaltfläche|[>→›])`, 'i'),
  ];
}

const PATTERNS = PAGE_PARTS.map((part) => ({ part, patterns: [...NAMES[part], ...mentionsOf(part)] }));

/** Matches an order to cause a fault ("Now turn node2 off"), which needs a control unless the step has a button. */
const FAULT_VERBS = /(^|[.,:] |\b(then|now|and) )(kill|(turn|switch|power)\b[^.]*\b(on|off))\b|\b(schalte|beende)\b/im;

/** Returns false if the lesson seems to be in another language, in which no name would be found. */
export function hasKnownLanguage({ steps }: Lesson): boolean {
  return steps.some((step) => /\b(the|und|ist)\b/i.test(textOf(step)));
}

/** Returns the parts that a step names. A bold name counts as a task unless it is a host or one of `networks`. */
export function namedParts(step: Step, networks: readonly string[]): PagePart[] {
  const text = textOf(step);
  // `text` has no marks around code and emphasis. In quotes, those spans match as labels too.
  const quotedSpans = blocksOf(step)
    .flatMap(textsOf)
    .flat()
    .flatMap((one) => (one.kind === 'code' || one.kind === 'emphasis' ? `"${one.text}"` : []))
    .join('\n');
  const named = PATTERNS.flatMap(({ part, patterns }) =>
    patterns.some((words) => words.test(text) || words.test(quotedSpans)) ? part : [],
  );
  const hasFaultButton = buttonsOf(step).some(({ kind }) => kind === 'fault');
  if (!hasFaultButton && step.kind !== 'recap' && FAULT_VERBS.test(text)) named.push('faults');
  const bold = [...text.matchAll(/\*\*([^*]+)\*\*/g)].map(([, name]) => name!);
  for (const name of [...bold, ...(step.spotlight ?? [])]) {
    if (networks.includes(name)) named.push('network');
    else if (!/^(node\d+|\{\{\w+\}\})$/.test(name)) named.push('tasks');
  }
  return named;
}

/** Returns all that a learner can read in the step, with bold text in asterisks. */
function textOf(step: Step): string {
  const { title, goals = [], hints = [], clues = [], predict } = step;
  const prose = blocksOf(step)
    .flatMap(textsOf)
    .map((text) => plainText(text.map((one) => (one.kind === 'strong' ? { ...one, text: `**${one.text}**` } : one))));
  const question = predict ? [predict.question, ...predict.answers, predict.because, ...(predict.feedback ?? [])] : [];
  return [title, ...prose, ...question, ...[...goals, ...hints].map(({ say }) => say), ...clues].join('\n');
}
