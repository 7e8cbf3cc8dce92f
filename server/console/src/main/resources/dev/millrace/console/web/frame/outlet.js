import { html, useErrorBoundary, useLayoutEffect, useState } from '../lib/preact.js';
import { match } from '../lib/router.js';
import { ROUTES } from '../routes.js';
import { PageHeader } from '../ui/page.js';
import { Empty, Failure, Loaded, Loading, NotFound } from '../ui/states.js';

const MISSING = {
  worker: html`
    <${Empty} icon="connector" title="This node has no Connect worker">
      <p>Pipelines, connectors and jobs are in the console of a node with <code>connect</code> in <code>process.roles</code>.</p>
      <p>This node shows the cluster's <a href="#/topics">topics</a>, <a href="#/groups">groups</a> and <a href="#/nodes">nodes</a>.</p>
    <//>`,
  registry: html`
    <${Empty} icon="schema" title="This node has no schema registry">
      Schemas are in the console of a node with <code>schemas</code> or <code>connect</code> in <code>process.roles</code>.
    <//>`,
};

/** @typedef {import('../lib/poll.js').Poll<typeof import('../lib/about.js').about>} NodePoll */

/** @param {{route: import('../routes.js').Route, names: object | null, node: NodePoll}} props */
function Page({ route, names, node }) {
  const [{ module, error }, setLoaded] = useState(/** @type {{module?: {default: unknown}, error?: unknown}} */ ({}));
  const [crash] = useErrorBoundary(reportError);
  useLayoutEffect(() => {
    route.page().then(loaded => setLoaded({ module: loaded }), failure => {
      reportError(failure);
      setLoaded({ error: new Error('The page\'s files could not be loaded: check that the server is running', { cause: failure }) });
    });
  }, [route]);
  if (!node.data) return html`<${Loaded} poll=${node} />`;
  if (route.needs && !node.data[route.needs]) return MISSING[route.needs];
  // A browser remembers a failed import until the next load.
  if (error || crash) return html`<${Failure} error=${error ?? crash} retry=${() => location.reload()} />`;
  return module ? html`<${module.default} ...${names} />` : html`<${Loading} />`;
}

/**
 * Loads and draws the page of an address.
 * @param {{segments: string[], node: NodePoll}} props
 */
export function Outlet({ segments, node }) {
  const route = ROUTES.find(each => match(each.path, segments));
  if (!route) {
    return html`<${PageHeader} title="Not found" /><${NotFound} title="There is no such page">Check the address, or choose a page in the navigation.<//>`;
  }
  return html`<${Page} route=${route} names=${match(route.path, segments)} node=${node} />`;
}
