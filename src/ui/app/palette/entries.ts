/** Builds the entries of the search palette: objects, actions, commands, events, breakpoints, views and scenarios. */

import { t } from '@lingui/core/macro';
import { i18n } from '#i18n';
import { scenarios } from '../../../content/scenarios/scenarios.ts';
import { FIRST_LESSON } from '../../../course/first-lesson.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { MachineView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { actionName } from '../../actions/action-name.ts';
import { actionsFor, opensForm, subjectOf } from '../../actions/actions.ts';
import { addMenuItems } from '../../actions/add-menu-items.ts';
import { addBookmark, bookmarksOf, goToBookmark, useBookmarks } from '../../actions/bookmarks.ts';
import { canTestFailures } from '../../actions/can-test.ts';
import { commandHost, runEffects } from '../../actions/effects.ts';
import { openFailureTest } from '../../actions/failure-test.ts';
import { chooseLanguage, languageName, otherLanguages } from '../../actions/language.ts';
import { linkEffects, partitionEffects, restoreEffects } from '../../actions/link-effects.ts';
import { performAction } from '../../actions/perform.ts';
import { seekTo, setBreakpoints, setSpeed, stepToNextEvent, togglePlaying } from '../../actions/time-control.ts';
import { canStartOver, startOver, undoOrRedo, undoTarget } from '../../actions/undo.ts';
import { comparisons } from '../../features/comparison/presets.ts';
import { suggestCommands } from '../../features/terminal/suggestions.ts';
import { importanceOf } from '../../narration/event-importance.ts';
import { nameLookupOf } from '../../narration/event-subjects.ts';
import { sentenceText } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { useActivity } from '../../state/activity/activity.ts';
import { leaveActivity, requestActivity } from '../../state/activity/switching.ts';
import { hasCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compare, compareBranch, useComparison } from '../../state/comparison.ts';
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

type Ref = `${string}:${string}`;

/** Returns the entries to search for a query. */
export function entriesOf(snapshot: Snapshot, events: readonly TraceEvent[]): (query: string) => Entry[] {
  const host = commandHost(snapshot, useDock.getState().terminalHost) ?? snapshot.machines[0]?.name ?? null;
  const first = [...defaultEntries(), ...pageEntries(), ...addEntries()];
  const aboutObjects = objectEntries(snapshot);
  const last = [
    ...linkEntries(snapshot),
    ...suggestCommands(snapshot, host, useCluster.getState().selection).map(runCommandEntry),
    ...breakpointEntries(snapshot),
    ...eventEntries(snapshot, events),
    ...comparisonEntries(),
    ...bookmarkEntries(),
    ...scenarios.map(
      (start): Entry => ({
        group: t`Scenario`,
        text: start.title,
        changesCluster: true,
        run: () => void loadScenario(start, { clients: clientsFromMenu(start) }),
      }),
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
    return [{ group: t`Time`, text: t`Go to ${time}`, run: () => void seekTo({ at }) }];
  }
  const stop = /^stop (?:at |when )?(.+)$/i.exec(text);
  return stop ? [breakpointEntry(stop[1]!)] : [];
}

/** Returns an entry that searches the events. It changes nothing, so it can lead the list for any query. */
export function eventSearch(query: string): Entry {
  return {
    group: t`Show`,
    text: t`Search the events for "${query}"`,
    run: () => showHistory(query),
  };
}

const showEntry = (text: string, run: () => void, keywords?: string): Entry => ({
  group: t`Show`,
  text,
  run,
  keywords,
});

/** Returns the short list that is offered before the user types. */
export function defaultEntries(): Entry[] {
  const simulated = [
    showEntry(t`Learn: all lessons`, () => openDialog('lessons'), KEYWORDS.learn),
    showEntry(t`Open a file, a link, pasted text or your saved work`, () => openDialog('open'), KEYWORDS.open),
    showEntry(t`Teach: present, assign, grade, make a lesson`, () => openDialog('teach')),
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
  return { group: t`Learn`, text, changesCluster: true, run };
}

function pageEntries(): Entry[] {
  const time = (text: string, run: () => void): Entry => ({ group: t`Time`, text, run });
  return [
    ...viewIds.map(
      (id): Entry => ({ group: t`View`, text: viewName(id), run: () => useCluster.getState().setView(id) }),
    ),
    ...(hasCapability('scenarios')
      ? [{ ...lessonEntry(FIRST_LESSON, t`Take the 10-minute intro`), keywords: KEYWORDS.intro }]
      : []),
    ...undoEntries(),
    time(t`Pause or play`, togglePlaying),
    time(t`Back to before the last command or fault`, () => void seekTo('command')),
    time(t`Back to before the last event`, () => void seekTo('back')),
    ...(hasCapability('virtualTime') ? [time(t`Step to the next event`, () => void stepToNextEvent())] : []),
    time(t`Back to now`, () => void seekTo('now')),
    ...[0.001, 0.1, 1, 10, 100, 1000].map((speed) => time(t`Speed ×${speed}`, () => setSpeed(speed))),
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
  const entry = (text: string, run: () => unknown): Entry => ({ group: t`Time`, text, changesCluster: true, run });
  const undoAndRedo = (['undo', 'redo'] as const).flatMap((direction) => {
    const action = undoTarget(direction);
    const name = action && actionName(action);
    return name ? entry(direction === 'undo' ? t`Undo: ${name}` : t`Redo: ${name}`, () => undoOrRedo(direction)) : [];
  });
  return [
    ...undoAndRedo,
    ...(canStartOver() ? [{ ...entry(t`Start over`, startOver), keywords: KEYWORDS.startOver }] : []),
  ];
}

async function present(): Promise<void> {
  const { startPresenting } = await import('../../features/presenting/presenter-state.ts');
  startPresenting();
}

function goToEntry(text: string, ref: Ref): Entry {
  return { group: t`Go to`, text, run: () => useCluster.getState().select(ref) };
}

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
  const refs: { ref: Ref; name: string }[] = [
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
  const tool = (text: string, run: () => void): Entry => ({ group: t`Tool`, text, run });
  const act = (text: string, run: () => void): Entry => ({ group: t`Action`, text, changesCluster: true, run });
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
    { ...tool(t`Partition the network`, () => toggleTool('scissors')), keywords: KEYWORDS.partition },
    tool(t`Select several objects`, () => toggleTool('lasso')),
    ...(links.length > 0
      ? [{ ...act(t`Restore all links`, () => runEffects(restoreEffects(snapshot))), keywords: KEYWORDS.restore }]
      : []),
    ...(picked.length > 1 ? [act(t`Isolate ${nodes}`, () => runEffects(partitionEffects(snapshot, picked)))] : []),
    ...pairs
      .slice(0, MAX_LINK_PAIRS)
      .flatMap(([from, to]) => [
        act(t`Cut the link between ${from} and ${to}`, () => runEffects(linkEffects(links, [from, to], true))),
        tool(t`Delay, jitter and loss of the link between ${from} and ${to}`, () => chooseLink({ from, to })),
      ]),
  ];
}

function onManager(act: (host: string, command: string) => void, command: string): void {
  const { snapshot } = useCluster.getState();
  const host = snapshot && (commandHost(snapshot, useDock.getState().terminalHost) ?? snapshot.machines[0]?.name);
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
  const entry = (text: string, run: () => void, changesCluster = false): Entry => ({
    group: t`Compare`,
    text,
    changesCluster,
    run,
  });
  if (useComparison.getState().active) return [entry(t`End the comparison`, () => void leaveActivity(), true)];
  return [
    ...comparisons.map((one) => entry(one.title, () => void compare(one), true)),
    ...branches
      .filter(({ id }) => id !== branch)
      .map(({ id }) => entry(t`Compare with branch ${id}`, () => void compareBranch(id))),
    entry(t`Compare side by side`, () => openDialog('compare')),
  ];
}

function bookmarkEntries(): Entry[] {
  const list = bookmarksOf(useBookmarks.getState(), useCluster.getState().sessionNumber);
  return [
    { group: t`Time`, text: t`Add a bookmark`, run: () => void addBookmark() },
    ...list.map((bookmark): Entry => {
      const [name, time] = [bookmark.name, timeText(bookmark.at, 1)];
      return { group: t`Time`, text: t`Bookmark: ${name} at ${time}`, run: () => void goToBookmark(bookmark) };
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
  return {
    group: t`Breakpoint`,
    text: t`Stop when ${condition}`,
    run: () => void setBreakpoints([...new Set([...useCluster.getState().stops, condition])]),
  };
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
