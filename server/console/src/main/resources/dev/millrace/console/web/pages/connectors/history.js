import {
  api, Button, Checkbox, command, Empty, format, html, Loaded, path, Section, usePoll, useState,
} from '../../ui/index.js';
import { ChangeView, Diff, isQuery } from './diff.js';
import { RolloutDialog } from './rollout.js';

/** @typedef {'connector' | 'job' | 'pipeline'} Kind */
/**
 * @typedef {object} Entry a connector's revision, or a pipeline's rollout
 * @property {number} number
 * @property {number} timeMs
 * @property {string} [action]
 * @property {string} [cause]
 * @property {number | null} [restored]
 * @property {import('./diff.js').Setting[]} [settings]
 * @property {import('./diff.js').Change[]} [changes]
 */

/** @type {Record<string, string>} */
const CAUSES = {
  CREATE: 'Created', UPDATE: 'Changed', DELETE: 'Deleted', ADOPT: 'Adopted', APPLY: 'Applied', ROLLBACK: 'Rolled back',
  NONE: 'Written by another tool', FOUND: 'Written by another tool',
};

/** @type {(name: string, kind: Kind) => string} */
const routeOf = (name, kind) => kind === 'pipeline' ? path`/deploy/deployments/${name}` : path`/deploy/connectors/${name}`;

/** @param {Kind} kind */
const nounOf = kind => kind === 'pipeline' ? 'rollout' : 'revision';

/** @param {{name: string, kind: Kind, number: number, onClose: () => void}} props */
function RollbackDialog({ name, kind, number, onClose }) {
  const [discardState, setDiscardState] = useState(false);
  const options = { deployment: kind === 'pipeline' && name, to: number, 'discard-state': discardState };
  return html`
    <${RolloutDialog} title="Roll ${name} back to ${nounOf(kind)} ${number}?" confirm="Roll back" danger=${discardState}
        done="${name} is rolled back" command=${command('rollback', kind === 'pipeline' ? [] : [name], options)}
        options=${[discardState]} onClose=${onClose}
        send=${(/** @type {boolean} */ dryRun) => api.post(`${routeOf(name, kind)}/rollback`, { revision: number, dryRun, discardState })}>
      <p class="muted">The rollback becomes a new ${nounOf(kind)}. It changes neither offsets nor your files.</p>
      ${kind !== 'connector' && html`
        <${Checkbox} label="Leave state behind that the earlier version does not use" checked=${discardState} onChange=${setDiscardState} />`}
    <//>`;
}

/** @param {{entry: Entry, kind: Kind, onRollback: () => void}} props */
function EntryView({ entry, kind, onRollback }) {
  const cause = entry.action ?? entry.cause ?? '';
  const hint = html`
    <span class=${cause === 'DELETE' ? 'toned bad' : undefined}>${CAUSES[cause] ?? cause}${entry.restored && ` to ${entry.restored}`}</span>
    ${' · '}<span class="nowrap" title=${format.ago(entry.timeMs)}>${format.time(entry.timeMs)}</span>`;
  // A pipeline's deletion has no parts to return to, while that of a connector has its last config.
  const button = !(kind === 'pipeline' && cause === 'DELETE') && html`
    <${Button} kind="quiet" icon="undo" label="Roll back to ${nounOf(kind)} ${entry.number}" needs="administer" onClick=${onRollback}>
      ${cause === 'DELETE' ? 'Restore' : 'Roll back'}
    <//>`;
  return html`
    <${Section} card title="${kind === 'pipeline' ? 'Rollout' : 'Revision'} ${entry.number}" hint=${hint} actions=${button}>
      <${Diff} settings=${entry.settings ?? []} />
      ${entry.changes?.map(change => html`
        <${ChangeView} change=${change.action === 'CREATE' ? { ...change, settings: change.settings.filter(isQuery) } : change} />`)}
    <//>`;
}

/**
 * The revisions of a connector or job, or the rollouts of a pipeline: newest first, each with its difference from the
 * one before it, and with a rollback.
 * @param {{name: string, kind?: Kind}} props
 */
export function History({ name, kind = 'connector' }) {
  const poll = usePoll(signal => api.get(`${routeOf(name, kind)}/history`, { signal }), [name, kind], { intervalMs: 15_000 });
  const [chosen, setChosen] = useState(0);
  /** @param {{revisions?: Entry[], rollouts?: Entry[]}} history */
  function entries({ revisions, rollouts }) {
    const newestFirst = [...revisions ?? rollouts ?? []].reverse();
    return newestFirst.length ? newestFirst.map(entry => html`
      <${EntryView} key=${entry.number} entry=${entry} kind=${kind} onRollback=${() => setChosen(entry.number)} />`) : html`
      <${Empty} icon="clock" title="No history yet">It begins with the first change in this console or by <code>millrace apply</code>.<//>`;
  }
  return html`
    <${Loaded} poll=${poll}>${entries}<//>
    ${chosen > 0 && html`<${RollbackDialog} name=${name} kind=${kind} number=${chosen} onClose=${() => setChosen(0)} />`}`;
}
