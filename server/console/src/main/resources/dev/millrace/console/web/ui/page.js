import { html, useEffect } from '../lib/preact.js';
import { href, useLocation } from '../lib/router.js';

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
      <div class="page-heading">
        ${crumbs.length > 0 && html`
          <nav class="crumbs" aria-label="Breadcrumbs">${crumbs.map(crumb => html`<a href=${crumb.href}>${crumb.label}</a>`)}</nav>`}
        <div class="row"><h1>${title}</h1>${status}</div>
        ${subtitle && html`<p class="muted">${subtitle}</p>`}
      </div>
      ${children && html`<div class="row">${children}</div>`}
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
 * Tabs, and the content of the one in the address. A change of the tab drops the rest of the query.
 * @param {{tabs: {id: string, label: string, count?: Children, render: () => Children}[]}} props the first is the default
 */
export function Tabs({ tabs }) {
  const { segments, query } = useLocation();
  const current = tabs.find(tab => tab.id === query.tab) ?? tabs[0];
  return html`
    <nav class="tabs" aria-label="Tabs">
      ${tabs.map((tab, i) => html`
        <a key=${tab.id} href=${href(segments, { tab: i ? tab.id : null })} aria-current=${tab === current ? 'page' : undefined}>
          ${tab.label}${tab.count !== undefined && html`<span class="count">${tab.count}</span>`}
        </a>`)}
    </nav>
    <div key=${current.id} class="stack">${current.render()}</div>`;
}
