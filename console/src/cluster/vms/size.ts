import type { Schema } from '../../api';
import { invalidField } from '../../api/problem';
import { formatBytes } from '../../lib/format';
import type { Words } from '../../lib/shell';

type Resources = Schema<'Vm'>['resources'];

/** The size fields of a form, in the units of the command line. An empty field leaves the value unchanged. */
export interface SizeValues {
  cpu: string;
  memory: string;
  disk: string;
}

const MIB = 2 ** 20;
const GIB = 2 ** 30;

export const sizeText = (bytes: number) => (bytes % GIB === 0 ? `${bytes / GIB}Gi` : `${bytes / MIB}Mi`);

export function describeSize({ cpu_millis, memory_bytes, disk_bytes }: Resources): string {
  return `${cpu_millis / 1000} CPU · ${formatBytes(memory_bytes)} · ${formatBytes(disk_bytes)} disk`;
}

export function sizeFields(current?: Resources, { placeholders = !current } = {}) {
  return {
    cpu: {
      label: 'CPU cores',
      path: '/resources/cpu_millis',
      placeholder: placeholders ? '1' : undefined,
      initial: current && String(current.cpu_millis / 1000),
    },
    memory: {
      label: 'Memory',
      path: '/resources/memory_bytes',
      placeholder: placeholders ? '512Mi' : undefined,
      initial: current && sizeText(current.memory_bytes),
    },
    disk: {
      label: 'Disk',
      path: '/resources/disk_bytes',
      hint: 'The disk can grow later, but not shrink.',
      placeholder: placeholders ? '4Gi' : undefined,
      initial: current && sizeText(current.disk_bytes),
    },
  };
}

export function sizeFlags({ cpu, memory, disk }: SizeValues): Words {
  return [cpu && ['--cpu', cpu], memory && ['--memory', memory], disk && ['--disk', disk]];
}

export function parseSize({ cpu, memory, disk }: SizeValues): Schema<'VmSize'> {
  if (cpu && !/^\d*\.?\d+$/.test(cpu))
    throw invalidField('/resources/cpu_millis', 'must be a number, such as 2 or 0.5');
  return {
    cpu_millis: cpu ? Math.round(Number(cpu) * 1000) : undefined,
    memory_bytes: memory ? parseBytes('/resources/memory_bytes', memory) : undefined,
    disk_bytes: disk ? parseBytes('/resources/disk_bytes', disk) : undefined,
  };
}

/** Parses a size as the CLI does: every unit is a power of 1024, and the result is rounded up to a whole MiB. */
export function parseBytes(path: string, text: string): number {
  const [, number, unit = ''] = /^((?:0|[1-9]\d*)(?:\.\d{1,3})?) ?([mgt])i?b?$/.exec(text.trim().toLowerCase()) ?? [];
  const mebibytes = Math.ceil(Number(number) * 1024 ** 'mgt'.indexOf(unit));
  if (mebibytes > 0 && mebibytes < GIB) return mebibytes * MIB;
  throw invalidField(path, 'must be a size with a unit, such as 512Mi, 512mb or 1.5Gi');
}
