/** Renders the extra lines of text that an optional overlay adds to a task's tile or a node's card. */
import { Ban, Database, KeyRound, Layers, Lock, MessagesSquare, Signature } from 'lucide-react';
import type { JSX } from 'react';
import type { Detail } from './tile.ts';

const DETAIL_ICONS = {
  image: Layers,
  key: KeyRound,
  volume: Database,
  lock: Lock,
  ban: Ban,
  signature: Signature,
  gossip: MessagesSquare,
};

export function DetailLines({ details }: { details: readonly Detail[] }): JSX.Element[] {
  return details.map(({ icon, text }) => {
    const Icon = icon && DETAIL_ICONS[icon];
    return (
      <div key={`${icon} ${text}`} className={`part-line ${icon === 'ban' ? 'font-bold text-danger' : ''}`}>
        {Icon && <Icon aria-hidden="true" />}
        <PrefixTruncated text={text} separator={icon ? '/' : '→'} />
      </div>
    );
  });
}

/** Truncates the part before `separator` first, because the part after it is more distinctive. */
function PrefixTruncated({ text, separator }: { text: string; separator: string }): JSX.Element {
  const prefix = text.slice(0, Math.max(0, text.indexOf(separator)));
  return (
    <span className="flex min-w-0">
      {prefix && <span className="min-w-[1ch] shrink-[10000] truncate whitespace-pre!">{prefix}</span>}
      <span className="truncate">{text.slice(prefix.length)}</span>
    </span>
  );
}
