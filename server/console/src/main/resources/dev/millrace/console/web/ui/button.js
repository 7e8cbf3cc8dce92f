import { html, useEffect, useState } from '../lib/preact.js';
import { missingRole } from '../lib/session.js';
import { Icon } from './icon.js';
import { toast } from './toast.js';

const COPIED_MS = 1500;

/**
 * A button, or a link that looks like one. Further properties go to the element.
 * @param {object} props
 * @param {'primary' | 'danger' | 'quiet'} [props.kind]
 * @param {import('./icon.js').IconName} [props.icon]
 * @param {string} [props.label] the name of a button that has only an icon
 * @param {string} [props.href]
 * @param {import('../lib/session.js').Role} [props.needs] without this role, the button only gives that reason
 * @param {import('../lib/preact.js').Children} [props.children]
 */
export function Button({ kind, icon, label, needs, children, ...given }) {
  const reason = needs && missingRole(needs);
  // It is not disabled, so that the keyboard and a finger reach the reason too.
  const rest = reason ? { href: undefined, title: reason, 'aria-disabled': true, 'data-refused': '', onClick: () => toast(reason, 'info') } : given;
  const tag = rest.href ? 'a' : 'button';
  return html`
    <${tag} type=${rest.href ? undefined : 'button'} class="button ${kind ?? ''} ${children ? '' : 'square'}"
        aria-label=${label} title=${label} ...${rest}>
      ${icon && html`<${Icon} name=${icon} />`}${children}
    <//>`;
}

/** @param {{text: string, label?: string}} props */
export function CopyButton({ text, label = 'Copy' }) {
  const [copied, setCopied] = useState(false);
  useEffect(() => {
    const timer = copied ? setTimeout(() => setCopied(false), COPIED_MS) : 0;
    return () => clearTimeout(timer);
  }, [copied]);
  async function copy() {
    try {
      await navigator.clipboard.writeText(text);
      setCopied(true);
    } catch {
      toast('The browser does not let this page copy: select the text instead', 'bad');
    }
  }
  return html`<${Button} kind="quiet" icon=${copied ? 'check' : 'copy'} label=${copied ? 'Copied' : label} onClick=${copy} />`;
}
