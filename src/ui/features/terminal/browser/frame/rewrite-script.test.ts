import { expect, test } from 'vitest';
import { HOOKS, rewriteScript, type ScriptHooks } from './rewrite-script.ts';

/** Runs the code where `location` and `window.location` are the frame's, and the hooks swap in the page's. */
function run(code: string): unknown {
  const real = { href: 'about:srcdoc' };
  const page = { href: 'page' };
  const window = { location: real };
  const hooks: Pick<ScriptHooks, 'value' | 'owner' | 'variable'> = {
    value: (value) => (value === real ? page : value),
    owner: (owner) => (owner === window ? { location: page } : owner),
    variable: (get, set) => ({
      get value() {
        return get() as string;
      },
      set value(value: string) {
        if (get() === real) page.href = value;
        else set(value);
      },
    }),
  };
  return new Function(HOOKS, 'window', 'location', rewriteScript(code, 'handler', '').code())(hooks, window, real);
}

test.each([
  ['return location.href', 'page'],
  ['return(window).location.href', 'page'],
  ["return window['location'].href", 'page'],
  ['return (0, window)?.location.href', 'page'],
  ['const { location: { href } } = window; return href', 'page'],
  ['return { location }.location.href', 'page'],
  ["location = '/next'; return location.href", '/next'],
  ["let a = 1\nlocation.href = '/next'\nreturn window.location.href", '/next'],
  ["{ let location = 'Bonn'; location += '!'; return location }", 'Bonn!'],
  ['{ let location = 1; location++; return location }', 2],
  ["const shop = Object.create(null); shop.location = 'Bonn'; return shop.location", 'Bonn'],
  ['const none = null; return none?.shop.location.city', undefined],
  ["const none = null; return none?.shop()['location']", undefined],
  ['return { city: 1, location() { return this.city } }.location()', 1],
  ['const shop = { location: { Place: Array } }; return new shop.location.Place(2).length', 2],
  ["return 'location' + `.location` // location", 'location.location'],
])('%j gives %j', (code, result) => expect(run(code)).toBe(result));

test('a module gets the addresses of its imports, and keeps its lines', () => {
  const source = "import a from './a.js';\nexport * from \"/b.js\";\nimport('./c.js', import.meta.url);";
  const module = rewriteScript(source, 'module', 'http://node1/m.js');
  expect(module.imports).toEqual(['./a.js', '/b.js']);
  expect(module.code((specifier) => `blob:${specifier}`).split('\n')).toEqual([
    'import a from "blob:./a.js";',
    'export * from "blob:/b.js";',
    `${HOOKS}.load("http://node1/m.js",'./c.js', ${HOOKS}.meta("http://node1/m.js").url);`,
  ]);
});

test('code with a syntax error is left for the browser to report', () => {
  expect(rewriteScript('location.href = ;', 'script', '').code()).toBe('location.href = ;');
});
