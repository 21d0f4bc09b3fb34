import { expect, test } from 'vitest';
import { readMarkup } from './page-markup.ts';

test.each([
  ['<form method="post"><input name="text"><button>Add</button></form>', [{ action: '', body: 'text=3' }]],
  [
    "<FORM METHOD=POST action='add?a=1&amp;b=2'>\n<textarea name=t></textarea><input type=number name=n min=10></FORM>",
    [{ action: 'add?a=1&b=2', body: 't=3&n=10' }],
  ],
  [
    '<form method="post" action="/drop"><input type="hidden" name="id" value="1"><button name="x">x</button></form>' +
      '<form method="post" action="/add"><select name="s"><option value="">Pick<option>red</select><input type="email" name="e"></form>',
    [
      { action: '/drop', body: null },
      { action: '/add', body: 's=red&e=test%40example.com' },
    ],
  ],
  ['<form method="post"><input type="password" name="p"></form>', [{ isLogin: true }]],
  ['<form><input name="q"></form>', []],
  ['<!-- <form method="post"><input name="q"></form> -->', []],
  [
    '<form method="post" enctype="multipart/form-data"><input type="file" name="f"></form>',
    [{ action: '', body: null }],
  ],
])('fills in %s', (html, forms) => {
  expect(readMarkup(html).forms).toMatchObject(forms);
});

test('finds scripts, handlers and links, and takes no data for code', () => {
  const html = `<script src=a.js></script><script>one()</script><script type="application/json">{}</script>
    <a href="/list" onclick="two()">List</a><button hx-delete="/all">`;
  expect(readMarkup(html)).toMatchObject({
    code: ['one()', 'two()'],
    scripts: ['a.js'],
    links: ['/list'],
    calls: [{ method: 'DELETE', url: '/all', isPlain: false }],
  });
});
