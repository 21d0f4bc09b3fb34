/** The table of one to seven managers against the number that are killed. Each cell is run on a swarm of its own. */
import { plural, t } from '@lingui/core/macro';
import { Trans } from '@lingui/react/macro';
import { Crown, Shield, X } from 'lucide-react';
import type { JSX } from 'react';
import { sampleOf } from '../../../diagnosis/what-if/differences.ts';
import { median, medianIndex } from '../../../lib/statistics.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import { type Inquiry, MANAGERS_TABLE, MAX_MANAGERS, type Question, type Run } from '../../../protocol/what-if.ts';
import { Button } from '../../components/button.tsx';
import type { MenuSection } from '../../components/menu.tsx';
import { Tag } from '../../components/tag.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { changeInquiry } from '../../state/what-if.ts';
import { call, hasOwnWorker } from '../../state/worker-client.ts';
import { roughly } from './answer-words.ts';
import { ExportButtons } from './export-buttons.tsx';
import { Footer, Header, Headline, Progress, SHEET, Word } from './parts.tsx';
import { ask, useWork } from './use-work.ts';
import { Watch } from './watch.tsx';

interface Cell {
  managers: number;
  killed: number;
  runs: Run[];
}

const RUNS = 5;
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);
const KILLED = upTo(majorityOf(MAX_MANAGERS));
const CELLS = upTo(MAX_MANAGERS).flatMap((managers) =>
  KILLED.slice(0, managers).map((killed) => ({ managers, killed })),
);

const questionOf = ({ managers, killed }: Omit<Cell, 'runs'>): Question => ({
  subject: { is: 'managers', managers, killed },
  changes: [],
  runs: RUNS,
});

const nameOf = ({ managers, killed }: Omit<Cell, 'runs'>): string =>
  plural(managers, { one: `# manager, ${killed} killed`, other: `# managers, ${killed} killed` });

const waitsOf = ({ runs }: Cell): number[] => sampleOf(runs, 'leaderless');

export function ManagersTable({ inquiry, others }: { inquiry: Inquiry; others: readonly MenuSection[] }): JSX.Element {
  const work = useWork<Cell[]>('managers', async (report, isWanted) => {
    const cells: Cell[] = [];
    for (const cell of CELLS) {
      const answer = isWanted() ? await ask(questionOf(cell)) : null;
      if (!answer) return null;
      cells.push({ ...cell, runs: answer.variants[0]!.runs });
      report([...cells]);
    }
    if (isWanted()) await noteTable(cells);
    return cells;
  });
  const own = useCluster(({ snapshot }) => snapshot?.quorum?.members.length);
  const cells = work.value ?? [];
  const { subject, dots } = inquiry;
  if (subject?.is === 'managers' && dots) {
    const back = (): void => changeInquiry({ setting: inquiry.setting });
    const title = t`What if managers were killed, the leader first?`;
    return (
      <Watch
        title={title}
        question={questionOf(subject)}
        dots={dots}
        labels={[nameOf(subject)]}
        measures={['leaderless']}
        view="raft"
        onBack={back}
      />
    );
  }
  const watch = (cell: Cell): void =>
    changeInquiry({
      ...inquiry,
      subject: questionOf(cell).subject,
      dots: [{ variant: 0, run: medianIndex(waitsOf(cell)) }],
    });
  const sizes = <Word sections={others}>{t`1 to 7 managers`}</Word>;
  return (
    <>
      <Header>
        <Trans>What if there had been {sizes} when managers were killed?</Trans>
      </Header>
      <Headline
        isFailure={work.state === 'failed'}
        text={
          work.state === 'done'
            ? verdictOf(cells)
            : work.failure || (work.state === 'running' ? t`Running…` : t`Cancelled.`)
        }
        rest={majorityText()}
      />
      <div data-chart className={`${SHEET} overflow-auto px-4 py-1 phone:px-0`}>
        <table className="h-full w-full table-fixed border-separate border-spacing-1.5 text-large phone:border-spacing-1 phone:text-small">
          <thead>
            <tr className="font-bold">
              <th
                scope="col"
                className="w-[21%] pl-2 text-left phone:w-[18%] phone:truncate phone:pl-0"
              >{t`Managers`}</th>
              <th scope="col" className="w-[10%] text-left phone:hidden">{t`Quorum`}</th>
              {KILLED.map((killed) => (
                <th scope="col" key={killed}>{t`${killed} killed`}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {upTo(MAX_MANAGERS).map((managers) => (
              <tr key={managers} className="h-9 phone:h-11">
                <th scope="row" className="pl-2 text-left">
                  <span className="flex items-center gap-1 text-heading font-bold">
                    <span className="w-7 phone:w-auto">{managers}</span>
                    {upTo(managers).map((index) => (
                      <Shield key={index} size={18} aria-hidden="true" className="text-accent narrow:hidden" />
                    ))}
                  </span>
                </th>
                <td className="text-heading font-bold whitespace-nowrap phone:hidden">
                  {majorityOf(managers)} {managers === own && <Tag tone="accent">{t`as now`}</Tag>}
                </td>
                {KILLED.map((killed) => {
                  const cell = cells.find((one) => one.managers === managers && one.killed === killed);
                  return (
                    <td key={killed} className={`h-px ${killed <= managers && !cell ? 'rounded-control bg-well' : ''}`}>
                      {cell && <CellButton cell={cell} onWatch={() => watch(cell)} />}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <Footer>
        <p className="min-w-48 flex-1 text-small text-t2">{t`Each cell is the median of ${RUNS} runs on a new swarm, whose leader is killed first. Choose one to watch it.`}</p>
        {work.state === 'running' && <Progress done={RUNS * cells.length} total={RUNS * CELLS.length} />}
        {work.state === 'cancelled' && <Button size="large" onClick={work.restart}>{t`Run again`}</Button>}
        {work.state === 'done' && <ExportButtons variants={cells.map((cell) => ({ ...cell, name: nameOf(cell) }))} />}
      </Footer>
    </>
  );
}

function CellButton({ cell, onWatch }: { cell: Cell; onWatch(): void }): JSX.Element {
  const wait = median(waitsOf(cell));
  const time = roughly(wait);
  const hasLeader = Number.isFinite(wait);
  const text = hasLeader ? t`A leader in ${time}` : t`No leader`;
  const Icon = hasLeader ? Crown : X;
  return (
    <button
      type="button"
      aria-label={`${nameOf(cell)}: ${text}`}
      disabled={!hasOwnWorker()}
      onClick={onWatch}
      className={`flex size-full items-center justify-center gap-2 rounded-control font-[650] enabled:hover:inset-ring phone:flex-col phone:gap-0 ${hasLeader ? 'bg-accent-soft text-accent' : 'bg-danger-soft text-danger'}`}
    >
      <Icon size={18} aria-hidden="true" className="flex-none" />
      <span className="phone:hidden">{text}</span>
      {hasLeader && <span className="desktop:hidden">{time}</span>}
    </button>
  );
}

const survived = (cells: readonly Cell[], managers: number): number =>
  cells.filter((cell) => cell.managers === managers && Number.isFinite(median(waitsOf(cell)))).length;

const isEvenInVain = (cells: readonly Cell[]): boolean =>
  [2, 4, 6].every((even) => survived(cells, even) <= survived(cells, even - 1));

const majorityText = (): string => t`A leader needs the votes of a majority of all managers, the dead ones included.`;

/** Notes the table in the history, so that it becomes a chapter if the lecture is kept as a lesson. */
async function noteTable(cells: readonly Cell[]): Promise<void> {
  const { snapshot, isRecorded } = useCluster.getState();
  if (!snapshot || isRecorded) return;
  const failures = upTo(MAX_MANAGERS)
    .map((managers) => survived(cells, managers))
    .join(', ');
  const wrong = [
    t`Each further manager lets the swarm survive one more failure.`,
    t`An even number of managers survives one more than the odd number below it.`,
  ];
  await call({
    call: 'note',
    note: {
      is: 'asked',
      actedAt: snapshot.now,
      setting: MANAGERS_TABLE,
      title: t`What if there had been 1 to 7 managers when managers were killed?`,
      answer: [verdictOf(cells), majorityText(), t`The failures that 1 to 7 managers survive: ${failures}.`],
      wrong: isEvenInVain(cells) ? wrong : [],
    },
  });
}

/** The sentence follows from the runs, like any other answer. */
function verdictOf(cells: readonly Cell[]): string {
  return isEvenInVain(cells)
    ? t`An even number of managers survives no more than the odd number below it.`
    : t`The table shows how many failures each number of managers has survived.`;
}
