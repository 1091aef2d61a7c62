// A Socket.IO server on port 8080 and a gRPC server on port 50051. Sessions are in memory, so a client must stay with one instance.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import grpc from '@grpc/grpc-js';
import { Server } from 'socket.io';

const instance = randomUUID();

const http = createServer((request, response) => {
  if (request.url === '/text') {
    response.setHeader('Content-Type', 'text/plain');
    response.end('The quick brown fox jumps over the lazy dog.\n'.repeat(2000));
  } else if (request.url === '/events') {
    // The stream stays open, so a proxy that buffers it delivers nothing.
    response.setHeader('Content-Type', 'text/event-stream');
    response.write('data: first\n\n');
  } else {
    response.setHeader('Content-Type', 'application/json');
    const prefix = request.headers['x-forwarded-prefix'] ?? '';
    response.end(JSON.stringify({ app: process.env.APP, path: request.url, prefix, instance }));
  }
});
new Server(http).on('connection', (socket) => socket.on('echo', (text, reply) => reply({ text, instance })));
http.listen(8080);

// Messages are plain bytes, so no .proto file is needed.
const bytes = (message) => message;
const method = (name, streams) => ({
  path: `/chat.Chat/${name}`,
  requestStream: streams,
  responseStream: streams,
  requestDeserialize: bytes,
  responseSerialize: bytes,
});
const rpc = new grpc.Server();
rpc.addService(
  { echo: method('Echo', false), refuse: method('Refuse', false), talk: method('Talk', true) },
  {
    echo: (call, reply) => reply(null, call.request),
    refuse: (_, reply) => reply({ code: grpc.status.NOT_FOUND, details: 'no such room' }),
    talk: (call) => call.on('data', (message) => call.write(message)).on('end', () => call.end()),
  },
);
rpc.bindAsync('[::]:50051', grpc.ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
process.on('SIGTERM', () => process.exit(0));
