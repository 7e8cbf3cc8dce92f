import { Command, command, href, html, Loaded, navigate, PageHeader, Section, useApi } from '../../ui/index.js';
import { Editor } from './form/editor.js';
import { CRUMBS, shortName } from './shared.js';

/** @typedef {{class: string, type: string}} Plugin */

const KINDS = [
  { type: 'source', title: 'Sources', hint: 'Read a system into topics' },
  { type: 'sink', title: 'Sinks', hint: 'Write topics to a system' },
];

/** @param {Plugin[]} plugins one for each version */
function choices(plugins) {
  return KINDS.map(({ type, title, hint }) => {
    const classes = [...new Set(plugins.filter(plugin => plugin.type === type).map(plugin => plugin.class))].sort();
    return classes.length > 0 && html`
      <${Section} title=${title} hint=${hint}>
        <div class="plugins">
          ${classes.map(name => html`
            <a class="card" href=${href(['connectors'], { new: 1, plugin: name })} aria-label=${name}>
              <strong>${shortName(name)}</strong><span class="muted small">${name.replace(/\.?[^.]*$/, '')}</span>
            </a>`)}
        </div>
      <//>`;
  });
}

function PluginChoice() {
  const plugins = useApi('/connector-plugins', {}, { intervalMs: 0 });
  return html`
    <${PageHeader} title="New connector" crumbs=${CRUMBS} subtitle="Choose its plugin." />
    <${Loaded} poll=${plugins}>${choices}<//>
    <${Section} title="Other plugins" hint="Install one on each worker, and restart it">
      <${Command} text=${command('plugin install', ['GROUP:ARTIFACT:VERSION'], {}, { via: 'none' })} />
    <//>`;
}

/**
 * The choice of a plugin, and then its form.
 * @param {{plugin?: string}} props
 */
export function NewConnector({ plugin }) {
  if (!plugin) return html`<${PluginChoice} />`;
  const back = href(['connectors'], { new: 1 });
  return html`
    <${PageHeader} title="New ${shortName(plugin)}" crumbs=${[...CRUMBS, { label: 'New connector', href: back }]} subtitle=${plugin} />
    <${Editor} key=${plugin} plugin=${plugin} onCancel=${() => navigate(back)}
      onApplied=${(/** @type {string} */ name) => navigate(href(['connectors', name]))} />`;
}
