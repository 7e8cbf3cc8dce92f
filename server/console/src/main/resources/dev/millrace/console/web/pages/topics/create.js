import { ActionDialog, api, Button, href, html, navigate, TextField, useState } from '../../ui/index.js';
import { brokerCommand } from '../cluster/shared.js';

const COUNT = /^([1-9]\d{0,8})?$/;
const COUNT_ERROR = 'Expected a whole number of 1 or more';

/** @param {{onClose: () => void}} props */
function CreateDialog({ onClose }) {
  const [form, setForm] = useState({ name: '', partitions: '', replicas: '', settings: '' });
  /** @param {keyof typeof form} key */
  const field = key => ({ value: form[key], onChange: (/** @type {string} */ value) => setForm(before => ({ ...before, [key]: value })) });
  const [name, partitions, replicas] = [form.name, form.partitions, form.replicas].map(text => text.trim());
  const lines = form.settings.split('\n').map(line => line.trim()).filter(Boolean);
  const wrongLine = lines.find(line => line.indexOf('=') < 1);
  const settings = lines.filter(line => line !== wrongLine).map(line => line.split(/\s*=\s*(.*)/, 2));
  async function run() {
    await api.post('topics', {
      name,
      partitions: Number(partitions) || null,
      replicationFactor: Number(replicas) || null,
      settings: Object.fromEntries(settings),
    });
    navigate(href(['topics', name]));
  }
  return html`
    <${ActionDialog} title="Create a topic" confirm="Create" done="Topic ${name} is created" run=${run} onClose=${onClose}
        disabled=${!name || !COUNT.test(partitions) || !COUNT.test(replicas) || wrongLine !== undefined}
        command=${brokerCommand('topics create', [name || 'NAME'],
          { partitions: partitions || null, 'replication-factor': replicas || null, set: settings.map(pair => pair.join('=')) })}>
      <${TextField} label="Name" hint="Letters, digits, dots, underscores and hyphens" ...${field('name')} />
      <div class="fields-row">
        <${TextField} label="Partitions" inputmode="numeric" placeholder="The broker's default" ...${field('partitions')}
          error=${!COUNT.test(partitions) && COUNT_ERROR} />
        <${TextField} label="Replicas" inputmode="numeric" placeholder="The broker's default" ...${field('replicas')}
          error=${!COUNT.test(replicas) && COUNT_ERROR} />
      </div>
      <${TextField} label="Settings" rows=${3} mono placeholder="cleanup.policy=compact" hint="One NAME=VALUE in each line"
        error=${wrongLine && `${wrongLine} is no NAME=VALUE`} ...${field('settings')} />
    <//>`;
}

export function CreateTopic() {
  const [open, setOpen] = useState(false);
  return html`
    <${Button} kind="primary" icon="plus" needs="operate" onClick=${() => setOpen(true)}>Create topic<//>
    ${open && html`<${CreateDialog} onClose=${() => setOpen(false)} />`}`;
}
