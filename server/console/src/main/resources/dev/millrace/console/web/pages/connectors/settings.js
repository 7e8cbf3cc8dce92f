import { breakable, Button, Command, command, href, html, LocalTable, navigate, Needs, useQuery } from '../../ui/index.js';
import { Editor } from './form/editor.js';
import { OwnerNotice } from './shared.js';

/** @typedef {{name: string, value: string}} Setting */

/** @type {import('../../ui/table.js').Column<Setting>[]} */
const COLUMNS = [
  { key: 'name', label: 'Setting', render: ({ name }) => html`<code>${breakable(name)}</code>` },
  { key: 'value', label: 'Value', render: ({ value }) => html`<code class="setting-value">${breakable(value)}</code>` },
];

/**
 * A connector's settings, or the form that changes them.
 * @param {{details: import('./shared.js').Details}} props
 */
export function Settings({ details: { row: { name, plugin, deployment }, config } }) {
  /** @param {object} [query] */
  const link = query => href(['connectors', name], { tab: 'settings', ...query });
  if (useQuery().edit) {
    return html`
      <${Needs} role="administer">
        <${OwnerNotice} deployment=${deployment} />
        <${Editor} key=${name} plugin=${plugin} stored=${config} deployment=${deployment} onCancel=${() => navigate(link())}
          onApplied=${() => navigate(href(['connectors', name]))} />
      <//>`;
  }
  const rows = Object.keys(config).sort().map(setting => ({ name: setting, value: config[setting] }));
  const toolbar = html`<span class="grow" /><${Button} kind="primary" icon="edit" needs="administer" href=${link({ edit: 1 })}>Edit<//>`;
  return html`
    <${LocalTable} label="Settings" columns=${COLUMNS} rows=${rows} toolbar=${toolbar} />
    <div><p class="caption">Secrets are hidden. The same as a file:</p><${Command} text=${command('export', [name])} /></div>`;
}
