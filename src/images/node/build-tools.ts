/** Recognises the commands that compile or bundle a project. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { whyStandIn } from './plan.ts';

const BUILDS = [
  /^(p?npm|yarn|bun)( \S+)* (\w+[:-])?(build|compile|bundle)([:-]\S+)?( |$)/,
  /^((npx|yarn|pnpm( exec)?)( -\S+)* )?(tsc|tsup|webpack|esbuild|rollup|parcel|babel|swc|gulp|grunt)( |$)/,
  /^((npx|yarn|pnpm( exec)?)( -\S+)* )?(nest|next|nuxt|ng|vite|astro|turbo|nx|react-scripts|vue-cli-service)( run)? build/,
];

/** Takes a command that has not run. Returns the part of it that is to blame, or undefined if it builds nothing. */
export function buildToolOf(place: ProgramContext, words: readonly string[]): string | undefined {
  const [path = '', ...args] = words;
  const command = [baseName(path), ...args].join(' ');
  if (!BUILDS.some((pattern) => pattern.test(command))) return undefined;
  const reason = whyStandIn(place, words);
  return reason?.is === 'command' ? reason.command : command;
}
