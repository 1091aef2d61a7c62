import { useList, type Schema } from '../../api';
import { BytesMeter } from '../parts';
import { usedMemory } from './observed';

export function NodeMemory({ node }: { node: Schema<'Node'> }) {
  const vms = useList('/v1/vms', {}, { poll: false }).data ?? [];
  return (
    <BytesMeter label={`Memory of ${node.name}`} value={usedMemory(node, vms)} max={node.allocatable.memory_bytes} />
  );
}
