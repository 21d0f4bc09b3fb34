/** A talk is a list of stops (slides, questions, scenes and lessons) that a teacher clicks through in class. */
import type { Block } from '../format/blocks.ts';
import type { Prediction, Step } from '../format/lesson.ts';
import { type Scene, sceneMoves } from './scene.ts';

/** The talks that come with Swarmscope. */
export const TALK_IDS = ['class-45', 'class-90'] as const;

export interface Talk {
  id: string;
  title: string;
  about: string;
  /** The page at which students open the lessons. The default is the page that shows the talk. */
  address?: string;
  stops: readonly Stop[];
}

export type Stop = {
  title: string;
  minutes?: number;
  /** The blocks that the class sees. A scene shows none, because its cluster needs the space. */
  blocks: readonly Block[];
  /** Only the speaker sees these. */
  notes: readonly Block[];
} /** The steps before `firstStep` only build the cluster. */ & (
  | { kind: 'scene'; scene: Scene; firstStep?: number }
  /** `lesson` is a value for `?lesson=`: the id of a lesson or an incident, or the address of a file. */
  | { kind: 'lesson'; lesson: string }
  | { kind: 'question'; predict: Prediction }
  | { kind: 'statement' | 'break' }
);

/** A position at which a talk waits for the next click. */
export interface TalkPosition {
  stop: number;
  /** The step of a scene. Any other stop has only step 0. */
  step: number;
  /** `before`: the step has not been played, and its question is open. */
  phase: 'before' | 'after';
}

export const sceneStop = (scene: Scene): Stop => ({ kind: 'scene', title: scene.title, scene, blocks: [], notes: [] });

/** A scene that is presented alone is a talk with one stop. */
export function talkOfScene(scene: Scene): Talk {
  return { id: scene.id, title: scene.title, about: scene.about, stops: [sceneStop(scene)] };
}

/** Returns all positions in order. A talk waits before each question, and before the first action of a scene. */
export function positionsOf({ stops }: Talk): TalkPosition[] {
  return stops.flatMap((content, stop) => {
    const first = (content.kind === 'scene' && content.firstStep) || 0;
    const waitsBefore =
      content.kind === 'scene'
        ? content.scene.steps.map(
            (step, index) => step.predict !== undefined || (index === first && sceneMoves(step).length > 0),
          )
        : [content.kind === 'question'];
    const positions = waitsBefore.flatMap((waits, step) =>
      (waits ? (['before', 'after'] as const) : (['after'] as const)).map((phase) => ({ stop, step, phase })),
    );
    return positions.filter(({ step }) => step >= first);
  });
}

/** Returns the question that is open or answered at a position. */
export function questionAt(talk: Talk, position: TalkPosition): Prediction | undefined {
  const one = talk.stops[position.stop]!;
  return one.kind === 'question' ? one.predict : sceneStepAt(talk, position)?.predict;
}

/** Returns undefined at a stop that is not a scene. */
export function sceneStepAt({ stops }: Talk, { stop, step }: TalkPosition): Step | undefined {
  const one = stops[stop]!;
  return one.kind === 'scene' ? one.scene.steps[step] : undefined;
}
