/** A question about one action: the sentence with its menus, the answer, and the dots. */
import { t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { TriangleAlert } from 'lucide-react';
import { type JSX, useEffect, useState } from 'react';
import { caveatsOf } from '../../../diagnosis/what-if/caveats.ts';
import { sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { medianIndex } from '../../../lib/statistics.ts';
import {
  type Answer,
  COMMANDS,
  DEFAULT_RUNS,
  type Inquiry,
  MANAGERS_TABLE,
  MAX_LINES,
  type Measure,
  NOTHING,
  type Question,
  type RunRef,
  type Subject,
} from '../../../protocol/what-if.ts';
import { Button } from '../../components/button.tsx';
import { CommandBlock } from '../../components/command-block.tsx';
import { fieldClass } from '../../components/control-classes.ts';
import type { MenuItem, MenuSection } from '../../components/menu.tsx';
import { LoadingBar } from '../../components/progress-bar.tsx';
import { Tag } from '../../components/tag.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { changeInquiry } from '../../state/what-if.ts';
import { call, hasOwnWorker } from '../../state/worker-client.ts';
import { chartedMeasures, type Verdict, verdictOf } from './answer-words.ts';
import { Chart } from './chart.tsx';
import { makeChange } from './make-change.ts';
import { noteAnswer } from './note-answer.ts';
import { type Offer, offersFor } from './offers.ts';
import { ExportButtons, Footer, Header, Headline, Progress, SHEET, Word } from './parts.tsx';
import { ask, useWork, type Work } from './use-work.ts';
import { Watch } from './watch.tsx';

interface Props {
  inquiry: Inquiry;
  subject: Subject;
  /** Completes "when …". */
  when: string;
  /** The menu of the other actions and ready questions. */
  others: readonly MenuSection[];
}

export function QuestionPage({ inquiry, subject, when: ownWhen, others }: Props): JSX.Element {
  const view = useCluster((state) => state.view);
  const circumstances = useWork(JSON.stringify(subject), async () => {
    const result = await call({ call: 'what-if-circumstances', question: { subject, changes: [] } });
    return result.circumstances;
  });
  const offers = circumstances.value ? offersFor(circumstances.value) : [];
  const isOwn = inquiry.setting === COMMANDS || inquiry.setting === NOTHING;
  const offer = isOwn ? undefined : offerNamed(offers, inquiry.setting);
  const choice = offer?.choices.find(({ value }) => value === inquiry.value) ?? offer?.choices[0];
  const price = inquiry.isPrice ? offer?.price : undefined;
  const typed = inquiry.setting === COMMANDS ? linesOf(inquiry.commands ?? '') : [];
  const lines = choice?.lines ?? typed;
  const now = offer?.now ?? '';
  const labels = offer && choice ? [t`${now}, as now`, choice.label] : [t`As now`, t`With the commands`];
  const question: Question = {
    subject,
    changes: lines.length > 0 ? [{ name: labels[1]!, lines }] : [],
    instead: price?.lines,
  };
  const isReady = circumstances.value !== null && (inquiry.setting !== COMMANDS || lines.length > 0);
  const work = useWork<Answer>(isReady ? JSON.stringify(question) : null, (report) => ask(question, report));
  const answer = work.value;
  const verdict = answer && work.state === 'done' ? verdictOf(answer) : null;
  const when = price?.when ?? ownWhen;
  const revise = (change: Inquiry): void => changeInquiry({ ...inquiry, subject, ...change });
  const watch = hasOwnWorker() && work.state !== 'running' ? (dots: RunRef[]) => revise({ dots }) : null;

  const title = titleOf(offer?.label, choice?.label, typed.length > 0, when);
  const headline = verdict?.headline;
  // biome-ignore lint/correctness/useExhaustiveDependencies: an answer is noted once, when it is complete.
  useEffect(() => {
    const asked = { ...inquiry, subject, setting: offer?.id ?? inquiry.setting, value: choice?.value };
    if (verdict) void noteAnswer(asked, title, verdict);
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

  const choose = (setting: string): void => changeInquiry({ subject, setting, commands: inquiry.commands });
  const settings = settingsMenu(offers, offer?.id ?? inquiry.setting, choose);
  const action = price ? when : <Word sections={others}>{when}</Word>;
  const sentence = (): JSX.Element => {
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
    return inquiry.setting === COMMANDS ? (
      <Trans>
        What if {change} had been run before {action}?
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
        <CommandsForm text={inquiry.commands ?? ''} onRun={(commands) => revise({ commands })} />
      )}
      {awaitsCommands ? (
        <Headline
          text={t`Type the change that you want to try.`}
          rest={t`The commands run on a manager of each copy. Your own cluster stays as it is.`}
        />
      ) : (
        <Status
          work={current}
          verdict={verdict}
          about={
            price?.about ??
            offer?.about ??
            (lines.length > 0 ? '' : t`Each run has other random draws, and its timers have another phase.`)
          }
        />
      )}
      {answer && verdict && <Caveats notes={caveatsOf(answer)} />}
      <div className={SHEET}>
        {answer && (
          <Chart
            answer={answer}
            labels={labels}
            differences={verdict?.differences ?? null}
            onWatch={watch && ((dot) => watch([dot]))}
          />
        )}
        {current.state === 'failed' && (
          <CommandBlock className="m-4 overflow-auto p-3">
            <pre translate="no" className="font-mono text-lens whitespace-pre-wrap">
              {current.failure}
            </pre>
          </CommandBlock>
        )}
        {!answer && !awaitsCommands && current.state === 'running' && <LoadingBar className="m-auto w-48" />}
      </div>
      <Footer>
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
            {subject.is === 'history' && lines.length > 0 && (
              <Button data-not-pictured size="large" onClick={() => makeChange(lines)}>{t`Make this change`}</Button>
            )}
            {watch && (
              <Button
                data-not-pictured
                variant="primary"
                size="large"
                onClick={() => watch(medianRuns(answer, verdict))}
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

/** The question as plain text. */
function titleOf(setting: string | undefined, value: string | undefined, hasCommands: boolean, action: string): string {
  if (setting && value) return t`What if ${setting} had been ${value} when ${action}?`;
  const change = hasCommands ? t`these commands` : t`nothing`;
  return hasCommands
    ? t`What if ${change} had been run before ${action}?`
    : t`What if ${change} had been different when ${action}?`;
}

/** A lesson names a setting without its service. */
const offerNamed = (offers: readonly Offer[], name: string | undefined): Offer | undefined =>
  offers.find(({ id }) => id === name) ?? offers.find(({ id }) => id.split(' ')[0] === name) ?? offers[0];

/** Joins continued lines, and drops comments and a pasted prompt. */
const linesOf = (text: string): string[] =>
  text
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .map((line) => line.trim().replace(/^\$ +/, ''))
    .filter((line) => line !== '' && !line.startsWith('#'));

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
        item(COMMANDS, t`these commands`, t`Any other change`),
        item(NOTHING, t`nothing`, t`How much was luck?`),
        item(MANAGERS_TABLE, t`1 to 7 managers`, t`How many failures does each size survive?`),
      ],
    },
    { title: t`Other settings`, selection: 'single', items: items(false) },
  ];
}

/** The median of each variant, by the measure that the answer is about. */
function medianRuns(answer: Answer, { differences }: Verdict): RunRef[] {
  const measure: Measure = differences[0]?.measure ?? chartedMeasures(answer).charted[0] ?? 'recovered';
  return answer.variants.map(({ runs }, variant) => ({ variant, run: medianIndex(sampleOf(runs, measure)) }));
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
  if (verdict) return <Headline text={verdict.headline} rest={[...verdict.rest, about].join(' ')} />;
  if (work.state === 'failed') return <Headline isFailure text={t`This could not be tried.`} rest="" />;
  if (work.state === 'cancelled') return <Headline text={t`Cancelled.`} rest={t`An answer needs all runs.`} />;
  return <Headline text={t`Running…`} rest={about} />;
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
          className="py-1 text-lens!"
        >{t`Only the simulator has this setting. Docker cannot change it.`}</Tag>
      ) : (
        lines.length > 0 && (
          <CommandBlock
            tabIndex={0}
            role="group"
            aria-label={t`Commands`}
            className="max-h-14 overflow-auto px-3 py-2.5"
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

function CommandsForm({ text, onRun }: { text: string; onRun(text: string): void }): JSX.Element {
  const [draft, setDraft] = useState(text);
  const count = linesOf(draft).length;
  const canRun = count > 0 && count <= MAX_LINES;
  return (
    <div className="mt-1 flex flex-none items-start gap-2">
      <textarea
        // biome-ignore lint/a11y/noAutofocus: the user has just chosen to type.
        autoFocus={text === ''}
        aria-label={t`Commands`}
        translate="no"
        spellCheck={false}
        autoCapitalize="off"
        rows={Math.min(4, draft.split('\n').length)}
        placeholder="docker service update --restart-max-attempts 1 web"
        value={draft}
        onChange={({ target }) => setDraft(target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || event.shiftKey || draft.endsWith('\\')) return;
          event.preventDefault();
          if (canRun) onRun(draft);
        }}
        className={`${fieldClass} min-w-0 flex-1 resize-none py-1.5 font-mono text-large`}
      />
      <Button
        data-not-pictured
        variant="primary"
        size="large"
        disabled={!canRun}
        tooltip={t`Shift+Enter begins another line. At most ${MAX_LINES} lines.`}
        onClick={() => onRun(draft)}
      >
        {t`Run`}
      </Button>
    </div>
  );
}
