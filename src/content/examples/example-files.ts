/** The example projects in `~/examples`. Only the lazy command chunk imports them. */
import { blogFiles } from './blog.ts';
import { drupalFiles } from './drupal.ts';
import { microservicesFiles } from './microservices.ts';
import { votingAppFiles } from './voting-app.ts';

const projects: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  blog: blogFiles,
  drupal: drupalFiles,
  microservices: microservicesFiles,
  'voting-app': votingAppFiles,
};

export const exampleNames: readonly string[] = Object.keys(projects);

/** File contents by path, relative to `~/examples`. */
export const exampleFiles: Readonly<Record<string, string>> = Object.fromEntries(
  Object.entries(projects).flatMap(([project, files]) =>
    Object.entries(files).map(([name, text]) => [`${project}/${name}`, text]),
  ),
);
