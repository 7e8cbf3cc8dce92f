import { html, useEffect, useId, useLayoutEffect, useRef } from '../lib/preact.js';
import { href, useLocation } from '../lib/router.js';
import { breakable } from './figures.js';

/** @typedef {import('../lib/preact.js').Children} Children */

/**
 * The head of a page. It also names the browser's tab.
 * @param {object} props
 * @param {string} props.title
 * @param {{label: string, href: string}[]} [props.crumbs] the pages above this one
 * @param {Children} [props.status] beside the title, such as a badge
 * @param {Children} [props.subtitle]
 * @param {Children} [props.children] the page's actions
 */
export function PageHeader({ title, crumbs = [], status, subtitle, children }) {
  useEffect(() => {
    document.title = `${title} · Millrace`;
  }, [title]);
  return html`
    <header class="page-header">
      <div class="row page-heading">
        ${crumbs.length > 0 && html`
          <nav class="crumbs" aria-label="Breadcrumbs">${crumbs.map(crumb => html`<a href=${crumb.href}>${crumb.label}</a>`)}</nav>`}
        <h1>${breakable(title)}</h1>${status}
      </div>
      ${subtitle && html`<p class="muted">${subtitle}</p>`}
      ${children && html`<div class="row page-actions">${children}</div>`}
    </header>`;
}

/**
 * A titled part of a page.
 * @param {{title: string, hint?: Children, actions?: Children, card?: boolean, children?: Children}} props card draws a box
 */
export function Section({ title, hint, actions, card, children }) {
  return html`
    <section class="section ${card ? 'card' : ''}">
      <header class="row"><h2>${title}</h2><span class="muted grow">${hint}</span>${actions}</header>
      ${children}
    </section>`;
}

/**
 * Moves the focus between tabs. Enter opens one, as it does any link.
 * @param {KeyboardEvent & {currentTarget: HTMLElement, target: HTMLAnchorElement}} event
 */
function moveFocus(event) {
  const links = [...event.currentTarget.querySelectorAll('a')];
  const at = links.indexOf(event.target);
  const to = { ArrowLeft: at - 1, ArrowRight: (at + 1) % links.length, Home: 0, End: -1 }[event.key];
  if (to === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  links.at(to)?.focus();
}

/**
 * Tabs, and the content of the one in the address. A change of the tab drops the rest of the query.
 * @param {{tabs: {id: string, label: string, count?: Children, render: () => Children}[]}} props the first is the default
 */
export function Tabs({ tabs }) {
  const { segments, query } = useLocation();
  const current = tabs.find(tab => tab.id === query.tab) ?? tabs[0];
  const id = useId();
  const list = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => {
    const tab = /** @type {HTMLElement} */ (list.current?.querySelector('[aria-selected="true"]'));
    list.current?.scrollTo(tab.offsetLeft + tab.offsetWidth / 2 - list.current.clientWidth / 2, 0);
  }, [current.id, tabs.filter(tab => tab.count !== undefined).length]);
  return html`
    <div ref=${list} class="tabs" role="tablist" onKeyDown=${moveFocus}>
      ${tabs.map((tab, i) => html`
        <a key=${tab.id} id="${id}-${tab.id}" role="tab" aria-selected=${tab === current} tabindex=${tab === current ? 0 : -1}
            href=${href(segments, { tab: i ? tab.id : null })}>
          ${tab.label}${tab.count !== undefined && html`<span class="count">${tab.count}</span>`}
        </a>`)}
    </div>
    <div key=${current.id} class="stack" role="tabpanel" aria-labelledby="${id}-${current.id}">${current.render()}</div>`;
}
