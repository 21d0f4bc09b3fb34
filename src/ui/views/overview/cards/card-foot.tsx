/** Renders the footer of a node's card: the items, such as volumes, that `layout/footer-items.ts` has chosen. */
import { t } from '@lingui/core/macro';
import { Badge, BadgeCheck, FileCog, Heart, HeartOff, KeyRound, Tag } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import { toggleDrawing } from '../../../state/drawings.ts';
import { CountdownText } from '../../parts/clocks.tsx';
import { DetailLines } from '../../parts/detail-lines.tsx';
import { LabelledMark } from '../../parts/labelled-mark.tsx';
import { Cores } from '../../parts/load-marks.tsx';
import { LINE_HEIGHT } from '../../parts/sizes.ts';
import { FOOTER_ITEM_GAP, type FooterItem } from '../layout/footer-items.ts';
import type { Card } from '../layout/layout.ts';
import { certificateTexts, filesTexts } from '../model/holdings.ts';
import { CapacityBar } from './capacity-bar.tsx';
import { Volume } from './volume.tsx';

type ItemProps<Kind extends FooterItem['is']> = Omit<Extract<FooterItem, { is: Kind }>, 'key'>;

export function CardFoot({ card, style }: { card: Card; style: CSSProperties }): JSX.Element | null {
  if (card.fixtures.length === 0) return null;
  return (
    <div className="absolute z-2 flex flex-wrap" style={{ ...style, columnGap: FOOTER_ITEM_GAP }}>
      {card.fixtures.map((fixture) => (
        <div key={fixture.key} style={{ width: fixture.w, order: Number(fixture.is === 'missed') }}>
          {renderItem(fixture, card.node)}
        </div>
      ))}
    </div>
  );
}

function renderItem({ key: _, ...fixture }: FooterItem, node: Card['node']): JSX.Element {
  switch (fixture.is) {
    case 'missed':
      return <MissedHeartbeats {...fixture} node={node.name} />;
    case 'certificate':
      return <Certificate {...fixture} />;
    case 'detail':
      return <DetailLines details={[fixture.detail]} />;
    case 'desired':
      return (
        <div data-drawing="desired" className="overview-desired">
          <DetailLines details={fixture.lines} />
        </div>
      );
    case 'capacity':
      return <CapacityBar plan={fixture.plan} />;
    case 'cores':
      return <Cores node={node.name} tiles={node.tiles} isWide={fixture.isWide} width={fixture.w} />;
    case 'volume':
      return <Volume {...fixture} />;
    case 'volumes':
      return (
        <div className="part-line overflow-hidden">
          {fixture.volumes.map((volume) => (
            <Volume key={volume.name} volume={volume} />
          ))}
        </div>
      );
    case 'files':
      return <Files {...fixture} />;
    case 'plate':
      return <NoteLine {...fixture} />;
  }
}

function MissedHeartbeats({
  node,
  count,
  limit,
  hearts,
  text,
  h,
}: ItemProps<'missed'> & { node: string }): JSX.Element {
  return (
    <LabelledMark
      label={t`${node} has missed ${count} of ${limit} heartbeats`}
      data-layer="managers"
      data-drawing="node-heartbeat"
      className="part-line overview-missed"
      style={{ height: h }}
    >
      {[...Array(hearts).keys()].map((beat) =>
        beat < (count * hearts) / limit ? (
          <HeartOff key={beat} strokeWidth={2.5} />
        ) : (
          <Heart key={beat} className="text-t3" />
        ),
      )}
      <CountdownText node={node} countdown="down" text={text} />
    </LabelledMark>
  );
}

function Files({ files, text }: ItemProps<'files'>): JSX.Element {
  const { kind, names, isGone } = files;
  const Icon = kind === 'secret' ? KeyRound : FileCog;
  const [count, list] = [filesTexts(files).at(-1)!, names.join(', ')];
  return (
    <LabelledMark
      label={isGone ? t`${count} deleted from this node: ${list}` : t`${count} for the tasks on this node: ${list}`}
      data-drawing={kind === 'secret' ? kind : undefined}
      data-state={isGone ? 'gone' : 'held'}
      className={`part-line ${isGone ? 'text-t3 line-through' : ''}`}
    >
      <Icon strokeWidth={2.5} />
      {text}
    </LabelledMark>
  );
}

function Certificate({ state, lines, h }: ItemProps<'certificate'>): JSX.Element {
  const text = certificateTexts(state).at(-1)!.at(-1)!;
  return (
    <LabelledMark label={t`Certificate: ${text}`} data-drawing="certificate" data-state={state} className="flex">
      <span data-seal={state} className="part-line overview-seal" style={{ height: h }}>
        {state === 'old' ? <Badge /> : <BadgeCheck />}
        {lines.join('\n')}
      </span>
    </LabelledMark>
  );
}

function NoteLine({ note: { icon, hint, labelKey }, text, h }: ItemProps<'plate'>): JSX.Element {
  return (
    <div
      data-hint={hint}
      className={`part-line text-t2 ${h > LINE_HEIGHT ? 'whitespace-normal!' : ''}`}
      style={{ height: h }}
      // The Tools menu does the same by keyboard.
      {...(labelKey && { 'data-action': true, onClick: () => toggleDrawing('zone', labelKey) })}
    >
      {icon && <Tag aria-hidden="true" className="self-center" />}
      {text}
    </div>
  );
}
