import { html, Loading, NotFound, Notice, path, useApi } from '../../ui/index.js';
import { History } from './history.js';

/**
 * Offers the history of a deleted connector or job.
 * @param {{name: string, kind?: 'connector' | 'job'}} props
 */
export function Missing({ name, kind = 'connector' }) {
  const { data, loading } = useApi(path`/deploy/connectors/${name}/history`, {}, { intervalMs: 0 });
  if (loading) return html`<${Loading} />`;
  return data ? html`<${Notice}>This ${kind} is deleted. Its history can restore it.<//><${History} name=${name} kind=${kind} />` : html`
    <${NotFound} title="There is no such ${kind}" />`;
}
