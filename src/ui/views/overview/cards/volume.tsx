/** A volume on its node: a cylinder that is as full as its data, or a cloud if all nodes share it. */
import { t } from '@lingui/core/macro';
import { Cloud } from 'lucide-react';
import type { JSX } from 'react';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import { LabelledMark } from '../../parts/labelled-mark.tsx';
import type { HeldVolume } from '../model/holdings.ts';

interface Props {
  volume: HeldVolume;
  isLarge?: boolean;
  /** The texts that the layout has found space for. */
  name?: string;
  state?: string;
}

export function Volume({ volume, isLarge, name: shown, state }: Props): JSX.Element {
  const { name, fill, isShared, isSeparated, hueIndex, states } = volume;
  const theme = useCluster((clusterState) => clusterState.theme);
  const colours = serviceIdentity(hueIndex, theme);
  const explanation = isShared
    ? t`Volume ${name}. Its files are on storage that all nodes share.`
    : t`Volume ${name}. Its data stays on this node.`;
  return (
    <LabelledMark
      label={`${explanation} (${states[0]})`}
      data-drawing="volume"
      data-layer="tasks"
      data-fill={fill}
      data-large={isLarge || undefined}
      className="part-line overview-volume"
    >
      {isShared ? (
        <Cloud stroke={colours.edge} fill={fill === 'none' ? 'none' : colours.fill} />
      ) : (
        <Cylinder level={fill} fill={colours.fill} edge={colours.edge} />
      )}
      {(shown || state) && (
        <div>
          {shown && <b className="font-semibold">{shown}</b>}
          <span className={isSeparated ? 'font-semibold text-danger' : 'text-t2'}>{state}</span>
        </div>
      )}
    </LabelledMark>
  );
}

/** The outline of a cylinder from the height `top` down, with its lid. */
const cylinderFrom = (top: number): string =>
  `M2 ${top}V19a10 3.5 0 0 0 20 0V${top}a10 3.5 0 0 0-20 0a10 3.5 0 0 0 20 0`;

function Cylinder({ level, fill, edge }: { level: HeldVolume['fill']; fill: string; edge: string }): JSX.Element {
  return (
    <svg aria-hidden="true" viewBox="0 0 24 24" strokeWidth={1.2} stroke={edge}>
      <path d={cylinderFrom(5)} fill="var(--card)" strokeDasharray={level === 'none' ? '2.5 2' : undefined} />
      {level !== 'none' && <path d={cylinderFrom(level === 'full' ? 5 : 15)} fill={fill} />}
      {level === 'full' && (
        <path
          d={[5, 9.7, 14.4].map((y) => `M2 ${y}a10 3.5 0 0 0 20 0`).join('')}
          fill="none"
          stroke="#0008"
          strokeWidth={1}
        />
      )}
    </svg>
  );
}
