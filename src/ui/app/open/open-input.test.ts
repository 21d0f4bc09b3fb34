import { expect, test, vi } from 'vitest';
import type { ChosenFile } from '../../components/chosen-files.ts';
import { useDialog } from '../../state/dialog.ts';
import { useOpen } from '../new-cluster/open-state.ts';
import { openFiles } from './open-input.ts';

/** Resolves to the refusal or the question that the dialog shows. */
async function answerTo(chosen: ChosenFile[]): Promise<string> {
  openFiles(chosen);
  await vi.waitUntil(() => useOpen.getState().activity === '', { interval: 5, timeout: 20_000 });
  return useDialog.getState().failure || (useOpen.getState().question?.text ?? '');
}

const pages = (count: number, command: string): ChosenFile[] =>
  Array.from({ length: count }, (_, index) => ({
    path: `lab/${index}.md`,
    file: new Blob([`# Page\n\n\`\`\`\n${command}\n\`\`\`\n`]),
  }));

test.each(['docker ps', 'docker run nginx'])(
  'a folder of too many pages with `%s` names the limit',
  async (command) => {
    expect(await answerTo(pages(101, command))).toMatch(
      /^This folder has 101 pages, but a tutorial can have at most 100/,
    );
  },
);

test('a folder of 100 pages is within the limit', async () => {
  expect(await answerTo(pages(100, 'docker swarm init'))).toBe('What do you want to open?');
});
