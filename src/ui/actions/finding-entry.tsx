/** Shows a diagnosed finding (symptom, age, cause, command, remedy) in the problem list and the inspector's Why tab. */

import { t } from '@lingui/core/macro';
import { type JSX, useEffect, useState } from 'react';
import { findingTextOf, subjectOf } from '../../diagnosis/findings/finding-words.ts';
import { spanText } from '../../diagnosis/words/span-text.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Finding, FindingCode, Severity } from '../../protocol/finding.ts';
import { Button } from '../components/button.tsx';
import { CommandBlockButton } from '../components/command-block.tsx';
import { copyText } from '../components/copy-text.ts';
import { SEVERITY_ICONS } from '../components/severity-icons.ts';
import { singlePress } from '../components/single-press.ts';
import { WithCode } from '../components/with-code.tsx';
import { onlyShell, useCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { showTerminal, useDock } from '../state/dock.ts';
import { useHelpLimits } from '../state/findings.ts';
import { machineNamed } from '../state/rows.ts';
import { typeCommand } from '../state/terminal-sessions.ts';
import { typingHost } from './actions.ts';
import { ManualLink } from './manual-link.tsx';
import { openWhy } from './open-why.ts';

const SECOND = 1_000_000;
const COPIED_MS = 3000;

const severityNames: Record<Severity, string> = { problem: t`Problem`, progress: t`In progress`, note: t`Note` };
const linkClass = 'px-1.5! font-semibold text-accent!';

interface FindingEntryProps {
  finding: Finding;
  /** All current findings. */
  findings: readonly Finding[];
  /** Offers to open the finding's subject in the inspector. */
  hasWhy?: boolean;
}

export function FindingEntry({ finding, findings, hasWhy = false }: FindingEntryProps): JSX.Element {
  const { symptom, cause, details, command, host, remedy, misfit } = findingTextOf(finding, findings);
  const hasRemedy = !useHelpLimits((state) => state.areHidden) && remedy !== '';
  const [showsRemedy, setShowsRemedy] = useState(false);
  const { severity, since } = finding;
  const Icon = SEVERITY_ICONS[severity];
  return (
    <article aria-label={symptom.replaceAll('`', '')} className="text-body wrap-anywhere select-text">
      <p>
        <b className={`font-[650] ${severity === 'problem' ? 'text-danger' : ''}`}>
          <Icon size={14} role="img" aria-label={severityNames[severity]} className="mr-1 inline align-[-2px]" />
          <WithCode text={symptom} wrongPiece={misfit} />
        </b>{' '}
        {!finding.isUndated && <Age since={since} />}
      </p>
      <p>
        <WithCode text={`${cause} ${details}`.trim()} />
      </p>
      <div className="mt-1 flex flex-wrap items-center gap-x-1 gap-y-0.5">
        {command && <Command command={command} host={host} />}
        <span className="flex">
          {hasRemedy && (
            <Button
              variant="quiet"
              size="small"
              aria-expanded={showsRemedy}
              className={linkClass}
              onClick={() => setShowsRemedy(!showsRemedy)}
            >
              {t`How to fix`}
            </Button>
          )}
          {hasWhy && (
            <Button variant="quiet" size="small" className={linkClass} onClick={() => openWhy(subjectOf(finding))}>
              {t`Why?`}
            </Button>
          )}
        </span>
      </div>
      {hasRemedy && showsRemedy && <Remedy text={remedy} code={finding.code} />}
    </article>
  );
}

function Remedy({ text, code }: { text: string; code: FindingCode }): JSX.Element {
  return (
    <p ref={bringIntoView} className="mt-1 scroll-mb-2 rounded-control bg-accent-soft px-2 py-1">
      <WithCode text={text} /> <ManualLink page={`findings.html#${code}`}>{t`Manual`}</ManualLink>
    </p>
  );
}

function bringIntoView(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

/** Shows a finding's age, as its counts change while it lasts. On a real swarm it may predate the connection. */
function Age({ since }: { since: Micros }): JSX.Element {
  const seconds = useCluster(({ snapshot }) => Math.max(0, Math.floor(((snapshot?.now ?? since) - since) / SECOND)));
  const hasWholeHistory = useCapability('wholeHistory');
  const age = seconds < 60 ? `${seconds} s` : spanText(seconds * SECOND);
  return (
    <span className="text-small whitespace-nowrap text-t2 tabular-nums">
      {hasWholeHistory ? t`began ${age} ago` : t`seen for ${age}`}
    </span>
  );
}

/** A click runs the command, or copies it if no terminal on the page reaches its host. */
export function Command({ command, host }: { command: string; host: string | undefined }): JSX.Element {
  const [outcome, setOutcome] = useState('');
  useEffect(() => {
    if (!outcome) return;
    const timer = setTimeout(() => setOutcome(''), COPIED_MS);
    return () => clearTimeout(timer);
  }, [outcome]);
  const run = (): void => {
    if (hasTerminalOn(host)) runInTerminal(host, command);
    else void copyText(command).then(setOutcome);
  };
  return (
    <>
      <CommandBlockButton
        data-destructive
        {...singlePress}
        onClick={run}
        translate="no"
        className="min-h-6 max-w-full px-2 py-[3px] font-mono"
      >
        {command}
        {host && <span className="font-ui text-t2"> {t`on ${host}`}</span>}
      </CommandBlockButton>
      <span aria-live="polite" className="order-last text-small text-t2">
        {outcome}
      </span>
    </>
  );
}

function runInTerminal(wanted: string | undefined, command: string): void {
  const { snapshot } = useCluster.getState();
  const host = wanted ?? (snapshot && typingHost(snapshot, useDock.getState().terminalHost, command));
  if (!host) return;
  showTerminal(host);
  typeCommand(host, command);
}

/** Returns true if the page has a terminal on the host. Most embeds have none, and a real swarm has only one. */
function hasTerminalOn(host: string | undefined): boolean {
  if (!document.getElementById('terminal')) return false;
  if (host === undefined) return true;
  const only = onlyShell();
  return only ? only === host : machineNamed(useCluster.getState().snapshot, host)?.power === true;
}
