import { holdPolls } from '../../lib/poll.js';
import {
  ActionDialog, Button, Code, command, Dialog, ErrorNotice, html, Loading, messageOf, missingRole, Notice, refreshAll, SelectField, toast, useEffect,
  useRef, useState,
} from '../../ui/index.js';
import { cancel, runs, start, useOperation } from './operation.js';

/** @typedef {import('./operation.js').Action} Action */
/** @typedef {import('./operation.js').State} State */

/** @type {Record<Action, {label: string, needs: import('../../lib/session.js').Role, word: string, effect: string}>} */
export const ACTIONS = {
  verify: { label: 'Verify', needs: 'operate', word: 'verify', effect: 'Reads sources and targets again, and compares their rows. Nothing is changed.' },
  repair: { label: 'Repair', needs: 'administer', word: 'verify', effect: 'Adds, corrects and removes rows of the targets, until they agree with the sources.' },
  reload: { label: 'Reload', needs: 'administer', word: 'reload', effect: 'Reads a source, or one of its tables, again.' },
  recompute: { label: 'Recompute', needs: 'administer', word: 'recompute', effect: 'Clears the state of jobs, and computes their results from the beginning.' },
  purge: { label: 'Purge', needs: 'administer', word: 'delete', effect: 'Deletes the parts with their topics, groups, offsets, schemas and state. Targets stay.' },
};

/** @param {{state: State, kind?: 'quiet'}} props */
export function CancelButton({ state, kind }) {
  const action = state.request.action.toLowerCase();
  const verifies = action === 'verify';
  return html`
    <${Button} kind=${kind} needs=${verifies ? 'operate' : 'administer'}
      onClick=${() => cancel(state).then(refreshAll, failure => toast(messageOf(failure), 'bad'))}>Cancel the ${verifies ? 'verification' : action}<//>`;
}

/** @param {ReturnType<typeof useOperation>} props */
function Outcome({ state, error }) {
  if (error) return html`<${ErrorNotice} error=${error} />`;
  if (!state?.report) return html`<${Loading} label=${state?.progress || 'Starting…'} />`;
  return html`<${Code} text=${[...state.report.rows, ...state.report.summary].join('\n')} />`;
}

/** @param {{action: Action, name: string, run: (tables: string[]) => Promise<void>, onClose: () => void, children?: unknown}} props */
function Plan({ action, name, run, onClose, children }) {
  const [table, setTable] = useState('');
  const tables = table ? [table] : [];
  const { label, word, effect } = ACTIONS[action];
  const changes = action !== 'verify';
  const dryRun = useOperation(async () => changes ? start(action, name, tables, true) : undefined, [table]);
  const report = dryRun.state?.report;
  const choices = useRef(/** @type {string[]} */ ([]));
  if (action === 'reload' && report && !table) choices.current = report.figures.tables ?? [];
  return html`
    <${ActionDialog} title="${label} ${name}?" confirm=${label} size="wide" danger=${Boolean(report?.destroys)} disabled=${changes && !report}
      typeToConfirm=${action === 'purge' ? name : undefined} run=${() => run(tables)} onClose=${onClose}
      command=${command(word, [name], { table: tables, repair: action === 'repair', purge: action === 'purge' })}>
      <p>${effect}</p>
      ${choices.current.length > 1 && html`
        <${SelectField} label="Table" value=${table} onChange=${setTable}
          options=${[{ value: '', label: 'All tables' }, ...choices.current.map(value => ({ value, label: value }))]} />`}
      ${changes ? html`<div><p class="caption">Dry run</p><${Outcome} ...${dryRun} /></div>` : children}
      ${report?.destroys && html`<${Notice} tone="warn">This will ${report.destroys}.<//>`}
    <//>`;
}

/** @param {{action: Action, started: State, onRepair: () => void, onClose: () => void}} props */
function Progress({ action, started, onRepair, onClose }) {
  const { state = started, error } = useOperation(async () => started, []);
  const { report } = state;
  const running = runs(state) && !error;
  const verifies = action === 'verify';
  const differs = verifies && report?.succeeded === false;
  useEffect(refreshAll, [running]);
  return html`
    <${Dialog} title="${ACTIONS[action].label} ${started.request.name}" size="wide" onClose=${onClose}>
      <div class="action">
        <div class="stack">
          ${report && html`
            <${Notice} tone=${report.succeeded ? 'good' : 'bad'}>The ${verifies ? 'verification' : action} has ${report.succeeded ? 'succeeded' : 'failed'}.<//>`}
          <${Outcome} state=${state} error=${error} />
          ${running && html`<p class="muted">It goes on if you close this dialog.</p>`}
          ${differs && missingRole('administer') && html`<p class="muted">The keys and values of the rows need the role administer.</p>`}
        </div>
        <footer class="row">
          ${running && html`<${CancelButton} state=${state} />`}
          ${differs && html`<${Button} needs="administer" onClick=${onRepair}>Repair<//>`}
          <${Button} kind="primary" data-focus="" onClick=${onClose}>Close<//>
        </footer>
      </div>
    <//>`;
}

/**
 * Takes an operation from its dry run and its command, over its progress, to its report.
 * @param {{action: Action, name: string, running?: State, onPurged?: () => void, onClose: () => void, children?: unknown}} props running is one
 *     that has begun already; children precede a verification
 */
export function OperationDialog({ action: first, name, running, onPurged, onClose, children }) {
  const [{ action, started }, setStep] = useState({ action: first, started: running });
  const advanced = useRef(false);
  const polls = useRef(/** @type {ReturnType<typeof holdPolls> | null} */ (null));
  useEffect(() => () => polls.current?.release(), []);
  /** @param {string[]} tables */
  async function run(tables) {
    // The page would lose its subject, and this dialog with it.
    if (action === 'purge') await (polls.current ??= holdPolls()).quiet;
    const state = await start(action, name, tables, false);
    advanced.current = true;
    setStep({ action, started: state });
  }
  function repair() {
    advanced.current = false;
    setStep({ action: 'repair', started: undefined });
  }
  function close() {
    if (action === 'purge') onPurged?.();
    onClose();
  }
  return started ? html`<${Progress} action=${action} started=${started} onRepair=${repair} onClose=${close} />`
    : html`<${Plan} action=${action} name=${name} run=${run} onClose=${() => advanced.current || onClose()}>${children}<//>`;
}
