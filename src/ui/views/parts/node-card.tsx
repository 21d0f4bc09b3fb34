/** Renders a node's card: a box with its role badge, name, status line and power button. Views add the contents. */

import type { ComponentProps, JSX } from 'react';
import { withShownWords } from '../../components/label-in-name.ts';
import { NodePowerButton } from '../shared/controls/power-button.tsx';
import { boxStyle } from '../shared/geometry.ts';
import { TIME_PLACEHOLDER } from '../shared/node-line.ts';
import type { CardHead, CardNode } from './card-head.ts';
import { CountdownText } from './clocks.tsx';
import type { Highlight } from './highlight.ts';
import { RoleBadge, roleHint } from './role-badge.tsx';
import { CARD_FORMS } from './sizes.ts';
import './parts.css';

interface Props extends ComponentProps<'div'> {
  node: CardNode;
  head: CardHead;
  highlight?: Highlight;
  canKill: boolean;
  /** Makes the badge a button. */
  badgeButton?: ComponentProps<'button'> | undefined;
}

export function NodeCard({
  node,
  head,
  highlight,
  canKill,
  badgeButton,
  style,
  children,
  ...rest
}: Props): JSX.Element {
  const { name, power, line } = node;
  return (
    // biome-ignore lint/a11y/useSemanticElements: a card is not a form, so it is no fieldset.
    <div
      {...rest}
      role="group"
      aria-label={name}
      data-ref={`machine:${name}`}
      data-node={name}
      data-tone={node.tone}
      data-form={head.form}
      data-highlight={highlight}
      className="node"
      style={{ ...style, borderRadius: CARD_FORMS[head.form].radius }}
    >
      <button
        type="button"
        aria-label={withShownWords(`${name}, ${node.role}`, ...head.lines)}
        aria-pressed={highlight === 'selected'}
        data-hint={roleHint(node)}
        className="node-name"
        style={{ ...boxStyle(head.name), fontSize: head.type }}
      >
        {head.lines.join('\n')}
      </button>
      <RoleBadge node={node} button={badgeButton} style={boxStyle(head.badge)} />
      <div
        data-layer={line.isRaftOnly ? 'managers' : undefined}
        data-tone={line.tone === 'plain' && node.isManager && line.isRaftOnly ? 'accent' : line.tone}
        data-hint={line.hint === node.role ? roleHint(node) : line.hint}
        className="node-status"
        style={boxStyle(head.status)}
      >
        {head.statusText.includes(TIME_PLACEHOLDER) ? (
          <CountdownText node={name} countdown="election" text={head.statusText} />
        ) : (
          head.statusText
        )}
      </div>
      {canKill && node.tone !== 'laptop' && (
        <NodePowerButton
          node={name}
          isOn={power}
          words={head.hasPowerWord ? 'verb' : 'none'}
          size="small"
          className="node-power"
          style={boxStyle(head.power)}
        />
      )}
      {children}
    </div>
  );
}
