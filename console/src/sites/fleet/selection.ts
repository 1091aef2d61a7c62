import type { Schema } from '../../api';

export const PARTS = [
  { value: 'core', label: 'WordPress' },
  { value: 'plugins', label: 'Plugins' },
  { value: 'themes', label: 'Themes' },
] as const;

export const siteOptions = (sites: Schema<'SiteVersions'>[]) =>
  sites.map(({ id, name }) => ({ value: id, label: name }));
