/** The rule that an event follows, where to read it, and what is simplified of it here. */
import { t } from '@lingui/core/macro';
import type { TraceEvent } from '../../protocol/events.ts';
import { useWatched } from '../state/watched.ts';
import { ruleOf } from './rules.ts';

export function RuleLine({ event }: { event: Pick<TraceEvent, 'kind'> }) {
  const rule = ruleOf(event);
  const watched = useWatched();
  if (!rule) return null;
  return (
    <div className="mt-4 border-t border-line pt-[9px] text-caption text-t2">
      <p>
        <b>{t`Real rule.`}</b> {rule.rule}
      </p>
      <p className="mt-1">
        <b>{t`Source:`}</b>{' '}
        {rule.url ? (
          <a
            href={rule.url}
            target="_blank"
            rel="noreferrer"
            className="text-t1 underline decoration-line2 underline-offset-2 hover:decoration-t1"
          >
            {rule.source}
          </a>
        ) : (
          rule.source
        )}
      </p>
      {!watched && (
        <p className="mt-1">
          <b>{t`Simplified:`}</b> {rule.simplified || t`nothing that could be seen.`}
        </p>
      )}
    </div>
  );
}
