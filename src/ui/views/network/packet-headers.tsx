/** Draws the headers of a packet at one hop: the VXLAN header, while there is one, around the packet's own addresses. */
import { t } from '@lingui/core/macro';
import { Eye, Lock } from 'lucide-react';
import type { JSX } from 'react';
import type { Hop } from '../../../protocol/network-view.ts';
import { decapsulates } from './hop-text.ts';

export function PacketHeaders({ hop }: { hop: Hop }): JSX.Element {
  const outer = decapsulates(hop) ? undefined : hop.encapsulation;
  const protocol = hop.after.protocol.toUpperCase();
  const Icon = outer?.encrypted ? Lock : Eye;
  const inner = (
    <div className="rounded-control border border-line2 bg-stage px-2 py-0.5 in-data-compact:px-1 in-data-compact:py-0">
      <p className="font-semibold">{outer ? t`Inner packet (${protocol})` : t`Packet (${protocol})`}</p>
      <Addresses src={hop.after.src} dst={hop.after.dst} before={hop.before} />
      {outer && (
        <p
          className={`-mx-1 flex items-center gap-1 rounded-control px-1 font-semibold in-data-compact:hidden ${outer.encrypted ? 'bg-inverse text-on-inverse' : 'bg-danger-soft text-danger'}`}
        >
          <Icon size={12} aria-hidden="true" className="flex-none" />
          {outer.encrypted ? t`Encrypted on the wire` : t`Readable on the wire`}
        </p>
      )}
    </div>
  );
  if (!outer) return <div className="text-caption">{inner}</div>;
  const { vni, mtu, port, encrypted } = outer;
  const spi = `0x${encrypted?.spi}`;
  return (
    <div className="rounded-control border border-t1 bg-raise px-1.5 pt-0.5 pb-1.5 text-caption in-data-compact:px-1 in-data-compact:pt-0 in-data-compact:pb-0.5 in-data-compact:leading-3.5">
      <p className="font-semibold">{t`UDP ${port}, VNI ${vni}, MTU ${mtu}`}</p>
      {encrypted && <p className="font-semibold">{t`IPsec ESP, SPI ${spi}`}</p>}
      <div className="pb-1 in-data-compact:pb-0">
        <Addresses src={outer.outerSrc} dst={outer.outerDst} />
      </div>
      {inner}
    </div>
  );
}

/** An address that this hop rewrote is followed by its old value, struck through. */
function Addresses(props: { src: string; dst: string; before?: { src: string; dst: string } }) {
  return (
    <dl className="font-mono">
      {(['src', 'dst'] as const).map((end) => {
        const old = props.before?.[end];
        const isChanged = Boolean(old) && old !== props[end];
        return (
          <div key={end} className="flex gap-2">
            <dt className="text-t2">{end}</dt>
            <dd className="flex flex-wrap gap-x-2">
              <span className={isChanged ? 'font-bold' : ''}>{props[end] || '–'}</span>
              {isChanged && <del className="text-t2">{old}</del>}
            </dd>
          </div>
        );
      })}
    </dl>
  );
}
