import type { Schema } from '../../api';
import type { Words } from '../../ui';

export type Network = Schema<'VmNetwork'>;

export const SPANS = { cluster: 'All nodes', node: 'Only VMs on the same node' };

interface Values {
  bridge: string;
  vlan: string;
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
    bridge: {
      label: 'Host bridge or interface',
      mono: true,
      hidden: hidden || (current !== undefined && !current.bridge),
      initial: current?.bridge ?? '',
      placeholder: 'br0',
      hint: 'Connects the VMs to its LAN. Leave it empty for a private network.',
    },
    vlan: {
      label: 'VLAN',
      type: 'number',
      hidden,
      initial: current?.vlan ? String(current.vlan) : '',
      min: 0,
      max: 4094,
      hint: 'Empty or 0 for untagged frames.',
    },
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
      initial: current ? String(current.mtu) : '',
      min: 1280,
      max: 9000,
      hint: 'By default 1500 if the network is bridged. Otherwise at most 1350, unless it spans one node.',
    },
  } as const;
}

/** Returns the fields that do not apply to the kind of network. */
export const unusedFields = ({ bridge }: Values): (keyof Values)[] => (bridge ? ['cidr6', 'cidr4', 'span'] : ['vlan']);

/** Describes the LAN of a bridged network. */
export const lanOf = ({ bridge, vlan }: Network) => bridge && (vlan ? `${bridge}, VLAN ${vlan}` : bridge);

/** Returns the settings that are given and differ from the current ones. */
export function changedSettings(values: Values, current?: Network) {
  const changed = (name: keyof Values) =>
    values[name] && values[name] !== String(current?.[name]) && !unusedFields(values).includes(name)
      ? values[name]
      : undefined;
  return {
    bridge: changed('bridge'),
    vlan: changed('vlan') ? Number(values.vlan) : current?.vlan && !values.vlan ? 0 : undefined,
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
