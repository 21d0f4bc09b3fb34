/** Shows a link with a button that copies it. */
import { plural, t } from '@lingui/core/macro';
import { Check, Copy } from 'lucide-react';
import { type JSX, type ReactNode, useState } from 'react';
import { Button } from './button.tsx';
import { fieldClass } from './control-classes.ts';

export function LinkLine({
  address,
  label,
  copiedText = t`Link copied.`,
  children,
}: {
  address: string;
  label: string;
  copiedText?: string;
  children?: ReactNode;
}): JSX.Element {
  const [copied, setCopied] = useState<'no' | 'yes' | 'failed'>('no');
  const length = address.length;
  const copy = () => {
    // The clipboard needs permission and HTTPS; without them the user copies by hand.
    const done = navigator.clipboard?.writeText(address) ?? Promise.reject(new Error('no clipboard'));
    done.then(
      () => setCopied('yes'),
      () => setCopied('failed'),
    );
  };
  return (
    <div className="mb-4">
      <div className="flex gap-2">
        <input
          readOnly
          data-begin-here
          aria-label={label}
          value={address}
          // Selecting backwards keeps the beginning in sight, which says where the link leads.
          onFocus={({ target }) => target.setSelectionRange(0, length, 'backward')}
          className={`${fieldClass} h-9 min-w-0 flex-1 font-mono text-small phone:h-11`}
        />
        <Button variant="primary" size="large" icon={copied === 'yes' ? Check : Copy} onClick={copy}>
          {t`Copy`}
        </Button>
      </div>
      <p role="status" className="mt-1 min-h-[18px] text-small text-t2">
        {copied === 'yes' && copiedText}
        {copied === 'failed' && t`The browser blocked copying. Select the link and copy it yourself.`}
        {copied === 'no' && plural(length, { one: '# character', other: '# characters' })}
      </p>
      {children}
    </div>
  );
}
