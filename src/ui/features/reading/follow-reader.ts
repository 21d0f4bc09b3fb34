/** Runs in a static lesson page. It loads the figure (the simulator in an iframe), and syncs it with the scrolling. */
import type { FigureCue, FigureReport, FigureScene } from '../../player/figure/figure-scene.ts';

/** A step is being read once it has risen to this share of the text's visible height. */
const READING_LINE = 0.3;

export function startFigure(figure: HTMLElement): void {
  const find = <Part extends HTMLElement>(selector: string): Part => figure.querySelector<Part>(selector)!;
  const frame = document.importNode(find<HTMLTemplateElement>('template').content, true).querySelector('iframe')!;
  const steps = [...document.querySelectorAll<HTMLElement>('.step')];
  let current: HTMLElement | undefined;
  /** The step at the reading line. A click can make another step the current one, until this one changes. */
  let inView: HTMLElement | undefined;

  const cue = (isReplay = false): void => {
    if (current) frame.contentWindow?.postMessage(cueOf(current, isReplay), location.origin);
  };
  const activateStep = (step: HTMLElement, isReplay = false): void => {
    current?.removeAttribute('aria-current');
    current = step;
    step.setAttribute('aria-current', 'step');
    find('.moment').textContent = step.dataset.caption ?? step.querySelector('h2')!.textContent;
    find<HTMLAnchorElement>('.try').href = step.querySelector<HTMLAnchorElement>('.try')!.href;
    find('.replay').hidden = !sceneIn(step).canReplay;
    cue(isReplay);
  };
  const syncWithScroll = (): void => {
    const step = stepInView(steps, figure);
    if (step !== inView && step !== current) activateStep(step);
    inView = step;
  };

  addEventListener('message', ({ source, data }: MessageEvent<FigureReport | null>) => {
    if (source !== frame.contentWindow) return;
    if (data?.swarmscope === 'awaits-cue') cue();
    if (data?.swarmscope === 'shows-cue') figure.dataset.ready = '';
  });
  for (const type of ['scroll', 'resize']) addEventListener(type, syncWithScroll);
  for (const step of steps) {
    answerIn(step)?.addEventListener('toggle', () =>
      activateStep(step, answerIn(step)?.open && !prefersReducedMotion()),
    );
    // As in the lesson, whose text may say so, a click on an action plays it.
    for (const action of step.querySelectorAll('.command > p, .action'))
      action.addEventListener('click', () => getSelection()?.isCollapsed && activateStep(step, true));
  }
  find('.replay').addEventListener('click', () => cue(true));
  find('.fold').addEventListener('click', () =>
    find('.fold').setAttribute('aria-expanded', String(!figure.toggleAttribute('data-folded'))),
  );
  syncWithScroll();
  find('.screen').append(frame);
}

const answerIn = (step: HTMLElement): HTMLDetailsElement | null => step.querySelector('.question details');
const sceneIn = (step: HTMLElement): FigureScene => JSON.parse(step.dataset.scene!);
const prefersReducedMotion = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/**
 * Chooses what the figure plays. A step has `began` at its start, `opened` after its own actions, `acted` after the
 * learner's, and `ended` soon after its goals were met.
 */
function cueOf(step: HTMLElement, isReplay: boolean): FigureCue {
  const scene = sceneIn(step);
  const { began, opened, acted, ended } = scene.moments;
  const cue = { swarmscope: 'cue', scene } as const;
  if (isReplay && scene.canReplay) return { ...cue, from: began, to: ended, story: 'played' };
  // While the answer to a prediction is collapsed, the figure must not reveal it either.
  if (answerIn(step)?.open === false) return { ...cue, from: opened, to: opened };
  return {
    ...cue,
    from: prefersReducedMotion() ? ended : acted,
    to: ended,
    story: prefersReducedMotion() ? 'ended' : 'played',
  };
}

function stepInView(steps: readonly HTMLElement[], figure: HTMLElement): HTMLElement {
  const { left, bottom } = figure.getBoundingClientRect();
  const isFigureAboveText = left < steps[0]!.getBoundingClientRect().right;
  const top = isFigureAboveText ? bottom : 0;
  const line = top + (innerHeight - top) * READING_LINE;
  return steps.findLast((step) => step.getBoundingClientRect().top <= line) ?? steps[0]!;
}
