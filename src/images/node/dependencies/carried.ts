/** The packages that the guest carries, and so need not come from a project's `node_modules`. */
import { ownValue } from '../../../lib/go-template/own-value.ts';

/** The major versions of each, the latest last. */
export const CARRIED: Readonly<Record<string, readonly number[]>> = {
  axios: [1],
  'body-parser': [1, 2],
  'cookie-parser': [1],
  cors: [2],
  dotenv: [16, 17, 18],
  ejs: [7],
  'escape-html': [1],
  express: [4, 5],
  helmet: [9],
  ioredis: [5, 6],
  morgan: [1],
  mysql2: [3],
  nanoid: [6],
  pg: [8],
  redis: [4, 5, 6],
  uuid: [14],
};

export const PACKAGES: readonly string[] = Object.keys(CARRIED);

export const isCarried = ({ name, version }: { name: string; version: string }): boolean =>
  ownValue(CARRIED, name)?.includes(Number.parseInt(version, 10)) ?? false;

/** The clients of MongoDB, for which there is no server here. Mongoose alone would take most of a process's heap. */
export const MONGODB = /^(mongoose|mongodb|mongojs|monk|connect-mongo(db-session)?)$/;

/** The guest has its own version of these, because one hash would take longer than an endless loop. */
export const BCRYPT = /^bcrypt(js)?$/;

/** The packages whose commands run. Those of others, such as a bundler's, need much more of Node.js. */
export const RUNNING_TOOLS: readonly string[] = ['knex', 'sequelize-cli'];
