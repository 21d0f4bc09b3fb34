/** Shows a link as a QR code, black on white in both themes so that it can be scanned. It can fill the screen. */
import { t } from '@lingui/core/macro';
import { Maximize } from 'lucide-react';
import { type JSX, useMemo, useRef } from 'react';
import { Button } from './button.tsx';
import { isDense, qrAddress, qrCode } from './qr-code.ts';

export function DenseCodeNote({ address, className }: { address: string; className: string }): JSX.Element | null {
  const rows = useMemo(() => qrCode(address), [address]);
  if (!rows || !isDense(rows)) return null;
  return (
    <p className={className}>
      {t`This code is too dense to scan from the back of a room. Scan it from close up, or share the link.`}
    </p>
  );
}

export function QrFigure({ address }: { address: string }): JSX.Element {
  const image = useRef<HTMLImageElement>(null);
  const code = useMemo(() => qrAddress(address), [address]);
  if (!code)
    return <p className="mt-1">{t`The link is too long for a QR code. Share the link or the file instead.`}</p>;
  return (
    <div className="mt-2 flex flex-col items-center gap-2">
      <img
        ref={image}
        alt={t`QR code of the link`}
        src={code}
        onPointerUp={() => document.fullscreenElement && void document.exitFullscreen()}
        className="w-[min(100%,440px,58dvh)] bg-[#fff]"
      />
      <DenseCodeNote address={address} className="text-small text-t2" />
      {document.fullscreenEnabled && (
        <Button icon={Maximize} onClick={() => void image.current?.requestFullscreen()}>{t`Fill the screen`}</Button>
      )}
    </div>
  );
}
