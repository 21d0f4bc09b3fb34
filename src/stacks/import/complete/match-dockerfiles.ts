/**
 * Matches a folder's Dockerfiles to the services that only name an image, as is usual for a swarm. What the project says
 * about its builds counts most, then names, then ports.
 */
import type { ServiceConfig, StackFile } from '../../../cli/compose/stack-file.ts';
import { parseReference } from '../../../engine/runtime/registry.ts';
import { metadataOf } from '../../../images/catalogue/metadata.ts';
import { mayBePublic } from '../../../images/catalogue/official-names.ts';
import { nameOf, resolvePath } from '../../../shell/os/paths.ts';
import { HOME } from '../../../shell/shell.ts';
import { type BuildHint, untagged } from './build-hints.ts';
import { prefixOfKey, type Recipe } from './recipes.ts';

export interface Match {
  recipe: Recipe;
  /** Absolute. */
  context: string;
  target?: string | undefined;
  /** Arguments of the build, as `NAME=value`. */
  args?: readonly string[];
}

export interface Evidence {
  recipes: readonly Recipe[];
  hints: readonly BuildHint[];
  /** The name of the project's folder. */
  folder: string;
}

/** Each kind of evidence outweighs all those below it together. */
const SCORE = { sameImage: 800, sameImageName: 400, sameService: 200, name: 100, word: 20, role: 10, port: 5 } as const;

/** Words that mean the same part of an application. */
const ROLES = [/^(api|back|backend|server)$/, /^(client|front|frontend|ui|web|webui|webapp|site)$/];
/** Words that tell nothing about which part is meant. */
const VAGUE =
  /^(app|apps|demo|dev|docker|dockerfiles?|containerfile|image|img|my|node|nodejs|prod|production|services?|src|stack|svc|swarm|\d*)$/;

const wordsOf = (name: string): string[] =>
  name
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/(front|back)[^a-z]end/g, '$1end')
    .split(/[^\p{L}\d]+/u);

/** Returns true for software that others publish, which no Dockerfile of the project is taken to make. */
export function isPublicSoftware(image: string): boolean {
  const { repository = '' } = parseReference(image) ?? {};
  return metadataOf(repository) !== undefined || (!repository.includes('/') && mayBePublic(repository));
}

export const matchFor = (recipe: Recipe, hint?: BuildHint): Match => ({
  recipe,
  context: hint?.context ?? resolvePath(HOME, recipe.prefix || '.'),
  target: hint?.target,
});

/** `wanted` are the services without a build. `used` are the Dockerfiles of the others. */
export function matchDockerfiles(
  { services }: StackFile,
  wanted: readonly string[],
  used: ReadonlySet<string>,
  evidence: Evidence,
): Map<string, Match> {
  const own = wanted.filter((name) => !isPublicSoftware(services.get(name)!.image));
  const imageOf = (name: string): string => services.get(name)!.image;
  const pairs = own
    .flatMap((name) =>
      evidence.recipes.map((recipe) => ({ name, ...judge(name, services.get(name)!, recipe, evidence) })),
    )
    .sort((a, b) => b.score - a.score);
  // With one image and one program there is nothing to tell apart, unless their ports contradict each other.
  const images = new Set(own.map((name) => untagged(imageOf(name))));
  const written = evidence.recipes.filter(({ draft }) => !draft);
  const programs = written.length > 0 ? written : evidence.recipes;
  const isOnlyPair = ({ name, match: { recipe } }: (typeof pairs)[number]): boolean =>
    images.size === 1 &&
    programs.includes(recipe) &&
    programs.every(({ prefix }) => prefix === recipe.prefix) &&
    (recipe.ports.length === 0 || targetPorts(services.get(name)!).length === 0);

  const byImage = new Map<string, Match>();
  const taken = new Map([...used].map((dockerfile) => [dockerfile, '']));
  for (const pair of pairs) {
    const { name, match, score } = pair;
    const [image, { dockerfile }] = [imageOf(name), match.recipe];
    if (byImage.has(image) || (score === 0 && !isOnlyPair(pair))) continue;
    // A Dockerfile makes a second image only if the project says so, or as another version of the first.
    if (score < SCORE.sameService && (taken.get(dockerfile) ?? untagged(image)) !== untagged(image)) continue;
    // A variant such as `Dockerfile.dev` of a program that is matched fits no other service by its port.
    const isVariant = [...byImage.values()].some(({ recipe }) => recipe.prefix === match.recipe.prefix);
    if (score <= SCORE.port && isVariant && taken.get(dockerfile) !== untagged(image)) continue;
    byImage.set(image, match);
    taken.set(dockerfile, untagged(image));
  }
  const all = [...byImage.values()];
  return new Map(
    own.flatMap((name) => {
      const match = byImage.get(imageOf(name));
      return match ? [[name, { ...match, args: tellingArgs(match, all) }]] : [];
    }),
  );
}

/** Keeps the plain arguments that tell the images of one Dockerfile apart. Others, such as a token, stay where they are. */
const tellingArgs = ({ recipe, args = [] }: Match, all: readonly Match[]): string[] =>
  args.filter(
    (pair) => /^\w+=[^$]+$/.test(pair) && all.some((other) => other.recipe === recipe && !other.args?.includes(pair)),
  );

const targetPorts = ({ ports }: ServiceConfig): number[] => (ports ?? []).map(({ target }) => target);

function judge(
  name: string,
  service: ServiceConfig,
  recipe: Recipe,
  evidence: Evidence,
): { match: Match; score: number } {
  const [best] = evidence.hints
    .filter(({ dockerfile }) => dockerfile === recipe.dockerfile)
    .map((hint) => ({ hint, score: hintScore(name, service.image, hint) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  const byName = nameScore([name, nameOf(untagged(service.image))], namesOf(recipe, evidence.folder));
  const byPort = targetPorts(service).some((port) => recipe.ports.includes(port)) ? SCORE.port : 0;
  // A draft never beats a Dockerfile that the project has, and needs more than a port.
  const guessed = recipe.draft ? Math.sign(byName) * (1 + (byName + byPort) / SCORE.sameService) : byName + byPort;
  const isOnlyProgram = evidence.recipes.length === 1;
  return {
    match: { ...matchFor(recipe, best?.hint), args: best?.hint.args ?? [] },
    score: (best?.score ?? 0) + (isOnlyProgram ? byName + byPort : guessed),
  };
}

function hintScore(service: string, image: string, hint: BuildHint): number {
  const repositories = hint.images.map(untagged);
  // One repository may hold several programs, under different tags.
  if (hint.images.some((one) => nameOf(one.trim()) === nameOf(image))) return SCORE.sameImage;
  if (repositories.some((one) => nameOf(one) === nameOf(untagged(image)))) return SCORE.sameImageName;
  return hint.service === service ? SCORE.sameService : 0;
}

/** The names by which a Dockerfile may be known: its own if it has one, else those of its folder and its package. */
function namesOf({ dockerfile, packageName }: Recipe, project: string): string[] {
  const own = nameOf(dockerfile).replace(/[._-]?(docker|container)file[._-]?/i, '');
  if (wordsOf(own).some((word) => !VAGUE.test(word))) return [own];
  const folders = prefixOfKey(dockerfile)
    .split('/')
    .filter((folder) => folder !== '' && !/^\.?docker$/i.test(folder));
  return [folders.at(-1) ?? project, nameOf(packageName)];
}

function nameScore(ofService: readonly string[], ofRecipe: readonly string[]): number {
  const whole = (name: string): string => wordsOf(name).join('');
  if (ofRecipe.some((name) => whole(name) !== '' && ofService.map(whole).includes(whole(name)))) return SCORE.name;
  const [mine, theirs] = [ofService, ofRecipe].map((names) => [
    ...new Set(names.flatMap(wordsOf).filter((word) => !VAGUE.test(word))),
  ]) as [string[], string[]];
  const shared = mine.filter((word) =>
    theirs.some((other) => word === other || ([`${word}s`, word.slice(0, -1)].includes(other) && other.length > 3)),
  );
  const hasRole = ROLES.some((role) => mine.some((word) => role.test(word)) && theirs.some((word) => role.test(word)));
  return Math.min(shared.length, 4) * SCORE.word + (hasRole ? SCORE.role : 0);
}
