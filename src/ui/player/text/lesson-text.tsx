/** Renders a lesson's inline text: code, emphasis, links, glossary terms, and the names of cluster objects. */
import { Fragment, type JSX, useEffect, useMemo } from 'react';
import type { Inline, Text } from '../../../course/format/blocks.ts';
import { readInline } from '../../../course/format/markdown/read-inline.ts';
import { inlineCode } from '../../components/surfaces.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';
import { namedObject } from '../../state/named-object.ts';
import { pointAtName, useSpotlight } from '../../state/spotlight.ts';
import { Term } from './glossary/term.tsx';

export function LessonText({ text }: { text: Text }): JSX.Element[] {
  return [...text.entries()].map(([index, inline]) => <InlineSpan key={index} inline={inline} />);
}

/** Renders one line of Markdown, such as a goal or a hint. */
export function InlineText({ text }: { text: string }): JSX.Element {
  return <LessonText text={useMemo(() => readInline(text), [text])} />;
}

function InlineSpan({ inline }: { inline: Inline }): JSX.Element {
  switch (inline.kind) {
    case 'text':
      return <>{inline.text}</>;
    case 'code':
      return (
        <code translate="no" className={inlineCode}>
          <Words text={inline.text} />
        </code>
      );
    case 'emphasis':
      return <em>{inline.text}</em>;
    case 'strong':
      return <ObjectName name={inline.text} />;
    case 'term':
      return <Term id={inline.term}>{inline.text}</Term>;
    case 'link':
      return (
        <a href={inline.url} target="_blank" rel="noreferrer" className="text-accent underline">
          {inline.text}
        </a>
      );
  }
}

/** Each word is a block, so that a flag does not break at its dashes. */
export function Words({ text }: { text: string }): JSX.Element[] {
  return [...text.split(' ').entries()].map(([index, word]) => (
    <Fragment key={index}>
      {index > 0 && ' '}
      <span className="inline-block max-w-full">{word}</span>
    </Fragment>
  ));
}

/** Bold text. The name of an object has its colour, highlights it on hover and focus, and selects it on a click. */
function ObjectName({ name }: { name: string }): JSX.Element {
  const ref = useCluster(({ snapshot, theme }) => namedObject(snapshot, name, theme)?.ref);
  const color = useCluster(({ snapshot, theme }) => namedObject(snapshot, name, theme)?.colour ?? undefined);
  // An element that is removed gets no event when the pointer leaves it.
  useEffect(() => (ref ? () => stopPointing(name) : undefined), [name, ref]);
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('cluster'));
  if (!ref || isHidden) return <strong className="font-bold">{name}</strong>;
  const point = (): void => {
    pointAtName(name);
    useCluster.getState().setHover(ref);
  };
  return (
    <button
      type="button"
      translate="no"
      style={{ color }}
      onPointerEnter={point}
      onFocus={point}
      onPointerLeave={() => stopPointing(name)}
      onBlur={() => stopPointing(name)}
      onClick={() => useCluster.getState().select(ref)}
      className="inline rounded-[3px] font-bold hover:bg-raise"
    >
      {name}
    </button>
  );
}

function stopPointing(name: string): void {
  if (useSpotlight.getState().pointed !== name) return;
  pointAtName(null);
  useCluster.getState().setHover(null);
}
