import { Badge, html, Loaded, Table, useApi } from '../../ui/index.js';
import { DiffLines, toned } from '../connectors/diff.js';

/** @typedef {{path: string, before: string | null, after: string | null}} Change */
/** @typedef {{mark: string, text: string}} Line */

/** @param {Change} change */
function kind({ before, after }) {
  const [tone, word] = !before ? ['good', 'added'] : after ? ['warn', 'changed'] : ['bad', 'removed'];
  return html`<${Badge} tone=${tone}>${word}<//>`;
}

/**
 * The difference between two versions, by field and by line.
 * @param {{subject: string, from: number, to: number}} props
 */
export function Difference({ subject, from, to }) {
  /** @type {import('../../ui/table.js').Column<Change>[]} */
  const columns = [
    { key: 'path', label: 'Field', render: change => html`<code>${change.path}</code>` },
    { key: 'kind', label: 'Change', render: kind },
    { key: 'before', label: `Version ${from}` },
    { key: 'after', label: `Version ${to}` },
  ];
  return html`
    <${Loaded} poll=${useApi('schemas/difference', { subject, from, to }, { intervalMs: 0 })}>
      ${(/** @type {{fields: Change[], lines: Line[]}} */ { fields, lines }) => html`
        ${fields.length > 0 && html`<${Table} label="Changed fields" columns=${columns} rows=${fields} />`}
        <${DiffLines} lines=${lines.map(toned)} />`}
    <//>`;
}
