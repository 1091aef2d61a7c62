// The pages load as one chunk, which compresses much better than a chunk for each.
export { default as Database } from './Database';
export { default as Databases } from './Databases';
