/** Offers the code that embeds some chapters of a lesson in a slide or a web page, with a preview. */
import { t } from '@lingui/core/macro';
import { type JSX, useMemo, useState } from 'react';
import { Dialog } from '../../components/dialog.tsx';
import { EMBED_SIZE, EmbedLine } from '../../components/embed-line.tsx';
import { Checkbox } from '../../components/fields.tsx';
import { dangerNote } from '../../components/surfaces.ts';
import { frameQuery } from '../../state/scene-frame.ts';
import { isLocal } from '../controls/link-notes.tsx';
import { ChapterRange } from './chapter-range.tsx';
import { ClassSiteField, useClassSite } from './class-site.tsx';
import type { ExitProps } from './exit-props.ts';
import { lessonAddress } from './lesson-address.ts';
import { ScaledFrame } from './scaled-frame.tsx';

export function EmbedDialog({ lesson, file, chapters: proposed, onClose }: ExitProps): JSX.Element {
  const [chapters, setChapters] = useState(proposed);
  const [loop, setLoop] = useState(false);
  const site = useClassSite();
  const query = frameQuery(chapters, { loop });
  const preview = useMemo(() => lessonAddress(file, location.href, query), [file, query]);
  const source = useMemo(() => lessonAddress(file, site, query), [file, site, query]);
  return (
    <Dialog title={t`Embed in a slide or web page`} width="w-[1140px]" onClose={onClose}>
      <div className="grid items-start gap-x-6 gap-y-3 md:grid-cols-[minmax(0,2fr)_minmax(0,1fr)]">
        <ScaledFrame title={t`Preview`} src={preview} {...EMBED_SIZE} />
        <div className="min-w-0">
          <ChapterRange lesson={lesson} chapters={chapters} onChange={setChapters} />
          <Checkbox checked={loop} onChange={setLoop} className="mb-3 gap-2 phone:min-h-11">
            {t`Play in a loop`}
          </Checkbox>
          <EmbedLine source={source} title={lesson.title}>
            {isLocal(source) && (
              <p className={`${dangerNote} mt-2`}>{t`The embed loads from this computer, so it works only here.`}</p>
            )}
          </EmbedLine>
          <ClassSiteField />
        </div>
      </div>
    </Dialog>
  );
}
