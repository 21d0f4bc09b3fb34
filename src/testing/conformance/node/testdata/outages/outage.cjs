// What the programs in this folder share. They print nothing that depends on how long a server takes to stop or start.
const { setTimeout: sleep } = require('node:timers/promises');

const host = '127.0.0.1';
const port = Number(process.env.PORT);
const password = process.env.DB_PASSWORD;

/** Asks the test to stop, kill, start, pause or unpause the server, and waits until that is done. */
function server(action) {
  const alive = setInterval(() => {}, 60_000);
  const done = new Promise((resolve) => process.once('SIGUSR2', resolve));
  console.log(`server: ${action}`);
  return done.then(() => clearInterval(alive));
}

const describe = (error) => `${error.code ?? '-'} ${error.message}`;

/** Resolves to the promise's value as JSON, or to its error's code and message. */
const outcome = (promise) => promise.then(JSON.stringify, describe);

/** Resolves to the first argument of an event, even of `error`. */
const next = (emitter, name) => new Promise((resolve) => emitter.once(name, resolve));

/** Repeats an attempt until it succeeds, because a short timeout may also end on a busy machine. */
const eventually = (attempt) => attempt().catch(() => sleep(100).then(() => eventually(attempt)));

/** Says whether a promise still waits after half a second. */
const stateOf = (promise) => Promise.race([promise.then(() => 'settled'), sleep(500, 'waiting')]);

module.exports = {
  ...{ server, describe, outcome, next, eventually, stateOf, sleep },
  address: { host, port },
  postgres: { host, port, user: 'postgres', password },
  mysql: { host, port, user: 'root', password, database: 'app' },
};
