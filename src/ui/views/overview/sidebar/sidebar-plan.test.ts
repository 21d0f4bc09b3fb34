import { expect, it } from 'vitest';
import { planSidebar, type SidebarContent } from './sidebar-plan.ts';

const usual: SidebarContent = {
  services: 1,
  headings: 0,
  clients: 'plain',
  canControl: true,
  asksForSlots: false,
};
const voting = { services: 5, headings: 1, clients: 'visiting' } as const;

it.each([
  ['one service has its details', 390, {}, { slots: 'numbered', hasImage: true, hasControls: true }],
  ['five have only their rows', 390, voting, { slots: 'none', hasImage: false, hasVisitors: true, hasControls: true }],
  ['five have details in a tall window', 600, voting, { slots: 'thin', hasImage: true }],
  ['a step numbers the slots', 240, { asksForSlots: true }, { slots: 'numbered' }],
  ['the rows come before the answer', 280, voting, { hasVisitors: false, isTight: false }],
  ['a watched swarm always has its images', 240, { services: 14, clients: null }, { hasImage: true }],
] as const)('%s', (_, height, content, plan) => {
  expect(planSidebar(height, { ...usual, ...content })).toMatchObject(plan);
});
