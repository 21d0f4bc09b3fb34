/** The site that links lead to. A teacher who lectures from their own computer can name a hosted Swarmscope. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { create } from 'zustand';
import { Alert } from '../../components/alert.tsx';
import { verbatim } from '../../components/fields.tsx';
import { readSetting, writeSetting } from '../../state/settings.ts';
import { TextField } from '../controls/editor-fields.tsx';
import { isLocal } from '../controls/link-notes.tsx';

const SITE_SETTING = 'swarmscope.class-site';

const useTypedSite = create<{ typed: string }>()(() => ({ typed: readSetting(SITE_SETTING) ?? '' }));

function typeSite(typed: string): void {
  useTypedSite.setState({ typed });
  writeSetting(SITE_SETTING, typed);
}

function siteOf(typed: string): string | null {
  const address = typed.trim();
  return /^https?:\/\/\S+$/i.test(address) && URL.canParse(address) ? new URL(address).href : null;
}

export function useClassSite(): string {
  const typed = useTypedSite((state) => state.typed);
  return (isLocal(location.href) && siteOf(typed)) || location.href;
}

export function ClassSiteField(): JSX.Element | null {
  const typed = useTypedSite((state) => state.typed);
  if (!isLocal(location.href)) return null;
  const isInvalid = typed.trim() !== '' && siteOf(typed) === null;
  return (
    <div className="mb-3">
      <TextField
        {...verbatim}
        label={t`Address of your hosted Swarmscope, if you have one`}
        type="url"
        placeholder="https://example.org/swarmscope/"
        aria-invalid={isInvalid}
        value={typed}
        onChange={typeSite}
      />
      <Alert message={isInvalid ? t`Begin the address with https://.` : null} className="text-small text-danger" />
    </div>
  );
}
