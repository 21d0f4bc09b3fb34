/** The same page in the other language; the world that is kept goes on there. Each language is a build of its own, in a folder beside the other. */
import { servedSession } from '../../state/served-link.ts';

const isGerman = document.documentElement.lang === 'de';

/** Is there a page in the other language? Not while developing, on a served cluster, or in a page that is one file. */
const isThere = import.meta.env.PROD && servedSession() === null && location.protocol.startsWith('http');

export function LanguageLink() {
  if (!isThere) return null;
  const [folder, name, language] = isGerman ? ['../', 'English', 'en'] : ['./de/', 'Deutsch', 'de'];
  return (
    <a
      href={`${folder}${location.search}`}
      hrefLang={language}
      lang={language}
      className="underline underline-offset-2"
    >
      {name}
    </a>
  );
}
