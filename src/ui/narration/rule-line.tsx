/** Shows the rule that an event follows, its source, and how the simulation differs. */

import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { well } from '../components/surfaces.ts';
import { useCapability } from '../state/capabilities.ts';
import { ruleOf } from './rules.ts';

export function RuleLine({ event }: { event: TraceEvent }) {
  const found = ruleOf(event);
  const hasInternals = useCapability('internals');
  if (!found) return null;
  const { rule, source, url, simplified } = found;
  return (
    <div className={`${well} mt-4 px-3 py-2.5 text-small text-t2`}>
      <p className="font-semibold text-t1">{t`How Swarm works`}</p>
      <p className="mt-0.5">{rule}</p>
      {simplified && hasInternals && <p className="mt-1">{t`Simplified: ${simplified}`}</p>}
      {source && (
        <a
          href={url}
          target="_blank"
          rel="noreferrer"
          className="inline-flex min-h-6 items-center text-small underline underline-offset-2 wrap-anywhere hover:text-t1 phone:min-h-11"
        >
          {t`Source: ${source}`}
        </a>
      )}
    </div>
  );
}
