// A session of one user with one peer's gateway. Each line of stdin is a request, each line of stdout its answer.
'use strict';

const fs = require('node:fs');
const path = require('node:path');
const readline = require('node:readline');
const { createPrivateKey } = require('node:crypto');
const grpc = require('@grpc/grpc-js');
const fabric = require('@hyperledger/fabric-gateway');

const [address, tlsAuthority, mspId, msp] = process.argv.slice(2);

const onlyFile = (folder) => fs.readFileSync(path.join(msp, folder, fs.readdirSync(path.join(msp, folder))[0]));
const within = (seconds) => () => ({ deadline: Date.now() + seconds * 1000 });

const client = new grpc.Client(address, grpc.credentials.createSsl(fs.readFileSync(tlsAuthority)));
const gateway = fabric.connect({
    client,
    identity: { mspId, credentials: onlyFile('signcerts') },
    signer: fabric.signers.newPrivateKeySigner(createPrivateKey(onlyFile('keystore'))),
    hash: fabric.hash.sha256,
    evaluateOptions: within(30),
    endorseOptions: within(30),
    submitOptions: within(30),
    commitStatusOptions: within(30),
});
const network = gateway.getNetwork('lab');
const text = (bytes) => Buffer.from(bytes).toString();
const codeName = (code) => Object.keys(fabric.StatusCode).find((name) => fabric.StatusCode[name] === code);

const proposal = ({ chaincode, call }) =>
    network.getContract(chaincode).newProposal(call[0], { arguments: call.slice(1) });

const actions = {
    evaluate: async (request) => text(await proposal(request).evaluate()),

    submit: async ({ chaincode, call }) =>
        text(await network.getContract(chaincode).submitTransaction(...call)),

    submitTwice: async (request) => {
        const first = await proposal(request).endorse();
        const second = await proposal(request).endorse();
        const submitted = [await first.submit(), await second.submit()];
        const statuses = await Promise.all(submitted.map((each) => each.getStatus()));
        return statuses.map((status) => codeName(status.code));
    },

    events: async ({ chaincode, startBlock, checkpoint, count }) => {
        const checkpointer = await fabric.checkpointers.file(checkpoint);
        const events = await network.getChaincodeEvents(chaincode, {
            startBlock: BigInt(startBlock),
            checkpoint: checkpointer,
        });
        const received = [];
        try {
            for await (const event of events) {
                received.push(`${event.eventName}=${text(event.payload)}`);
                await checkpointer.checkpointChaincodeEvent(event);
                if (received.length === count) {
                    break;
                }
            }
        } finally {
            events.close();
        }
        return received;
    },
};

const steps = { EndorseError: 'endorse', SubmitError: 'submit', CommitStatusError: 'status', CommitError: 'commit' };

const refusal = (what, error) => ({
    step: steps[error.name] ?? what,
    code: error instanceof fabric.CommitError ? codeName(error.code) : (grpc.status[error.code] ?? error.name),
    message: error.message,
    details: (error.details ?? []).map((detail) => `${detail.address} ${detail.mspId} ${detail.message}`),
});

const answer = async (line) => {
    const request = JSON.parse(line);
    try {
        return { result: await actions[request.what](request) };
    } catch (error) {
        return { error: refusal(request.what, error) };
    }
};

(async () => {
    for await (const line of readline.createInterface({ input: process.stdin })) {
        console.log(JSON.stringify(await answer(line)));
    }
    process.exit(0);
})();
