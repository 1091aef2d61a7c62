import type { Schema } from '../../api';
import { BytesMeter } from '../parts';
import { isSilent, usedMemory } from './observed';

export function NodeMemory({ node }: { node: Schema<'Node'> }) {
  const used = usedMemory(node);
  if (used === undefined || isSilent(node)) return <span class="muted">Not reported</span>;
  return <BytesMeter label={`Memory of ${node.name}`} value={used} max={node.inventory.memory_bytes} />;
}
