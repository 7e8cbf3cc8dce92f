/* global createSearch, termsOf */

const SNIPPET_WORDS = 40;

/** The parts of code that have a color, by language. A group's name is its class. */
const SYNTAX = /** @type {Record<string, RegExp | undefined>} */ ({
  'language-yaml': /(?<comment>(?<!\S)#.*)|(?<string>"[^"\n]*")|(?<key>(?<=^ *(- )?|[{,] *)[\w.-]+(?=:(\s|$)))/gm,
  'language-properties': /(?<comment>^#.*)|(?<key>^[\w.-]+(?==))/gm,
  'language-json': /(?<key>"(\\.|[^"\\])*"(?=:))|(?<string>"(\\.|[^"\\])*")/g,
  'language-sh': /(?<comment>(?<!\S)#.*)|(?<string>"[^"\n]*"|'[^'\n]*')|(?<key>(?<![\w.-])millrace(?= ))/g,
  'language-sql': /(?<comment>--.*)|(?<string>'[^'\n]*')|(?<key>\b[A-Z]{2,}\b)/g,
  'language-java': /(?<comment>\/\/.*|\/\*[^]*?\*\/)|(?<string>"(\\.|[^"\\\n])*")|(?<key>\b(class|final|implements|import|new|public|record(?= [A-Z])|return|static|var|void)\b)/g,
  'language-diff': /(?<added>^\+.*)|(?<removed>^-.*)/gm,
});

const field = /** @type {HTMLInputElement} */ (document.querySelector('.search input'));
const results = /** @type {HTMLElement} */ (document.querySelector('.results'));
const menu = /** @type {HTMLElement} */ (document.querySelector('.menu'));

/** @type {ReturnType<typeof createSearch> | undefined} */
let search;

/** How far the text was scrolled before the results took its place. */
let place = 0;

/**
 * @param {string} tag
 * @param {object} properties
 * @param {...(Node | string)} children
 */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/**
 * Returns the part of a text that begins near the query's first word in it, with those words marked.
 * @param {string} text
 * @param {string[]} terms
 */
function snippet(text, terms) {
  const words = text.split(' ');
  const isSought = (/** @type {string} */ word) => termsOf(word).some(term => terms.includes(term));
  const start = Math.max(0, Math.min(words.findIndex(isSought) - 8, words.length - SNIPPET_WORDS));
  const shown = (start > 0 ? '… ' : '') + words.slice(start, start + SNIPPET_WORDS).join(' ') + (start + SNIPPET_WORDS < words.length ? ' …' : '');
  return shown.split(/([\p{L}\d]+)/u).map(part => isSought(part) ? element('mark', {}, part) : part);
}

/**
 * @param {Hit} hit
 * @param {string[]} terms
 */
function resultOf({ section: { page, title, heading }, passage }, terms) {
  return element('li', {}, element('a', { href: `${document.body.dataset.root}${page}.html#${passage.anchor}` },
    element('small', {}, page.startsWith('guide/') ? 'Guide' : 'Reference', heading === title ? '' : ` › ${title}`),
    element('strong', {}, heading),
    element('span', {}, ...snippet(passage.text, terms))));
}

/** Shows the results in place of the page's text, or the text again if the field is empty. */
function showResults() {
  const query = field.value.trim();
  if (results.hidden) place = scrollY;
  results.hidden = !query;
  if (!query) {
    if (scrollY !== place) scrollTo(0, place);
    return;
  }
  const hits = (search ??= createSearch())(query);
  const terms = termsOf(query);
  results.children[0].textContent = hits.length > 0 ? 'Best matches' : 'Nothing matches. Try other words, or fewer.';
  results.children[1].replaceChildren(...hits.map(hit => resultOf(hit, terms)));
  menu.ariaExpanded = 'false';
  scrollTo(0, 0);
}

/** Keeps the query in the address, so that Back returns to its results. */
function onQuery() {
  history.replaceState(null, '', field.value ? `?${new URLSearchParams({ q: field.value })}` : location.pathname);
  showResults();
}

/** @param {KeyboardEvent} event */
function onKey(event) {
  const stops = [field, ...results.hidden ? [] : results.querySelectorAll('a')];
  const at = stops.findIndex(stop => stop === event.target);
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return;
  if (event.key === '/' && at !== 0) {
    field.focus({ preventScroll: true });
    field.select();
  } else if (event.key === 'Escape' && !results.hidden) {
    field.value = '';
    onQuery();
  } else if (event.key === 'Enter' && at === 0) {
    stops[1]?.click();
  } else if ((event.key === 'ArrowDown' || event.key === 'ArrowUp') && at >= 0) {
    stops[at + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
  } else {
    return;
  }
  event.preventDefault();
}

/** @param {Element} code */
function color(code) {
  const syntax = SYNTAX[code.className.replace('bash', 'sh')];
  if (!syntax) return;
  const text = code.textContent;
  const parts = [];
  let end = 0;
  for (const { 0: token, index, groups = {} } of text.matchAll(syntax)) {
    parts.push(text.slice(end, index), element('span', { className: Object.keys(groups).find(name => groups[name]) }, token));
    end = index + token.length;
  }
  code.replaceChildren(...parts, text.slice(end));
}

document.querySelectorAll('pre > code').forEach(color);
document.querySelectorAll('article :is(h2, h3)').forEach(heading =>
  heading.append(element('a', { className: 'anchor', href: `#${heading.id}`, ariaLabel: 'Link to this section' })));
document.querySelectorAll(':not(pre) > code').forEach(code => {
  code.classList.toggle('flag', /^--[\w-]+$/.test(code.textContent));
  code.classList.toggle('long', /\S{36}/.test(code.textContent));
});
document.querySelectorAll('td').forEach(cell => { cell.dataset.column = cell.closest('table')?.rows[0].cells[cell.cellIndex].textContent; });
document.querySelector('.contents')?.scrollTo(0, (/** @type {HTMLElement | null} */ (document.querySelector('[aria-current]'))?.offsetTop ?? 0) - innerHeight * 0.7);

menu.addEventListener('click', () => { menu.ariaExpanded = String(menu.ariaExpanded !== 'true'); });
addEventListener('keydown', onKey);
field.addEventListener('input', onQuery);
// The index takes a moment, which passes before the first key.
field.addEventListener('focus', () => setTimeout(() => { search ??= createSearch(); }));

field.value = new URLSearchParams(location.search).get('q') ?? '';
if (field.value) field.focus();
showResults();
