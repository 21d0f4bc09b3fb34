import { expect, test } from 'vitest';
import { checkText } from '../../../cli/compose/check-text.ts';
import { explanationOfProblem } from './problem-text.ts';

const context = { workingDirectory: '/', lookup: () => undefined, readFile: () => ({ ok: false }), warn: () => {} };

test.each([
  ['services:\n  web:\n\timage: nginx\n', /Line 3.*tab/],
  ['services:\n  web:\n    image: nginx\n    replicas: 2\n', /Its place is `services\.NAME\.deploy\.replicas`/],
  ['services:\n  web:\n    image: nginx\n    secrets: [none]\n', /^$/],
])('explains the error in %j', (text, says) => {
  expect(checkText('stack.yml', text, context).map(explanationOfProblem)).toEqual([expect.stringMatching(says)]);
});

test('an error is at the line that needs the repair, also where Docker names another', () => {
  const text = 'services:\n  web:\n    image: nginx\n    environment:\n            A: b\n      C: d\n      E: f\n';
  const [problem] = checkText('stack.yml', text, context);
  expect([problem.line, problem.message]).toEqual([5, expect.not.stringContaining('line 5')]);
});
