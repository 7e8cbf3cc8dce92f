import { Badge, breakable, format, html, LocalTable } from '../../ui/index.js';

/** @typedef {{name: string, value: string | null, changed: boolean, inherited: string | null, description: string | null}} Setting */

/**
 * Returns a long time or size in its usual unit, or else nothing.
 * @param {string} name
 * @param {string | null} value
 */
export function inWords(name, value) {
  if (!/^\d{4,}$/.test(value ?? '')) return '';
  if (value === '9223372036854775807') return 'no limit';
  return name.endsWith('.ms') ? format.duration(Number(value)) : name.endsWith('.bytes') ? format.bytes(Number(value)) : '';
}

/**
 * The settings of a topic or broker, the changed ones first.
 * @param {{settings: Setting[], action?: (setting: Setting) => unknown}} props action draws a row's button
 */
export function SettingsTable({ settings, action }) {
  /** @type {import('../../ui/table.js').Column<Setting>[]} */
  const columns = [
    { key: 'name', label: 'Setting', class: 'breaks', render: ({ name, description }) => html`<span class="mono" title=${description}>${breakable(name)}</span>` },
    { key: 'value', label: 'Value', class: 'breaks', render: ({ name, value }) => value
      ? html`<span class="mono">${breakable(value)}</span> <span class="in-words">${inWords(name, value)}</span>` : null },
    { key: 'changed', label: 'Origin', secondary: true, render: ({ changed, value, inherited }) => changed
      ? html`<${Badge} tone="info">Changed<//> ${inherited && inherited !== value && html`<span class="faint">from <span class="mono">${inherited}</span></span>`}`
      : html`<span class="faint">Default</span>` },
    ...action ? [{ key: 'action', label: '', numeric: true, render: action }] : [],
  ];
  return html`<${LocalTable} label="Settings" columns=${columns} rows=${settings} rowKey=${(/** @type {Setting} */ row) => row.name} />`;
}
