// @module-tag slow
import { describe, expect, test } from 'vitest';
import { readCatalog } from '../../content/locales/catalog.ts';
import { courseFiles } from '../../testing/lessons/course-files.ts';
import { readAttempts, readMarkdownLesson } from '../format/markdown/read-markdown.ts';
import { LAYERS, PAGE_PARTS } from '../format/page-parts.ts';
import { CONTROL_LABELS } from './control-labels.ts';
import { hiddenParts } from './step-parts.ts';

const block = (name: string, text: string): string => `\n\n\`\`\`${name}\n${text}\n\`\`\``;

/** Returns the parts that the last of these steps shows. */
function shown(...steps: string[]): string[] {
  const source = `---\ntitle: T\nstart: first-swarm\n---\n${steps.map((step) => `\n## S\n\n${step}\n`).join('')}`;
  const hidden = hiddenParts(readMarkdownLesson(source, 'own-test'), steps.length - 1, ['backend']);
  return PAGE_PARTS.filter((part) => part !== 'cluster' && !hidden.includes(part));
}

const PLAIN = 'Look at the picture.';
const POWERED_OFF = block('goals', '- { say: Done, check: { machine: node1, power: false } }');

test.each(['en', 'de'])('the intro in "%s" reveals nodes, tasks, managers and the network in turn', (language) => {
  const intro = readMarkdownLesson(courseFiles(language).get('ten-minutes')!, 'ten-minutes');
  const layers = [0, 1, 2, 3, 4].map((index) => LAYERS.filter((one) => !hiddenParts(intro, index).includes(one)));
  expect(layers).toEqual([[], ['tasks'], ['tasks'], ['tasks', 'managers'], LAYERS]);
  expect(hiddenParts(intro, intro.steps.length)).toEqual([]);
});

describe('a step shows', () => {
  test('only the nodes if it needs nothing', () => expect(shown(PLAIN)).toEqual([]));

  test.each([
    ['Open the **Tools** menu.', 'tools'],
    ['Open **History** and wait.', 'history'],
    ['Click Next moment and wait.', 'history'],
    ['Click Examples and wait.', 'send'],
    ['Öffne den Verlauf und warte.', 'history'],
    ['Öffne die Zeitleiste und warte.', 'history'],
    ['Use the power button.', 'faults'],
    ['See the picture. Then turn node1 off.', 'faults'],
    ['Click Add, and read the list.', 'add'],
    ['In the picture, click add.', 'add'],
    ['**Add** is on the left.', 'add'],
    ['The Add menu is on the left.', 'add'],
    ['Klicke links auf Hinzufügen und warte.', 'add'],
    ['Add service is on the left.', 'add'],
    ['“Share” makes the link.', 'share'],
    ['`Step forward` skips the wait.', 'history'],
    ['Press Kill on the left.', 'faults'],
    ['Read the caption.', 'caption'],
    ['Press **Why?** beside the text.', 'caption'],
    ['Press **Kill the leader**.', 'kill-leader'],
    ['Start the load generator.', 'send'],
    ['Click the port of node3.', 'send'],
    ['Press the + of web.', 'scale'],
    ['Find the line of **backend**.', 'network'],
    ['Find the boxes of **web**.', 'tasks'],
    [PLAIN + block('hints', '- say: The Raft view helps.'), 'views'],
  ])('what its text names: %s', (step, part) => expect(shown(step)).toContain(part));

  test.each(['Add the numbers.', 'Click the node. Share your idea.', 'Open the Address field.'])(
    'no control for a mere word: %s',
    (step) => expect(shown(step)).toEqual([]),
  );

  test('the controls for a goal, unless it has a button for that', () => {
    expect(shown(PLAIN + POWERED_OFF)).toContain('faults');
    expect(shown(PLAIN + block('do', '!power-off node1') + POWERED_OFF)).toEqual(['tasks', 'managers', 'caption']);
  });

  test('Start in a challenge, and wherever it shows Kill', () => {
    const challenge = block('step', 'kind: challenge') + block('goals', '- { say: Done, check: { typed: ls } }');
    expect(shown(PLAIN + challenge)).toEqual([...LAYERS, 'start', 'history', 'views', 'caption', 'problems', 'send']);
    expect(shown(PLAIN + POWERED_OFF)).toContain('start');
  });

  test('the controls for its solution', () => {
    expect(shown(PLAIN + block('solution', '!link-cut node1 node2'))).toContain('tools');
    expect(shown(PLAIN + block('solution', 'node1: docker service scale web=2'))).toContain('scale');
  });

  test('the layers of earlier steps, but not their controls', () => {
    expect(shown('See the leader in the Timeline.', PLAIN)).toEqual(['managers']);
  });

  test('what it asks for, with the layer that holds it', () => {
    expect(shown(PLAIN + block('step', 'show: [clients]'))).toEqual(['network', 'clients']);
  });

  test('what it needs, even if it asks to hide that', () => {
    const hide = block('step', 'hide: [managers, tasks]');
    expect(shown('See the leader and the tasks.', `Count the tasks.${hide}`)).toEqual(['tasks']);
  });

  test('everything in an unknown language', () =>
    expect([...shown('Regardez les tâches.'), 'cluster']).toEqual(PAGE_PARTS));
});

test('a drawing brings its layers along, and an unknown one is refused', () => {
  expect(shown(PLAIN + block('step', 'draw: [backends web node2]'))).toEqual(['tasks', 'network']);
  expect(() => shown(PLAIN + block('step', 'draw: [zones rack]'))).toThrow('“zones” is not a drawing');
});

test('the tests of the course hide the cluster beside a question, and only there', () => {
  for (const [id, source] of [...courseFiles('en'), ...courseFiles('de')].filter(([id]) => id.startsWith('test-')))
    for (const lesson of readAttempts(source, id))
      for (const [index, { predict, title }] of lesson.steps.entries())
        expect(hiddenParts(lesson, index).includes('cluster'), `${id}: ${title}`).toBe(predict !== undefined);
});

test("the controls' labels are the page's own, and each shows its control", () => {
  const entries = Object.values(readCatalog('src/content/locales/de.po')).filter(({ obsolete }) => !obsolete);
  for (const [part, labels] of Object.entries(CONTROL_LABELS))
    for (const [english, german] of Object.entries(labels)) {
      const translations = entries.flatMap(({ message, translation }) => (message === english ? translation : []));
      expect(translations, english).toContain(german);
      for (const label of [english, german]) expect(shown(`${PLAIN} Click ${label}`), label).toContain(part);
    }
});
