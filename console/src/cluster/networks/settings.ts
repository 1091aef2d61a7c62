import type { Schema } from '../../api';
import type { Words } from '../../ui';

export type Network = Schema<'VmNetwork'>;

export const SPANS = { cluster: 'All nodes', node: 'Only VMs on the same node' };

interface Values {
  cidr6: string;
  cidr4: string;
  mtu: string;
  span: string;
}

/** The fields of a new network, or of an existing one. While it has members, only its name can change. */
export function networkFields(current?: Network) {
  const hidden = current !== undefined && current.vms.length > 0;
  return {
    name: { label: 'Name', required: true, initial: current?.name, codes: ['name_taken'] },
    cidr6: {
      label: 'IPv6 prefix',
      mono: true,
      hidden,
      initial: current?.cidr6,
      hint: current ? undefined : 'By default a random local /64.',
    },
    cidr4: {
      label: 'IPv4 prefix',
      mono: true,
      hidden,
      required: Boolean(current?.cidr4),
      initial: current?.cidr4 ?? '',
      placeholder: '10.9.0.0/24',
      hint: 'Without one, VMs get no IPv4 address in this network.',
    },
    span: {
      label: 'Span',
      type: 'select',
      hidden,
      initial: current?.span,
      options: Object.entries(SPANS).map(([value, label]) => ({ value, label })),
    },
    mtu: {
      label: 'MTU',
      type: 'number',
      hidden,
      initial: String(current?.mtu ?? 1350),
      min: 1280,
      max: 9000,
      hint: 'At most 1350, unless the network spans one node.',
    },
  } as const;
}

/** Returns the settings that are given and differ from the current ones. */
export function changedSettings(values: Values, current?: Network) {
  const changed = (name: keyof Values) =>
    values[name] && values[name] !== String(current?.[name]) ? values[name] : undefined;
  return {
    cidr6: changed('cidr6'),
    cidr4: changed('cidr4'),
    span: (['cluster', 'node'] as const).find((span) => span === changed('span')),
    mtu: changed('mtu') ? Number(values.mtu) : undefined,
  };
}

export function settingFlags(values: Values, current?: Network): Words {
  return Object.entries(changedSettings(values, current)).map(
    ([name, value]) => value !== undefined && [`--${name}`, String(value)],
  );
}
