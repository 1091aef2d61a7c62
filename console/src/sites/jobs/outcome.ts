import { isRecord } from '../../lib/guards';

const records = (value: unknown) => (Array.isArray(value) ? value.filter(isRecord) : []);
const texts = (value: unknown) => (Array.isArray(value) ? value.map(text) : []);
const text = (value: unknown) => (typeof value === 'string' ? value : '');

function describeUpdate(update: unknown): string {
  if (!isRecord(update)) return '';
  return `${text(update.name)} from ${text(update.version)} to ${text(update.new_version)}`;
}

/** Summarizes the result of a job. A job can succeed although it reverted an update or found the site unhealthy. */
export function outcomeOf(result: unknown): { done: string[]; warnings: string[] } {
  const { updated, reverted, skipped, rollout, warnings, previous_host, address, hostnames } = isRecord(result)
    ? result
    : {};
  return {
    done: records(updated).map((update) => `Updated ${describeUpdate(update)}`),
    warnings: [
      ...texts(warnings),
      ...texts(previous_host && [previous_host]).map(
        (host) =>
          `Host ${host} forwards visitors. Before you shut it down, point these names at ${text(address)}: ${texts(hostnames).join(', ')}`,
      ),
      ...records(reverted).map(
        ({ update, reason }) => `Reverted the update of ${describeUpdate(update)}: ${text(reason)}`,
      ),
      ...records(skipped).map(({ reason }) => `Skipped ${text(reason)}`),
      ...records(isRecord(rollout) && rollout.findings).map(
        ({ check, message }) => `Health check of ${text(check)}: ${text(message)}`,
      ),
    ],
  };
}
