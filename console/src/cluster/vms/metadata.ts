import type { Words } from '../../ui';
import { checkPairs, labelPatch, labelsField, type Labels } from '../labels';

/** What VMs and templates have in common, and can change at any time. */
interface Metadata {
  name: string;
  labels: Labels;
  protected: boolean;
}

type Edited = Omit<Metadata, 'labels'> & { labels: string };

export function metadataFields(current: Metadata) {
  return {
    name: { label: 'Name', required: true, initial: current.name, codes: ['name_taken'] },
    labels: labelsField(current.labels),
    protected: { label: 'Protect from deletion', type: 'checkbox', initial: current.protected },
  } as const;
}

export function metadataFlags(current: Metadata, edited: Edited): Words {
  return [
    edited.name !== current.name && ['--name', edited.name],
    Object.entries(labelPatch(current.labels, edited.labels)).map(([key, value]) => [
      '--label',
      `${key}=${value ?? ''}`,
    ]),
    edited.protected !== current.protected && (edited.protected ? '--protect' : '--unprotect'),
  ];
}

export function metadataPatch(current: Metadata, edited: Edited) {
  checkPairs('/labels', edited.labels);
  return { name: edited.name, labels: labelPatch(current.labels, edited.labels), protected: edited.protected };
}

export const protection = ({ protected: isProtected }: Metadata) => isProtected && 'Turn off deletion protection first';
