import { useEffect, useReducer } from './preact.js';

const CHANGED = 'millrace:theme';
const system = matchMedia('(prefers-color-scheme: dark)');
system.addEventListener('change', () => dispatchEvent(new Event(CHANGED)));

function isDark() {
  const { theme } = document.documentElement.dataset;
  return theme === 'dark' || (theme !== 'light' && system.matches);
}

/** Changes between dark and light. The choice that equals the system's follows the system again. */
export function toggleTheme() {
  const other = isDark() ? 'light' : 'dark';
  const theme = (other === 'dark') === system.matches ? 'system' : other;
  document.documentElement.dataset.theme = theme;
  dispatchEvent(new Event(CHANGED));
  localStorage.setItem('millrace.theme', theme);
}

/** Returns whether the theme is dark, and redraws the component when it changes. */
export function useDark() {
  const [, redraw] = useReducer(count => count + 1, 0);
  useEffect(() => {
    addEventListener(CHANGED, redraw);
    return () => removeEventListener(CHANGED, redraw);
  }, []);
  return isDark();
}
