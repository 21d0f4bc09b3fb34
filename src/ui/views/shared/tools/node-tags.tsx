/** Marks nodes with the letter of their partition and the numbers of their degraded links. */
import type { JSX } from 'react';
import type { ObjectBoxes } from '../objects/object-boxes.ts';

/** A smaller node would disappear under its tag. */
const MIN_WIDTH = 36;
/** A larger majority goes without tags, so that the nodes which are cut off stand out. */
const MAX_TAGGED = 12;

/** A letter in a square stands for a partition, a number in a circle for a link. */
export function Tag({ text }: { text: string }): JSX.Element {
  const shape = /^\d/.test(text)
    ? 'rounded-full border-[1.5px] border-t1 bg-stage'
    : 'rounded-[4px] bg-inverse text-on-inverse';
  return (
    <span className={`flex size-5 flex-none items-center justify-center text-small font-bold ${shape}`}>{text}</span>
  );
}

/** A side of a partition or a link, as an entry of a list. */
export function TaggedLine(props: { tag: string; names: string; text: string; isGrave?: boolean }): JSX.Element {
  return (
    <span className="flex min-h-6 items-center gap-2">
      <Tag text={props.tag} />
      <span>
        <b>{props.names}</b> · <span className={props.isGrave ? 'text-danger' : ''}>{props.text}</span>
      </span>
    </span>
  );
}

interface Props {
  boxes: ObjectBoxes;
  tags: readonly (readonly [machine: string, text: string])[];
}

/** Draws the tags on the nodes. They are hidden from screen readers, which get the same from the list over the view. */
export function NodeTags({ boxes, tags }: Props): JSX.Element {
  const byMachine = new Map<string, string[]>();
  const counts = new Map<string, number>();
  for (const [, text] of tags) counts.set(text, (counts.get(text) ?? 0) + 1);
  // Leaves out a tag that most of many nodes share.
  const limit = Math.max(MAX_TAGGED, tags.length / 2);
  for (const [machine, text] of tags)
    if (counts.get(text)! <= limit) byMachine.set(machine, [...(byMachine.get(machine) ?? []), text]);
  return (
    <div aria-hidden="true" className="pointer-events-none absolute inset-0 overflow-hidden">
      {[...byMachine].map(([machine, texts]) => {
        const box = boxes.get(`machine:${machine}`);
        if (!box || box.w < MIN_WIDTH) return null;
        return (
          <div
            key={machine}
            data-tag-of={machine}
            className="absolute flex gap-0.5"
            style={{ left: box.x - 5, top: Math.max(0, box.y - 11) }}
          >
            {texts.map((text) => (
              <Tag key={text} text={text} />
            ))}
          </div>
        );
      })}
    </div>
  );
}
