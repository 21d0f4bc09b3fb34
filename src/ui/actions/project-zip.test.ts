import { expect, test } from 'vitest';
import { credentialFilesIn } from './project-zip.ts';

test('the files with credentials are named', () => {
  const files = {
    '.env': 'A=b',
    'stack.yml': 'services:\n  db:\n    environment:\n      POSTGRES_PASSWORD: otter\n',
    'db.js': "connect('postgres://app:otter@db/app');",
    'key.js': "const apiKey = 'otter';",
    'safe.yml':
      'secrets: [pw]\nenvironment:\n  - DB_PASSWORD=${PW}\n  - PASSWORD_FILE=/run/secrets/pw\npassword:\n  x: y\n',
    'safe.js': 'const password = process.env.PW;\nconnect(`postgres://app:${password}@db`);',
  };
  expect(credentialFilesIn({ name: 'app', files, steps: [] })).toEqual(['.env', 'stack.yml', 'db.js', 'key.js']);
});
