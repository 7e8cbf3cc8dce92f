import { href, html, navigate, PageHeader } from '../../ui/index.js';
import { SubjectView } from './subject-view.js';

/** @param {{subject: string}} props */
export default function Subject({ subject }) {
  return html`
    <${PageHeader} title=${subject} crumbs=${[{ label: 'Schemas', href: href(['schemas']) }]} />
    <${SubjectView} key=${subject} subject=${subject} onDeleted=${() => navigate(href(['schemas']), { replace: true })} />`;
}
