import { Button, html, SelectField, useApi, useState } from '../../../ui/index.js';
import { shortName } from '../shared.js';
import { itemsOf, withValue } from './config.js';
import { choiceLabel, Setting } from './setting.js';

/** @typedef {import('./fields.js').Field} Field */
/** @typedef {import('./setting.js').Form} Form */
/** @typedef {'transforms' | 'predicates'} ChainName */

const PLUGIN_TYPES = { transforms: 'transformation', predicates: 'predicate' };

/**
 * Returns an unused alias, such as maskField2.
 * @param {string} className
 * @param {string[]} used
 */
function aliasFor(className, used) {
  const base = shortName(className).replace(/\$.*/, '').replace(/^./, letter => letter.toLowerCase());
  let alias = base;
  for (let number = 2; used.includes(alias); number++) alias = base + number;
  return alias;
}

/** @param {{chain: ChainName, form: Form}} props */
function AddStep({ chain, form }) {
  const [chosen, setChosen] = useState('');
  const { data: plugins = [] } = useApi('/connector-plugins', { connectorsOnly: false }, { intervalMs: 0 });
  const classes = /** @type {{class: string, type: string}[]} */ (plugins).filter(each => each.type === PLUGIN_TYPES[chain]).map(each => each.class);
  const options = [...new Set(classes)].map(value => ({ value, label: choiceLabel(value) })).sort((a, b) => a.label.localeCompare(b.label));
  const noun = chain.slice(0, -1);
  function add() {
    const aliases = itemsOf(form.config[chain]);
    const alias = aliasFor(chosen, aliases);
    form.replace({ ...form.config, [chain]: [...aliases, alias].join(','), [`${chain}.${alias}.type`]: chosen });
    setChosen('');
  }
  return html`
    <div class="row add-step">
      <div class="grow">
        <${SelectField} label="New ${noun}" value=${chosen} options=${[{ value: '', label: 'Choose…' }, ...options]} onChange=${setChosen} />
      </div>
      <${Button} icon="plus" disabled=${!chosen} onClick=${add}>Add ${noun}<//>
    </div>`;
}

/**
 * The transforms or the predicates of a connector, each with its settings.
 * @param {{chain: ChainName, fields: Field[], form: Form}} props
 */
export function Chain({ chain, fields, form }) {
  const aliases = itemsOf(form.config[chain]);
  /** @param {string} name returns the longest alias that fits, since one may contain dots */
  const aliasOf = name => aliases.filter(alias => name.startsWith(`${chain}.${alias}.`)).sort((a, b) => b.length - a.length)[0];
  /** @type {(index: number, to: number) => void} */
  const swap = (index, to) => form.set(chain, aliases.map((alias, i) => i === index ? aliases[to] : i === to ? aliases[index] : alias).join(','));
  /** @param {string} alias */
  function remove(alias) {
    const others = Object.fromEntries(Object.entries(form.config).filter(([name]) => aliasOf(name) !== alias));
    form.replace(withValue(others, chain, aliases.filter(each => each !== alias).join(',')));
  }
  /** @param {Field} field a version is rarely required */
  const isShown = ({ name, errors }) => !name.endsWith('.plugin.version') || name in form.config || errors.length > 0;
  return html`
    ${fields.filter(field => field.name === chain).flatMap(form.errorsOf).map(error => html`<p class="field-error">${error}</p>`)}
    ${aliases.map((alias, index) => html`
      <section key=${alias} class="step" aria-label=${alias}>
        <header class="row">
          <h3 class="grow">${chain === 'transforms' && `${index + 1}. `}${alias}</h3>
          ${chain === 'transforms' && html`
            <${Button} kind="quiet" icon="up" label="Move ${alias} up" disabled=${index === 0} onClick=${() => swap(index, index - 1)} />
            <${Button} kind="quiet" icon="down" label="Move ${alias} down" disabled=${index === aliases.length - 1}
              onClick=${() => swap(index, index + 1)} />`}
          <${Button} kind="quiet" icon="trash" label="Remove ${alias}" onClick=${() => remove(alias)} />
        </header>
        ${fields.filter(field => aliasOf(field.name) === alias && isShown(field)).map(field => html`
          <${Setting} key=${field.name} field=${field} form=${form} prefix="${chain}.${alias}." />`)}
      </section>`)}
    <${AddStep} chain=${chain} form=${form} />`;
}
