/** The part of the Teach dialog that starts a presentation: a talk, a scene, or the current cluster. */
import { t } from '@lingui/core/macro';
import { Download } from 'lucide-react';
import type { JSX } from 'react';
import { talkOfScene } from '../../../course/talks/talk.ts';
import { Button, IconButton } from '../../components/button.tsx';
import { downloadText } from '../../components/download.ts';
import { ListButton } from '../../components/list-button.tsx';
import { well } from '../../components/surfaces.ts';
import { builtInTalks, sceneSource, sceneSummaries, sceneWithId, talkSource } from './catalogue.ts';
import { beginTalk, startPresenting } from './presenter-state.ts';

export function PresenterSection(): JSX.Element {
  return (
    <section aria-labelledby="presenting">
      <h3 id="presenting" className="mb-1 text-large font-bold">{t`Talks and scenes`}</h3>
      <p className="mb-2 text-t2">{t`Page Down asks the class a question, plays the step and shows the answer. To write your own, download one and edit it.`}</p>
      <ul aria-label={t`Talks`} className={`${well} mb-2 p-1`}>
        {builtInTalks().map((talk) => (
          <Entry
            key={talk.id}
            {...talk}
            file={`${talk.id}.talk.md`}
            source={talkSource(talk.id)!}
            onOpen={() => beginTalk(talk)}
          />
        ))}
      </ul>
      <Button className="mb-2" onClick={startPresenting}>{t`Present to a class`}</Button>
      <ul aria-label={t`Scenes`} className={`${well} p-1`}>
        {sceneSummaries.map(({ id, title }) => (
          <Entry
            key={id}
            title={title}
            file={`${id}.scene.md`}
            source={sceneSource(id)!}
            onOpen={() => beginTalk(talkOfScene(sceneWithId(id)!))}
          />
        ))}
      </ul>
    </section>
  );
}

interface EntryProps {
  title: string;
  about?: string;
  file: string;
  source: string;
  onOpen: () => void;
}

function Entry({ title, about, file, source, onOpen }: EntryProps): JSX.Element {
  return (
    <li className="flex items-center gap-1 pr-1">
      <ListButton name={title} about={about} onClick={onOpen} className="min-w-0 flex-1 px-2 py-1" />
      <IconButton
        size="small"
        icon={Download}
        aria-label={t`Save ${title} as a file`}
        onClick={() => downloadText(file, source, 'text/markdown')}
      />
    </li>
  );
}
