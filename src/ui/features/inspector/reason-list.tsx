/** Lists what the selected object is waiting for, and what settings have decided about it, in the inspector's Why tab. */
import { t } from '@lingui/core/macro';
import type { JSX, ReactNode } from 'react';
import type { Reasons } from '../../../diagnosis/why/reasons-about.ts';
import { decisionText } from '../../../diagnosis/words/decision-text.ts';
import { findingTextFor, type ReasonText } from '../../../diagnosis/words/reason-text.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { waitText } from '../../../diagnosis/words/wait-text.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Setting } from '../../../protocol/settings.ts';
import { waitKey } from '../../../protocol/wait.ts';
import { Command } from '../../actions/finding-entry.tsx';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { useCluster } from '../../state/cluster-store.ts';
import { useHelpLimits } from '../../state/findings.ts';

export function ReasonList({ waits, decisions }: Reasons): JSX.Element {
  return (
    <>
      <Group name={t`Waiting`}>
        {waits.map((wait) => (
          <Entry key={waitKey(wait)} text={waitText(wait)} setting={wait.setting}>
            {wait.until === null ? t`no deadline` : <TimeLeft until={wait.until} />}
          </Entry>
        ))}
      </Group>
      <Group name={t`Decided by a setting`}>
        {decisions.map((decision) => (
          <Entry key={decision.id} text={decisionText(decision)} setting={decision.setting}>
            <Age since={decision.at} />
          </Entry>
        ))}
      </Group>
    </>
  );
}

function Group({ name, children }: { name: string; children: JSX.Element[] }): JSX.Element | null {
  if (children.length === 0) return null;
  return (
    <section aria-label={name} className="my-3">
      <h3 className="mb-1 text-small font-semibold text-t2">{name}</h3>
      <ul className={`divide-y divide-line ${well}`}>{children}</ul>
    </section>
  );
}

interface EntryProps {
  text: ReasonText;
  setting: Setting | null;
  /** Its time. */
  children: ReactNode;
}

function Entry({ text, setting, children }: EntryProps): JSX.Element {
  const { symptom, cause } = findingTextFor(text, setting);
  const hidesRemedy = useHelpLimits((state) => state.areHidden);
  return (
    <li className="px-3 py-2 text-body wrap-anywhere select-text">
      <WithCode text={`${symptom} ${cause}`} />{' '}
      <span className="text-small whitespace-nowrap text-t2 tabular-nums">{children}</span>
      {setting?.command && !hidesRemedy && (
        <div className="mt-1 flex flex-wrap items-center gap-1">
          <Command command={setting.command} host={setting.name === 't' ? text.host : undefined} />
        </div>
      )}
    </li>
  );
}

/** Returns the time between now and a moment, in whole seconds. */
function useSpanTo(moment: Micros): string {
  const seconds = useCluster(({ snapshot }) => Math.round(Math.abs((snapshot?.now ?? moment) - moment) / 1e6));
  return seconds < 60 ? `${seconds} s` : spanText(seconds * 1e6);
}

function TimeLeft({ until }: { until: Micros }): string {
  const span = useSpanTo(until);
  return t`at most ${span} more`;
}

function Age({ since }: { since: Micros }): string {
  const span = useSpanTo(since);
  return t`${span} ago`;
}
