/** One node: its name, power button, role, notes and tasks. */
import { t } from '@lingui/core/macro';
import { Crown, Laptop, Tag, ZoomIn, ZoomOut } from 'lucide-react';
import type { CSSProperties, JSX } from 'react';
import { toggleNodePower } from '../../../actions/quick-actions.ts';
import { Button } from '../../../components/button.tsx';
import { Tooltip } from '../../../components/tooltip.tsx';
import { toggleDrawing, useDrawings } from '../../../state/drawings.ts';
import { PowerButton } from '../../canvas/controls/power-button.tsx';
import { conditionNote } from '../../canvas/node-condition.ts';
import { NodeSymbol } from '../../canvas/node-symbol.tsx';
import { type ButtonLabel, LABEL_BELOW, powerWord } from '../layout/card-layout.ts';
import type { Density } from '../layout/density.ts';
import type { Card } from '../layout/layout.ts';
import type { NodeModel } from '../model/model.ts';
import type { NodeTone, Note } from '../model/node-status.ts';
import { useHighlight } from '../parts/highlight.ts';
import { CapacityBar } from './capacity-bar.tsx';
import { CountdownText, ElectionRing } from './clocks.tsx';
import { HoldingLines, TailFirst } from './holding-lines.tsx';
import { CoresLine } from './load-marks.tsx';
import { TaskTile } from './task-tile.tsx';

const noteTones = {
  plain: 'text-t2',
  accent: 'font-semibold text-accent',
  danger: 'font-semibold text-danger',
} as const;
/** With these tones, the role line names a role in the swarm and not a state of the host. */
const swarmRoles: readonly NodeTone[] = ['leader', 'candidate', 'member'];

export function NodeCard({ card, density, canKill }: { card: Card; density: Density; canKill: boolean }): JSX.Element {
  const { node, box } = card;
  const { name, power } = node;
  const highlight = useHighlight(`machine:${name}`);
  const height = density.powerButton;
  const shapes: Record<ButtonLabel, CSSProperties> = {
    beside: { height, fontSize: density.status, paddingInline: 7, gap: 4 },
    below: { height, width: height, flexDirection: 'column', fontSize: LABEL_BELOW, lineHeight: 1, padding: 0, gap: 3 },
    none: { height, width: density.isNarrow ? '100%' : height },
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a card is not a form, so it is no fieldset.
    <div
      role="group"
      aria-label={name}
      data-ref={`machine:${name}`}
      data-node={name}
      data-tone={node.tone}
      data-highlight={highlight}
      className="overview-card"
      style={{ left: box.x, top: box.y, width: box.w, height: box.h }}
    >
      {(node.tone === 'leader' || node.tone === 'candidate') && <div data-layer="managers" className="overview-ring" />}
      <div className={density.isNarrow ? 'flex flex-col' : 'flex items-center justify-between gap-1'}>
        <button
          type="button"
          aria-label={`${name}, ${node.role}`}
          aria-pressed={highlight === 'selected'}
          data-hint={roleHint(node)}
          className="overview-name"
          style={{ height }}
        >
          {card.title}
        </button>
        {card.isRoleBeside && <RoleLine node={node} />}
        {node.tone === 'leader' && card.hasButtonRoom && <LeaderButton size={height} />}
        {canKill && node.tone !== 'laptop' && (
          <PowerButton
            data-action
            isOn={power}
            aria-label={power ? t`Kill ${name}` : t`Start ${name}`}
            tooltip={power ? t`Kill ${name}: cut its power without warning` : t`Start ${name} again`}
            style={{ ...shapes[card.buttonLabel], minHeight: height, minWidth: height }}
            onClick={() => toggleNodePower(name)}
          >
            {card.buttonLabel === 'none' ? undefined : powerWord(power, card.buttonLabel)}
          </PowerButton>
        )}
      </div>
      {!card.isRoleBeside && <RoleLine node={node} />}
      {node.notes.map((note) => (
        <NoteLine key={note.text} node={name} note={note} />
      ))}
      {node.mayFillCores && <CoresLine node={name} />}
      {card.capacity && <CapacityBar plan={card.capacity} />}
      <HoldingLines holdings={node.holdings} details={node.details} plan={card.volumes} />
      {card.tiles.map((placed) => (
        <TaskTile key={placed.tile.ref} placed={placed} origin={box} form={density.task} canKill={canKill} />
      ))}
    </div>
  );
}

function roleHint({ tone, isManager, power, role }: NodeModel): string {
  if (!power) return conditionNote('off').hint;
  switch (tone) {
    case 'leader':
      return t`Leader: the manager that the managers have elected. It alone schedules tasks and changes the swarm's state.`;
    case 'candidate':
      return t`Candidate: a manager that asks the others for their votes, to become the leader.`;
    case 'laptop':
      return t`Your own computer, from which you create and reach the machines.`;
    case 'outside':
    case 'failed':
      return t`${role}: this host takes no part in the swarm now.`;
    default:
      return isManager
        ? t`Manager: it keeps a copy of the swarm's state and votes for the leader. It can run tasks too.`
        : t`Worker: it runs the tasks that the leader assigns to it, and has no vote.`;
  }
}

function RoleLine({ node }: { node: NodeModel }): JSX.Element {
  return (
    <div
      data-layer={swarmRoles.includes(node.tone) ? 'managers' : undefined}
      data-hint={roleHint(node)}
      className="overview-line overview-role grow"
    >
      {node.tone === 'leader' && <Crown aria-hidden="true" className="overview-icon" fill="currentColor" />}
      {node.tone === 'laptop' && <Laptop aria-hidden="true" className="overview-icon" />}
      {!node.power && <NodeSymbol condition="off" />}
      {node.hasTimer && <ElectionRing node={node.name} />}
      <span>{node.role}</span>
    </div>
  );
}

function LeaderButton({ size }: { size: number }): JSX.Element {
  const isOpen = useDrawings(({ leader }) => leader !== undefined);
  return (
    <Button
      data-action
      data-speaker-only
      data-layer="managers"
      variant="quiet"
      icon={isOpen ? ZoomOut : ZoomIn}
      aria-label={t`Look inside the leader`}
      aria-expanded={isOpen}
      className="mr-auto text-accent!"
      style={{ width: size, height: size, minWidth: size, minHeight: size }}
      onClick={() => toggleDrawing('leader')}
    />
  );
}

function NoteLine({ node, note }: { node: string; note: Note }): JSX.Element {
  const Icon = note.icon && Tag;
  const { labelKey } = note;
  return (
    <Tooltip content={note.hint}>
      <div
        data-layer={note.countdown === 'election' ? 'managers' : undefined}
        className={`overview-line ${noteTones[note.tone]}`}
        // The Tools menu does the same by keyboard.
        {...(labelKey && { 'data-action': true, onClick: () => toggleDrawing('zone', labelKey) })}
      >
        {Icon && <Icon aria-hidden="true" className="overview-icon" />}
        {note.condition && <NodeSymbol condition={note.condition} />}
        {note.countdown ? (
          <CountdownText node={node} countdown={note.countdown} />
        ) : Icon ? (
          <TailFirst text={note.text} separator="=" />
        ) : (
          <span className={note.text.includes(' ') ? 'wrap-anywhere' : 'truncate'}>{note.text}</span>
        )}
      </div>
    </Tooltip>
  );
}
