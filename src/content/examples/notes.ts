/**
 * `~/notes` of the scenario `my-app`: an application that works, and whose stack file does not yet let it survive a
 * failure or an update. Its lines are short, to fit the workspace's column.
 */

const stack = `services:
  app:
    image: 127.0.0.1:5000/notes:v1
    build: .
    ports: ["8080:3000"]
    environment:
      DB_HOST: db
      DB_PASSWORD: example
    deploy:
      replicas: 1
  db:
    image: postgres:18
    environment:
      POSTGRES_PASSWORD: example
    volumes:
      - data:/var/lib/postgresql
volumes:
  data:
`;

const app = `import escape from 'escape-html';
import express from 'express';
import pg from 'pg';

// Change this, and press Build and deploy.
const TITLE = 'My notes';

const app = express();
app.use(express.urlencoded());

app.get('/', async (req, res) => {
  const { rows } = await query(
    'SELECT text FROM notes ORDER BY id');
  const items = rows.map(({ text }) =>
    \`<li>\${escape(text)}</li>\`);
  res.send(\`<h1>\${TITLE}</h1>
<ul>\${items.join('')}</ul>
<form method="post">
<input name="text" aria-label="Note">
<button>Add</button></form>
\`);
});

app.post('/', async (req, res) => {
  const text = req.body?.text;
  if (text) await query(
    'INSERT INTO notes (text) VALUES ($1)',
    [text]);
  res.redirect(303, '/');
});

// For a health check.
app.get('/health', (req, res) => {
  res.send('ok\\n');
});

const db = new pg.Pool({
  host: process.env.DB_HOST,
  port: process.env.DB_PORT,
  user: 'postgres',
  password: process.env.DB_PASSWORD,
  // A lost node never answers, so give up.
  connectionTimeoutMillis: 2000,
  query_timeout: 2000,
});
db.on('error', (error) => {
  console.error('db:', error.message);
});

// A new database gets its table on first use.
async function query(sql, values) {
  try {
    return await db.query(sql, values);
  } catch (error) {
    if (error.code !== '42P01') throw error;
    await db.query(\`
      CREATE TABLE IF NOT EXISTS notes
      (id SERIAL PRIMARY KEY, text TEXT)\`);
    return db.query(sql, values);
  }
}

const port = process.env.PORT ?? 3000;
const server = app.listen(port, (error) => {
  if (error) throw error;
  console.log(\`Listening on port \${port}\`);
});

// Docker stops a container with SIGTERM.
process.on('SIGTERM', () => {
  server.close(() => process.exit());
});
`;

const dockerfile = `FROM node:26-alpine
WORKDIR /app
COPY package.json ./
RUN npm install
COPY *.js ./
USER node
EXPOSE 3000
CMD ["node", "app.js"]
`;

const packageJson = `{
  "name": "notes",
  "private": true,
  "type": "module",
  "dependencies": {
    "escape-html": "^1.0.3",
    "express": "^5.3.0",
    "pg": "^8.23.1"
  }
}
`;

/** File contents by path, relative to the home folder. */
export const notesFiles: Readonly<Record<string, string>> = {
  'notes/stack.yml': stack,
  'notes/app.js': app,
  'notes/Dockerfile': dockerfile,
  'notes/package.json': packageJson,
};
