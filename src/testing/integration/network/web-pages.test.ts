import { beforeAll, describe, expect, test } from 'vitest';
import { ShellWorld } from '../../fixtures/shell-world.ts';

describe('a web server serves the files that are there', () => {
  let world: ShellWorld;
  beforeAll(async () => {
    world = new ShellWorld({ machines: 2, managers: 1 });
    world.file('index.html', 'made here\n').file('Dockerfile', 'FROM nginx\nCOPY index.html /usr/share/nginx/html/\n');
    world.file('app/a.css', 'body {}\n').file('app/Other', 'FROM alpine AS pages\nCOPY . /site\nFROM httpd\n');
    await world.all(
      'node1',
      'docker run -d --name web -p 8080:80 nginx:alpine',
      'docker run -d --name kept -v pages:/usr/share/nginx/html -p 8081:80 nginx',
      'docker run -d --name bound -v $PWD/empty:/usr/share/nginx/html -p 8082:80 nginx',
      'docker run -d --name apache -p 8083:80 httpd',
    );
  });

  /** Each case continues from the state that the previous ones left. */
  test.each<[command: string, screen: RegExp]>([
    ['curl -s localhost:8080', /Welcome to nginx!.*<p>Container <code>\w{12}<\/code>, image <code>nginx:alpine/s],
    ['docker exec web ls /usr/share/nginx/html', /^50x.html\nindex.html$/],
    ['docker exec web sh -c "echo new > /usr/share/nginx/html/index.html"; curl -s localhost:8080', /^new$/],
    ['docker exec web sh -c "echo more >> /usr/share/nginx/html/50x.html"; docker diff web', /^C .*50x.html$/m],
    ['docker exec web rm /usr/share/nginx/html/index.html; curl -s localhost:8080', /403 Forbidden/],
    ['docker diff web', /^D \/usr\/share\/nginx\/html\/index.html$/m],
    ['curl -s localhost:8080/../../../../etc/os-release', /404 Not Found/],
    ['docker cp index.html web:/usr/share/nginx/html/a.txt; curl -si localhost:8080/a.txt', /text\/plain.*made here/s],
    ['docker exec kept rm /usr/share/nginx/html/50x.html; docker run --rm -v pages:/p nginx ls /p', /^index.html$/],
    ['curl -s localhost:8082', /403 Forbidden/],
    [
      'docker exec apache sh -c "echo apache > /usr/local/apache2/htdocs/x.html"; curl -s localhost:8083/x.html',
      /^apache$/,
    ],
    ['docker exec apache cat /etc/os-release', /Debian/],
    ['docker build -q -t me/site . && docker run -d -p 8084:80 me/site && curl -s localhost:8084', /made here$/],
    ['docker run --rm me/site ls -l /usr/share/nginx/html', /index.html/],
    [
      'cd app; printf "COPY --from=pages /site/*.css htdocs/\\n" >> Other; docker build -q -f Other -t me/css . && docker run --rm me/css cat /htdocs/a.css',
      /body \{\}$/,
    ],
  ])('%s', async (command, screen) => {
    expect(await world.run('node1', command)).toMatch(screen);
  });

  test("every task serves a service's config as a page", async () => {
    await world.all('node1', 'echo hello | docker config create greeting -');
    await world.all(
      'node1',
      'docker service create -q --name web --config source=greeting,target=/usr/share/nginx/html/index.html -p 80:80 nginx',
    );
    expect(await world.run('node2', 'curl -s localhost')).toBe('hello');
  });
});
