/** Offers the browser's language. The English build has no translations, so a button shows only a language's name. */
import { t } from '@lingui/core/macro';
import { Languages } from 'lucide-react';
import { type JSX, useState } from 'react';
import { chooseLanguage, languageName, languageToOffer } from '../actions/language.ts';
import { Button } from '../components/button.tsx';
import { noticeCard } from '../components/notice-card.ts';

export function LanguageOffer(): JSX.Element | null {
  const [offered, setOffered] = useState(languageToOffer);
  if (offered === null) return null;
  return (
    <section aria-label={t`Language`} className={`${noticeCard} items-center phone:-mb-2.5 phone:py-0.5`}>
      <Languages size={20} aria-hidden="true" />
      {[offered, 'en'].map((language) => (
        <Button
          key={language}
          lang={language}
          variant={language === offered ? 'primary' : 'quiet'}
          onClick={() => void chooseLanguage(language).then(() => setOffered(null))}
        >
          {languageName(language)}
        </Button>
      ))}
    </section>
  );
}
