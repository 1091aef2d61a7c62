// The pages load as one chunk, which compresses much better than a chunk for each.
export { default as Apps } from './Apps';
export { default as Projects } from './Projects';
export { default as Launch } from './deploy/Launch';
export { default as EnvPages } from './env/EnvPages';
export { default as Volume } from './storage/Volume';
export { default as Volumes } from './storage/Volumes';
