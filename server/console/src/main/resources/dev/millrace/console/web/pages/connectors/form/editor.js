import {
  Button, command, format, html, Loaded, messageOf, Notice, SearchBox, Segmented, setQuery, TextField, useLayoutEffect, usePoll,
  useQuery, useRef, useState,
} from '../../../ui/index.js';
import { otherRegistry } from '../../../lib/command.js';
import { differences, fromJson, isAddress, redirectedSecrets, toJson, withValue } from './config.js';
import { fieldsOf, loadDefinitions } from './fields.js';
import { Groups } from './groups.js';
import { PreviewDialog } from './preview.js';
import { fileOf, ReviewDialog } from './review.js';
import { useValidation } from './validation.js';

/** @typedef {import('../shared.js').Config} Config */
/** @typedef {import('./fields.js').Field} Field */
/**
 * @typedef {object} Props
 * @property {string} plugin
 * @property {Config} [stored] undefined for a new connector
 * @property {string | null} [deployment]
 * @property {(name: string) => void} onApplied
 * @property {() => void} onCancel
 */

/** The marker of the JSON view, in the place of a setting's name. */
const ALL = '*';

/**
 * Unapplied configs, so that a look at another page loses nothing. They may have secrets, and so stay in memory.
 * @type {Map<string, Config>}
 */
const drafts = new Map();

/**
 * Returns the errors of a name that the worker's validation does not find.
 * @param {string | undefined} name
 * @param {Config} [stored]
 */
function nameErrors(name = '', stored) {
  if (stored) return name === stored.name ? [] : [`A connector can't be renamed: set name to ${stored.name}`];
  if (name !== name.trim()) return ['The name begins or ends with a blank: remove it'];
  return /^\.\.?$/.test(name) ? ['A URL can\'t have this name: choose another'] : [];
}

/** @param {Props & {definitions: import('./fields.js').Definition[]}} props */
function Form({ plugin, stored, deployment, definitions, onApplied, onCancel }) {
  // A draft of an older config would undo the changes since then.
  const [draftKey] = useState(() => JSON.stringify(stored ? Object.entries(stored).sort() : plugin));
  const [config, setConfig] = useState(() => drafts.get(draftKey) ?? stored ?? { 'connector.class': plugin });
  const [json, setJson] = useState(/** @type {{text: string, secrets: Config, error?: string} | null} */ (null));
  const [focused, setFocused] = useState('');
  const [approved, setApproved] = useState('');
  const [attempts, setAttempts] = useState(0);
  const [dialog, setDialog] = useState('');
  const secrets = useRef(/** @type {Set<string>} */ (new Set()));
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const { find = '' } = useQuery();

  const redirected = redirectedSecrets(config, stored ?? {});
  const addresses = JSON.stringify(redirected.map(name => [name, config[name]]));
  const needsApproval = redirected.length > 0 && approved !== addresses;
  // Half of an address or a password is never tried: they are validated when their field is left.
  const { validation, error, held, current } = useValidation(config, validated => needsApproval || differences(config, validated)
    .some(name => [name, ALL].includes(focused) && (secrets.current.has(name) || isAddress(name, config[name]))));
  const fields = fieldsOf(definitions, validation, config)
    .map(field => field.name === 'name' ? { ...field, errors: [...field.errors, ...nameErrors(config.name, stored)] } : field);
  secrets.current = new Set(fields.filter(field => field.secret).map(field => field.name));
  const wrong = fields.filter(field => field.errors.length);

  /** @param {Config} changed */
  function replace(changed) {
    drafts.set(draftKey, changed);
    setConfig(changed);
  }
  /** @type {import('./setting.js').Form} */
  const form = {
    config, stored, replace,
    set: (name, value) => replace(withValue(config, name, value)),
    errorsOf: field => stored || attempts || field.name in config ? field.errors : [],
  };
  /** @param {string} text */
  function editJson(text) {
    const hidden = json?.secrets ?? {};
    try {
      replace(fromJson(text, hidden));
      setJson({ text, secrets: hidden });
    } catch (mistake) {
      setJson({ text, secrets: hidden, error: messageOf(mistake) });
    }
  }
  /** @param {string} wanted */
  function open(wanted) {
    if (!config.name || nameErrors(config.name, stored).length || (current && !error && wrong.length)) {
      setQuery({ find: null });
      setAttempts(attempts + 1);
    } else {
      setDialog(wanted);
    }
  }
  useLayoutEffect(() => {
    const first = /** @type {HTMLElement | null | undefined} */ (attempts ? box.current?.querySelector('[aria-invalid="true"]') : null);
    first?.closest('details')?.setAttribute('open', '');
    first?.focus();
  }, [attempts]);
  /** @param {() => void} leave */
  const finish = leave => () => {
    drafts.delete(draftKey);
    leave();
  };

  const sink = definitions.some(definition => definition.name === 'topics.regex');
  const blocked = needsApproval || Boolean(json?.error);
  const status = json?.error ? 'The JSON is not valid' : held ? 'Not validated yet' : !current ? 'Validating…' : error ? ''
    : wrong.length ? `${format.count(wrong.length, 'setting needs', 'settings need')} attention` : 'The settings are valid';
  return html`
    <div ref=${box} class="stack editor" onfocusout=${() => setFocused('')}
        onfocusin=${(/** @type {{target: HTMLElement}} */ event) => setFocused(event.target.dataset.setting ?? '')}>
      <div class="row toolbar">
        <${Segmented} label="View" value=${json ? 'JSON' : 'Form'} options=${['Form', 'JSON']} onChange=${(/** @type {string} */ view) =>
          setJson(view === 'Form' ? null : json ?? toJson(config, secrets.current))} />
        ${!json && html`<${SearchBox} label="Search settings" value=${find} onChange=${(/** @type {string} */ text) => setQuery({ find: text })} />`}
      </div>
      ${json ? html`
        <${TextField} label="Settings as JSON" mono rows=${22} data-setting=${ALL} value=${json.text} error=${json.error} onChange=${editJson}
          hint="[hidden] keeps a secret as it is." />
        ${wrong.map(field => html`<p class="field-error"><code>${field.name}</code>: ${field.errors.join(' ')}</p>`)}`
        : html`<${Groups} fields=${fields} form=${form} text=${find} />`}
      <footer>
        ${needsApproval && html`
          <${Notice} tone="warn">
            <div class="row">
              <span class="grow">The address in <code>${redirected.join(', ')}</code> is changed. Type the secrets again, or let the stored ones go there.</span>
              <${Button} onClick=${() => setApproved(addresses)}>Use the stored secrets<//>
            </div>
          <//>`}
        ${error && html`<${Notice} tone="bad">${messageOf(error)}<//>`}
        <div class="row">
          <span class="grow ${current && wrong.length && attempts ? 'toned bad' : 'muted'}" role="status">${status}</span>
          <${Button} kind="quiet" onClick=${finish(onCancel)}>Cancel<//>
          <${Button} icon="play" disabled=${blocked} onClick=${() => open('preview')}>Preview records<//>
          <${Button} kind="primary" disabled=${blocked} onClick=${() => open('review')}>Review<//>
        </div>
      </footer>
    </div>
    ${dialog === 'preview' && html`
      <${PreviewDialog} config=${config} sink=${sink} onClose=${() => setDialog('')}
        command=${command('preview', [fileOf(config.name)], { override: otherRegistry() && `schema.registry.url=${otherRegistry()}` },
          { via: sink ? 'brokers' : 'none' })} />`}
    ${dialog === 'review' && html`
      <${ReviewDialog} config=${config} isNew=${!stored} deployment=${deployment} onClose=${() => setDialog('')}
        onApplied=${finish(() => onApplied(config.name))} />`}`;
}

/**
 * The form for a new connector or for a change, from its plugin's definition.
 * @param {Props} props
 */
export function Editor(props) {
  const definitions = usePoll(signal => loadDefinitions(props.plugin, signal), [props.plugin], { intervalMs: 0 });
  return html`
    <${Loaded} poll=${definitions}>
      ${(/** @type {import('./fields.js').Definition[]} */ loaded) => html`<${Form} ...${props} definitions=${loaded} />`}
    <//>`;
}
