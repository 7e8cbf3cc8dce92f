import {
  Code, Command, href, html, Loaded, loadStyles, Properties, Segmented, SelectField, setQuery, Table, useApi, useQuery,
} from '../../ui/index.js';
import { withRegistry } from '../records/commands.js';
import { Compatibility } from './compatibility.js';
import { DeleteButtons } from './delete.js';
import { Difference } from './difference.js';
import { RegisterButton, typeLabel } from './register.js';

await loadStyles(import.meta.resolve('./schemas.css'));

/** @typedef {{path: string, type: string, optional: boolean, defaultValue: string | null, doc: string | null}} Field */
/** @typedef {{name: string, subject: string, version: number}} Reference */
/** @typedef {{version: number, id: number, type: string, schema: string, references: Reference[], fields: Field[]}} Version */

/** @param {{fields: Field[]}} props */
function Fields({ fields }) {
  /** @type {import('../../ui/table.js').Column<Field>[]} */
  const columns = [
    { key: 'path', label: 'Field', render: field => html`<code>${field.path}</code>` },
    { key: 'type', label: 'Type', render: field => html`${field.optional && html`<span class="muted">optional </span>`}${field.type}` },
    { key: 'defaultValue', label: 'Default', render: field => field.defaultValue && html`<code>${field.defaultValue}</code>` },
    ...fields.some(field => field.doc) ? [{ key: 'doc', label: 'Description', class: 'muted', secondary: true }] : [],
  ];
  return html`<${Table} label="Fields" columns=${columns} rows=${fields} />`;
}

/** @param {{subject: string, versions: number[], shown: Version}} props */
function VersionView({ subject, versions, shown }) {
  const query = useQuery();
  const others = versions.filter(version => version !== shown.version);
  const views = [
    ...shown.fields.length ? [{ value: 'fields', label: 'Fields' }] : [],
    { value: 'text', label: 'Text' },
    ...others.length ? [{ value: 'changes', label: 'Changes' }] : [],
  ];
  const view = (views.find(each => each.value === query.view) ?? views[0]).value;
  const from = others.find(version => String(version) === query.from) ?? others.filter(version => version < shown.version).pop() ?? others[0];
  /** @param {number[]} numbers */
  const choices = numbers => numbers.map(number => ({ value: String(number), label: number === versions.at(-1) ? `${number} (latest)` : String(number) })).reverse();
  return html`
    <div class="row schema-versions">
      <${SelectField} label="Version" options=${choices(versions)} value=${String(shown.version)}
        onChange=${(/** @type {string} */ version) => setQuery({ version, from: null })} />
      ${view === 'changes' && html`
        <${SelectField} label="Compared with" options=${choices(others)} value=${String(from)}
          onChange=${(/** @type {string} */ version) => setQuery({ from: version })} />`}
      <span class="grow" />
      <${Segmented} label="View" options=${views} value=${view} onChange=${(/** @type {string} */ chosen) => setQuery({ view: chosen })} />
    </div>
    ${view === 'fields' && html`<${Fields} fields=${shown.fields} />`}
    ${view === 'text' && html`<${Code} text=${shown.schema} />`}
    ${view === 'changes' && html`<${Difference} subject=${subject} from=${from} to=${shown.version} />`}
    <${Command} text=${view === 'changes' ? withRegistry('schemas diff', [subject, from, shown.version], {}, 'none')
      : withRegistry('schemas show', [subject, shown.version], { fields: view === 'fields' }, 'none')} />`;
}

/**
 * A subject: its level, and the version in the address as fields, as text, or beside another one.
 * @param {{subject: string, onDeleted: () => void}} props
 */
export function SubjectView({ subject, onDeleted }) {
  const poll = useApi('schemas/subject', { subject, version: useQuery().version }, { intervalMs: 10_000, keep: true });
  return html`
    <${Loaded} poll=${poll}>
      ${(/** @type {{versions: number[], shown: Version, compatibility: {level: string, own: boolean}}} */ { versions, shown, compatibility }) => html`
        <div class="row">
          <${RegisterButton} subject=${subject} basis=${shown}
            onDone=${(/** @type {import('./register.js').Registered} */ { version }) => setQuery({ version, from: null })} />
          <span class="grow" />
          <${DeleteButtons} subject=${subject} versions=${versions} version=${shown.version} onDeleted=${onDeleted} />
        </div>
        <div class="card">
          <${Properties} items=${[
            ['Type', typeLabel(shown.type)],
            ['Id', `${shown.id}, of version ${shown.version}`],
            ['Compatibility', html`<${Compatibility} subject=${subject} ...${compatibility} />`],
            ...shown.references.map(to => [
              `Uses ${to.name}`, html`<a href=${href(['schemas', to.subject], { version: to.version })}>${to.subject}, version ${to.version}</a>`]),
          ]} />
        </div>
        <${VersionView} subject=${subject} versions=${versions} shown=${shown} />`}
    <//>`;
}
