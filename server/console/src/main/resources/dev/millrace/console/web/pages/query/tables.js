import { Button, format, html, SearchBox, useApi, useState } from '../../ui/index.js';

const LISTED_MAX = 12;

/**
 * The topics that a query can read.
 * @param {{onChoose: (quotedName: string) => void}} props
 */
export function Tables({ onChoose }) {
  const [q, setSearch] = useState('');
  /** @type {{total: number, items: {name: string}[]}} */
  const { total, items } = useApi('topics', { q, limit: LISTED_MAX }, { intervalMs: 10_000, keep: true, awaitsContent: true }).data ?? { total: 0, items: [] };
  return html`
    <div class="row query-tables" role="group" aria-label="Tables">
      <${SearchBox} label="Find a table" value=${q} onChange=${setSearch} />
      ${items.map(({ name }) => html`<${Button} key=${name} kind="quiet" icon="table" onClick=${() => onChoose(`"${name}"`)}>${name}<//>`)}
      ${total > items.length && html`<span class="muted">and ${format.number(total - items.length)} more</span>`}
    </div>`;
}
