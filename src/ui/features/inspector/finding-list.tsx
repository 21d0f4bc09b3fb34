/** Lists the findings (diagnosed problems) of the selected object, at the top of the inspector's Why tab. */
import { t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { findingTextOf, subjectOf } from '../../../diagnosis/findings/finding-words.ts';
import { causeOf } from '../../../diagnosis/findings/relations.ts';
import type { Finding } from '../../../protocol/finding.ts';
import { FindingEntry } from '../../actions/finding-entry.tsx';
import { well } from '../../components/surfaces.ts';
import { WithCode } from '../../components/with-code.tsx';
import { ObjectLink } from './object-link.tsx';

/** `own` are the object's findings. `findings` are all current ones, in which their causes are looked up. */
export function FindingList({ own, findings }: Record<'own' | 'findings', readonly Finding[]>): JSX.Element | null {
  if (own.length === 0) return null;
  const causes = own.map((finding) => causeOf(finding, findings));
  return (
    <ul aria-label={t`Its problems`} className={`mb-3 divide-y divide-line ${well}`}>
      {own.map((finding, index) => {
        const cause = causes[index];
        const showsCause = cause && !own.includes(cause) && causes.indexOf(cause) === index;
        return (
          <li key={finding.id} className="px-3 py-2">
            <FindingEntry finding={finding} findings={findings} />
            {showsCause && (
              <p className="mt-1 text-body text-t2">
                {t`Cause:`}{' '}
                <ObjectLink to={subjectOf(cause)}>
                  <WithCode text={findingTextOf(cause, findings).symptom} />
                </ObjectLink>
              </p>
            )}
          </li>
        );
      })}
    </ul>
  );
}
