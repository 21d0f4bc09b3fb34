/** The What if screen. It covers the page, whose cluster is paused meanwhile and stays as it is. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, type JSX, useEffect, useMemo } from 'react';
import { readyQuestions } from '../../../content/scenarios/ready-questions.ts';
import { actionsIn, latestSubject, type Repeatable, subjectsOf } from '../../../protocol/repeatable.ts';
import { type Inquiry, MANAGERS_TABLE, type Subject, TABLE_ID } from '../../../protocol/what-if.ts';
import { isSolvingExercise } from '../../actions/can-ask-what-if.ts';
import { dispatchClick } from '../../actions/clicker.ts';
import { pauseMeanwhile } from '../../actions/time-control.ts';
import { Modal } from '../../components/dialog.tsx';
import { ListButton } from '../../components/list-button.tsx';
import type { MenuItem, MenuSection } from '../../components/menu.tsx';
import { timeText } from '../../narration/time-text.ts';
import { isPresenting } from '../../state/activity/activity.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { closeDialog } from '../../state/dialog.ts';
import { changeInquiry, useInquiry } from '../../state/what-if.ts';
import { call } from '../../state/worker-client.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { actionsText, linesText } from './action-words.ts';
import { ManagersTable } from './managers-table.tsx';
import { Header, Headline, SHEET } from './parts.tsx';
import { QuestionPage } from './question-page.tsx';
import { useWork } from './use-work.ts';

/** The menu lists the latest actions only. */
const MAX_ACTIONS = 6;
/** Presentation mode enlarges the screen only while this is left, which all measures need. */
const ROOM = { width: 1280, height: 720 };

export default function WhatIfScreen(): JSX.Element {
  const inquiry = useInquiry((state) => state.inquiry);
  const isSimulated = useCapability('virtualTime');
  useEffect(() => (isSimulated ? pauseMeanwhile() : undefined), [isSimulated]);
  // On the window, because nothing has the focus for a moment when a page of the screen replaces another.
  useEffect(() => {
    addEventListener('keydown', leaveByClicker, true);
    return () => removeEventListener('keydown', leaveByClicker, true);
  }, []);
  const [area, { width, height }] = useElementSize<HTMLDivElement>();
  const fit = Math.max(1, Math.min(width / ROOM.width, height / ROOM.height));
  const { subject } = inquiry;
  const back = inquiry.dots ? () => changeInquiry({ ...inquiry, dots: undefined }) : closeDialog;
  return (
    <Modal aria-label={t`What if…`} onClose={back} className="h-dvh max-h-none w-dvw max-w-none bg-stage p-0 text-t1">
      <div ref={area} aria-hidden="true" className="pointer-events-none absolute inset-0" />
      <div
        data-pictured
        style={{ '--fit': fit } as CSSProperties}
        className="flex h-full flex-col overflow-y-auto px-7 py-3.5 [zoom:min(var(--overlay-zoom,1),var(--fit))] phone:px-3 phone:pt-0"
      >
        {isSimulated ? (
          <Pages inquiry={subject?.is === 'ready' && subject.id === TABLE_ID ? { setting: MANAGERS_TABLE } : inquiry} />
        ) : (
          <>
            <Header>{t`What if…`}</Header>
            <Headline
              text={t`An experiment needs copies of the cluster, which a real swarm cannot give.`}
              rest={t`Press “Continue in the simulator”, cause the fault there, and ask again.`}
            />
          </>
        )}
      </div>
    </Modal>
  );
}

/** In a talk, the clicker goes on with the scene. */
function leaveByClicker(event: KeyboardEvent): void {
  const isOnHeadline = (event.target as Element).matches('[data-begin-here], dialog, body');
  const keys = isOnHeadline ? ['PageDown', 'PageUp', ' ', 'ArrowRight', 'ArrowLeft'] : ['PageDown', 'PageUp'];
  if (!isPresenting() || !keys.includes(event.key)) return;
  event.preventDefault();
  event.stopPropagation();
  closeDialog();
  dispatchClick(event.shiftKey || ['PageUp', 'ArrowLeft'].includes(event.key) ? 'back' : 'next');
}

function Pages({ inquiry }: { inquiry: Inquiry }): JSX.Element {
  const hasCluster = useCluster(({ snapshot, isRecorded }) => snapshot !== null && !isRecorded);
  const listed = useWork(hasCluster ? 'actions' : null, () => offeredActions(inquiry));
  const actions = listed.value;
  const { about } = inquiry;
  const found = useMemo(() => actions && latestSubject(actions, about), [actions, about]);
  const latest = inquiry.subject ? undefined : (found ?? undefined);
  // A link must name the action.
  useEffect(() => latest && changeInquiry({ ...useInquiry.getState().inquiry, subject: latest }), [latest]);
  if (!actions) return <Beginning text={listed.failure || t`Loading…`} items={[]} />;
  const subject = inquiry.subject ?? latest;
  const others = othersMenu(actions, subject);
  if (inquiry.setting === MANAGERS_TABLE) return <ManagersTable inquiry={inquiry} others={others} />;
  const ready = subject?.is === 'ready' ? readyQuestions.find(({ id }) => id === subject.id) : undefined;
  const when = subject && whenText(subject, actions, ready?.action);
  if (!subject || !when) {
    const id = subject?.is === 'ready' ? subject.id : '';
    const text = id
      ? t`There is no question “${id}”.`
      : about
        ? t`This question is about an action that you have not taken. Go back, and do the step before it.`
        : t`Cause a fault or change the cluster, and then ask what else could have happened.`;
    return <Beginning text={text} items={others.at(-1)!.items} />;
  }
  const asked = ready && !inquiry.setting ? { ...inquiry, setting: ready.setting, value: ready.value } : inquiry;
  return <QuestionPage inquiry={asked} subject={subject} when={when} others={others} actions={actions} />;
}

/** The history would give an exercise away. But a lesson's own experiment can be about the latest action. */
async function offeredActions({ subject, about, setting = MANAGERS_TABLE }: Inquiry): Promise<readonly Repeatable[]> {
  const { actions } = await call({ call: 'what-if-actions' });
  if (!isSolvingExercise()) return actions;
  const isAboutLatest = (subject?.is ?? 'history') === 'history' && setting !== MANAGERS_TABLE;
  const latest = isAboutLatest && useCluster.getState().withheld === null && latestSubject(actions, about);
  return latest ? actionsIn(actions, latest) : [];
}

function whenText(
  subject: Subject,
  actions: readonly Repeatable[],
  readyLines: readonly string[] | undefined,
): string | undefined {
  if (subject.is === 'scenario') return linesText(subject.action);
  if (subject.is !== 'history') return readyLines && linesText(readyLines);
  const own = actionsIn(actions, subject);
  return own.length > 0 ? textOf(own) : undefined;
}

const textOf = (some: readonly Repeatable[]): string => actionsText(some.toReversed().flatMap((one) => one.actions));

function othersMenu(actions: readonly Repeatable[], shown: Subject | undefined): MenuSection[] {
  const isShown = (subject: Subject): boolean => JSON.stringify(subject) === JSON.stringify(shown);
  const item = (label: string, subject: Subject, description?: string): MenuItem => ({
    id: JSON.stringify(subject),
    label,
    description,
    checked: isShown(subject),
    onAction: () => changeInquiry({ subject }),
  });
  return [
    {
      title: t`Your actions`,
      selection: 'single',
      items: subjectsOf(actions)
        .slice(0, MAX_ACTIONS)
        .map((subject) => {
          const own = actionsIn(actions, subject);
          return item(textOf(own), subject, timeText(own.at(-1)!.at, 1));
        }),
    },
    {
      title: t`Ready questions`,
      selection: 'single',
      items: [
        ...readyQuestions.map(({ id, title }) => item(title, { is: 'ready', id })),
        item(t`1 to 7 managers`, { is: 'ready', id: TABLE_ID }),
      ],
    },
  ];
}

/** There is no action to ask about, so only the ready questions are offered. */
function Beginning({ text, items }: { text: string; items: readonly MenuItem[] }): JSX.Element {
  return (
    <>
      <Header>{t`What if…`}</Header>
      <Headline
        text={text}
        rest={items.length > 0 && t`These questions have clusters of their own. Yours stays as it is.`}
      />
      <ul aria-label={t`Ready questions`} className={`${SHEET} p-3`}>
        {items.map(({ id, label, onAction }) => (
          <li key={id}>
            <ListButton name={label} onClick={onAction} className="w-full px-3 py-2.5" />
          </li>
        ))}
      </ul>
    </>
  );
}
