// node client.js URL [TRANSPORT]: opens ten Socket.IO sessions, and prints how many exchanged five messages without reconnecting.
import { io } from 'socket.io-client';

const [url, transport] = process.argv.slice(2);
const TIMEOUT_MS = 20_000;

async function session() {
  const socket = io(url, { forceNew: true, reconnection: false, ...(transport && { transports: [transport] }) });
  try {
    await new Promise((resolve, reject) => socket.on('connect', resolve).on('connect_error', reject));
    for (let i = 0; i < 5; i++) {
      const { text } = await socket.timeout(TIMEOUT_MS).emitWithAck('echo', `message ${i}`);
      if (text !== `message ${i}`) throw new Error(`unexpected reply: ${text}`);
    }
    return true;
  } catch (error) {
    console.error(error.message);
    return false;
  } finally {
    socket.close();
  }
}

let connected = 0;
for (let i = 0; i < 10; i++) if (await session()) connected++;
console.log(`${connected} of 10`);
process.exit(0);
