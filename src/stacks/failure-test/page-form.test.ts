import { expect, test } from 'vitest';
import { firstForm } from './page-form.ts';

test.each([
  ['<form method="post"><input name="text"><button>Add</button></form>', { path: '/list/', body: 'text=3' }],
  [
    "<FORM METHOD=POST action='add?a=1&amp;b=2'>\n<textarea name=t></textarea><input type=number name=n min=10></FORM>",
    { path: '/list/add?a=1&b=2', body: 't=3&n=10' },
  ],
  [
    '<form method="post" action="/drop"><input type="hidden" name="id" value="1"><button name="x">x</button></form>' +
      '<form method="post" action="/add"><select name="s"><option>red</option></select><input type="email" name="e"></form>',
    { path: '/add', body: 's=red&e=test%40example.com' },
  ],
  ['<form><input name="q"></form>', null],
  ['<!-- <form method="post"><input name="q"></form> -->', null],
  ['<form method="post" action="https://example.com/"><input name="q"></form>', null],
  ['<form method="post" enctype="multipart/form-data"><input type="file" name="f"></form>', null],
])('fills in %s', (html, form) => {
  expect(firstForm(html, '/list/')).toEqual(form);
});
