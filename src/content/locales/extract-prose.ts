/** Part of `npm run texts`: brings the catalogues of the lessons, scenes and talk plans up to date, in every language. */
import { getConfig } from '@lingui/conf';
import { DOCUMENT_FOLDERS, documentsIn, updateCatalog } from './documents.ts';

for (const language of getConfig().locales)
  for (const file of DOCUMENT_FOLDERS.flatMap(documentsIn)) await updateCatalog(file, language);
