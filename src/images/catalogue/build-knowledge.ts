/**
 * Decides what is certain about an image in the middle of a build: which files, programs and variables a real one has
 * too, and which it lacks. Only a failure that rests on such facts may end a build.
 */

import type { Image, ImageStep } from '../../engine/runtime/container.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { saysAbsent } from '../../lib/says-absent.ts';
import { isFurtherProgram } from './base-programs.ts';
import type { ImageBase } from './entries.ts';
import { findProgram, type NoProgram } from './find-program.ts';
import { baseName, imageLists } from './image-tools.ts';
import { isOfficial, knownBaseOf } from './known-base.ts';
import { originOf } from './metadata.ts';

/** Old releases came with other tools. */
const OLD_RELEASE =
  /wheezy|jessie|stretch|precise|trusty|xenial|onbuild|^(debian:[6-9]|ubuntu:1[0-7]|node:(\d|1[0-2]))\b/;
/** Images with a `WORKDIR`, which the catalogue lacks. */
const HAS_OWN_DIRECTORY = /^(golang|haproxy|httpd|php|redis)$/;
/** The directories that a base image fills. Applications often own a part of `/usr/src`. */
const SYSTEM_PATH =
  /^\/(afs|s?bin|boot|dev|etc|home|lib\w*|media|proc|root|run|sys|var|usr(?!\/src\/(?!php|kernels|debug)))(\/|$)/;
const OWN_PATHS: Readonly<Record<string, string>> = {
  golang: '/go',
  nginx: '/docker-entrypoint',
  node: '/opt/yarn',
  postgres: '/docker-entrypoint',
  redis: '/data',
};
/** Instructions that download, extract or copy what the simulated image does not hold, or that it expands only roughly. */
const INEXACT =
  /^(ADD .*(:\/\/|git@|\.(tar|t[gbx]z))|(ADD|COPY) .*(--(?!ch(own|mod))|[$*?[])|(WORKDIR|VOLUME) .*\$|ONBUILD)/;
/** A `COPY` from the context whose patterns are only in the names of files, as in `package*.json`. */
const COPIES_FILES = /^COPY( +([\w./]*\*[\w.-]*\.json\*?|\w[\w./-]*|[./][\w./-]*))+ *$/;

const MANAGERS: Readonly<Record<string, readonly ImageBase[]>> = {
  apk: ['alpine'],
  apt: ['debian', 'ubuntu'],
  'apt-get': ['debian', 'ubuntu'],
  dnf: ['rhel'],
  microdnf: ['rhel'],
  yum: ['rhel'],
};
/** Programs that no package brings along unasked, so that the catalogue is right about them. */
const CONSPICUOUS = /^(bash|composer|curl|gcc|git|go|java|make|node|np[mx]|php|pip|ruby|sudo|wget|yarn)$/;
/** Variables that a shell or BuildKit sets. */
const SET_ELSEWHERE = /^(TARGET|BUILD|BASH|(E?UID|HOST(NAME|TYPE)|OSTYPE|PATH|PPID|PWD|RANDOM|SHELL|SHLVL|[-$!])$)/;

/** Returns the instruction of a step that ran no command. */
const instructionOf = ({ createdBy }: ImageStep): string | undefined =>
  /^\/bin\/sh -c #\(nop\) +(.*)/s.exec(createdBy)?.[1];

export class BuildKnowledge {
  /** False once anything that is not simulated may have added or removed files and programs. */
  private isComplete: boolean;
  /** True once that has happened in the current step. */
  hasForgotten = false;
  private readonly image: Image;
  private readonly repository: string;
  private readonly base: ImageBase | null;
  /** The instructions other than `RUN` that made the image, oldest first. */
  private readonly instructions: readonly string[];
  /** The words of the commands that were not simulated. */
  private readonly mentioned: Set<string>;
  private readonly knowsDirectory: boolean;
  private readonly hasOnlyFilePatterns: boolean;

  constructor(image: Image) {
    const { history = [], origin } = image;
    const isScratch = origin === undefined && history.every((step) => instructionOf(step) !== undefined);
    const steps = isScratch ? history : history.slice(0, -1);
    const unknown = steps.filter((step) => {
      const instruction = instructionOf(step);
      return instruction === undefined ? !step.isExact : INEXACT.test(instruction);
    });
    this.image = image;
    this.repository = originOf(image).repository;
    // A digest without a tag may name any variant.
    const isVariantKnown = image.isTagged || originOf(image).tag !== 'latest';
    this.base = isScratch ? 'scratch' : isVariantKnown ? knownBaseOf(image) : null;
    this.instructions = steps.flatMap((step) => instructionOf(step) ?? []).reverse();
    this.mentioned = new Set(unknown.flatMap(({ createdBy }) => createdBy.split(/[\s/]/)));
    const hasKnownStart = isScratch || (history.at(-1)?.createdBy.startsWith('ADD rootfs') ?? true);
    const isListed = isScratch || (this.base !== null && isOfficial(image) && !OLD_RELEASE.test(origin ?? ''));
    this.isComplete = hasKnownStart && isListed && unknown.length === 0;
    this.hasOnlyFilePatterns =
      hasKnownStart && isListed && unknown.every((step) => COPIES_FILES.test(instructionOf(step) ?? ''));
    const firstUse = this.instructions.find((text) => /^(WORKDIR|COPY|ADD) /.test(text));
    this.knowsDirectory = !HAS_OWN_DIRECTORY.test(this.repository) || firstUse?.startsWith('WORKDIR /') === true;
  }

  /** Records a command that was not simulated, and may have done anything. */
  forget(words: readonly string[]): void {
    this.isComplete = false;
    this.hasForgotten = true;
    for (const word of words) this.mentioned.add(word);
  }

  /** Returns true if the file at this real path, or its absence, is as in a real build. */
  knowsFile(path: string): boolean {
    if (!this.isComplete || !this.knowsDirectory) return false;
    if (path === '/dev/null' || saysAbsent(path)) return true;
    const own = ownValue(OWN_PATHS, this.repository);
    // `WORKDIR` and `VOLUME` create directories, which the simulated image gets only when a step runs there.
    const isDeclared = `${this.image.workingDir}/`.startsWith(`${path}/`) || path === '/';
    const mayBeMade = this.instructions.some(
      (text) => /^(WORKDIR|VOLUME) /.test(text) && text.split(/[\s/"]/).includes(baseName(path)),
    );
    return !SYSTEM_PATH.test(path) && !(own && path.startsWith(own)) && (isDeclared || !mayBeMade);
  }

  /** Like `knowsFile`, for a project's file that only `COPY` can have brought. */
  knowsProjectFile(path: string): boolean {
    return this.knowsFile(path) || (this.hasOnlyFilePatterns && this.knowsDirectory && !this.hasForgotten);
  }

  /** Returns why a real build cannot start this program, or null if it may. */
  lackOf({ config, files, earlier }: ProgramContext, word: string): NoProgram | null {
    const { base, image } = this;
    const name = baseName(word);
    const { history: _, ...pulled } = image;
    const found = findProgram({ image: pulled, config, files, earlier }, word);
    if (found.kind === 'file') return null;
    const absent = { kind: 'none', why: 'absent' } as const;
    if (base === 'scratch') return this.isComplete ? absent : null;
    const bases = ownValue(MANAGERS, word.replace(/^(\/usr)?\/s?bin\//, ''));
    if (bases) return base && !bases.includes(base) && !this.mentioned.has(name) ? absent : null;
    if (found.kind !== 'none') return this.lacksFile(files, word) ? absent : null;
    if (found.why === 'no-name' && !word.includes('/')) return found;
    // Host files have no modes, so a copied file may be executable.
    if (found.why === 'denied' && this.instructions.some((text) => /^(ADD|COPY) /.test(text))) return null;
    if (word.includes('/') && !/^(\/usr(\/local)?)?\/s?bin\/[^/]+$/.test(word))
      return this.knowsFile(files.realPath(word)) ? found : null;
    if (!this.isComplete || base === 'rhel' || imageLists(pulled, name)) return null;
    const isPlain = this.repository === base && (base === 'alpine' || base === 'debian' || base === 'ubuntu');
    return (isPlain ? !isFurtherProgram(base, name) : CONSPICUOUS.test(name) || saysAbsent(name)) ? found : null;
  }

  private lacksFile(files: ProgramContext['files'], word: string): boolean {
    return word.includes('/') && this.knowsFile(files.realPath(word)) && files.stat(word) === null;
  }

  /** Returns true if a variable that the step has not assigned has this value in a real build too. Null means unset. */
  knowsVariable(name: string, value: string | null): boolean {
    if (SET_ELSEWHERE.test(name)) return false;
    const named = new RegExp(`^(ARG|ENV)( .*)? ${name}([= ]|$)`);
    const [declaration, ...others] = this.instructions.filter((text) => named.test(text));
    if (declaration === undefined) return name === 'HOME' || (value === null && this.repository === this.base);
    // Under the earlier rule `standInCode`, an argument keeps its first default, even in a later stage.
    const hasOwnValue = declaration === `ARG ${name}` || (value !== null && declaration.includes(value));
    return others.length === 0 && hasOwnValue && !/[$\\]/.test(declaration);
  }
}
