/** The two cards of the Network view's sidebar: the request with its numbered steps, and the client that sent it. */
import { t } from '@lingui/core/macro';
import { Laptop, X } from 'lucide-react';
import type { JSX } from 'react';
import { targetName } from '../../../diagnosis/requests/names.ts';
import type { RequestStep } from '../../../protocol/request-story.ts';
import { type Followed, followedAt } from '../../state/followed.ts';
import { serviceWithId } from '../../state/rows.ts';
import { hasNumber } from '../shared/request/request-trail.ts';
import { endNotes } from '../shared/request/route-text.ts';
import { chapterLabels, packetLabel, placeName } from '../shared/request/step-labels.ts';
import { Heading } from './heading.tsx';
import { dnsRecords } from './scene.ts';
import { useViewContext } from './view-context.ts';

const CARD = 'rounded-card bg-card px-2.5 py-1.5 text-small/4 wrap-anywhere shadow-card';
const MAX_RECORDS = 6;

/**
 * Lists the request's steps, unless it is followed: then the caption and the time bar narrate them. `detail` says how
 * much the card has space for.
 */
export function RequestCard({ detail }: { detail: 'outcome' | 'steps' | 'details' }): JSX.Element {
  const { drawn, route, followed } = useViewContext().subject;
  const notes = route && endNotes(route);
  const steps = followed || detail === 'outcome' ? [] : (drawn?.story.steps.filter(hasNumber) ?? []);
  const noteOf = (step: RequestStep): string | undefined => {
    if (step.kind === 'send') return notes?.task;
    return step === steps[0] ? notes?.client : undefined;
  };
  return (
    <div className={`grid justify-items-start gap-1.5 ${CARD}`}>
      <Heading />
      {steps.length > 0 && (
        <ol className="grid gap-1.5">
          {steps.map((step) => (
            <Step
              key={step.startMs}
              followed={followedAt(drawn!.story, drawn!.story.steps.indexOf(step))}
              note={noteOf(step)}
              hasDetails={detail === 'details'}
            />
          ))}
        </ol>
      )}
      <DnsRecords />
    </div>
  );
}

function Step({ followed, note, hasDetails }: { followed: Followed; note?: string; hasDetails: boolean }): JSX.Element {
  const { snapshot } = useViewContext();
  const { step, index } = followed;
  const { content, tunnel } = packetLabel(followed, snapshot);
  const balancerOrTunnel = step.kind === 'balance' ? placeName(step.way.at(-1)!, snapshot) : tunnel;
  const details = [step.kind === 'lookup' || step.kind === 'drop' ? content.replace('✕ ', '') : balancerOrTunnel, note];
  return (
    <li className="flex gap-1.5">
      <span data-step-number={step.kind} className="static! flex-none translate-none! self-start">
        {step.kind === 'drop' ? <X aria-hidden="true" strokeWidth={3.5} /> : index + 1}
      </span>
      <span className="grid pt-0.5 text-t2">
        <b className="text-t1">{chapterLabels(step, snapshot)[0]}</b>
        {details.map((text) => hasDetails && text && <span key={text}>{text}</span>)}
      </span>
    </li>
  );
}

function DnsRecords(): JSX.Element | null {
  const { snapshot, subject } = useViewContext();
  const records = dnsRecords(snapshot, subject);
  if (records.length === 0) return null;
  return (
    <p className="flex flex-wrap gap-x-1.5 gap-y-0.5">
      <b className="basis-full">
        {t`DNS, no VIP:`} <code>{serviceWithId(snapshot, subject.serviceId ?? null)?.name}</code>
      </b>
      {records.slice(0, MAX_RECORDS).map((address) => (
        <code key={address} className="rounded-tag bg-raise px-1">
          {address}
        </code>
      ))}
      {records.length > MAX_RECORDS && `+${records.length - MAX_RECORDS}`}
    </p>
  );
}

export function ClientCard({ isLow }: { isLow: boolean }): JSX.Element | null {
  const { route, drawn, ports } = useViewContext().subject;
  const isSender = drawn?.story.exchanges[0]?.caller.is === 'client';
  if (!isSender && ports.length === 0) return null;
  const flow = drawn?.story.exchanges[0]?.flow ?? route?.flow;
  return (
    <div
      className={`flex flex-none flex-col justify-center ${isLow ? '' : 'h-[68px]'} ${CARD} ${isSender ? 'outline-2 -outline-offset-2 outline-t1' : ''}`}
    >
      <b className="flex items-center gap-1.5 text-body">
        <Laptop size={18} aria-hidden="true" />
        {t`Client`}
      </b>
      {!isLow && <span className="text-t2">{t`outside the cluster`}</span>}
      {!isLow && isSender && flow && <code className="truncate">curl {targetName(flow)}</code>}
    </div>
  );
}
