/** Draws a node's volumes, secrets, configs and certificate, between its role and its tasks. */
import { plural, t } from '@lingui/core/macro';
import { Badge, BadgeCheck, Ban, Cloud, Database, FileCog, KeyRound, Layers, Lock, Signature } from 'lucide-react';
import type { JSX } from 'react';
import { serviceIdentity } from '../../../look/identity.ts';
import { useCluster } from '../../../state/cluster-store.ts';
import type { VolumePlan } from '../layout/card-layout.ts';
import { type HeldFiles, type HeldVolume, type Holdings, namesRole, VOLUMES_NAMED } from '../model/holdings.ts';
import type { Detail } from '../model/tiles.ts';
import { LabelledMark } from '../parts/labelled-mark.tsx';

export function HoldingLines({
  holdings,
  details,
  plan,
}: {
  holdings: Holdings;
  details: Detail[];
  plan: VolumePlan;
}): JSX.Element {
  const { volumes, files, certificate } = holdings;
  return (
    <>
      {certificate && <Certificate state={certificate} />}
      {files.map((held) => (
        <Files key={`${held.kind} ${held.isGone}`} {...held} />
      ))}
      <DetailLines details={details} />
      {volumes.length > VOLUMES_NAMED ? (
        <div className="overview-line text-t2">
          {volumes.map((volume) => (
            <Volume key={volume.name} volume={volume} form="icon" />
          ))}
          <span className="shrink-[10000] truncate">
            {plural(volumes.length, { one: '# volume', other: '# volumes' })}
          </span>
        </div>
      ) : (
        volumes.map((volume, at) => (
          <Volume key={volume.name} volume={volume} form={plan.isLarge ? 'large' : 'line'} text={plan.texts[at]} />
        ))
      )}
    </>
  );
}

const DETAIL_ICONS = { image: Layers, key: KeyRound, volume: Database, lock: Lock, ban: Ban, signature: Signature };

export function DetailLines({ details }: { details: readonly Detail[] }): JSX.Element[] {
  return details.map(({ icon, text }) => {
    const Icon = icon && DETAIL_ICONS[icon];
    return (
      <div key={`${icon} ${text}`} className={`overview-line ${icon === 'ban' ? 'font-bold text-danger' : ''}`}>
        {Icon && <Icon aria-hidden="true" className="overview-icon" />}
        <TailFirst text={text} separator={icon ? '/' : '→'} />
      </div>
    );
  });
}

interface VolumeProps {
  volume: HeldVolume;
  form: 'large' | 'line' | 'icon';
  text?: VolumePlan['texts'][number];
}

function Volume({ volume, form, text }: VolumeProps): JSX.Element {
  const { name, fill, isShared, isParted, hueIndex, states } = volume;
  const theme = useCluster((world) => world.theme);
  const colours = serviceIdentity(hueIndex, theme);
  const where = isShared
    ? t`Volume ${name}. Its files are on storage that all nodes share.`
    : t`Volume ${name}. Its data stays on this node.`;
  const label = `${where} (${states[0]})`;
  return (
    <LabelledMark
      label={label}
      data-drawing="volume"
      data-layer="tasks"
      data-fill={fill}
      data-size={form}
      className="overview-line overview-volume"
    >
      {isShared ? (
        <Cloud className="overview-icon" stroke={colours.edge} fill={fill === 'none' ? 'none' : colours.fill} />
      ) : (
        <Cylinder level={fill} fill={colours.fill} edge={colours.edge} />
      )}
      {text && (
        <div>
          <span className="truncate">{text.name}</span>
          <span className={isParted ? 'font-semibold text-danger' : 'text-t2'}>{text.state}</span>
        </div>
      )}
    </LabelledMark>
  );
}

/** Cuts a stack's prefix or a label's key first, because the rest tells one from another. */
export function TailFirst({ text, separator }: { text: string; separator: string }): JSX.Element {
  const prefix = text.slice(0, Math.max(0, text.indexOf(separator)));
  return (
    <span className="flex min-w-0">
      {prefix && <span className="min-w-[1ch] shrink-[10000] truncate whitespace-pre!">{prefix}</span>}
      <span className="truncate">{text.slice(prefix.length)}</span>
    </span>
  );
}

/** The outline of a cylinder from the height `top` down, with its lid. */
const cylinderFrom = (top: number): string =>
  `M2 ${top}V19a10 3.5 0 0 0 20 0V${top}a10 3.5 0 0 0-20 0a10 3.5 0 0 0 20 0`;

function Cylinder({ level, fill, edge }: { level: HeldVolume['fill']; fill: string; edge: string }): JSX.Element {
  return (
    <svg aria-hidden="true" viewBox="0 0 24 24" className="overview-icon" strokeWidth={1.4} stroke={edge}>
      <path d={cylinderFrom(5)} fill="var(--stage)" strokeDasharray={level === 'none' ? '2.5 2' : undefined} />
      {level !== 'none' && <path d={cylinderFrom(level === 'full' ? 5 : 15)} fill={fill} />}
      {level === 'full' && (
        <path
          d={[5, 9.7, 14.4].map((y) => `M2 ${y}a10 3.5 0 0 0 20 0`).join('')}
          fill="none"
          stroke="#0009"
          strokeWidth={1}
        />
      )}
    </svg>
  );
}

function Files({ kind, names, isGone }: HeldFiles): JSX.Element {
  const Icon = kind === 'secret' ? KeyRound : FileCog;
  const count =
    kind === 'secret'
      ? plural(names.length, { one: '# secret', other: '# secrets' })
      : plural(names.length, { one: '# config', other: '# configs' });
  const list = names.join(', ');
  const label = isGone ? t`${count} deleted from this node: ${list}` : t`${count} for the tasks on this node: ${list}`;
  return (
    <LabelledMark
      label={label}
      data-drawing={kind === 'secret' ? kind : undefined}
      data-state={isGone ? 'gone' : 'held'}
      className={`overview-line ${isGone ? 'text-t3 line-through' : ''}`}
    >
      <Icon className="overview-icon" strokeWidth={2.5} />
      <span className="truncate">{names.length === 1 ? list : count}</span>
    </LabelledMark>
  );
}

function Certificate({ state }: { state: NonNullable<Holdings['certificate']> }): JSX.Element {
  const texts = { old: t`Old CA`, new: t`New CA`, manager: t`Manager`, worker: t`Worker` };
  const text = texts[state];
  const label = t`Certificate: ${text}`;
  return (
    <LabelledMark label={label} data-drawing="certificate" data-state={state} className="flex">
      <span data-seal={state} className="overview-line overview-seal">
        {state === 'old' ? <Badge className="overview-icon" /> : <BadgeCheck className="overview-icon" />}
        <span className="truncate">
          {namesRole(state) && <b className="block truncate">{t`Certificate`}:</b>}
          {text}
        </span>
      </span>
    </LabelledMark>
  );
}
