/** The entry script of the static lesson pages. They work without it, except for the embedded simulator. */
import { startFigure } from './follow-reader.ts';

const figure = document.querySelector<HTMLElement>('.live');
// The simulator loads last, so that it does not compete with the text for bandwidth or CPU.
if (figure) void document.fonts.ready.then(() => requestAnimationFrame(() => setTimeout(() => startFigure(figure))));

document.querySelector('#print')?.addEventListener('click', () => print());

// An answer and the output that proves it give each other away, so they unfold together.
for (const step of document.querySelectorAll('.step')) {
  const folds = step.querySelectorAll('details');
  for (const fold of folds)
    fold.addEventListener('toggle', () => {
      for (const other of folds) other.open = fold.open;
    });
}

// A definition expands in place. Its link would scroll to the end of the page, and so change the figure's step.
for (const term of document.querySelectorAll<HTMLAnchorElement>('.step a.term')) {
  const definition = Object.assign(document.createElement('span'), {
    className: 'definition',
    textContent: term.title,
  });
  term.ariaExpanded = 'false';
  term.addEventListener('click', (event) => {
    event.preventDefault();
    if (definition.isConnected) definition.remove();
    else term.parentElement!.append(definition);
    term.ariaExpanded = String(definition.isConnected);
  });
}
