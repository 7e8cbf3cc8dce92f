import { Command, command, href, html, Icon, Loaded, navigate, PageHeader, Section, useApi } from '../../ui/index.js';
import { Editor } from './form/editor.js';
import { pluginLabel } from './shared.js';

/** @typedef {{class: string, type: 'source' | 'sink'}} Plugin */

const CRUMBS = [{ label: 'Connectors', href: href(['connectors']) }];

/** Confluent's plugins, and the bundled ones that take their names and settings. */
const CONFLUENT = /\.confluent\./;

const KINDS = [
  { id: 'source', title: 'Sources', hint: 'Read a system into topics' },
  { id: 'sink', title: 'Sinks', hint: 'Write topics to a system' },
  { id: 'confluent', title: 'With Confluent\'s settings', hint: 'For configs that you bring along' },
];

/** @param {string} className */
const packageOf = className => className.replace(/\.?[^.]*$/, '');

/** @param {Plugin & {title: string}} plugin */
function choice({ class: name, type, title }) {
  return html`
    <a class="card" href=${href(['connectors'], { new: 1, plugin: name })} title=${name}>
      <${Icon} name=${type} /><strong>${title}</strong>
    </a>`;
}

/**
 * Returns each plugin once, with a title of its own. A bundled plugin with Confluent's settings is listed by Confluent's name.
 * @param {Plugin[]} plugins one for each version and name
 */
function titled(plugins) {
  const distinct = [...new Map(plugins.map(plugin => [plugin.class, plugin])).values()].sort((a, b) => a.class.localeCompare(b.class));
  const isBundled = (/** @type {Plugin} */ plugin) => plugin.class.startsWith('dev.millrace.');
  return [...Map.groupBy(distinct, plugin => pluginLabel(plugin.class))].flatMap(([label, namesakes]) => {
    const listed = namesakes.filter(plugin => namesakes.length === 1 || !isBundled(plugin) || !CONFLUENT.test(plugin.class));
    return listed.map(plugin => ({ ...plugin, title: listed.length === 1 || isBundled(plugin) ? label : `${label} of ${packageOf(plugin.class)}` }));
  });
}

/** @param {Plugin[]} plugins */
function choices(plugins) {
  const byKind = Map.groupBy(titled(plugins), plugin => CONFLUENT.test(plugin.class) ? 'confluent' : String(plugin.type));
  return KINDS.map(({ id, title, hint }) => byKind.has(id) && html`
    <${Section} title=${title} hint=${hint}><div class="plugins">${byKind.get(id)?.map(choice)}</div><//>`);
}

function PluginChoice() {
  const plugins = useApi('/connector-plugins', {}, { intervalMs: 0 });
  return html`
    <${PageHeader} title="New connector" crumbs=${CRUMBS} />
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
    <${PageHeader} title=${pluginLabel(plugin)} crumbs=${[...CRUMBS, { label: 'New connector', href: back }]} subtitle=${plugin} />
    <${Editor} key=${plugin} plugin=${plugin} onCancel=${() => navigate(back)}
      onApplied=${(/** @type {string} */ name) => navigate(href(['connectors', name]))} />`;
}
