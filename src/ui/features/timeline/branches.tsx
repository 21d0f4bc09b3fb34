/** The session's branches as a tree. Each is a line from where it began to its newest moment; a click shows it. */
import { t } from '@lingui/core/macro';
import { Columns2, GitBranch } from 'lucide-react';
import type { BranchView } from '../../../protocol/worker-messages.ts';
import { showBranch } from '../../actions/time-control.ts';
import { Button } from '../../components/button.tsx';
import { Popover } from '../../components/popover.tsx';
import { timeText } from '../../narration/time-text.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { compareBranch } from '../../state/comparison.ts';

const WIDTH = 200;
const ROW = 30;
const LEFT = 10;
const RIGHT = 8;

/** Hidden while there is only one branch. */
export function BranchPicker() {
  const count = useCluster((state) => state.branches.length);
  const current = useCluster((state) => state.branch);
  if (count < 2) return null;
  return (
    <Popover
      variant="quiet"
      icon={GitBranch}
      title={t`Branches`}
      placement="top end"
      content={(close) => <BranchTree close={close} />}
    >
      <span data-label="">{t`Branch ${current} of ${count}`}</span>
    </Popover>
  );
}

function BranchTree({ close }: { close: () => void }) {
  const { branches: known, branch: current, snapshot, time } = useCluster.getState();
  const now = time.newest ?? snapshot?.now ?? 0;
  // The current branch has grown since the worker last sent the tree.
  const branches = known.map((branch) => (branch.id === current ? { ...branch, end: now } : branch));
  const choose = (act: (id: number) => Promise<unknown>, id: number) => {
    close();
    void act(id);
  };
  return (
    <div className="w-[340px] max-w-full">
      <p className="mb-2 text-small text-t2">{t`A change at an earlier moment starts a new branch. Every branch is kept.`}</p>
      <ul className="max-h-[240px] overflow-y-auto">
        {branches.map((branch, index) => {
          const { id } = branch;
          return (
            <li key={id} className="flex items-center">
              <BranchRow
                branch={branch}
                branches={branches}
                index={index}
                isCurrent={id === current}
                onPick={() => choose(showBranch, id)}
              />
              {id !== current && (
                <Button
                  variant="quiet"
                  icon={Columns2}
                  aria-label={t`Compare with branch ${id}`}
                  onClick={() => choose(compareBranch, id)}
                />
              )}
            </li>
          );
        })}
      </ul>
    </div>
  );
}

function BranchRow(props: {
  branch: BranchView;
  branches: readonly BranchView[];
  index: number;
  isCurrent: boolean;
  onPick: () => void;
}) {
  const { branch, branches, index, isCurrent, onPick } = props;
  const end = Math.max(...branches.map((one) => one.end));
  const x = (at: number) => LEFT + (at / Math.max(1, end)) * (WIDTH - LEFT - RIGHT);
  const time = timeText(branch.from?.at ?? 0, 1);
  const parent = branches.findIndex(({ id }) => id === branch.from?.branch);
  return (
    <button
      type="button"
      aria-current={isCurrent ? 'true' : undefined}
      onClick={onPick}
      className="flex min-w-0 flex-1 items-center gap-3 px-1 text-left hover:bg-raise aria-[current]:font-[650]"
    >
      <svg
        width={WIDTH}
        height={ROW}
        aria-hidden="true"
        className="flex-none overflow-visible"
        stroke="var(--t2)"
        fill="none"
      >
        {branch.from && (
          <path
            d={`M${x(branch.from.at)} ${ROW / 2 - ROW * (index - parent)}V${ROW / 2}`}
            strokeWidth="1.25"
            strokeDasharray="2 3"
          />
        )}
        <path
          d={`M${x(branch.from?.at ?? 0)} ${ROW / 2}H${x(branch.end)}`}
          stroke={isCurrent ? 'var(--t1)' : 'var(--t2)'}
          strokeWidth={isCurrent ? 3 : 1.5}
        />
        <circle
          cx={x(branch.end)}
          cy={ROW / 2}
          r="4"
          fill={isCurrent ? 'var(--t1)' : 'var(--chrome)'}
          strokeWidth="1.5"
        />
      </svg>
      <span className="text-small">
        {branch.id}
        <span className="block text-caption font-normal text-t2">{branch.from ? t`from ${time}` : t`original`}</span>
      </span>
    </button>
  );
}
