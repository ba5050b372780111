// An application that never retries a call, with the deadlines of Fabric's samples. It prints a line for each call.
// After SIGTERM, it checks that its listener has received the event of each acknowledged write exactly once.
//   node load.js MSP_ID USER_DIRECTORY ADDRESS LASTING_CONNECTIONS FIRST_BLOCK [TLS_NAME]
// An IP address needs the TLS_NAME, because Node.js refuses it as a server name.
const crypto = require('node:crypto');
const fs = require('node:fs');
const {setTimeout: pause} = require('node:timers/promises');
const grpc = require('@grpc/grpc-js');
const {checkpointers, connect, signers} = require('@hyperledger/fabric-gateway');

const [mspId, user, address, connections, firstBlock, tlsName] = process.argv.slice(2);
const only = directory => fs.readFileSync(`${user}/${directory}/${fs.readdirSync(`${user}/${directory}`)[0]}`);
const deadline = seconds => () => ({deadline: Date.now() + 1000 * seconds});
const report = (word, text) => console.log(word, new Date().toISOString(), mspId, text.replaceAll('\n', ' '));

// A peer may lag a little, so reads ask for values of at least this age.
const SETTLED_MILLIS = 10_000;
const written = [];
const events = new Map();
let running = true;
process.on('SIGTERM', () => { running = false; });

function open() {
  const client = new grpc.Client(address, grpc.credentials.createSsl(fs.readFileSync(`${user}/tls/ca.crt`)), {
    'grpc.use_local_subchannel_pool': 1,
    ...tlsName && {'grpc.ssl_target_name_override': tlsName},
  });
  const network = connect({
    client,
    identity: {mspId, credentials: only('msp/signcerts')},
    signer: signers.newPrivateKeySigner(crypto.createPrivateKey(only('msp/keystore'))),
    evaluateOptions: deadline(5),
    endorseOptions: deadline(15),
    submitOptions: deadline(5),
    commitStatusOptions: deadline(60),
  }).getNetwork('lab');
  return {client, network, contract: network.getContract('basic')};
}

async function counted(name, call) {
  try {
    await call();
    report('ok', name);
  } catch (error) {
    report('FAILED', `${name}: ${error} ${JSON.stringify(error.details ?? '')}`);
  }
}

async function writeAndRead(contract, kind) {
  await counted(`put${kind}`, async () => {
    const key = crypto.randomUUID();
    await contract.submit(`put${kind}`, {arguments: [key], transientData: kind ? {value: key} : {}});
    written.push({key, kind, time: Date.now()});
  });
  const settled = written.filter(write => write.kind === kind && write.time < Date.now() - SETTLED_MILLIS);
  if (settled.length === 0) return;
  const {key} = settled[crypto.randomInt(settled.length)];
  await counted(`get${kind}`, async () => {
    const value = Buffer.from(await contract.evaluateTransaction(`get${kind}`, key)).toString();
    if (value !== key) throw new Error(`${key} has the value '${value}'`);
  });
}

async function work(lasting) {
  for (let round = 0; running; round++) {
    const {client, contract} = lasting ?? open();
    await Promise.all([writeAndRead(contract, round % 2 ? 'Private' : ''), pause(1000)]);
    if (!lasting) client.close();
  }
}

async function listen({network}) {
  const checkpoint = checkpointers.inMemory();
  for (;;) {
    try {
      for await (const event of await network.getChaincodeEvents('basic', {checkpoint, startBlock: BigInt(firstBlock)})) {
        events.set(event.eventName, (events.get(event.eventName) ?? 0) + 1);
        await checkpoint.checkpointChaincodeEvent(event);
      }
    } catch (error) {
      report('reconnecting', String(error));
    }
    await pause(500);
  }
}

async function main() {
  listen(open());
  await Promise.all([work(), ...Array.from({length: Number(connections)}, () => work(open()))]);
  const wrong = () => written.filter(({key}) => events.get(key) !== 1).length;
  for (let second = 0; second < 60 && wrong() > 0; second++) await pause(1000);
  report('events', `${written.length} acknowledged writes, ${wrong()} without exactly one event`);
  process.exit(wrong() > 0 ? 1 : 0);
}

main();
