import { api, command, html, path } from '../../../ui/index.js';
import { RolloutDialog } from '../rollout.js';
import { OwnerNotice } from '../shared.js';

/** @typedef {import('../shared.js').Config} Config */
/** @typedef {import('../rollout.js').Report} Report */

/** @param {string} name of a connector */
export const fileOf = name => `${name.replace(/[^\w-]+/g, '_')}.json`;

/**
 * Creates a connector. An apply would also replace one with the same name.
 * @param {Config} config
 * @param {boolean} dryRun
 * @returns {Promise<Report>}
 */
async function create(config, dryRun) {
  const connectors = [{ name: config.name, config }];
  /** @type {Report} */
  const plan = await api.post('/deploy/apply', { connectors, flags: ['DRY_RUN'] });
  if (plan.changes.some(change => change.action !== 'CREATE')) throw new Error(`${config.name} exists: choose another name`);
  return dryRun ? plan : api.post('/deploy/apply', { connectors });
}

/**
 * Shows the difference between a config and the stored one, and applies it.
 * @param {{config: Config, isNew: boolean, deployment?: string | null, onApplied: () => void, onClose: () => void}} props
 */
export function ReviewDialog({ config, isNew, deployment, onApplied, onClose }) {
  const { name } = config;
  /** @param {boolean} dryRun */
  const send = dryRun => isNew ? create(config, dryRun) : api.post(path`/deploy/connectors/${name}/edit`, { config, dryRun });
  return html`
    <${RolloutDialog} title="${isNew ? 'Create' : 'Change'} ${name}?" confirm=${isNew ? 'Create' : 'Apply'} send=${send}
        done="${name} is ${isNew ? 'created' : 'changed'}" command=${command('apply', [fileOf(name)], { deployment })}
        onApplied=${onApplied} onClose=${onClose}>
      <${OwnerNotice} deployment=${deployment} />
      <p class="muted">
        ${!isNew && 'The tasks restart with the new settings. '}
        For the command, save the JSON view as <code>${fileOf(name)}</code>, and write out any new secret.
      </p>
    <//>`;
}
