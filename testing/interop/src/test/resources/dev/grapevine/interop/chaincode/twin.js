// TwinContract on the official shim for Node.js.
const { Contract } = require('fabric-contract-api');

const COLLECTION = 'secrets';
const base64 = bytes => Buffer.from(bytes ?? []).toString('base64');
const keyValue = result => `${result.key}=${result.value}`;
const change = result => `${result.txId}@${result.timestamp.seconds}.${result.timestamp.nanos}=${result.value}${result.isDelete}`;

async function take(results, most, text) {
    let taken = '';
    for (let left = Number(most); left > 0; left--) {
        const next = await results.next();
        if (next.done) break;
        taken += text(next.value) + ' ';
    }
    await results.close();
    return taken;
}

const operations = {
    put: (stub, key, value) => stub.putState(key, Buffer.from(value)),
    delete: (stub, key) => stub.deleteState(key),
    tag: (stub, type, name) => stub.putState(stub.createCompositeKey(type, [name]), Buffer.from('tagged')),
    guard: (stub, key, policy) => stub.setStateValidationParameter(key, Buffer.from(policy, 'base64')),
    keep: (stub, key, value) => stub.putPrivateData(COLLECTION, key, Buffer.from(value)),
    forget: (stub, key) => stub.deletePrivateData(COLLECTION, key),
    purge: (stub, key) => stub.purgePrivateData(COLLECTION, key),
    event: (stub, name, payload) => stub.setEvent(name, Buffer.from(payload)),
    get: (stub, key) => stub.getState(key),
    policy: async (stub, key) => base64(await stub.getStateValidationParameter(key)),
    recall: (stub, key) => stub.getPrivateData(COLLECTION, key),
    hash: async (stub, key) => base64(await stub.getPrivateDataHash(COLLECTION, key)),
    range: async (stub, start, end, most) => take(await stub.getStateByRange(start, end), most, keyValue),
    tags: async (stub, type, most) => take(await stub.getStateByPartialCompositeKey(type, []), most, keyValue),
    secrets: async (stub, start, end, most) => {
        const found = await stub.getPrivateDataByRange(COLLECTION, start, end);
        return take(found.iterator ?? found, most, keyValue);
    },
    history: async (stub, key, most) => take(await stub.getHistoryForKey(key), most, change),
    page: async (stub, start, end, size) => {
        const page = await stub.getStateByRangeWithPagination(start, end, Number(size), '');
        return await take(page.iterator, size, keyValue) + page.metadata?.bookmark;
    },
    call: async (stub, callee, line) => Buffer.from((await stub.invokeChaincode(callee, ['run', line.replaceAll('|', ',')])).payload),
};

class Twin extends Contract {
    async run(context, program) {
        const read = [];
        for (const line of program.split('\n')) {
            const [name, ...words] = line.split(',');
            try {
                read.push(String(await operations[name](context.stub, ...words) ?? ''));
            } catch {
                read.push('refused');
            }
        }
        return read.join('\n');
    }
}

module.exports.contracts = [Twin];
