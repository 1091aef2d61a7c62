// The pages load as one chunk, which compresses much better than a chunk for each.
import './sites.css';

export { default as EnvPages } from './env/EnvPages';
export { default as FleetUpdates } from './fleet/FleetUpdates';
export { default as RunPage } from './fleet/RunPage';
export { default as HostPage } from './hosts/HostPage';
export { default as Hosts } from './hosts/Hosts';
export { default as JobPage } from './jobs/JobPage';
export { default as Jobs } from './jobs/Jobs';
export { default as OrgSettings } from './OrgSettings';
export { default as SitePage } from './site/SitePage';
export { default as Sites } from './site/Sites';
