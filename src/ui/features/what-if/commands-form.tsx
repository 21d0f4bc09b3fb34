/** The field in which the user types a change of their own. */
import { t } from '@lingui/core/macro';
import { type JSX, useId, useState } from 'react';
import { MAX_LINES, type Timing } from '../../../protocol/what-if.ts';
import { Button } from '../../components/button.tsx';
import { fieldClass } from '../../components/control-classes.ts';

const EXAMPLES: Readonly<Record<Timing, string>> = {
  before: 'docker service update --restart-max-attempts 1 web',
  instead: '!cable-cut node4',
  after: 'sleep 10; docker-machine start node4',
};

/** Joins continued lines, and drops comments and a pasted prompt. */
export const linesOf = (text: string): string[] =>
  text
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .map((line) => line.trim().replace(/^\$ +/, ''))
    .filter((line) => line !== '' && !line.startsWith('#'));

export function CommandsForm({
  text,
  timing,
  onRun,
}: {
  text: string;
  timing: Timing;
  onRun(text: string): void;
}): JSX.Element {
  const [draft, setDraft] = useState(text);
  const hint = useId();
  const count = linesOf(draft).length;
  const canRun = count > 0 && count <= MAX_LINES;
  return (
    <div className="mt-1 flex flex-none flex-wrap items-start gap-x-2">
      <textarea
        // biome-ignore lint/a11y/noAutofocus: the user has just chosen to type.
        autoFocus={text === ''}
        aria-label={t`Commands`}
        translate="no"
        spellCheck={false}
        autoCapitalize="off"
        rows={Math.min(4, draft.split('\n').length)}
        aria-describedby={hint}
        placeholder={EXAMPLES[timing]}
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
        tooltip={t`At most ${MAX_LINES} lines.`}
        onClick={() => onRun(draft)}
      >
        {t`Run`}
      </Button>
      <p
        id={hint}
        data-not-pictured
        className="basis-full text-small text-t2"
      >{t`A line is a command, a pause such as “wait 10”, or a fault such as “!cable-cut node4”. Shift+Enter begins another line.`}</p>
    </div>
  );
}
