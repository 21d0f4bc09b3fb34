/** What the palette offers: things to go to, what can be done to them, commands, moments, conditions to stop at, lenses, worlds. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { starts } from '../../../scenarios/starts.ts';
import { actionsFor, commandHost, subjectOf } from '../../actions/actions.ts';
import { addBookmark, bookmarksOf, goToBookmark, useBookmarks } from '../../actions/bookmarks.ts';
import { linkActs, mendActs, partitionActs } from '../../actions/link-acts.ts';
import { carryOut, performAction } from '../../actions/perform.ts';
import { suggestions } from '../../actions/suggestions.ts';
import { lookAt, lookNow, setSpeed, stopAt, togglePlaying } from '../../actions/time-control.ts';
import { comparisons } from '../../features/comparison/ready-made.ts';
import { namesOf } from '../../narration/facts.ts';
import { weightOf } from '../../narration/headline.ts';
import { sentenceText } from '../../narration/sentences.ts';
import { timeText } from '../../narration/time-text.ts';
import { compare, compareBranch, endComparison, useComparison } from '../../state/comparison.ts';
import { usePanels } from '../../state/panels.ts';
import { splitRef, taskName } from '../../state/rows.ts';
import { typeCommand } from '../../state/terminal-sessions.ts';
import { chooseTheme } from '../../state/theme.ts';
import { toggleTool, useTools } from '../../state/tools.ts';
import { beginTour } from '../../state/tour-state.ts';
import { loadStart } from '../../state/worker-client.ts';
import { type Lens, useWorld } from '../../state/world.ts';

export interface Entry {
  group: string;
  text: string;
  run(): void;
}

/** Conditions that need no name. */
const plainStops = [
  'leader changes',
  'election starts',
  'request fails',
  'no backend',
  'container exits',
  'message lost',
];
/** Of events that weigh something, so many of the last. */
const MOMENTS = 60;
/** Links of managers; others are reached over a machine's own entry. */
const MOST_PAIRS = 21;

/** All that can be offered now. */
export function entriesOf(snapshot: Snapshot, events: readonly TraceEvent[]): Entry[] {
  return [
    ...showing(),
    ...things(snapshot),
    ...doing(snapshot),
    ...cutting(snapshot),
    ...suggestions(snapshot, useWorld.getState().selection).map((command) => typing(command)),
    ...stops(snapshot),
    ...moments(snapshot, events),
    ...comparing(),
    ...bookmarks(),
    ...starts.map(
      (start): Entry => ({ group: t`Begin`, text: t`World: ${start.title}`, run: () => void loadStart(start) }),
    ),
  ];
}

/** What was typed may itself be a command, a moment or a condition. */
export function entriesOfQuery(query: string): Entry[] {
  const text = query.trim();
  if (/^docker\s+\S/.test(text)) return [typing(text)];
  const moment = /^(?:(\d+):)?(?:(\d+):)?(\d+(?:\.\d+)?)\s*s?$/.exec(text);
  if (moment) {
    const [, first, second, seconds] = moment;
    const hours = second === undefined ? 0 : Number(first ?? 0);
    const minutes = Number(second ?? first ?? 0);
    const at = Math.round((hours * 3600 + minutes * 60 + Number(seconds)) * 1e6);
    return [{ group: t`Moment`, text: t`Go to ${timeText(at, 1)}`, run: () => void lookAt({ at }) }];
  }
  const stop = /^stop (?:at |when )?(.+)$/i.exec(text);
  return stop ? [stopping(stop[1]!)] : [];
}

function showing(): Entry[] {
  const lens = (id: Lens, name: string): Entry => ({
    group: t`Show`,
    text: t`Lens: ${name}`,
    run: () => useWorld.getState().setLens(id),
  });
  const time = (text: string, run: () => void): Entry => ({ group: t`Show`, text, run });
  return [
    lens('cluster', t`Cluster`),
    lens('raft', t`Raft`),
    lens('network', t`Network`),
    lens('orchestration', t`Orchestration`),
    time(t`Pause or play`, togglePlaying),
    time(t`Back to before the last command or fault`, () => void lookAt('command')),
    time(t`Back to before the last event`, () => void lookAt('back')),
    time(t`To the newest moment`, () => void lookNow()),
    ...[0.001, 0.1, 1, 10, 100, 1000].map((speed) => time(t`Speed ×${speed}`, () => setSpeed(speed))),
    time(t`Theme: dark`, () => chooseTheme('dark')),
    time(t`Theme: light`, () => chooseTheme('light')),
    time(t`Theme: projector (large, for a room), or back to the desk`, () =>
      usePanels.getState().set({ projector: !usePanels.getState().projector }),
    ),
    time(t`Learn: all lessons`, () => usePanels.getState().set({ dialog: 'lessons' })),
    time(t`Share this moment`, () => usePanels.getState().set({ dialog: 'share', sessionFailure: '' })),
    time(t`Present: notes, clicker keys, rehearsed scenes`, () => void present()),
    time(t`Show me around`, beginTour),
    time(t`Help and keys`, () => usePanels.getState().set({ dialog: 'help' })),
  ];
}

async function present(): Promise<void> {
  const { startPresenting } = await import('../../features/lessons/presenter/presenter-state.ts');
  startPresenting();
}

function things({ machines, services, tasks }: Snapshot): Entry[] {
  const go = (text: string, ref: `${string}:${string}`): Entry => ({
    group: t`Go to`,
    text,
    run: () => useWorld.getState().select(ref),
  });
  return [
    ...machines.map(({ name, role }) => go(`${name}${role ? `, ${role}` : ''}`, `machine:${name}`)),
    ...services.map(({ id, name }) => go(t`${name}, service`, `service:${id}`)),
    ...tasks.map((task) => go(t`${taskName(task)}, task ${task.state}`, `task:${task.id}`)),
    ...machines.flatMap(({ name: machine, containers }) =>
      containers
        .filter(({ taskId }) => taskId === null)
        .map(({ id, name }) => go(t`${name}, container on ${machine}`, `container:${id}`)),
    ),
  ];
}

/** Buttons of machines and of running tasks. */
function doing(snapshot: Snapshot): Entry[] {
  const refs: { ref: `${string}:${string}`; name: string }[] = [
    ...snapshot.machines.map(({ name }) => ({ ref: `machine:${name}` as const, name })),
    ...snapshot.services.map(({ id, name }) => ({ ref: `service:${id}` as const, name })),
    ...snapshot.tasks
      .filter(({ state }) => state === 'running')
      .map((task) => ({ ref: `task:${task.id}` as const, name: taskName(task) })),
  ];
  return refs.flatMap(({ ref, name }) => {
    const subject = subjectOf(snapshot, ref);
    if (!subject) return [];
    return actionsFor(subject)
      .filter((action) => action.disabled(subject) === null)
      .map(
        (action): Entry => ({
          group: t`Do`,
          text: `${action.label(subject)}: ${name}`,
          run: () => performAction(action, ref),
        }),
      );
  });
}

/** What hands do on the stage with links, by words. */
function cutting(snapshot: Snapshot): Entry[] {
  const act = (text: string, run: () => void): Entry => ({ group: t`Do`, text, run });
  const picked = useWorld
    .getState()
    .picked.map(splitRef)
    .filter(({ kind }) => kind === 'machine');
  const names = picked.map(({ id }) => id);
  const managers = snapshot.machines.filter(({ role }) => role === 'manager').map(({ name }) => name);
  const pairs = managers.flatMap((a, index) => managers.slice(index + 1).map((b) => [a, b] as const));
  const links = snapshot.links ?? [];
  return [
    act(t`Scissors: draw a line that parts the machines`, () => toggleTool('scissors')),
    act(t`Lasso: select several`, () => toggleTool('lasso')),
    ...(links.length > 0 ? [act(t`Mend all links`, () => carryOut(mendActs(snapshot)))] : []),
    ...(names.length > 1
      ? [act(t`Cut off from the rest: ${names.join(', ')}`, () => carryOut(partitionActs(snapshot, names)))]
      : []),
    ...pairs
      .slice(0, MOST_PAIRS)
      .flatMap(([a, b]) => [
        act(t`Cut the link: ${a} – ${b}`, () => carryOut(linkActs(links, [a, b], true))),
        act(t`Link: ${a} – ${b}: delay, jitter, loss`, () => useTools.getState().set({ link: { from: a, to: b } })),
      ]),
  ];
}

function typing(command: string): Entry {
  return {
    group: t`Type`,
    text: command,
    run: () => {
      const { snapshot } = useWorld.getState();
      const panels = usePanels.getState();
      const host = snapshot && (commandHost(snapshot, panels.terminalHost) ?? snapshot.machines[0]?.name);
      if (!host) return;
      panels.set({ terminalHost: host });
      typeCommand(host, command);
    },
  };
}

function comparing(): Entry[] {
  const { branches, branch } = useWorld.getState();
  const entry = (text: string, run: () => void): Entry => ({ group: t`Compare`, text, run });
  if (useComparison.getState().active) return [entry(t`End the comparison`, () => void endComparison())];
  return [
    ...comparisons.map((one) => entry(t`Side by side: ${one.title}`, () => void compare(one))),
    ...branches
      .filter(({ id }) => id !== branch)
      .map(({ id }) => entry(t`Side by side: this branch and branch ${id}`, () => void compareBranch(id))),
    entry(t`Side by side: another seed or setting ...`, () => usePanels.getState().set({ dialog: 'compare' })),
  ];
}

function bookmarks(): Entry[] {
  const list = bookmarksOf(useBookmarks.getState(), useWorld.getState().worldNumber);
  return [
    { group: t`Moment`, text: t`Bookmark this moment`, run: () => void addBookmark() },
    ...list.map(
      (mark): Entry => ({
        group: t`Moment`,
        text: t`Bookmark: ${mark.name} at ${timeText(mark.at, 1)}`,
        run: () => void goToBookmark(mark),
      }),
    ),
  ];
}

function stops({ machines, services }: Snapshot): Entry[] {
  return [
    ...plainStops,
    ...services.flatMap(({ name }) => [`task ${name}.* failed`, `task ${name}.* running`, `update ${name} completed`]),
    ...machines.map(({ name }) => `node ${name} down`),
  ].map(stopping);
}

function stopping(condition: string): Entry {
  return {
    group: t`Stop at`,
    text: t`Stop when ${condition}`,
    run: () => void stopAt([...new Set([...useWorld.getState().stops, condition])]),
  };
}

function moments(snapshot: Snapshot, events: readonly TraceEvent[]): Entry[] {
  const names = namesOf(snapshot);
  return events
    .filter((event) => weightOf(event) >= 3)
    .slice(-MOMENTS)
    .reverse()
    .map((event) => ({
      group: t`Moment`,
      text: `${timeText(event.at, 1)} ${sentenceText(event, names)}`,
      run: () => {
        void lookAt({ event: event.id });
        useWorld.getState().select(`event:${event.id}`);
      },
    }));
}
