/** A question about one action: the sentence with its menus, the verdict, and what differs or the dots. */
import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { ChartScatter, Play, Table2, TriangleAlert } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { caveatsOf } from '../../../diagnosis/what-if/caveats.ts';
import type { Repeatable } from '../../../protocol/repeatable.ts';
import {
  type Answer,
  type Circumstances,
  COMMANDS,
  DEFAULT_RUNS,
  FAILURE,
  type Failure,
  type Inquiry,
  MANAGERS_TABLE,
  NOTHING,
  type Question,
  type RunRef,
  type Subject,
  TIMINGS,
  type Timing,
} from '../../../protocol/what-if.ts';
import { Button } from '../../components/button.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import type { MenuItem, MenuSection } from '../../components/menu.tsx';
import { LoadingBar } from '../../components/progress-bar.tsx';
import { Tag } from '../../components/tag.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { changeInquiry } from '../../state/what-if.ts';
import { call, hasOwnWorker } from '../../state/worker-client.ts';
import { linesText } from './action-words.ts';
import { chartedMeasures } from './answer-words.ts';
import { Chart } from './chart.tsx';
import { CommandsForm, linesOf } from './commands-form.tsx';
import { ExportButtons } from './export-buttons.tsx';
import {
  anotherFailure,
  chosenFailure,
  failureLines,
  failureMenus,
  failureText,
  hostRunning,
  kindText,
  linesHitting,
} from './failures.ts';
import { makeChange } from './make-change.ts';
import { noteAnswer } from './note-answer.ts';
import { type Offer, offersFor } from './offers.ts';
import { Footer, Header, Headline, Progress, SHEET, Word } from './parts.tsx';
import { rewindFor } from './rewind.ts';
import { Summary, typicalRuns } from './summary.tsx';
import { ask, useWork, type Work } from './use-work.ts';
import { type Verdict, verdictOf } from './verdict.ts';
import { Watch } from './watch.tsx';

interface Props {
  inquiry: Inquiry;
  subject: Subject;
  /** Completes "when …". */
  when: string;
  /** The menu of the other actions and ready questions. */
  others: readonly MenuSection[];
  actions: readonly Repeatable[];
}

export function QuestionPage({ inquiry, subject, when: ownWhen, others, actions }: Props): JSX.Element {
  const view = useCluster((state) => state.view);
  const [showsRuns, setShowsRuns] = useState(false);
  const own = useCircumstances(subject);
  const isComparison = inquiry.setting === FAILURE;
  const known = own.value;
  const other = known && (chosenFailure(inquiry, known) ?? (isComparison ? anotherFailure(known) : undefined));
  const isOddFault = known && !known.failure && !inquiry.failure && !isComparison && known.fault;
  const otherLines = isOddFault ? linesHitting(inquiry.target, known) : other ? failureLines(other, known) : undefined;
  const retargeted = isComparison ? undefined : otherLines;
  // Another failure hits other services, so other settings matter.
  const ofOther = useCircumstances(retargeted ? subject : null, retargeted);
  const circumstances = retargeted ? ofOther : own;
  const offers = circumstances.value ? offersFor(circumstances.value, inquiry.setting) : [];
  const isOwn = inquiry.setting === COMMANDS || inquiry.setting === NOTHING || isComparison;
  const offer = isOwn ? undefined : offerNamed(offers, inquiry.setting);
  const choice = offer?.choices.find(({ value }) => value === inquiry.value) ?? offer?.choices[0];
  const price = inquiry.isPrice ? offer?.price : undefined;
  const typed = inquiry.setting === COMMANDS ? linesOf(inquiry.commands ?? '') : [];
  const typedTiming = (inquiry.setting === COMMANDS && TIMINGS.find((one) => one === inquiry.value)) || 'before';
  const timing = isComparison ? 'instead' : typedTiming;
  const lines = (isComparison ? otherLines : choice?.lines) ?? typed;
  const otherWhen = otherLines && (isOddFault || !other ? linesText(otherLines) : failureText(other));
  const when = price?.when ?? otherWhen ?? ownWhen;
  const now = offer?.now ?? (known?.failure ? failureText(known.failure) : ownWhen);
  const named = (value: string): string => offer?.counted?.(Number(value)) ?? value;
  const [before, label] = [named(now), isComparison ? when : choice && named(choice.label)];
  const labels = label ? [t`${before}, as it was`, label] : [t`As it was`, t`With the commands`];
  const question: Question = {
    subject,
    changes: lines.length > 0 ? [{ name: labels[1]!, lines, timing }] : [],
    instead: price?.lines ?? retargeted,
  };
  const isReady = circumstances.value !== null && (inquiry.setting !== COMMANDS || lines.length > 0);
  const work = useWork<Answer>(isReady ? JSON.stringify(question) : null, (report) => ask(question, report));
  const answer = work.value;
  const isAboutLuck = isReady && lines.length === 0;
  const about =
    price?.about ??
    offer?.about ??
    (isAboutLuck ? t`Each run has other random draws, and its timers have another phase.` : '');
  const background = { about, catch: price || !choice ? undefined : offer?.catchOf?.(choice.value) };
  const verdict = answer && work.state === 'done' ? verdictOf(answer, background) : null;
  const revise = (change: Inquiry): void => changeInquiry({ ...inquiry, subject, ...change });
  const watch = hasOwnWorker() && work.state !== 'running' ? (dots: RunRef[]) => revise({ dots }) : null;

  const title = isComparison
    ? t`What if ${when} instead?`
    : titleOf(offer?.label, choice?.label, typed.length > 0 ? timing : null, when);
  const headline = verdict?.headline;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an answer is noted once, when it is complete.
  useEffect(() => {
    const asked = {
      ...inquiry,
      subject,
      setting: offer?.id ?? inquiry.setting,
      value: timing === 'before' ? choice?.value : timing,
    };
    if (answer && verdict) void noteAnswer(asked, title, answer, verdict);
  }, [answer, headline]);

  if (inquiry.dots && answer && work.state !== 'running') {
    return (
      <Watch
        title={lines.length > 0 ? title : t`A run in which ${when}`}
        question={question}
        dots={inquiry.dots}
        labels={labels}
        measures={chartedMeasures(answer).charted}
        view={view}
        onBack={() => revise({ dots: undefined })}
      />
    );
  }

  const choose = (setting: string): void =>
    changeInquiry({ subject, setting, commands: inquiry.commands, target: inquiry.target, failure: inquiry.failure });
  const settings = settingsMenu(offers, offer?.id ?? inquiry.setting, choose);
  const failure = !isOddFault && (other ?? known?.failure);
  const chooseFailure = ({ target, kind }: Failure): void =>
    revise({ setting: offer?.id ?? inquiry.setting, target, failure: kind });
  const menus = known && failure && failureMenus(failure, known, chooseFailure);
  const action = price ? (
    when
  ) : menus ? (
    <>
      <Word sections={menus.targets}>{failure.target}</Word>{' '}
      <Word sections={[menus.kinds, ...others]}>{kindText(failure.kind)}</Word>
    </>
  ) : (
    <Word sections={others}>{when}</Word>
  );
  const sentence = (): JSX.Element => {
    if (isComparison) {
      const change = <Word sections={settings}>{t`the failure`}</Word>;
      return (
        <Trans>
          What if {change} had been another one, in which {action}?
        </Trans>
      );
    }
    if (offer && choice) {
      const setting = <Word sections={settings}>{offer.label}</Word>;
      const items = offer.choices
        .toSorted((a, b) => Number(a.value) - Number(b.value) || 0)
        .map(({ value, label }) => ({
          label,
          checked: value === choice.value,
          onAction: () => revise({ setting: offer.id, value }),
        }));
      const value = <Word sections={[{ title: t`Now: ${now}`, selection: 'single', items }]}>{choice.label}</Word>;
      return (
        <Trans>
          What if {setting} had been {value} when {action}?
        </Trans>
      );
    }
    if (!isOwn && !circumstances.value) return <Trans>What if something had been different when {action}?</Trans>;
    const change = <Word sections={settings}>{inquiry.setting === COMMANDS ? t`these commands` : t`nothing`}</Word>;
    const items = TIMINGS.map((value) => ({
      label: timingText(value),
      checked: value === timing,
      onAction: () => revise({ value }),
    }));
    const order = <Word sections={[{ selection: 'single', items }]}>{timingText(timing)}</Word>;
    if (timing === 'instead')
      return (
        <Trans>
          What if {change} had been run {order} the action in which {action}?
        </Trans>
      );
    return inquiry.setting === COMMANDS ? (
      <Trans>
        What if {change} had been run {order} {action}?
      </Trans>
    ) : (
      <Trans>
        What if {change} had been different when {action}?
      </Trans>
    );
  };
  const current = circumstances.value ? work : circumstances;
  const awaitsCommands = circumstances.value !== null && !isReady;
  return (
    <>
      <Header>{sentence()}</Header>
      {inquiry.setting === COMMANDS && (
        <CommandsForm timing={timing} text={inquiry.commands ?? ''} onRun={(commands) => revise({ commands })} />
      )}
      {awaitsCommands ? (
        <Headline
          text={t`Type the change that you want to try.`}
          rest={t`The commands run on a manager of each copy. Your own cluster stays as it is.`}
        />
      ) : (
        <Status work={current} verdict={verdict} about={about} />
      )}
      {answer && verdict && <Caveats notes={caveatsOf(answer, verdict.told)} />}
      <div className={SHEET}>
        {answer && (isAboutLuck || showsRuns) && (
          <Chart
            answer={answer}
            labels={labels}
            differences={verdict?.differences ?? null}
            onWatch={watch && ((dot) => watch([dot]))}
          />
        )}
        {answer && verdict && !isAboutLuck && !showsRuns && (
          <Summary question={question} answer={answer} verdict={verdict} labels={labels} />
        )}
        {current.state === 'failed' && (
          <CommandBlock className="m-4 overflow-auto p-3">
            <pre translate="no" className="font-mono text-prominent whitespace-pre-wrap">
              {current.failure}
            </pre>
          </CommandBlock>
        )}
        {!(answer && (isAboutLuck || showsRuns)) && !awaitsCommands && current.state === 'running' && (
          <LoadingBar className="m-auto w-48" />
        )}
      </div>
      <Footer>
        {answer && verdict && !isAboutLuck && (
          <Button
            data-not-pictured
            variant="quiet"
            size="large"
            icon={showsRuns ? Table2 : ChartScatter}
            onClick={() => setShowsRuns(!showsRuns)}
          >
            {showsRuns
              ? t`Show what differs`
              : plural(2 * answer.runs, { one: 'Show # run', other: 'Show all # runs' })}
          </Button>
        )}
        <ChangeLines lines={choice?.lines ?? []} isSimulatorOnly={offer?.isSimulatorOnly ?? false} />
        {current.state === 'running' && !awaitsCommands && (
          <Progress
            done={answer?.variants.flatMap(({ runs }) => runs).length ?? 0}
            total={(answer?.runs ?? DEFAULT_RUNS) * (question.changes.length + 1)}
          />
        )}
        {current.state === 'cancelled' && <Button size="large" onClick={current.restart}>{t`Run again`}</Button>}
        {answer && verdict && (
          <>
            <ExportButtons variants={answer.variants.map(({ runs }, index) => ({ name: labels[index]!, runs }))} />
            {offer?.price && (
              <Button
                data-not-pictured
                size="large"
                aria-pressed={price !== undefined}
                tooltip={t`Run the same change on a slow link`}
                onClick={() => revise({ setting: offer.id, isPrice: !price })}
              >
                {t`What does it cost?`}
              </Button>
            )}
            {circumstances.value && (
              <RetargetButton
                answer={answer}
                verdict={verdict}
                circumstances={circumstances.value}
                onChoose={(target) => revise({ setting: offer?.id ?? inquiry.setting, target })}
              />
            )}
            {subject.is === 'history' && lines.length > 0 && timing === 'before' && !verdict.isHarmful && (
              <MakeButton lines={lines} question={question} answer={answer} actions={actions} />
            )}
            {watch && (
              <Button
                data-not-pictured
                variant="primary"
                size="large"
                icon={Play}
                onClick={() => watch(typicalRuns(answer, verdict))}
              >
                {lines.length > 0 ? t`Watch side by side` : t`Watch the median run`}
              </Button>
            )}
          </>
        )}
      </Footer>
    </>
  );
}

/** Waits while `subject` is null. */
function useCircumstances(
  subject: Subject | null,
  instead?: readonly string[],
): ReturnType<typeof useWork<Circumstances>> {
  return useWork(subject && JSON.stringify([subject, instead]), async () => {
    const question = { subject: subject!, changes: [], instead };
    return (await call({ call: 'what-if-circumstances', question })).circumstances;
  });
}

/** The question as plain text. */
function titleOf(
  setting: string | undefined,
  value: string | undefined,
  timing: Timing | null,
  action: string,
): string {
  if (setting && value) return t`What if ${setting} had been ${value} when ${action}?`;
  const change = timing ? t`these commands` : t`nothing`;
  if (!timing) return t`What if ${change} had been different when ${action}?`;
  const order = timingText(timing);
  return timing === 'instead'
    ? t`What if ${change} had been run ${order} the action in which ${action}?`
    : t`What if ${change} had been run ${order} ${action}?`;
}

const timingText = (timing: Timing): string => ({ before: t`before`, instead: t`instead of`, after: t`after` })[timing];

/** A lesson names a setting without its service. */
const offerNamed = (offers: readonly Offer[], name: string | undefined): Offer | undefined =>
  offers.find(({ id }) => id === name) ?? offers.find(({ id }) => id.split(' ')[0] === name) ?? offers[0];

function settingsMenu(
  offers: readonly Offer[],
  chosen: string | undefined,
  choose: (id: string) => void,
): MenuSection[] {
  const item = (id: string, label: string, description?: string): MenuItem => ({
    id,
    label,
    description,
    checked: id === chosen,
    onAction: () => choose(id),
  });
  const items = (hasMattered: boolean): MenuItem[] =>
    offers
      .filter((offer) => offer.hasMattered === hasMattered)
      .map(({ id, label, isSimulatorOnly }) => item(id, label, isSimulatorOnly && t`Only in the simulator`));
  return [
    { title: t`These decided what happened`, selection: 'single', items: items(true) },
    {
      selection: 'single',
      items: [
        item(FAILURE, t`the failure`, t`Another node or service, or another kind`),
        item(COMMANDS, t`these commands`, t`Before, instead of or after the action`),
        item(NOTHING, t`nothing`, t`How much was luck?`),
        item(MANAGERS_TABLE, t`1 to 7 managers`, t`How many failures does each size survive?`),
      ],
    },
    { title: t`Other settings`, selection: 'single', items: items(false) },
  ];
}

function Status({
  work,
  verdict,
  about,
}: {
  work: Work<unknown>;
  verdict: Verdict | null;
  about: string;
}): JSX.Element {
  if (verdict) return <Headline text={verdict.headline} rest={verdict.rest.join(' ')} />;
  if (work.state === 'failed') return <Headline isFailure text={t`This could not be tried.`} rest="" />;
  if (work.state === 'cancelled') return <Headline text={t`Cancelled.`} rest={t`An answer needs all runs.`} />;
  return <Headline text={t`Running…`} rest={about} />;
}

function MakeButton(props: {
  lines: readonly string[];
  question: Question;
  answer: Answer;
  actions: readonly Repeatable[];
}): JSX.Element {
  const snapshot = useCluster((state) => state.snapshot);
  const rewind = rewindFor(props.question, props.answer, props.actions, snapshot);
  return (
    <Button
      data-not-pictured
      size="large"
      tooltip={rewind ? t`It was tried before the action. What has happened since then stays in History.` : undefined}
      onClick={() => void makeChange(props.lines, rewind)}
    >
      {rewind ? t`Rewind and make this change` : t`Make this change`}
    </Button>
  );
}

/** Offers to ask again with the fault on a host that runs the service that it has missed. */
function RetargetButton(props: {
  answer: Answer;
  verdict: Verdict;
  circumstances: Circumstances;
  onChoose(target: string): void;
}): JSX.Element | null {
  const [service] = props.verdict.missed;
  const host = service && hostRunning(service, props.answer, props.circumstances);
  if (!host || !(props.circumstances.fault ?? props.circumstances.failure)) return null;
  return (
    <Button
      data-not-pictured
      size="large"
      tooltip={t`With the change, ${host} runs a task of ${service}`}
      onClick={() => props.onChoose(host)}
    >
      {t`Let the fault hit ${host}`}
    </Button>
  );
}

function Caveats({ notes }: { notes: readonly string[] }): JSX.Element | null {
  if (notes.length === 0) return null;
  return (
    <p
      role="note"
      className="mt-1 flex flex-none items-start gap-2 rounded-control bg-raise px-3 py-1 text-large font-semibold"
    >
      <TriangleAlert size={18} aria-hidden="true" className="mt-0.5 flex-none" />
      {notes.join(' ')}
    </p>
  );
}

function ChangeLines({ lines, isSimulatorOnly }: { lines: readonly string[]; isSimulatorOnly: boolean }): JSX.Element {
  return (
    <div className="min-w-56 flex-1 phone:basis-full">
      {isSimulatorOnly ? (
        <Tag
          tone="accent"
          className="py-1 text-prominent!"
        >{t`Only the simulator has this setting. Docker cannot change it.`}</Tag>
      ) : (
        lines.length > 0 && (
          <CommandBlock
            tabIndex={0}
            role="group"
            aria-label={t`Commands`}
            className="max-h-20 overflow-auto px-3 py-2.5"
          >
            <pre translate="no" className="font-mono text-body wrap-anywhere whitespace-pre-wrap">
              {lines.join('\n')}
            </pre>
          </CommandBlock>
        )
      )}
    </div>
  );
}
