import type { Image } from './container.ts';

/** Returns the last build tool, such as `nest build`, whose output an image lacks because it does not run here. */
export const skippedBuildOf = (image: Image | null): string | undefined =>
  image?.history?.find(({ skippedBuild }) => skippedBuild)?.skippedBuild;
