/** The chapters of the lecture, each with the box that keeps it in the lesson. */
import { plural, t } from '@lingui/core/macro';
import type { JSX } from 'react';
import { type Draft, type DraftChapter, labelsOf } from '../../../course/keep/draft.ts';
import { Tag } from '../../components/tag.tsx';
import { changeChapter, selectChapter } from './keep-state.ts';

export function ChapterList({
  draft,
  actions,
  selected,
}: {
  draft: Draft;
  actions: number;
  selected: number;
}): JSX.Element {
  const count = draft.chapters.length;
  const chapters = plural(count, { one: '# chapter', other: '# chapters' });
  const from = plural(actions, { one: 'from # action', other: 'from # actions' });
  return (
    <>
      <p className="flex-none px-4 pt-3 pb-1 text-t2">{t`${chapters} ${from}. Untick the false starts.`}</p>
      <ol aria-label={t`Chapters`} className="min-h-0 flex-1 overflow-y-auto px-2 pb-2">
        {draft.chapters.map((chapter) => (
          <Row key={chapter.key} chapter={chapter} isSelected={chapter.key === selected} />
        ))}
      </ol>
    </>
  );
}

const scrollIntoSight = (row: HTMLElement | null): void => void row?.scrollIntoView({ block: 'nearest' });

function Row({ chapter, isSelected }: { chapter: DraftChapter; isSelected: boolean }): JSX.Element {
  const { key, title, isTicked, topic, form, url, asked } = chapter;
  const [first = asked?.answer[0] ?? url ?? '', ...others] = labelsOf(chapter);
  const more = others.length;
  const tags = { plain: null, prediction: t`Prediction`, exercise: t`Exercise` };
  return (
    <li
      ref={isSelected ? scrollIntoSight : null}
      className={`flex items-center rounded-control ${isSelected ? 'bg-accent-soft' : 'hover:bg-raise'}`}
    >
      <label className="grid w-10 flex-none place-content-center self-stretch phone:w-11">
        <input
          type="checkbox"
          aria-label={t`Keep: ${title}`}
          checked={isTicked}
          disabled={topic === 'unwritable'}
          onChange={({ target: { checked } }) => changeChapter(key, { isTicked: checked })}
          className="size-[18px] accent-accent"
        />
      </label>
      <button
        type="button"
        aria-current={isSelected}
        onClick={() => selectChapter(key)}
        className="-ml-1.5 min-w-0 flex-1 rounded-control py-1.5 pr-2 pl-1.5 text-left -outline-offset-2"
      >
        <span className="flex items-center gap-2">
          <span className={`truncate text-prominent font-[650] ${isTicked ? '' : 'text-t2'}`}>{title}</span>
          {tags[form] && <Tag tone="accent">{tags[form]}</Tag>}
        </span>
        <span className="flex gap-1.5 font-mono text-small text-t2">
          <span translate="no" className="truncate">
            {first}
          </span>
          {more > 0 && <span className="flex-none">{t`and ${more} more`}</span>}
        </span>
      </button>
    </li>
  );
}
