import { Button, Empty, format, html, useState } from '../../../ui/index.js';
import { Chain } from './chain.js';
import { itemsOf } from './config.js';
import { groupsOf, search } from './fields.js';
import { Setting } from './setting.js';

/** @typedef {import('./fields.js').Field} Field */
/** @typedef {import('./setting.js').Form} Form */

/** @param {{fields: Field[], form: Form}} props */
const Settings = ({ fields, form }) => fields.map(field => html`<${Setting} key=${field.name} field=${field} form=${form} />`);

/** @param {{group: import('./fields.js').Group, form: Form}} props */
function Group({ group: { title, fields, chain, open }, form }) {
  const [opened, setOpened] = useState(Boolean(open));
  const given = chain ? itemsOf(form.config[chain]).length : fields.filter(field => field.name in form.config).length;
  const wrong = fields.filter(field => form.errorsOf(field).length).length;
  return html`
    <details class="card" open=${opened} onToggle=${(/** @type {{currentTarget: HTMLDetailsElement}} */ event) => setOpened(event.currentTarget.open)}>
      <summary>
        ${title}${given > 0 && html`<span class="muted">${given} set</span>`}
        ${wrong > 0 && html`<span class="toned bad">${format.count(wrong, 'error')}</span>`}
      </summary>
      ${chain ? html`<${Chain} chain=${chain} fields=${fields} form=${form} />` : html`<${Settings} fields=${fields} form=${form} />`}
    </details>`;
}

/**
 * All fields in their groups, or those that a search finds.
 * @param {{fields: Field[], form: Form, text: string}} props
 */
export function Groups({ fields, form, text }) {
  if (!text.trim()) return groupsOf(fields, form.config).map(group => html`<${Group} key=${group.title} group=${group} form=${form} />`);
  const found = search(fields, text);
  const name = text.trim();
  const isNew = /^[\w.$-]*\w$/.test(name) && !fields.some(field => field.name === name);
  return html`
    ${found.length ? html`<div class="card"><${Settings} fields=${found} form=${form} /></div>` : html`<${Empty} icon="search" title="No such setting" />`}
    ${isNew && html`<div><${Button} icon="plus" onClick=${() => form.replace({ ...form.config, [name]: '' })}>Add the setting ${name}<//></div>`}`;
}
