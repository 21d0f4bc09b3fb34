/** Draws the headers of a packet at one hop: the VXLAN header, while there is one, around the packet's own addresses. */
import { t } from '@lingui/core/macro';
import { Eye, Lock } from 'lucide-react';
import type { JSX } from 'react';
import type { Encapsulation, PacketHeader } from '../../../../protocol/network-view.ts';
import { useNetworkColour } from './network-colour.ts';

export function PacketHeaders({
  header,
  before,
  outer,
}: {
  header: PacketHeader;
  before?: PacketHeader;
  outer?: Encapsulation;
}): JSX.Element {
  const colour = useNetworkColour()(outer?.network ?? '');
  const protocol = header.protocol.toUpperCase();
  const inner = (
    <div
      data-packet={outer ? 'inner' : 'bare'}
      data-hint={t`The packet, with its source and destination`}
      className="rounded-control border border-line2 bg-stage px-1 py-0.5 in-data-compact:py-0"
    >
      <p className="flex items-center justify-between gap-1.5">
        <b className="font-semibold">{t`Packet (${protocol})`}</b>
        {outer && <span translate="no" className="text-t2">{`MTU ${outer.mtu}`}</span>}
      </p>
      <Addresses src={header.src} dst={header.dst} before={before} />
    </div>
  );
  if (!outer) return inner;
  const { vni, port, encrypted } = outer;
  const spi = `0x${encrypted?.spi}`;
  return (
    <div
      data-packet="outer"
      data-hint={t`VXLAN wraps the packet to carry it from one node to another`}
      className="rounded-control border-2 px-1 pb-0.5 in-data-compact:pb-px"
      style={{ borderColor: colour, background: `color-mix(in srgb, ${colour} 14%, var(--stage))` }}
    >
      <Addresses src={outer.outerSrc} dst={outer.outerDst} />
      {encrypted && <p className="-mx-1 bg-inverse px-1 text-on-inverse">{t`IPsec ESP, SPI ${spi}`}</p>}
      <p translate="no" className="font-bold">{`UDP ${port}, VNI ${vni}`}</p>
      {inner}
    </div>
  );
}

export function Readability({ outer: { encrypted } }: { outer: Encapsulation }): JSX.Element {
  const Icon = encrypted ? Lock : Eye;
  return (
    <p className="flex items-center justify-center gap-1 py-0.5 font-semibold">
      <Icon size={13} aria-hidden="true" className="flex-none" />
      {encrypted ? t`Encrypted on the wire` : t`Readable on the wire`}
    </p>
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
