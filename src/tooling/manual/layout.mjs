// The HTML around a page of the manual: its header, the list of all pages, and its outline.

/**
 * @typedef {import('./markdown.mjs').Section} Section
 * @typedef {{ title: string, links: import('./markdown.mjs').Link[] }} Group
 */

/** @type {(text: string) => string} */
const escaped = (text) => text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * @param {{ file: string, sections: Section[], content: string }} page Its content is HTML.
 * @param {{ navigation: Group[], themeScript: string }} site
 * @returns {string}
 */
export function layout({ file, sections: [first, ...others], content }, { navigation, themeScript }) {
  const isIndex = file === 'index.html';
  const pages = navigation.map((group) => pageGroup(group, file)).join('\n');
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${isIndex ? '' : `${escaped(first?.title ?? file)} – `}Swarmscope manual</title>
    <script>
      // Some hosts drop "/index.html" from the address, which would break every relative link.
      if (location.pathname.endsWith('/docs')) location.replace('docs/' + location.hash);
      ${themeScript}
    </script>
    <link rel="icon" href="../favicon.svg" type="image/svg+xml" />
    <link rel="stylesheet" href="manual.css" />
    <script type="module" src="search.js"></script>
  </head>
  <body>
    <a class="skip" href="#content">Skip to the content</a>
    <header>
      <a class="home" href="index.html"><img src="../favicon.svg" alt="" width="22" height="22" />Manual</a>
      <div role="search">
        <input id="query" type="search" placeholder="Search" aria-label="Search the manual" autocomplete="off" />
        <div id="results" hidden><p role="status"></p><ol></ol></div>
      </div>
      <a class="product" href="../">Open Swarmscope</a>
    </header>
    <div class="columns">
      <nav class="pages" aria-label="Pages">${pages}</nav>
      <details class="menu">
        <summary>All pages</summary>
        <nav aria-label="Pages">${pages}</nav>
      </details>
      <main id="content">${content}</main>
      ${isIndex || others.length < 2 ? '' : outline(others)}
    </div>
  </body>
</html>
`;
}

/** @type {(group: Group, file: string) => string} */
function pageGroup({ title, links }, file) {
  const items = links.map(
    ({ href, text }) =>
      `<li><a href="${escaped(href)}"${href === file ? ' aria-current="page"' : ''}>${escaped(text)}</a></li>`,
  );
  return `<details${links.some(({ href }) => href === file) ? ' open' : ''}>
  <summary>${escaped(title)}</summary>
  <ul>${items.join('\n')}</ul>
</details>`;
}

/** @type {(sections: Section[]) => string} */
function outline(sections) {
  const items = sections.map(({ tag, id, title }) => `<li class="${tag}"><a href="#${id}">${escaped(title)}</a></li>`);
  return `<nav class="outline" aria-label="On this page">
  <h2>On this page</h2>
  <ul>${items.join('\n')}</ul>
</nav>`;
}
