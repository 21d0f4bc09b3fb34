/** Builds the entries of the search palette: objects, actions, commands, events, breakpoints, views and scenarios. */

import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { readyQuestions } from '../../../content/scenarios/ready-questions.ts';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { actionName } from '../../actions/action-name.ts';
import { actionsFor, opensForm, subjectOf } from '../../actions/actions.ts';
import { addMenuItems } from '../../actions/add-menu-items.ts';
import { addBookmark, bookmarksOf, goToBookmark, useBookmarks } from '../../actions/bookmarks.ts';
import { canAskWhatIf } from '../../actions/can-ask-what-if.ts';
import { canTestFailures } from '../../actions/can-test.ts';
import { commandHost, type Effect, runEffects } from '../../actions/effects.ts';
import { openFailureTest } from '../../actions/failure-test.ts';
import { chooseLanguage, languageName, otherLanguages } from '../../actions/language.ts';
import { linkEffects, partitionEffects, restoreEffects } from '../../actions/link-effects.ts';
import { openMyApp } from '../../actions/my-app.ts';
import { performAction } from '../../actions/perform.ts';
import { seekTo, setBreakpoints, setSpeed, stepToNextEvent, togglePlaying } from '../../actions/time-control.ts';
import { canStartOver, startOver, undoOrRedo, undoTarget } from '../../actions/undo.ts';
import { suggestCommands } from '../../features/terminal/suggestions.ts';
import { importanceOf } from '../../narration/event-importance.ts';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { sentenceText } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { leaveActivity, requestActivity } from '../../state/activity/switching.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compareBranch, useComparison } from '../../state/comparison.ts';
import { openDialog } from '../../state/dialog.ts';
import { showTerminal, useDock } from '../../state/dock.ts';
import { clientsFromMenu } from '../../state/requested-scenario.ts';
import { splitRef, taskName } from '../../state/rows.ts';
import { changeSettings, useSettings } from '../../state/settings.ts';
import { showHistory } from '../../state/side-panel.ts';
import { requestTerminalFocus, sendInput, typeCommand } from '../../state/terminal-sessions.ts';
import { changeTerminalTextSize } from '../../state/terminal-text-size.ts';
import { chooseTheme } from '../../state/theme.ts';
import { chooseLink, toggleTool } from '../../state/tools.ts';
import { viewIds, viewName } from '../../state/views.ts';
import { openWhatIf } from '../../state/what-if.ts';
import { loadScenario } from '../../state/worker-client.ts';
import { ACTION_KEYWORDS, KEYWORDS } from './keywords.ts';
import { type Entry, isReadOnly } from './rank.ts';
import { createShortlist } from './shortlist.ts';

/** Breakpoint conditions that name no object. They are commands to the worker, and are not translated. */
const GENERAL_BREAKPOINTS = [
  'leader changes',
  'election starts',
  'request fails',
  'no backend',
  'container exits',
  'message lost',
];
const MAX_EVENT_ENTRIES = 60;
/** On a scale from 0 (routine) to 6. */
const MIN_EVENT_IMPORTANCE = 3;
/** Only links between managers are listed; the others are reached through a node's own entry. */
const MAX_LINK_PAIRS = 21;

const entry = (group: string, text: string, run: () => unknown, keywords?: string): Entry => ({
  group,
  text,
  run,
  keywords,
});
const showEntry = (text: string, run: () => unknown, keywords?: string): Entry => entry(t`Show`, text, run, keywords);
const timeEntry = (text: string, run: () => unknown, keywords?: string): Entry => entry(t`Time`, text, run, keywords);
/** Marks an entry that changes or replaces the cluster. */
const changing = (harmless: Entry): Entry => ({ ...harmless, changesCluster: true });

const managerHost = (snapshot: Snapshot): string | null =>
  commandHost(snapshot, useDock.getState().terminalHost) ?? snapshot.machines[0]?.name ?? null;

/** Returns a function that lists the candidates for a query. Only those about objects depend on the query. */
export function entriesOf(snapshot: Snapshot, events: readonly TraceEvent[]): (query: string) => Entry[] {
  const first = [...defaultEntries(), ...pageEntries(), ...addEntries()];
  const aboutObjects = objectEntries(snapshot);
  const last = [
    ...linkEntries(snapshot),
    ...suggestCommands(snapshot, managerHost(snapshot), useCluster.getState().selection).map(runCommandEntry),
    ...breakpointEntries(snapshot),
    ...eventEntries(snapshot, events),
    ...whatIfEntries(),
    ...comparisonEntries(),
    ...bookmarkEntries(),
    ...scenarios.map((start) =>
      changing(entry(t`Scenario`, start.title, () => loadScenario(start, { clients: clientsFromMenu(start) }))),
    ),
  ];
  return (query) => [...first, ...aboutObjects(query), ...last];
}

/** Returns the entry for a query that is itself a command, a time or a breakpoint. */
export function entriesOfQuery(query: string): Entry[] {
  const text = query.trim();
  if (/^docker\s+\S/.test(text)) return [runCommandEntry(text)];
  // `17`, `17.5 s`, `0:17` or `1:00:17`.
  const timeMatch = /^(?:(\d+):)?(?:(\d+):)?(\d+(?:\.\d+)?)\s*s?$/.exec(text);
  if (timeMatch) {
    const [, first, second, seconds] = timeMatch;
    const hours = second === undefined ? 0 : Number(first ?? 0);
    const minutes = Number(second ?? first ?? 0);
    const at = Math.round((hours * 3600 + minutes * 60 + Number(seconds)) * 1e6);
    const time = timeText(at, 1);
    return [timeEntry(t`Go to ${time}`, () => seekTo({ at }))];
  }
  const stop = /^stop (?:at |when )?(.+)$/i.exec(text);
  return stop ? [breakpointEntry(stop[1]!)] : [];
}

/** Returns an entry that searches the events. It changes nothing, so it can lead the list for any query. */
export const eventSearch = (query: string): Entry =>
  showEntry(t`Search the events for "${query}"`, () => showHistory(query));

/** Returns the short list that is offered before the user types. */
export function defaultEntries(): Entry[] {
  const simulated = [
    showEntry(t`Learn: all lessons`, () => openDialog('lessons'), KEYWORDS.learn),
    showEntry(t`Open a file, a link, pasted text or your saved work`, () => openDialog('open'), KEYWORDS.open),
    showEntry(t`Teach: present, keep as a lesson, assign, grade`, () => openDialog('teach')),
  ];
  return [
    showEntry(t`Glossary`, () => openDialog('glossary')),
    ...(hasCapability('scenarios') ? simulated : []),
    showEntry(t`History`, () => showHistory(), KEYWORDS.history),
    showEntry(t`Help and shortcuts`, () => openDialog('help')),
  ];
}

export function lessonEntry(lesson: string, text: string): Entry {
  const run = (): void => {
    const { activity } = useActivity.getState();
    if (activity.kind !== 'lesson' || activity.lesson !== lesson) void requestActivity({ kind: 'lesson', lesson });
  };
  return changing(entry(t`Learn`, text, run));
}

function pageEntries(): Entry[] {
  return [
    ...viewIds.map((id) => entry(t`View`, viewName(id), () => useCluster.getState().setView(id))),
    ...(hasCapability('scenarios')
      ? [
          { ...lessonEntry(FIRST_LESSON, t`Take the 10-minute intro`), keywords: KEYWORDS.intro },
          changing(entry(t`Learn`, t`Run my own app`, () => void openMyApp(), KEYWORDS.ownApp)),
        ]
      : []),
    ...undoEntries(),
    timeEntry(t`Pause or play`, togglePlaying),
    timeEntry(t`Back to before the last command or fault`, () => seekTo('command')),
    timeEntry(t`Back to before the last event`, () => seekTo('back')),
    ...(hasCapability('virtualTime') ? [timeEntry(t`Step to the next event`, () => void stepToNextEvent())] : []),
    timeEntry(t`Back to now`, () => seekTo('now')),
    ...[0.001, 0.1, 1, 10, 100, 1000].map((speed) => timeEntry(t`Speed ×${speed}`, () => setSpeed(speed))),
    ...(canTestFailures() ? [showEntry(t`Failure test`, openFailureTest)] : []),
    showEntry(t`Dark theme`, () => chooseTheme('dark'), KEYWORDS.darkTheme),
    showEntry(t`Light theme`, () => chooseTheme('light'), KEYWORDS.lightTheme),
    ...otherLanguages().map(languageEntry),
    showEntry(t`Larger terminal text`, () => changeTerminalTextSize(1), KEYWORDS.textSize),
    showEntry(t`Smaller terminal text`, () => changeTerminalTextSize(-1), KEYWORDS.textSize),
    showEntry(t`Presentation mode`, () =>
      changeSettings({ presentationMode: !useSettings.getState().presentationMode }),
    ),
    ...(hasCapability('scenarios')
      ? [showEntry(t`Assumptions and inferred calls`, () => openDialog('assumptions'))]
      : []),
    showEntry(t`Share`, () => openDialog('share')),
    showEntry(t`Present: speaker notes, clicker keys, prepared talks`, () => void present()),
  ];
}

/** The entry shows the language's own name, such as Deutsch. Its name in the page's language finds it too. */
function languageEntry(language: string): Entry {
  const translated = new Intl.DisplayNames(i18n.locale, { type: 'language' }).of(language);
  return showEntry(languageName(language), () => void chooseLanguage(language), `${translated} ${KEYWORDS.language}`);
}

function addEntries(): Entry[] {
  return addMenuItems().map(({ label, description, effect }) => ({
    group: t`Action`,
    text: t`Add: ${label}`,
    keywords: `${KEYWORDS.add} ${description}`,
    changesCluster: effect.type !== 'form',
    run: () => runEffects([effect]),
  }));
}

function undoEntries(): Entry[] {
  const undoAndRedo = (['undo', 'redo'] as const).flatMap((direction) => {
    const action = undoTarget(direction);
    const name = action && actionName(action);
    if (!name) return [];
    return timeEntry(direction === 'undo' ? t`Undo: ${name}` : t`Redo: ${name}`, () => undoOrRedo(direction));
  });
  const restart = canStartOver() ? [timeEntry(t`Start over`, startOver, KEYWORDS.startOver)] : [];
  return [...undoAndRedo, ...restart].map(changing);
}

async function present(): Promise<void> {
  const { startPresenting } = await import('../../features/presenting/presenter-state.ts');
  startPresenting();
}

const goToEntry = (text: string, ref: ObjectRef): Entry =>
  entry(t`Go to`, text, () => useCluster.getState().select(ref));

type Shortlist = { machines: readonly MachineView[]; tasks: readonly TaskView[] };

function objectEntries(snapshot: Snapshot): (query: string) => Entry[] {
  const machinesFor = createShortlist(snapshot.machines, ({ name, role }) => `${name} ${role ?? ''}`);
  const tasksFor = createShortlist(snapshot.tasks, (task) => `${taskName(task)} ${task.state}`);
  return (query) => {
    const shortlist = { machines: machinesFor(query), tasks: tasksFor(query) };
    return [...goToEntries(snapshot, shortlist), ...actionEntries(snapshot, shortlist)];
  };
}

function goToEntries({ machines: hosts, services }: Snapshot, { machines, tasks }: Shortlist): Entry[] {
  return [
    ...machines.map(({ name, role }) =>
      goToEntry(
        role === 'manager' ? t`${name}, manager` : role === 'worker' ? t`${name}, worker` : name,
        `machine:${name}`,
      ),
    ),
    ...services.map(({ id, name }) => goToEntry(t`${name}, service`, `service:${id}`)),
    ...tasks.map((task) => {
      const [name, state] = [taskName(task), task.state];
      return goToEntry(t`${name}, task (${state})`, `task:${task.id}`);
    }),
    ...hosts.flatMap(({ name: node, containers }) =>
      containers
        .filter(({ taskId }) => taskId === null)
        .map(({ id, name }) => goToEntry(t`${name}, container on ${node}`, `container:${id}`)),
    ),
  ];
}

/** Returns the enabled actions of nodes, services and running tasks. */
function actionEntries(snapshot: Snapshot, { machines, tasks }: Shortlist): Entry[] {
  const refs: { ref: ObjectRef; name: string }[] = [
    ...machines.map(({ name }) => ({ ref: `machine:${name}` as const, name })),
    ...snapshot.services.map(({ id, name }) => ({ ref: `service:${id}` as const, name })),
    ...tasks
      .filter(({ state }) => state === 'running')
      .map((task) => ({ ref: `task:${task.id}` as const, name: taskName(task) })),
  ];
  return refs.flatMap(({ ref, name }) => {
    const subject = subjectOf(snapshot, ref);
    if (!subject) return [];
    const harmlessAlternative = goToEntry(name, ref);
    return actionsFor(subject)
      .filter((action) => action.disabledReason(subject) === null)
      .map(
        (action): Entry => ({
          group: t`Action`,
          text: `${action.label(subject).replace(/ ?…$/, '')}: ${name}`,
          keywords: ACTION_KEYWORDS[action.id],
          changesCluster: !opensForm(action, subject),
          harmlessAlternative,
          run: () => performAction(action, ref),
        }),
      );
  });
}

/** Returns entries that cut and restore links, as the keyboard's alternative to the mouse gestures. */
function linkEntries(snapshot: Snapshot): Entry[] {
  const act = (text: string, effects: () => Effect[], keywords?: string): Entry =>
    changing(entry(t`Action`, text, () => runEffects(effects()), keywords));
  const picked = useCluster
    .getState()
    .picked.map(splitRef)
    .filter(({ kind }) => kind === 'machine')
    .map(({ id }) => id);
  const nodes = picked.join(', ');
  const managers = snapshot.machines.filter(({ role }) => role === 'manager').map(({ name }) => name);
  const pairs = managers.flatMap((a, index) => managers.slice(index + 1).map((b) => [a, b] as const));
  const links = snapshot.links ?? [];
  return [
    entry(t`Tool`, t`Partition the network`, () => toggleTool('scissors'), KEYWORDS.partition),
    entry(t`Tool`, t`Select several objects`, () => toggleTool('lasso')),
    ...(links.length > 0 ? [act(t`Restore all links`, () => restoreEffects(snapshot), KEYWORDS.restore)] : []),
    ...(picked.length > 1 ? [act(t`Isolate ${nodes}`, () => partitionEffects(snapshot, picked))] : []),
    ...pairs
      .slice(0, MAX_LINK_PAIRS)
      .flatMap(([from, to]) => [
        act(t`Cut the link between ${from} and ${to}`, () => linkEffects(links, [from, to], true)),
        entry(t`Tool`, t`Delay, jitter and loss of the link between ${from} and ${to}`, () => chooseLink({ from, to })),
      ]),
  ];
}

function onManager(act: (host: string, command: string) => void, command: string): void {
  const { snapshot } = useCluster.getState();
  const host = snapshot && managerHost(snapshot);
  if (!host) return;
  showTerminal(host);
  act(host, command);
  // The palette holds the focus until it has closed.
  setTimeout(requestTerminalFocus);
}

/** Ctrl+E and Ctrl+U clear the prompt. Ctrl+Y brings its text back. */
const CUT_LINE = '\x05\x15';

/** Returns an entry that types a command at a manager's prompt, without running it. */
export function typeCommandEntry(command: string): Entry {
  return { group: t`Type`, text: command, isCommand: true, run: () => onManager(sendInput, CUT_LINE + command) };
}

function runCommandEntry(command: string): Entry {
  const harmlessAlternative = typeCommandEntry(command);
  return {
    ...harmlessAlternative,
    group: t`Run`,
    changesCluster: !isReadOnly(command),
    harmlessAlternative,
    run: () => onManager(typeCommand, command),
  };
}

function comparisonEntries(): Entry[] {
  const { branches, branch } = useCluster.getState();
  const group = t`Compare`;
  if (useComparison.getState().active) return [changing(entry(group, t`End the comparison`, () => leaveActivity()))];
  const others = branches.filter(({ id }) => id !== branch);
  return others.map(({ id }) => entry(group, t`Compare with branch ${id}`, () => compareBranch(id)));
}

function whatIfEntries(): Entry[] {
  const group = t`What if…`;
  const ready = readyQuestions.map(({ id, title }) =>
    entry(group, title, () => openWhatIf({ subject: { is: 'ready', id } })),
  );
  return canAskWhatIf() ? [entry(group, group, () => openWhatIf()), ...ready] : [];
}

function bookmarkEntries(): Entry[] {
  const list = bookmarksOf(useBookmarks.getState(), useCluster.getState().sessionNumber);
  return [
    timeEntry(t`Add a bookmark`, addBookmark),
    ...list.map((bookmark): Entry => {
      const [name, time] = [bookmark.name, timeText(bookmark.at, 1)];
      return timeEntry(t`Bookmark: ${name} at ${time}`, () => goToBookmark(bookmark));
    }),
  ];
}

function breakpointEntries({ machines, services }: Snapshot): Entry[] {
  return [
    ...GENERAL_BREAKPOINTS,
    ...services.flatMap(({ name }) => [`task ${name}.* failed`, `task ${name}.* running`, `update ${name} completed`]),
    ...machines.map(({ name }) => `node ${name} down`),
  ].map(breakpointEntry);
}

function breakpointEntry(condition: string): Entry {
  const add = (): Promise<void> => setBreakpoints([...new Set([...useCluster.getState().stops, condition])]);
  return entry(t`Breakpoint`, t`Stop when ${condition}`, add);
}

function eventEntries(snapshot: Snapshot, events: readonly TraceEvent[]): Entry[] {
  const names = nameLookupOf(snapshot, events);
  return events
    .filter((event) => importanceOf(event) >= MIN_EVENT_IMPORTANCE)
    .slice(-MAX_EVENT_ENTRIES)
    .reverse()
    .map((event) => ({
      group: t`Time`,
      text: `${timeText(event.at, 1)} ${sentenceText(event, names)}`,
      run: () => {
        void seekTo({ event: event.id });
        useCluster.getState().select(`event:${event.id}`);
      },
    }));
}
