import { ActionDialog, CodeHelp, html, Loading, messageOf, Notice, toast, usePoll } from '../../ui/index.js';
import { ChangeView } from './diff.js';

/** @typedef {{connector: string, setting: string, severity: string, message: string, problem: {code: string, text: {terms: {name: string}[]}}}} Problem */
/** @typedef {{changes: import('./diff.js').Change[], problems: Problem[]}} Report the answer of the routes below /deploy */

/** @param {Problem} problem */
const isError = problem => problem.severity === 'ERROR';

/** @param {Problem} problem */
function describe({ connector, setting, message, problem }) {
  const namesSetting = problem.text.terms.some(term => term.name === setting);
  return [connector, namesSetting ? '' : setting, message].filter(Boolean).join(': ');
}

/**
 * Throws the errors of a rollout, which the server answers with status 200, and shows its warnings.
 * @param {Report} report
 * @param {Problem[]} [shown] those that the user has seen
 */
export function requireSuccess(report, shown = []) {
  const errors = report.problems.filter(isError);
  if (errors.length) throw new Error(errors.map(describe).join('; '));
  report.problems.map(describe).filter(text => !shown.map(describe).includes(text)).forEach(text => toast(text, 'warn'));
}

/**
 * Shows the dry run of a rollout, and then makes it.
 * @param {object} props further ones go to the ActionDialog
 * @param {(dryRun: boolean) => Promise<Report>} props.send
 * @param {unknown[]} [props.options] a change repeats the dry run
 * @param {() => void} [props.onApplied]
 * @param {import('../../lib/preact.js').Children} [props.children]
 */
export function RolloutDialog({ send, options = [], onApplied, children, ...action }) {
  const { data: plan, error, loading } = usePoll(() => send(true), options, { intervalMs: 0 });
  const changes = plan?.changes.filter(change => change.action !== 'NONE') ?? [];
  const problems = plan?.problems ?? [];
  async function run() {
    requireSuccess(await send(false), problems);
    onApplied?.();
  }
  return html`
    <${ActionDialog} ...${action} size="wide" run=${run} disabled=${!changes.length || problems.some(isError)}>
      ${loading && html`<${Loading} label="Comparing and validating…" />`}
      ${error && html`<${Notice} tone="bad">${messageOf(error)}<//>`}
      ${problems.map(problem => html`<${Notice} tone=${isError(problem) ? 'bad' : 'warn'}>${describe(problem)}<//>`)}
      <${CodeHelp} codes=${problems.map(({ problem }) => problem.code)} />
      ${changes.map(change => html`<${ChangeView} change=${change} />`)}
      ${plan && !changes.length && !problems.some(isError) && html`<${Notice}>Nothing differs from the present settings.<//>`}
      ${children}
    <//>`;
}
