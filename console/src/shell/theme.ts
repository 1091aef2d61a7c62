import { Store } from '../lib/store';

const STORAGE_KEY = 'vt.theme';
const systemDark = matchMedia('(prefers-color-scheme: dark)');

/** The active theme, for components that draw on a canvas. */
export const theme = new Store<'light' | 'dark'>('light');

/** Applies the user's choice, or else the system's. */
export function applyTheme() {
  const chosen = localStorage.getItem(STORAGE_KEY);
  const active = (chosen ? chosen === 'dark' : systemDark.matches) ? 'dark' : 'light';
  document.documentElement.dataset.theme = active;
  theme.set(active);
}

/** Switches the theme. Choosing the system's theme resumes following the system. */
export function toggleTheme() {
  const dark = theme.get() === 'light';
  if (dark === systemDark.matches) localStorage.removeItem(STORAGE_KEY);
  else localStorage.setItem(STORAGE_KEY, dark ? 'dark' : 'light');
  applyTheme();
}

systemDark.addEventListener('change', applyTheme);
