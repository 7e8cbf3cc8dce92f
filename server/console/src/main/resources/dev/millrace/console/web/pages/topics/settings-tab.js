import { ActionDialog, api, Button, Checkbox, html, Loaded, Notice, TextField, useState } from '../../ui/index.js';
import { inWords, SettingsTable } from '../cluster/settings.js';
import { brokerCommand, useSnapshot } from '../cluster/shared.js';

/** @typedef {import('../cluster/settings.js').Setting} Setting */

/** Settings with which brokers delete records. */
const DELETES = /^(local\.)?retention\.|^cleanup\.policy$/;

/** @param {{topic: string, setting: Setting, onClose: () => void}} props */
function EditDialog({ topic, setting: { name, value: present, changed, inherited, description }, onClose }) {
  const [typed, setTyped] = useState(present?.includes('[hidden]') ? '' : present ?? '');
  const [unset, setUnset] = useState(false);
  const value = typed.trim();
  return html`
    <${ActionDialog} title="Change ${name}" confirm="Save" done="${name} is changed" onClose=${onClose} disabled=${!unset && value === present}
        command=${brokerCommand('topics configure', [topic], unset ? { unset: name } : { set: `${name}=${value}` })}
        run=${() => api.post('topics/settings', unset ? { unset: [name] } : { set: { [name]: value } }, { query: { name: topic } })}>
      ${description && html`<p class="muted">${description}</p>`}
      <${TextField} label="Value" mono value=${unset ? inherited ?? '' : typed} disabled=${unset} onChange=${setTyped}
        hint=${inWords(name, unset ? inherited : value)} />
      ${changed && html`<${Checkbox} label="Use the default" checked=${unset} onChange=${setUnset} />`}
      ${DELETES.test(name) && html`<${Notice} tone="warn">Records that the new value does not keep are deleted for good.<//>`}
    <//>`;
}

/** @param {{topic: string}} props */
export function SettingsTab({ topic }) {
  const poll = useSnapshot('topics/settings', { name: topic });
  const [edited, setEdited] = useState(/** @type {Setting | null} */ (null));
  /** @param {Setting} setting */
  const action = setting => html`<${Button} kind="quiet" icon="edit" label="Change ${setting.name}" needs="operate" onClick=${() => setEdited(setting)} />`;
  return html`
    <${Loaded} poll=${poll}>${(/** @type {{value: Setting[]}} */ { value }) => html`<${SettingsTable} settings=${value} action=${action} />`}<//>
    ${edited && html`<${EditDialog} topic=${topic} setting=${edited} onClose=${() => setEdited(null)} />`}`;
}
